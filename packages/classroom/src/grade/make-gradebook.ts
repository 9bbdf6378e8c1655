/** From results to grades: the attempt that counts, lateness, and points given by hand. */
import {
  type Attempt,
  type ClassSettings,
  type CollectedSubmission,
  daysLate,
  isPast,
  lastMoment,
  lastOnTime,
  settingsFor,
} from "@workbook/intake";
import { type Grade, type Gradebook, type Override, overrideFor } from "./gradebook.ts";
import type { Result } from "./results.ts";

/** All that a grade depends on, besides its submission. */
interface Grounds {
  readonly settings: ClassSettings;
  readonly resultOf: (attempt: CollectedSubmission) => Result | undefined;
  /** Names by student id. */
  readonly names?: ReadonlyMap<string, string>;
  readonly overrides?: readonly Override[];
}

/** The table of grades. A submission without a result has no row: it is not graded yet. */
export function makeGradebook(
  all: Grounds & Pick<Gradebook, "grader" | "level"> & { readonly submissions: readonly CollectedSubmission[] },
): Gradebook {
  const grades = all.submissions.flatMap((submission) => gradeOf(submission, all) ?? []);
  return { schema: "workbook.gradebook/1", name: all.settings.name, grader: all.grader, level: all.level, grades };
}

/** Grades each attempt that can count, and takes the best; `undefined` while one of them has no result. */
export function gradeOf(submission: CollectedSubmission, grounds: Grounds): Grade | undefined {
  const { student, task, status } = submission;
  const settings = settingsFor(grounds.settings, student);
  const grades: Omit<Grade, "final">[] = [];
  for (const attempt of eligibleAttempts(submission, settings)) {
    const result = status === "collected" ? grounds.resultOf(attempt) : undefined;
    if (status === "collected" && !result) return undefined;
    const points = result?.verdict === "graded" ? result.records.reduce((sum, record) => sum + record.points, 0) : 0;
    grades.push({
      student,
      name: grounds.names?.get(student) ?? student,
      task,
      status: result?.verdict ?? (status as "missing" | "refused"),
      key: result?.key ?? "",
      points,
      ...(result ? latenessOf(task, attempt, points, settings) : { lateDays: 0, penalty: 0 }),
      worth: settings.tasks[task]!.worth,
      ...choiceOf(submission, attempt, settings),
    });
  }
  // No verdict is worse than no points.
  const rankOf = ({ status, points, penalty }: (typeof grades)[0]) => (status === "graded" ? points - penalty : -1);
  const best = grades.reduce((best, one) => (rankOf(one) >= rankOf(best) ? one : best));
  return counted(best, overrideFor(grounds.overrides ?? [], student, task));
}

/** A table of grades after points were given by hand: one student's task has changed, and nothing else. */
export function withOverride(gradebook: Gradebook, given: Override): Gradebook {
  const { student, task } = given;
  const grades = gradebook.grades.map((grade) =>
    grade.student === student && grade.task === task ? counted(grade, overrideFor([given], student, task)) : grade,
  );
  return { ...gradebook, grades };
}

/** Counts points given by hand, or else those of the grader. */
export function counted({ worth, ...judged }: Omit<Grade, "final">, override: Override | undefined): Grade {
  const points = override?.points ?? judged.points - judged.penalty;
  return { ...judged, override, final: rounded((points / 100) * worth), worth };
}

/** Lists all attempts at a task, the latest last. */
export function attemptsAt({ attempts = [], ...latest }: CollectedSubmission): CollectedSubmission[] {
  const { student, task, status } = latest;
  return [...attempts.map((attempt) => ({ student, task, status, ...attempt })), latest];
}

/**
 * Lists the attempts that can count. All of them have to be graded before one is chosen.
 * @param settings the settings for the student, with the student's own deadlines
 */
export function eligibleAttempts(submission: CollectedSubmission, settings: ClassSettings): CollectedSubmission[] {
  const attempts = attemptsAt(submission);
  if (settings.attempt === "best") return attempts;
  const isOnTime = (one: CollectedSubmission) => latenessOf(one.task, one, 0, settings).lateDays === 0;
  const onTime = settings.attempt === "last on time" ? attempts.findLast(isOnTime) : undefined;
  return [onTime ?? attempts.at(-1)!];
}

/** Describes the choice among several attempts; nothing if the student has handed in only one work. */
function choiceOf(latest: CollectedSubmission, { hash, handedIn }: Attempt, settings: ClassSettings) {
  // The same work can be there twice, with the times of two collections.
  const of = attemptsAt(latest).filter((one, place, all) => one.hash !== all[place - 1]?.hash).length;
  const counts = settings.attempt ?? "latest";
  return of === 1 ? {} : { attempt: { counts, of, hash, ...(handedIn && { handedIn }), latest: latest.hash } };
}

/**
 * Judges lateness, and its cost.
 *
 * @param points out of 100, of which lateness can take a share
 * @param settings the settings for the student, with the student's own deadline
 */
export function latenessOf(
  task: string,
  { handedIn }: Pick<Attempt, "handedIn">,
  points: number,
  { tasks, late, timeZone }: ClassSettings,
): Pick<Grade, "lateDays" | "penalty" | "isTimeUnknown"> {
  const written = tasks[task]?.due;
  const onTime = { lateDays: 0, penalty: 0 };
  if (written === undefined) return onTime;
  if (handedIn === undefined) return { ...onTime, isTimeUnknown: true };
  if (Date.parse(handedIn) <= lastOnTime(written, late.graceMinutes)) return onTime;
  const due = lastMoment(written);
  const lateDays = daysLate(due, handedIn, timeZone);
  const closed = late.closedAfterDays !== undefined && isPast(due, late.closedAfterDays, handedIn, timeZone);
  const percent = closed ? 100 : Math.min(100, late.percentADay * lateDays);
  // Only the points that count are rounded to hundredths: with two roundings, they could be a hundredth off.
  return { lateDays, penalty: Number(((points * percent) / 100).toFixed(6)) };
}

/** Rounds to hundredths: nobody is given a third of a point. The computer's own errors, as in 1.005 * 100, do not count. */
export function rounded(points: number): number {
  return Math.round(Number((points * 100).toPrecision(12))) / 100;
}

/** One student and task whose grade is not what it was. */
export interface Difference {
  readonly student: string;
  readonly task: string;
  /** Nothing where there was no grade. */
  readonly before: Grade | undefined;
  readonly after: Grade | undefined;
}

/** Lists grades whose points or status differ from those that were published last. */
export function differences(published: Gradebook | undefined, now: Gradebook): Difference[] {
  const [before, after] = [finderOf(published?.grades ?? []), finderOf(now.grades)];
  const gone = published?.grades.filter(({ student, task }) => !after(student, task)) ?? [];
  return [...now.grades, ...gone]
    .map(({ student, task }) => ({ student, task, before: before(student, task), after: after(student, task) }))
    .filter(({ before, after }) => before?.final !== after?.final || before?.status !== after?.status);
}

/** Makes a function that finds the grade, or the submission, of a student for a task. */
export function finderOf<Work extends Pick<Grade, "student" | "task">>(works: readonly Work[]) {
  const known = new Map(works.map((one) => [`${one.student} ${one.task}`, one]));
  return (student: string, task: string) => known.get(`${student} ${task}`);
}
