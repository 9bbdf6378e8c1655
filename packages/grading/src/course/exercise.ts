/**
 * An exercise's metadata: `exercise.json`, `situations.json`, and `hints.json`, which is separate so that learners don't
 * see hints by accident.
 */

import { existsSync, realpathSync } from "node:fs";
import { basename, join } from "node:path";
import { listNames } from "@workbook/compiler/internal/file-names";
import { homeOf, readSource } from "@workbook/compiler/target";
import { InvalidFileError, JsonLines, parseJsonFile } from "@workbook/harness/json-file";
import { isInside } from "@workbook/launcher/internal/paths";
import * as z from "zod";
import type { CitationRow } from "../feedback/citation.ts";
import type { Lesson } from "../feedback/feedback.ts";
import { readParsedLesson } from "../lesson/parse-lesson.ts";
import { resolveTypedPath } from "./shell-folder.ts";

const stepSchema = z.strictObject({
  /** The insight, as stated in the lesson's heading. */
  title: z.string().min(1),
  /** The requirements that turn green with this step, each with the number of the lesson's rule that it checks. */
  requirements: z.record(z.string(), z.number().int().positive()),
});
/** One step of a lesson. A failure names its step, and cites the rule that its requirement checks. */
export type ExerciseStep = z.infer<typeof stepSchema>;

const citationSchema: z.ZodType<CitationRow> = z.strictObject({
  rules: z.array(z.number().int().positive()),
  quote: z.string().min(1).optional(),
  hints: z.array(z.string()).min(1).optional(),
  step: z.number().int().positive().optional(),
  properties: z.array(z.string()).min(1),
  requirements: z.array(z.string()).min(1).optional(),
  codes: z.array(z.string()).min(1).optional(),
  data: z.record(z.string(), z.string()).optional(),
  says: z.string().optional(),
  events: z.array(z.string()).optional(),
});

/** The schema of `exercise.json`. */
export const exerciseSchema = z.strictObject({
  /** The folder's name, such as `01-two-phase-commit`. */
  id: z.string().regex(/^\d\d-[a-z0-9-]+$/),
  /** What the course's lists call the exercise. */
  title: z.string().min(1),
  /**
   * The exercise's place on a recommended path: `{ "name": "Core", "position": 45 }`. Without it, the exercise is listed
   * under "More exercises".
   */
  track: z
    .strictObject({
      /** The track that lists the exercise. A new name starts a new track. */
      name: z.string().min(1),
      /** Lower ones come first, so 45 puts the exercise between those at 40 and 50. */
      position: z.number(),
      /** What the exercise adds to the track's summary: "crash recovery". */
      topic: z.string().min(1).optional(),
      /**
       * The ids of prerequisites, any one of which is enough. The exercise is listed in the track of each, or in the
       * track `name` if this edition of the course includes none of them.
       */
      follows: z.array(z.string()).min(1).optional(),
      /** Its position in each further track that lists it: `{ "Backend": 20 }`. */
      alsoIn: z.record(z.string().min(1), z.number()).optional(),
    })
    .optional(),
  /** Marks an exercise that its track can skip, and says what it adds: "leader election and crash recovery". */
  optional: z.string().min(1).optional(),
  /** The subject under which the course lists it. Default: "More exercises". */
  subtrack: z.string().min(1).default("More exercises"),
  /** The ideas that it teaches, by which the site's search finds it. Default: none. */
  concepts: z.array(z.string()).default([]),
  /** The ids of the exercises to do first. Default: none. */
  prerequisites: z.array(z.string()).default([]),
  /** The keys of its sources in `docs/PAPERS.md`. Default: none. */
  papers: z.array(z.string()).default([]),
  /** The time for the code, to which every page adds the time to read the lesson, without its folds. Default: 30. */
  minutes: z.number().int().positive().default(30),
  /** The expected number of lines of code to write. */
  expectedLines: z.number().int().positive().optional(),
  /**
   * True if `npm run check` requires every optional part and applies every house rule, as it does for the course's own
   * exercises.
   */
  strict: z.boolean().optional(),
  /** The default of its searches' option `deliverAfterRestart`: whether a message can outlast its receiver's crash. */
  deliverAfterRestart: z.boolean().optional(),
  /** The default of its searches' option `freeResends`: whether resending until a node gives up counts as one fault. */
  freeResends: z.boolean().optional(),
  /**
   * Why no requirement calls `outlast`: the exercise doesn't require code to survive unlimited losses or delays. The
   * self-test of a `strict` exercise demands either that call or this reason.
   */
  exemptFromOutlast: z.string().min(1).optional(),
  /** Marks an exercise whose learners invent the protocol. Its messages need no labels. */
  openDesign: z
    .strictObject({
      /** The names of the only mutants that are offered as hunts. */
      hunts: z.array(z.string()),
    })
    .optional(),
  /** What the hidden requirements are worth. `handout` adds it to a learner's edition, which doesn't have them. */
  hiddenPoints: z.number().nonnegative().optional(),
  /** The {@link ExerciseStep | steps} in which a learner solves the exercise. */
  steps: z.array(stepSchema).optional(),
  /**
   * Which rule and hint a failing run cites, by the violated property and the events of the run. The first row that
   * matches wins. If none does, the run cites the rule and the hint of its requirement.
   */
  citations: z.array(citationSchema).optional(),
  /** What each of the exercise's own properties guarantees, in plain words, by the property's name. */
  guarantees: z.record(z.string(), z.string().min(1)).optional(),
});
/** The contents of `exercise.json`. Only `id` and `title` are required, because the other fields have defaults. */
export type Exercise = z.infer<typeof exerciseSchema>;

