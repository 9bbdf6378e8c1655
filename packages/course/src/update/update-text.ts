/** The message that summarizes an update. */
import { abbreviateId } from "@workbook/grading/course";
import { plural } from "@workbook/harness/internal";
import type { StagedStep } from "./stage.ts";

/** What an update changes. All lists but `steps` hold exercise ids. */
export interface UpdateSummary {
  readonly steps: readonly StagedStep[];
  /** All exercises of the new version. */
  readonly exercises: readonly string[];
  readonly newExercises: readonly string[];
  /** Exercises whose starters have changed. */
  readonly starters: readonly string[];
  /** Solved exercises that need a new grade. */
  readonly toRegrade: readonly string[];
  readonly started: readonly string[];
}

/** The parts of an exercise, by their paths in its folder. */
const parts = {
  lessons: /^(README\.md|pictures\/)/,
  requirements: /^(test|grading)\//,
  "given files": /^given\//,
  hints: /^hints\.json$/,
} as const;

export function changesText({ steps, exercises, newExercises, starters }: UpdateSummary): string {
  const changedParts = Object.entries(parts).map(
    ([name, pattern]) => [name, listChangedExercises(steps, pattern)] as const,
  );
  const changeLines = [...changedParts, ["starters", starters] as const].flatMap(([name, changedIds]) => {
    const ids = changedIds.filter((id) => !newExercises.includes(id));
    if (ids.length === 0) return [];
    return [
      `  ${name} of ${ids.length > 1 && ids.length === exercises.length ? "all exercises" : formatNumbers(ids, exercises)}`,
    ];
  });
  const otherFileCount = steps.filter(({ path }) => !path.startsWith("exercises/")).length;
  return joinLines(
    "The course has changed:",
    newExercises.length > 0 && `  new exercises: ${newExercises.join(", ")}`,
    ...changeLines,
    otherFileCount > 0 && `  the workbook and its pages: ${plural(otherFileCount, "file")}`,
  );
}

/** Says what happened to the learner's work, and what to do next. */
export function workText({ toRegrade, started, ...summary }: UpdateSummary): string {
  const starters = summary.starters.filter((id) => started.includes(id));
  return joinLines(
    "Your work in src/ is unchanged.",
    starters.length > 0 &&
      `You started ${formatNumbers(starters, summary.exercises)} from an earlier starter. To compare: npm run diff -- ${abbreviateId(starters[0]!, summary.exercises)}`,
    toRegrade.length > 0 &&
      `Exercises that you solved have changed. Grade them again: npm run grade -- ${formatNumbers(toRegrade, summary.exercises, " ")}`,
  );
}

/** Lists the modified files that were backed up. */
export function backupsText({ steps }: Pick<UpdateSummary, "steps">): string {
  const backups = steps.flatMap(({ aside }) => aside ?? []);
  return joinLines(
    backups.length > 0 && "The update replaced files that you had changed. Your versions are saved as:",
    ...backups.map((path) => `  ${path}`),
  );
}

/** Lists the modified files for an instructor with own exercises, whose backups the new version merges. */
export function mergesText({ steps }: Pick<UpdateSummary, "steps">): string {
  const paths = steps.flatMap(({ path, aside }) => (aside === undefined ? [] : path));
  return joinLines(
    paths.length > 0 && "These files have changes of yours to merge:",
    ...paths.map((path) => `  ${path}`),
  );
}

function joinLines(...texts: readonly (string | false)[]): string {
  return texts.flatMap((text) => (text === false ? [] : [`${text}\n`])).join("");
}

/** The ids of the exercises in which this part changes. */
function listChangedExercises(steps: readonly StagedStep[], part: RegExp): string[] {
  const ids = steps.flatMap(({ path }) => {
    const [, id = "", subpath = ""] = /^exercises\/([^/]+)\/(.*)$/.exec(path) ?? [];
    return part.test(subpath) ? [id] : [];
  });
  return [...new Set(ids)].sort();
}

/** Formats exercise ids as the two-digit numbers that commands take. */
function formatNumbers(ids: readonly string[], allIds: readonly string[], separator = ", "): string {
  return ids.map((id) => abbreviateId(id, allIds)).join(separator);
}
