/**
 * Handles published grades when the grader changes, as it can in a course update. A "fall" is a grade that the new
 * grader scores lower.
 *
 * The class remembers each submission's result from before the change, and uses it instead of a lower one until the
 * instructor passes `--no-keep-grades`. Deadlines, weights and new submissions apply to a kept grade as to any other.
 */
import { type CollectedSubmission, settingsFor } from "@workbook/intake";
import type { Grade, Gradebook } from "../grade/gradebook.ts";
import {
  computeGrade,
  eligibleAttempts,
  listAttempts,
  scoreResult,
  sumPoints,
  withCommentPoints,
} from "../grade/make-gradebook.ts";
import { type Result, resultKey } from "../grade/results.ts";
import type { Reason } from "../reasons/reasons.ts";
import { type EarlierResult, type Note, stillCounts } from "../records/notes.ts";
import { type ClassData, getStanding } from "./graded-class.ts";

/** A grade that is lower than the earlier grader's. */
export type Fall = Extract<Reason, { code: "changed" }> & { readonly requirements: readonly string[] };

/** A fall that hasn't happened, because the earlier grade stays until the instructor decides. */
export type PendingFall = Extract<Reason, { code: "would-fall" }>;

/** Builds a note for each published grade whose grader has been replaced, which records the old result. */
export function rememberEarlierResults(published: Gradebook, current: ClassData): Note[] {
  return published.grades.flatMap((old) => {
    const { student, task } = old;
    const origin = findOrigin(old, published, current);
    // A task that was removed has no grader, and can meet any when it's restored.
    const replacedBy = current.gradebook.graders?.[task]?.hash ?? "";
    if (!origin || origin.grader === replacedBy) return [];

    const { earlierResult } = current.noteFor(student, task) ?? {};
    const latestHash = current.submissionOf(student, task)?.hash;
    const wasRecollected =
      latestHash !== origin.hash && earlierResult?.grader === origin.grader && earlierResult.hash === latestHash;
    const canCount = (hash?: string) => listEligible(old, current).some((attempt) => attempt.hash === hash);
    const countsAgain = canCount(earlierResult?.hash) && !canCount(origin.hash);
    if (wasRecollected || countsAgain) return [];

    const remembered = earlierResult?.hash === origin.hash ? earlierResult : undefined;
    const isSameResult = remembered?.grader === origin.grader;
    if (isSameResult && (remembered.isKept || remembered.replacedBy === replacedBy)) return [];
    if (remembered && hasUnseenFall(old, current) && !wouldFallFurther(old, current)) return [];

    const release = isSameResult ? remembered.release : published.graders?.[task]?.release;
    const predatesEditions = release === undefined || remembered?.predatesEditions;
    return { student, task, earlierResult: { ...origin, release, predatesEditions, replacedBy } };
  });
}

function listEligible({ student, task }: Grade, data: ClassData): CollectedSubmission[] {
  const submission = data.submissionOf(student, task);
  return submission ? eligibleAttempts(submission, settingsFor(data.settings, student)) : [];
}

/** Whether the previous update lowered a grade and the instructor hasn't accepted that. A new note would hide it. */
function hasUnseenFall(old: Grade, current: ClassData): boolean {
  const { acceptedReasons = [] } = current.noteFor(old.student, old.task) ?? {};
  const wasAccepted = acceptedReasons.some((reason) => reason.code === "changed" && reason.to === old.final);
  return !wasAccepted && scoreResult(readEarlierResult(old, current)) > scoreResult(current.resultOf(old));
}

function wouldFallFurther(old: Grade, current: ClassData): boolean {
  const grade = current.gradeOf(old.student, old.task);
  return scoreResult(grade && current.resultOf(grade)) < scoreResult(current.resultOf(old));
}

