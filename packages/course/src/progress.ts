/**
 * The learner's saved progress, including which hints and references they have seen. It lives in one local file: there
 * is no account, and deleting the file starts over.
 *
 * A verdict is the result of one requirement. A "whole" grade is one that ran all of an exercise's requirements.
 */

import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import type { EndedHunt } from "@workbook/adversary";
import { readSource } from "@workbook/compiler/target";
import type { RequirementRecord } from "@workbook/grading";
import { readExercise, readLesson, stateFolder } from "@workbook/grading/course";
import {
  diagnose,
  extendHistory,
  findFailureToShow,
  findReachedStep,
  type History,
  isSolved,
  type Lesson,
  restartHistory,
} from "@workbook/grading/feedback";
import { writeAtomic } from "@workbook/launcher";
import { renameWithRetry } from "@workbook/launcher/internal/files";
import * as z from "zod";
import { readGradedCode, type Versions } from "./graded-files.ts";
import { formatJson } from "./json.ts";
import { nextNumberedPath } from "./numbered-path.ts";
import { save } from "./save.ts";

// Loose objects preserve fields that a newer version of the workbook has written.
const requirementSchema = z.looseObject({
  status: z.enum(["passed", "failed", "not-started", "error"]),
  points: z.number().nonnegative(),
  outOf: z.number().nonnegative(),
  /** The message of the verdict, in one line. */
  message: z.string(),
  /** The token that replays a failing run; empty if there is none. */
  trace: z.string(),
  /** Present if the requirement is hidden. */
  visibility: z.string().optional(),
  /** The version of the code that got this verdict; see `readVersion`. */
  version: z.string().optional(),
  /** Ranks failures for display: the one with the lower number is easier to understand. See `Diagnosis`. */
  plainness: z.number().optional(),
});

const stoppedGradeSchema = z.looseObject({
  /** The step that the grade showed the learner to be at. */
  step: z.number().optional(),
  /** Each failure's requirement and token, which is empty if it has no run. The one to fix comes first. */
  failures: z.array(z.looseObject({ id: z.string(), trace: z.string() })),
});

const exerciseSchema = z.looseObject({
  /** The last verdict on each requirement, by id. */
  requirements: z.record(z.string(), requirementSchema),
  /** The version of the code that was graded last. Only the verdicts on this version count. */
  version: z.string().optional(),
  /** When that version was first graded, in milliseconds since 1970. */
  workedAt: z.number().optional(),
  /** True if `requirements` has a verdict for every requirement of the exercise. */
  whole: z.boolean(),
  /** True once all requirements have passed. It is never reset, so that the learner can break the code on purpose. */
  solved: z.boolean().optional(),
  /** The number of the furthest step that the learner has reached; see `readHistory`. */
  reached: z.number().optional(),
  /** The learner's code when it last passed a step; see `PassedCode`. */
  passedCode: z.object({ step: z.number().optional(), files: z.record(z.string(), z.string()) }).optional(),
  /** The highest level shown so far, by hint name. */
  hints: z.record(z.string(), z.number().int().min(1).max(3)),
  /** True if the reference was shown before the exercise was solved. */
  shown: z.boolean(),
  /** Finished hunts by number: the moves, wrong guesses and hints that each took. */
  hunts: z
    .record(z.string(), z.object({ moves: z.number().optional(), misses: z.number().optional(), helps: z.number() }))
    .optional(),
  /** True if the requirements or the given files have changed since the last whole grade. */
  again: z.boolean().optional(),
  /** What a grade had shown when the learner stopped it, until the next grade ends. These aren't verdicts. */
  stopped: stoppedGradeSchema.optional(),
});

const progressFormat = "workbook.progress/1";
const newerSchema = z.object({ schema: z.string().regex(/^workbook\.progress\/(?!1$)[1-9]/) });

const progressSchema = z.looseObject({
  schema: z.literal(progressFormat),
  /** Progress by the exercise's id, such as `01-two-phase-commit`. */
  exercises: z.record(z.string(), exerciseSchema),
  /** The name of the chosen track, which this edition may not have. It's empty if the learner has cleared their choice. */
  track: z.string().optional().catch(undefined),
});

export type ExerciseProgress = z.infer<typeof exerciseSchema>;
export type StoredVerdict = z.infer<typeof requirementSchema>;
export type Progress = z.infer<typeof progressSchema>;

const emptyProgress: ExerciseProgress = { requirements: {}, whole: false, hints: {}, shown: false };

