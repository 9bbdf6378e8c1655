/** Computes grades from results: picks the attempt that counts, and applies late penalties and overrides. */
import {
  type Attempt,
  type ClassSettings,
  type CollectedSubmission,
  daysLate,
  isPast,
  lastMoment,
  lastOnTime,
  latePolicyOf,
  settingsFor,
} from "@workbook/intake/internal";
import { countedPoints, type Grade, type Gradebook, type Override, overrideFor } from "./gradebook.ts";
import type { Result } from "./results.ts";
import { applyWeights } from "./weights.ts";

/** Everything that a grade depends on, apart from the submission. */
interface GradeInputs {
  readonly settings: ClassSettings;
  readonly resultOf: (attempt: CollectedSubmission) => Result | undefined;
  /** Names by student id. */
  readonly names?: ReadonlyMap<string, string>;
  readonly overrides?: readonly Override[];
}

/** Builds the gradebook. A submission without a result has no row, because it isn't graded yet. */
export function makeGradebook(
  all: GradeInputs & Pick<Gradebook, "grader" | "level"> & { readonly submissions: readonly CollectedSubmission[] },
): Gradebook {
  const grades = all.submissions.flatMap((submission) => computeGrade(submission, all) ?? []);
  const { settings, grader, level } = all;
  const entries = Object.entries(settings.tasks).flatMap(([task, { weights }]) => (weights ? [[task, weights]] : []));
  const weighting = entries.length > 0 ? { weights: Object.fromEntries(entries) } : {};
  return { schema: "workbook.gradebook/1", name: settings.name, grader, level, ...weighting, grades };
}

/** Grades each attempt that can count, and takes the best; `undefined` while one of them has no result. */
export function computeGrade(submission: CollectedSubmission, inputs: GradeInputs): Grade | undefined {
  const { student, task, status } = submission;
  const settings = settingsFor(inputs.settings, student);
  const { worth, weights } = settings.tasks[task]!;

  const grades: Omit<Grade, "final">[] = [];
  for (const attempt of eligibleAttempts(submission, settings)) {
    const result = status === "collected" ? applyWeights(inputs.resultOf(attempt), weights) : undefined;
    if (status === "collected" && !result) return undefined;
    const points = scoreResult(result);
    grades.push({
      student,
      name: inputs.names?.get(student) ?? student,
      task,
      status: result?.verdict ?? (status as "missing" | "refused"),
      key: result?.key ?? "",
      points,
      ...(result ? computeLateness(task, attempt, points, settings) : { lateDays: 0, penalty: 0 }),
      worth,
      ...describeAttemptChoice(submission, attempt, settings),
    });
  }

  // No verdict ranks below zero points.
  const rankOf = ({ status, points, penalty }: (typeof grades)[0]) => (status === "graded" ? points - penalty : -1);
  const best = grades.reduce((best, grade) => (rankOf(grade) >= rankOf(best) ? grade : best));
  return withFinalPoints(best, overrideFor(inputs.overrides ?? [], student, task));
}

/** A result's points out of 100; none without a verdict. */
export function scoreResult(result: Result | undefined): number {
  return result?.verdict === "graded" ? scaleTo100(sumPoints(result.records)) : 0;
}

/** Points that were earned, and the most that could be. */
type Score = Pick<Result["records"][number], "points" | "outOf">;

export function sumPoints(scores: readonly Score[]): Score {
  const sum = (field: keyof Score) => scores.reduce((total, score) => total + score[field], 0);
  return { points: sum("points"), outOf: sum("outOf") };
}

/** A class counts in points out of 100, whatever an exercise's requirements add up to. */
export function scaleTo100({ points, outOf }: Score): number {
  return outOf === 0 ? 0 : Number(((points * 100) / outOf).toFixed(6));
}

/** Computes `final` from the override, or else from the other points. */
export function withFinalPoints({ worth, ...grade }: Omit<Grade, "final">, override: Override | undefined): Grade {
  const points = countedPoints({ ...grade, override });
  return { ...grade, override, final: roundPoints((points / 100) * worth), worth };
}

/** @param shares the points of the comments that count, out of 100 */
export function withCommentPoints({ commentPoints: _, ...grade }: Grade, shares: readonly number[]): Grade {
  const commentPoints = Number(shares.reduce((sum, share) => sum + share, 0).toFixed(6));
  return withFinalPoints({ ...grade, ...(commentPoints !== 0 && { commentPoints }) }, grade.override);
}