/**
 * Reads an exercise's description.
 * @throws Error when it is missing or wrong; the message says where
 */
export function readExercise(root: string, id: string): Exercise {
  const path = `exercises/${id}/exercise.json`;
  const text = readSource(join(root, path));
  const exercise = parseJsonFile(text, path, exerciseSchema);

  if (exercise.id === id) return exercise;
  const message = `it has the id ${exercise.id}; write "${id}", the name of its folder`;
  throw new InvalidFileError(path, [{ line: new JsonLines(text).find(["id"]), message }]);
}

/** Reads what the feedback on an exercise needs. */
export function readLesson(root: string, id: string): Lesson {
  const { steps = [], citations, guarantees } = readExercise(root, id);
  const rules = Object.fromEntries(
    readParsedLesson(root, id).rules.map(({ anchor, heading }) => [anchor, heading.replace(/^\d+\. /, "").trim()]),
  );
  return { steps, citations, guarantees, rules, hints: readHints(root, id), situations: readSituations(root, id) };
}

/**
 * The rules of a lesson by their anchors. Each is a heading: `### <a id="rule-1"></a>The coordinator counts voters`.
 */
export function readRules(root: string, id: string): ReadonlyMap<string, string> {
  return new Map(readParsedLesson(root, id).rules.map(({ anchor, heading }) => [anchor, heading]));
}

/** The ids of all exercises, in their order. */
export function exerciseIds(root: string): string[] {
  const folder = join(root, "exercises");
  const folderNames = listNames(folder).filter((name) => /^\d\d-/.test(name));
  return folderNames.filter((name) => !isLeftOver(listNames(join(folder, name)))).sort();
}

/** When an update removes an exercise, it leaves the learner's own files: `src`, and those named `….mine.…`. */
function isLeftOver(files: readonly string[]): boolean {
  return files.length > 0 && files.every((name) => /^src(\.|$)|\.mine(\.|$)/.test(name));
}

/**
 * Finds exercises by number, id, name or path; all of them if `names` is empty.
 * @throws Error for a name that matches no exercise, or several; the message lists the valid ones
 */
export function findExercises(root: string, names: readonly string[]): string[] {
  const allIds = exerciseIds(root);
  if (names.length === 0) return allIds;

  const selectedIds = names.map((name) => {
    const nameMatches = matchExercises(name, allIds);
    const matches = nameMatches.length > 0 ? nameMatches : matchByPath(root, name, allIds);
    if (matches.length === 0) throw new Error(`there is no exercise "${name}"; there are ${allIds.join(", ")}`);
    if (matches.length === 1) return matches[0];

    // The scripts in an exercise's package.json name it by its number, and run in its folder.
    const idOfFolder = matchByNumber(name, allIds).find((id) => id === basename(process.cwd()));
    if (idOfFolder === undefined) throw new Error(describeAmbiguity(name, matches));
    return idOfFolder;
  });
  return allIds.filter((id) => selectedIds.includes(id));
}

/**
 * The exercises that an argument can mean. Ids and numbers come first, so that a new exercise's name never changes what
 * they mean.
 */
export function matchExercises(argument: string, ids: readonly string[]): string[] {
  if (ids.includes(argument)) return [argument];

  const numberMatches = matchByNumber(argument, ids);
  return numberMatches.length > 0 ? numberMatches : matchByName(argument, ids);
}