/** Finds which attempt and grader produced a grade. Its key is a hash of both, so this tries every pair. */
export function findOrigin(
  { student, task, status, key }: Grade,
  published: Gradebook,
  current: Pick<ClassData, "submissionOf">,
) {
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

export function readEarlierResult(grade: Grade, data: ClassData): Result | undefined {
  const key = findEarlierKey(grade, data);
  return key === undefined ? undefined : data.resultOf({ ...grade, key });
}

/** Whether a grade comes from an earlier grader, because the current one scores it lower. */
export function isKept(grade: Grade, data: ClassData): boolean {
  const earlier = data.noteFor(grade.student, grade.task)?.earlierResult;
  const isCurrent = earlier?.grader === data.gradebook.graders?.[grade.task]?.hash;
  return earlier !== undefined && stillCounts(earlier) && !isCurrent && grade.key === findEarlierKey(grade, data);
}

/** Compares a grade with what the earlier grader's result would give under the same deadlines and weights. */
export function findFall(grade: Grade, data: ClassData): Fall | undefined {
  const { student, task } = grade;
  const earlier = data.noteFor(student, task)?.earlierResult;
  if (!earlier || grade.override || !data.tasks.includes(task)) return undefined;

  const { records, gap } = getStanding(data, student, task);
  const attempt = listEligible(grade, data).find(({ hash }) => hash === earlier.hash);
  const result = readEarlierResult(grade, data);
  if (!attempt || !result) return undefined;

  const from = regrade(grade, attempt, earlier.grader, data)?.final ?? 0;
  if (from <= grade.final) return undefined;

  const detail = describeReleases(earlier, task, data);
  const requirements = gap ? [] : listLosses(result.records, records);
  return { code: "changed", from, to: gap ?? grade.final, by: "regrade", requirements, detail };
}

/** Compares a grade that is kept without the instructor's say with what the current grader would give. */
export function findPendingFall(grade: Grade, data: ClassData): PendingFall | undefined {
  const { student, task } = grade;
  const earlier = data.noteFor(student, task)?.earlierResult;
  const isUndecided = earlier !== undefined && earlier.isKept === undefined && isKept(grade, data);
  if (!isUndecided || grade.override || !data.tasks.includes(task)) return undefined;

  const { submission, records } = getStanding(data, student, task);
  const lower = submission && regrade(grade, submission, data.gradebook.graders?.[task]?.hash ?? "", data);
  if (!lower || lower.final >= grade.final) return undefined;

  const hasVerdict = lower.status === "graded";
  const requirements = hasVerdict ? listLosses(records, data.resultOf(lower)?.records ?? []) : [];
  const to = hasVerdict ? lower.final : "no verdict";
  return { code: "would-fall", from: grade.final, to, requirements, detail: describeReleases(earlier, task, data) };
}

/** Computes a grade again from one grader's stored results, with the same comments. */
function regrade(grade: Grade, submission: CollectedSubmission, grader: string, data: ClassData): Grade | undefined {
  const { task, worth } = grade;
  const resultOf = ({ hash }: CollectedSubmission) => data.resultOf({ ...grade, key: resultKey(task, hash, grader) });

  // The results have the gradebook's weights already.
  const tasks = { [task]: { ...data.settings.tasks[task], worth, weights: undefined } };
  const regraded = computeGrade(submission, { settings: { ...data.settings, tasks }, resultOf });
  return regraded && withCommentPoints(regraded, [grade.commentPoints ?? 0]);
}

function describeReleases(earlier: EarlierResult, task: string, { gradebook }: ClassData): string {
  const release = gradebook.graders?.[task]?.release;
  return release === earlier.release ? "" : `version ${earlier.release ?? "0.1.0"} to ${release}`;
}

/** The requirements that cost a larger share of the points than before. */
function listLosses(before: Result["records"], after: Result["records"]): string[] {
  const lostShare = (records: Result["records"], id: string) => {
    const { points, outOf } = sumPoints(records.filter((record) => record.id === id));
    return (outOf - points) / sumPoints(records).outOf;
  };

  return after.map(({ id }) => id).filter((id) => lostShare(after, id) > lostShare(before, id));
}
