/**
 * Detects copies of the course's public solutions and checkpoints by containment: the share of a solution's k-grams,
 * apart from the starter's, that a submission has too. Adding code therefore doesn't hide a copy.
 *
 * A k-gram is a run of k consecutive syntax nodes (see `fingerprints.ts`). A checkpoint is the code after one step of
 * the lesson, which the full course offers to learners who are stuck.
 */
import { join } from "node:path";
import { asSubmission, readVariants } from "@workbook/grading";
import { readCheckpoints } from "@workbook/grading/checkpoints";
import { isTests, starterFolder } from "@workbook/intake";
import { sha256 } from "../grade/results.ts";
import type { Original } from "../reasons/reasons.ts";
import { fingerprintCourse } from "../records/fingerprint.ts";
import { type Files, readTexts } from "../storage/read-texts.ts";
import { describeReleases, earlierReleases, readReleasedFolder } from "./earlier-releases.ts";
import { hashGrams } from "./fingerprints.ts";

/** A public solution, or one of its files, with the k-grams that it adds to the starter. */
type Candidate = Omit<Original, "percent"> & { readonly grams: readonly number[] };

/** Independently written solutions stay well below this. */
const minPercent = 80;
/** Higher, because a checkpoint follows the lesson's instructions, so honest work resembles it more closely. */
const minCheckpointPercent = 90;
/** Solutions that add fewer k-grams to the starter, such as the warm-up's, are skipped: honest work can match them. */
const minGrams = 80;

/** The verdicts so far, by the hash of the course and the work. Parsing a whole class takes seconds. */
export const knownOriginals = new Map<string, Original | null>();

/** Returns a function that finds what a submission was copied from. It finds nothing if the course has no solutions. */
export function createCopyDetector(root: string, task: string): (work: Files) => Original | undefined {
  const course = fingerprintCourse(root, [task]) + describeReleases(root);
  let match: ReturnType<typeof createMatcher> | undefined;

  return (work) => {
    const key = sha256(JSON.stringify([course, task, work]), 32);
    if (!knownOriginals.has(key)) {
      match ??= createMatcher(root, task);
      knownOriginals.set(key, match(work) ?? null);
    }
    return knownOriginals.get(key) ?? undefined;
  };
}

function createMatcher(root: string, task: string): (work: Files) => Original | undefined {
  const solutions = isTests(task) ? [] : readSolutions(root, task);
  if (solutions.length === 0) return () => undefined;

  const [starter = {}, ...checkpoints] = readIfValid(() => readCheckpoints(root, task));
  const starterGrams = hashGrams(starter);
  const steps = checkpoints.map((files, index) => ({
    checkpoint: index + 1,
    grams: listNewGrams(files, starterGrams),
  }));
  const candidates: Candidate[] = [...solutions, ...steps.filter(({ grams }) => grams.length >= minGrams)];
  const reference = readTexts(join(root, "solutions", task, "src"));

  return (work) => {
    // An unedited checkpoint is no coincidence, however small it is.
    const checkpoint = [starter, ...checkpoints].findIndex((files) => containsFiles(work, files));
    if (checkpoint > 0 && !containsFiles(work, reference)) return { checkpoint, percent: 100 };

    const workGrams = hashGrams(work);
    const matches = candidates.flatMap(({ grams, ...original }) => {
      const shared = grams.filter((gram) => workGrams.has(gram)).length;
      const percent = Math.floor((100 * shared) / grams.length);
      const threshold = original.checkpoint ? minCheckpointPercent : minPercent;
      if (percent < threshold) return [];

      return { original: { ...original, percent }, score: shared - (grams.length - shared) };
    });
    // The best match explains the most code and lacks the least. Of equal ones, the first wins.
    return matches.sort((a, b) => b.score - a.score)[0]?.original;
  };
}

/** Whether work adds so much to the starter that nobody else writes the same by chance. */
export function isDistinctive(work: Files, starter: Files): boolean {
  return listNewGrams(work, hashGrams(starter)).length >= minGrams;
}

/** Lists the whole solutions before their files, and the reference before its variants. */
function readSolutions(root: string, task: string): Candidate[] {
  const reference = readTexts(join(root, "solutions", task, "src"));
  const starterGrams = hashGrams(readTexts(starterFolder(root, task)));
  const ownGrams = (files: Files) => listNewGrams(files, starterGrams);
  if (ownGrams(reference).length < minGrams) return [];

  const variants = readIfValid(() => readVariants(root, task));
  const listFiles = (files: Files) =>
    Object.entries(files).map(([file, text]) => ({ file, grams: ownGrams({ [file]: text }) }));
  return [
    { grams: ownGrams(reference) },
    ...variants.map((variant) => ({ variant: variant.name, grams: ownGrams(asSubmission(variant, reference)) })),
    ...listFiles(reference),
    ...variants.flatMap(({ name, texts }) => listFiles(texts).map((file) => ({ variant: name, ...file }))),
    ...earlierReleases.flatMap((commit) => readEarlierReference(root, task, commit, starterGrams)),
  ].filter(({ grams }) => grams.length >= minGrams);
}

/**
 * Reads an earlier release's reference solution. It ignores the k-grams of both that release's starter and today's,
 * because a student may have begun with either.
 */
function readEarlierReference(
  root: string,
  task: string,
  commit: string,
  starterGrams: ReadonlySet<number>,
): Candidate[] {
  const reference = readReleasedFolder(root, commit, `solutions/${task}/src`);
  const starter = readReleasedFolder(root, commit, `exercises/${task}/starter`);
  const givenGrams = new Set([...starterGrams, ...hashGrams(starter)]);

  return [
    { grams: listNewGrams(reference, givenGrams) },
    ...Object.entries(reference).map(([file, text]) => ({ file, grams: listNewGrams({ [file]: text }, givenGrams) })),
  ];
}

function listNewGrams(files: Files, starterGrams: ReadonlySet<number>): number[] {
  return [...hashGrams(files)].filter((gram) => !starterGrams.has(gram));
}

function containsFiles(work: Files, files: Files): boolean {
  const withoutLayout = (text = "") => text.replace(/\s/g, "");
  return Object.entries(files).every(([path, text]) => withoutLayout(work[path]) === withoutLayout(text));
}

/**
 * Returns an empty list if `read` throws. Variants and checkpoints are stored as patches, which can stop applying when
 * an instructor edits the reference or the starter. `npm run check` reports that, and it mustn't block grading.
 */
function readIfValid<Item>(read: () => readonly Item[]): readonly Item[] {
  try {
    return read();
  } catch {
    return [];
  }
}
