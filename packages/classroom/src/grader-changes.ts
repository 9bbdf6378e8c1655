/**
 * Handles published grades when the grader changes, as it can in a course update. A "fall" is a grade that the new
 * grader has lowered.
 *
 * The class remembers each submission's result from before the change, so that it can explain a fall, or keep using the
 * old result if the instructor passes `--keep-grades`. Deadlines, weights and new submissions apply to a kept grade as
 * to any other.
 */
import { settingsFor } from "@workbook/intake";
import type { Grade, Gradebook } from "./grade/gradebook.ts";
import { computeGrade, eligibleAttempts, listAttempts, scoreResult, sumPoints } from "./grade/make-gradebook.ts";
import { type Result, resultKey } from "./grade/results.ts";
import { type ClassData, getStanding } from "./graded-class.ts";
import type { Note } from "./notes.ts";
import type { Reason } from "./reasons.ts";

/** A grade that is lower than the earlier grader's. */
export type Fall = Extract<Reason, { code: "changed" }> & { readonly requirements: readonly string[] };

/** Builds a note for each published grade whose grader has been replaced, which records the old result. */
export function rememberEarlierResults(published: Gradebook, current: ClassData): Note[] {
  return published.grades.flatMap((old) => {
    const { student, task } = old;
    const origin = findOrigin(old, published, current);
    if (!origin || origin.grader === current.gradebook.graders?.[task]?.hash) return [];

    const { earlierResult, acceptedReasons = [] } = current.noteFor(student, task) ?? {};
    const remembered = earlierResult?.hash === origin.hash ? earlierResult : undefined;
    if (remembered?.grader === origin.grader) return [];

    // If the previous update lowered this grade and the instructor hasn't accepted that, keep the result from before
    // that update. Overwriting it would hide the fall.
    const hadFallen = remembered && scoreResult(readEarlierResult(old, current)) > scoreResult(current.resultOf(old));
    const wasAccepted = acceptedReasons.some((reason) => reason.code === "changed" && reason.to === old.final);
    if (hadFallen && !wasAccepted) return [];

    const release = published.graders?.[task]?.release;
    const predatesEditions = release === undefined || remembered?.predatesEditions;
    return { student, task, earlierResult: { ...origin, release, predatesEditions } };
  });
}

/** Finds which attempt and grader produced a grade. Its key is a hash of both, so this tries every pair. */
export function findOrigin({ student, task, status, key }: Grade, published: Gradebook, current: ClassData) {
  const submission = current.submissionOf(student, task);
  if (status !== "graded" || !submission) return undefined;

  return listAttempts(submission)
    .flatMap(({ hash }) => published.grader.split(" ").map((grader) => ({ hash, grader })))
    .find(({ hash, grader }) => resultKey(task, hash, grader) === key);
}

function findEarlierKey({ student, task }: Grade, data: ClassData): string | undefined {
  const earlier = data.noteFor(student, task)?.earlierResult;
  return earlier && resultKey(task, earlier.hash, earlier.grader);
}

function readEarlierResult(grade: Grade, data: ClassData): Result | undefined {
  const key = findEarlierKey(grade, data);
  return key === undefined ? undefined : data.resultOf({ ...grade, key });
}

/** Whether a grade comes from an earlier grader, because the instructor has kept it. */
export function isKept(grade: Grade, data: ClassData): boolean {
  const isChosen = data.noteFor(grade.student, grade.task)?.earlierResult?.isKept === true;
  return isChosen && grade.key === findEarlierKey(grade, data);
}

/** Compares a grade with what the earlier grader's result would give under the same deadlines and weights. */
export function findFall(grade: Grade, data: ClassData): Fall | undefined {
  const { student, task, worth } = grade;
  const earlier = data.noteFor(student, task)?.earlierResult;
  if (!earlier || grade.override || !data.tasks.includes(task)) return undefined;

  const { submission, records, gap } = getStanding(data, student, task);
  const attempts = submission ? eligibleAttempts(submission, settingsFor(data.settings, student)) : [];
  const attempt = attempts.find(({ hash }) => hash === earlier.hash);
  const result = readEarlierResult(grade, data);
  if (!attempt || !result) return undefined;

  // The result has the gradebook's weights already.
  const tasks = { [task]: { ...data.settings.tasks[task], worth, weights: undefined } };
  const from = computeGrade(attempt, { settings: { ...data.settings, tasks }, resultOf: () => result })?.final ?? 0;
  if (from <= grade.final) return undefined;

  const release = data.gradebook.graders?.[task]?.release;
  const detail = release === earlier.release ? "" : `version ${earlier.release ?? "0.1.0"} to ${release}`;
  const requirements = gap ? [] : listLosses(result.records, records);
  return { code: "changed", from, to: gap ?? grade.final, by: "regrade", requirements, detail };
}

/** The requirements that cost a larger share of the points than before. */
function listLosses(before: Result["records"], after: Result["records"]): string[] {
  const lostShare = (records: Result["records"], id: string) => {
    const { points, outOf } = sumPoints(records.filter((record) => record.id === id));
    return (outOf - points) / sumPoints(records).outOf;
  };

  return after.map(({ id }) => id).filter((id) => lostShare(after, id) > lostShare(before, id));
}