/** Lists all attempts at a task, the latest last. */
export function listAttempts({ attempts = [], ...latest }: CollectedSubmission): CollectedSubmission[] {
  const { student, task, status } = latest;
  return [...attempts.map((attempt) => ({ student, task, status, ...attempt })), latest];
}

/**
 * Lists the attempts that can count. All of them have to be graded before one is chosen.
 * @param settings the settings for the student, with the student's own deadlines
 */
export function eligibleAttempts(submission: CollectedSubmission, settings: ClassSettings): CollectedSubmission[] {
  const attempts = listAttempts(submission);
  if (settings.attempt === "best") return attempts;

  const isOnTime = (attempt: CollectedSubmission) => computeLateness(attempt.task, attempt, 0, settings).lateDays === 0;
  const onTime = settings.attempt === "last on time" ? attempts.findLast(isOnTime) : undefined;
  return [onTime ?? attempts.at(-1)!];
}

/** Returns nothing if the student submitted only one version. */
function describeAttemptChoice(latest: CollectedSubmission, { hash, handedIn }: Attempt, settings: ClassSettings) {
  // The same files can appear twice, with timestamps from different collections.
  const of = listAttempts(latest).filter((attempt, index, all) => attempt.hash !== all[index - 1]?.hash).length;
  const counts = settings.attempt ?? "latest";
  return of === 1 ? {} : { attempt: { counts, of, hash, ...(handedIn && { handedIn }), latest: latest.hash } };
}

/**
 * Computes the days late and the penalty.
 *
 * @param points out of 100; the penalty is a percentage of these
 * @param settings the settings for the student, with the student's own deadline
 */
export function computeLateness(
  task: string,
  { handedIn }: Pick<Attempt, "handedIn">,
  points: number,
  settings: ClassSettings,
): Pick<Grade, "lateDays" | "penalty" | "isTimeUnknown"> {
  const { tasks, timeZone } = settings;
  const late = latePolicyOf(settings, task);
  const deadline = tasks[task]?.due;
  const onTime = { lateDays: 0, penalty: 0 };
  if (deadline === undefined) return onTime;
  if (handedIn === undefined) return { ...onTime, isTimeUnknown: true };
  if (Date.parse(handedIn) <= lastOnTime(deadline, late.graceMinutes)) return onTime;

  const due = lastMoment(deadline);
  const lateDays = daysLate(due, handedIn, timeZone);
  const isClosed = late.closedAfterDays !== undefined && isPast(due, late.closedAfterDays, handedIn, timeZone);
  const percent = isClosed ? 100 : Math.min(late.maxPercent ?? 100, late.percentADay * lateDays);
  // Only the final points are rounded to hundredths. Rounding twice could be off by one.
  return { lateDays, penalty: Number(((points * percent) / 100).toFixed(6)) };
}

/** Rounds to hundredths, ignoring floating-point error such as in 1.005 * 100. */
export function roundPoints(points: number): number {
  return Math.round(Number((points * 100).toPrecision(12))) / 100;
}

/** A grade that has changed. */
export interface Difference {
  readonly student: string;
  readonly task: string;
  /** `undefined` if there was no grade. */
  readonly before: Grade | undefined;
  readonly after: Grade | undefined;
}

/** Lists grades whose points or status differ from those that were published last. */
export function differences(published: Gradebook | undefined, current: Gradebook): Difference[] {
  const before = createLookup(published?.grades ?? []);
  const after = createLookup(current.grades);
  const removedGrades = published?.grades.filter(({ student, task }) => !after(student, task)) ?? [];
  return [...current.grades, ...removedGrades]
    .map(({ student, task }) => ({ student, task, before: before(student, task), after: after(student, task) }))
    .filter(({ before, after }) => before?.final !== after?.final || before?.status !== after?.status);
}

/** Returns a lookup function for grades, submissions or notes. */
export function createLookup<Item extends Pick<Grade, "student" | "task">>(items: readonly Item[]) {
  const itemsByKey = new Map(items.map((item) => [`${item.student} ${item.task}`, item]));
  return (student: string, task: string) => itemsByKey.get(`${student} ${task}`);
}