/** The progress file, relative to the learner's folder. */
export const progressFile: string = join(".workbook", "progress.json");

export function progressPath(root: string): string {
  return join(stateFolder(root), basename(progressFile));
}

/** What the progress file holds. If this version can't read it, the progress is empty, and `problem` says why. */
interface StoredProgress {
  readonly progress: Progress;
  readonly problem?: { readonly code: "newer" | "damaged"; readonly message: string };
}

function readStoredProgress(root: string): StoredProgress {
  const file = progressPath(root);
  const progress: Progress = { schema: progressFormat, exercises: {} };
  if (!existsSync(file)) return { progress };

  const damaged = (cause: string): StoredProgress => {
    const message = `Your progress in ${file} can't be read (${cause}). Repair the file, or go on without it: it's kept under another name when there is new progress to save.`;
    return { progress, problem: { code: "damaged", message } };
  };

  let data: unknown;
  try {
    data = JSON.parse(readSource(file));
  } catch (error) {
    // A file that is locked isn't damaged.
    if (!(error instanceof SyntaxError)) throw error;
    return damaged("it isn't valid JSON");
  }

  const newer = newerSchema.safeParse(data);
  if (newer.success) {
    const message = `Your progress in ${file} is from a newer version of the course (${newer.data.schema}), so this version neither shows nor changes it. To use it again, run npm run update.`;
    return { progress, problem: { code: "newer", message } };
  }

  const parsed = progressSchema.safeParse(data);
  if (parsed.success) return { progress: parsed.data };
  return damaged(`${parsed.error.issues[0]?.path.join(".") || "its content"} is invalid`);
}

/** Says why the progress can't be read, if it can't. */
export function describeUnreadableProgress(root: string): string | undefined {
  return readStoredProgress(root).problem?.message;
}

/** A command reads the progress many times, and should report a problem with it only once. */
const reportedMessages = new Set<string>();

function reportOnce(message: string): void {
  if (!reportedMessages.has(message)) process.stderr.write(`${message}\n`);
  reportedMessages.add(message);
}

/** Reads the progress, and never changes the file. One that can't be read is reported, and counts as empty. */
export function readProgress(root: string): Progress {
  const { progress, problem } = readStoredProgress(root);
  if (problem) reportOnce(problem.message);
  return progress;
}

export function progressOf(progress: Progress, exercise: string): ExerciseProgress {
  return progress.exercises[exercise] ?? emptyProgress;
}

/**
 * Saves a grade's verdicts.
 *
 * @param whole true if every requirement of the exercises was graded
 * @param versions the versions of the code when the grade began; by default, the current ones
 */
export function recordGrade(
  root: string,
  records: readonly RequirementRecord[],
  whole: boolean,
  versions?: Versions,
): void {
  updateProgress(root, [...new Set(records.map((record) => record.exercise))], (before, exercise) => {
    const { version, files } = versions?.get(exercise) ?? readGradedCode(root, exercise);
    const exerciseRecords = records.filter((record) => record.exercise === exercise);
    const lesson = findLesson(root, exercise);
    const verdicts = Object.fromEntries(
      exerciseRecords.map((record) => [record.id, toVerdict(lesson, record, version)]),
    );
    const history = readHistory(root, exercise, before);
    const after = {
      ...before,
      version,
      ...(version !== before.version && { workedAt: Date.now() }),
      whole: whole || before.whole,
      stopped: undefined,
      ...(whole ? { again: undefined, ...extendHistory(lesson.steps, exerciseRecords, history, files) } : history),
      requirements: whole ? verdicts : { ...before.requirements, ...verdicts },
    };
    return hasPassed(before) || hasPassed(after) ? { ...after, solved: true } : after;
  });
}

/** Saves the failures that a stopped grade has shown, and leaves the verdicts and the history alone. */
export function recordStoppedGrade(root: string, exercise: string, stopped: z.infer<typeof stoppedGradeSchema>): void {
  updateProgress(root, [exercise], (before) => ({ ...before, stopped }));
}

/**
 * Reads which step the learner has reached; `undefined` before the first whole grade. If the file doesn't have the
 * step, it's computed from the saved verdicts.
 */
export function readHistory(root: string, exercise: string, progress: ExerciseProgress): History | undefined {
  const { reached, passedCode, whole } = progress;
  if (reached !== undefined) return { reached, passedCode };
  return whole ? { reached: findReachedStep(findLesson(root, exercise).steps, listVerdicts(progress)) } : undefined;
}

