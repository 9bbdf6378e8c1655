/** Writes the learner's edition of the course: no solutions, no hidden requirements, no history, and no `src/`. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { formatJson } from "@workbook/course/internal/json";
import { dropInstructorSections } from "@workbook/course/internal/pages/instructor-sections";
import { type Files, hashFiles, listCourseFiles } from "@workbook/course/internal/update/files";
import { recordFile, writeRecord } from "@workbook/course/internal/update/record";
import { exerciseIds, readRelease, readTracks } from "@workbook/grading/course";
import { copyRecursive } from "@workbook/launcher/internal/files";
import { blackBoxManifest, buildBlackBoxFiles, needsProtocols, sealProtocols } from "./black-boxes.ts";
import { dropCards, listCardRuns } from "./cards.ts";
import { adaptPage } from "./edition-pages.ts";
import { describeSelection, learnerReadme } from "./edition-readme.ts";
import { addHiddenPoints, buildEditionRecords } from "./edition-records.ts";
import { commandStubs, learnerChangelog, learnerPackage } from "./instructors-only.ts";
import { learnerLock, learnerManifest, lockNewExercises, unpinVitest } from "./learner-edition.ts";
import { type BlackBoxChoices, listDisclosed, requireImports } from "./selection.ts";
import { createWorkspaceFilter, listSourceFiles } from "./source-files.ts";

/** The files that are rewritten for learners, by path from the root. */
function createRewriters(
  root: string,
  ids: readonly string[],
  selection: readonly string[] | undefined,
  choices: BlackBoxChoices,
): Readonly<Record<string, (text: string) => string>> {
  const omittedNames = needsProtocols(root, ids) ? [] : ["@workbook/protocols"];
  const exercises = [...new Set(readTracks(root, ids).flatMap((track) => track.exercises))];
  const rewriteExerciseManifest = (text: string) => formatJson(unpinVitest(JSON.parse(text)));
  return {
    ...Object.fromEntries(ids.map((id) => [`exercises/${id}/package.json`, rewriteExerciseManifest])),
    // Updates need the record of file hashes, so Git must track it if the edition becomes a repository.
    ".gitignore": (text) => text.replace(/^\.workbook\/$/m, `**/.workbook/*\n!${recordFile}`),
    "README.md": (text) => describeSelection(learnerReadme(text), exercises, selection !== undefined),
    "CHANGELOG.md": learnerChangelog,
    "docs/README.md": dropInstructorSections,
    "docs/UPGRADING.md": dropInstructorSections,
    "package.json": (text) => learnerManifest(text, { exercises: selection, ...choices }, readRelease(root).commit),
    "package-lock.json": (text) => learnerLock(lockNewExercises(text, root, ids), createWorkspaceFilter(root, ids)),
    "packages/protocols/package.json": blackBoxManifest,
    "packages/workbook/package.json": learnerPackage,
    "packages/site/package.json": learnerPackage,
    "packages/tools/package.json": (text) => learnerPackage(text, omittedNames),
  };
}

/**
 * Writes the edition with the record of its files.
 *
 * @param root a clone of the course, with its packages installed
 * @param selection the ids of the exercises to hand out; `undefined` for the whole course
 * @returns the number of files that were taken from the course
 */
export async function writeEdition(
  root: string,
  folder: string,
  selection?: readonly string[],
  choices: BlackBoxChoices = {},
): Promise<number> {
  const ids = selection ?? exerciseIds(root);
  const disclosedIds = listDisclosed(root, ids, choices);
  requireImports(root, ids);

  const { files } = listSourceFiles(root, ids);
  const texts = new Map(
    Object.entries({
      ...(needsProtocols(root, ids) ? await buildBlackBoxFiles(root) : {}),
      ...(await sealProtocols(root, disclosedIds)),
      ...addHiddenPoints(root, ids),
      ...buildEditionRecords(root, ids),
      ...commandStubs,
    }),
  );

  const read = (path: string) => texts.get(path) ?? readFileSync(join(root, path), "utf8").replaceAll("\r\n", "\n");
  for (const [path, rewrite] of Object.entries(createRewriters(root, ids, selection, choices)))
    if (files.includes(path)) texts.set(path, rewrite(read(path)));

  const pages = new Map(files.filter((path) => path.endsWith(".md")).map((page) => [page, read(page)]));
  const cardRuns = listCardRuns(pages);
  const keptFiles = files.filter((path) => !cardRuns.has(path));
  const sources = new Map(keptFiles.map((path) => [path, path]));
  const paths = new Set([...keptFiles, ...texts.keys()]);
  for (const [page, original] of pages) {
    const { text, pictures } = adaptPage(page, dropCards(page, original), { root, ids, disclosedIds, paths });
    texts.set(page, text);
    for (const [path, source] of pictures) sources.set(path, source);
  }

  // Nothing is written until every file is ready.
  for (const path of new Set([...sources.keys(), ...texts.keys()])) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    if (texts.has(path)) writeFileSync(join(folder, path), read(path));
    else copyRecursive(join(root, sources.get(path)!), join(folder, path));
  }

  writeRecord(folder, { files: hashFiles(listCourseFiles(folder)), judging: new Map() });
  return keptFiles.length;
}

/** Builds the edition in memory, from a clone with its packages installed. */
export async function buildEditionFiles(
  root: string,
  selection?: readonly string[],
  choices?: BlackBoxChoices,
): Promise<Files> {
  const folder = mkdtempSync(join(tmpdir(), "edition-"));
  try {
    await writeEdition(root, folder, selection, choices);
    const contents = [...listCourseFiles(folder)].map(([file, read]) => [file, read()] as const);
    return new Map(contents.map(([file, bytes]) => [file, () => bytes]));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