/** Accepts the path of an exercise's folder or of a file in it, also with a line number, as reports print it. */
export function matchByPath(root: string, path: string, ids: readonly string[]): string[] {
  const file = resolveTypedPath(root, path.replace(/(:\d+)+:?$|#[\w-]+$/, ""));
  if (path === "" || !existsSync(file)) return [];

  const exercisesFolder = realpathSync.native(join(homeOf(root), "exercises"));
  return ids.filter((id) => isInside(join(exercisesFolder, id), realpathSync.native(file)));
}

/** Accepts `1`, `01`, and the start of an id, such as `01-two`. */
function matchByNumber(number: string, ids: readonly string[]): string[] {
  return ids.filter((id) => id.startsWith(`${number.padStart(2, "0")}-`));
}

/** Accepts an id without its number, such as `fencing-tokens`, or else whole words of one, such as `fencing`. */
export function matchByName(name: string, ids: readonly string[]): string[] {
  const isNumber = /^\d*$/.test(name);
  if (isNumber) return [];

  const words = name.toLowerCase();
  const nameOf = (id: string) => id.slice("NN-".length);
  const exactMatches = ids.filter((id) => nameOf(id) === words);
  return exactMatches.length > 0 ? exactMatches : ids.filter((id) => `-${nameOf(id)}-`.includes(`-${words}-`));
}

/** The message for a number or a name that several exercises share. */
export function describeAmbiguity(name: string, ids: readonly string[]): string {
  return `"${name}" could mean ${ids.join(" or ")}; use the full name`;
}

/** What commands call an exercise: its number, or its id if another one of these has the same number. */
export function abbreviateId(id: string, ids: readonly string[]): string {
  const number = id.slice(0, 2);
  return ids.some((other) => other !== id && other.startsWith(`${number}-`)) ? id : number;
}

/** Like {@link abbreviateId}, among the exercises of a course. */
export function shortName(root: string, id: string): string {
  return abbreviateId(id, existsSync(join(root, "exercises")) ? exerciseIds(root) : []);
}

/** The schema of one entry of `hints.json`. */
export const hintSchema = z.strictObject({
  /** What a requirement's option `hint` and a citation's `hints` call it. */
  name: z.string().min(1),
  /** The numbers of the lesson's rules that the hint helps with. */
  rules: z.array(z.number().int().positive()).optional(),
  /** What the hint takes for granted, as a citation's event patterns. Only a run that has these events gets it. */
  events: z.array(z.string().min(1)).optional(),
  /**
   * What the hint only asks about, as in "Suppose that it crashes". A run without these events gets it only from a
   * citation that names it, and never as a general hint or to choose from.
   */
  supposes: z.array(z.string().min(1)).optional(),
  /** Three texts, each more direct than the last: a question, a direction, and the code. */
  levels: z.tuple([z.string(), z.string(), z.string()]),
});
/** A hint in three levels of directness. */
export type Hint = z.infer<typeof hintSchema>;

/** The schema of `hints.json`. */
export const hintsSchema = z.strictObject({
  /** Tells a reader who opens the file how to use it. */
  for: z.string().min(1).optional(),
  /** Each is a {@link Hint}. A rule's default hint is the first one that lists it. */
  hints: z.array(hintSchema),
});
/** The contents of `hints.json`, which is beside the lesson. */
export type Hints = z.infer<typeof hintsSchema>;

/**
 * Reads an exercise's hints, if it has any.
 * @throws Error when they are wrong; the message says where
 */
export function readHints(root: string, id: string): readonly Hint[] {
  const path = `exercises/${id}/hints.json`;
  if (!existsSync(join(root, path))) return [];
  return parseJsonFile(readSource(join(root, path)), path, hintsSchema).hints;
}

/** The schema of `situations.json`. `Situations` in `situation-templates.ts` explains its fields. */
const situationsSchema = z.strictObject({
  clusters: z.record(z.string(), z.union([z.string(), z.array(z.string())])),
  phrases: z.record(z.string(), z.record(z.string(), z.string())).optional(),
  withoutFaults: z.string().min(1).optional(),
});

/**
 * Reads the sentences for an exercise's clusters, if it has any.
 * @throws Error when they are wrong; the message says where
 */
export function readSituations(root: string, id: string): Lesson["situations"] {
  const path = `exercises/${id}/situations.json`;
  if (!existsSync(join(root, path))) return undefined;
  return parseJsonFile(readSource(join(root, path)), path, situationsSchema);
}