/**
 * Restarts the history, because the learner's code has been replaced.
 *
 * @param step the number of the checkpoint that is now in `src/`, if any
 */
export function recordReset(root: string, exercise: string, step?: number): void {
  const checkpoint = step === undefined ? undefined : { step, files: readGradedCode(root, exercise).files };
  const history = restartHistory(findLesson(root, exercise).steps, checkpoint);
  updateProgress(root, [exercise], (before) => ({ ...before, ...history, stopped: undefined }));
}

export function listVerdicts({ requirements }: ExerciseProgress): (StoredVerdict & { readonly id: string })[] {
  return Object.entries(requirements).map(([id, verdict]) => ({ ...verdict, id }));
}

/** Reads the lesson, or returns an empty one if the exercise has been removed from the course. */
function findLesson(root: string, exercise: string): Lesson {
  const exists = existsSync(join(root, "exercises", exercise, "exercise.json"));
  return exists ? readLesson(root, exercise) : { steps: [], rules: {}, hints: [] };
}

function toVerdict(lesson: Lesson, record: RequirementRecord, version: string): StoredVerdict {
  const { status, points, outOf, message, trace, visibility } = record;
  const { plainness } = status === "failed" || status === "error" ? diagnose(lesson, record) : {};
  const verdict = { status, points, outOf, message, trace, version, plainness };
  return visibility === "hidden" ? { ...verdict, visibility } : verdict;
}

/** True if one version of the code passes all requirements, or ever has. */
export function hasPassed({ solved, whole, version, requirements = {} }: Partial<ExerciseProgress>): boolean {
  const records = Object.values(requirements);
  const isComplete = whole === true && records.every((verdict) => verdict.version === version);
  return solved === true || isSolved({ records, isComplete });
}

/** The failure that the grade shows, among the verdicts on the version that was graded last. */
export function findShownFailure(
  root: string,
  exercise: string,
  { requirements, version, reached }: ExerciseProgress,
): (StoredVerdict & { readonly id: string }) | undefined {
  const standings = Object.entries(requirements)
    .filter(([, verdict]) => verdict.version === version)
    .map(([id, verdict]) => ({ ...verdict, id, visibility: verdict.visibility ?? "public" }));
  return findFailureToShow(readExercise(root, exercise).steps ?? [], standings, reached);
}

/** Marks exercises as needing a new grade, and keeps their verdicts. */
export function markForRegrade(root: string, exercises: readonly string[]): void {
  updateProgress(root, exercises, (before) => ({ ...before, again: true }));
}

export function recordHint(root: string, exercise: string, name: string, level: number): void {
  updateProgress(root, [exercise], ({ hints, ...rest }) => ({
    ...rest,
    hints: { ...hints, [name]: Math.max(level, hints[name] ?? 0) },
  }));
}

/** Saves a hunt's result. Only the first one counts. */
export function recordHunt(root: string, exercise: string, number: number, end: EndedHunt): void {
  updateProgress(root, [exercise], ({ hunts, ...rest }) => ({ ...rest, hunts: { [number]: end, ...hunts } }));
}

/** Records that the reference was shown before the exercise was solved. */
export function recordReferenceShown(root: string, exercise: string): void {
  updateProgress(root, [exercise], (before) => ({ ...before, shown: true }));
}

/** @param track its name; empty to clear the choice */
export function recordTrack(root: string, track: string): void {
  rewriteProgress(root, (progress) => ({ ...progress, track }));
}

type ProgressUpdate = (before: ExerciseProgress, exercise: string) => ExerciseProgress;

function updateProgress(root: string, exercises: readonly string[], change: ProgressUpdate): void {
  rewriteProgress(root, (progress) => {
    const updatedEntries = exercises.map((id) => [id, change(progressOf(progress, id), id)]);
    return { ...progress, exercises: { ...progress.exercises, ...Object.fromEntries(updatedEntries) } };
  });
}

/** A failed write isn't fatal: the learner needs the grade or the hint more than the record of it. */
function rewriteProgress(root: string, change: (before: Progress) => Progress): void {
  const file = progressPath(root);
  save("Your progress", () => {
    const { progress, problem } = readStoredProgress(root);
    if (problem?.code === "newer") return reportOnce(problem.message);
    if (problem) {
      const backup = nextNumberedPath(`${file}.unreadable`);
      renameWithRetry(file, backup);
      reportOnce(`Your progress starts over, because ${file} couldn't be read. That file is now ${backup}.`);
    }

    writeAtomic(file, formatJson(change(progress)));
  });
}
