/** Reads the records of a graded class, and brings its grades up to date with the settings and the manual grades. */

import { setFlagsFromString } from "node:v8";
import {
  type ClassSettings,
  type CollectedSubmission,
  classFolder,
  memoize,
  readData,
  settingsFor,
} from "@workbook/intake/internal";
import { readSubmissions } from "../downloads/submission-times.ts";
import { type Grade, type Gradebook, gradebookSchema, type Override, readOverrides } from "../grade/gradebook.ts";
import {
  computeLateness,
  createLookup,
  eligibleAttempts,
  listAttempts,
  withFinalPoints,
} from "../grade/make-gradebook.ts";
import { resultKey } from "../grade/results.ts";
import { indexComments, readComments } from "../records/comments.ts";
import { listExcused } from "./excused.ts";
import { loadResult } from "./interned-results.ts";

const minGradesOfLargeClass = 1000;

/** A class with its grades. */
export type ClassData = Readonly<ReturnType<typeof readRecords>>;

/** The grades still have the comments' points with which they were stored, so use `readClass`. */
export function readRecords(dir: string, unpublished: Gradebook | undefined) {
  const folder = classFolder(dir);
  const gradebook = unpublished ?? readData(folder.gradebook, gradebookSchema);
  // By default, V8 lets a heap grow to four times its live size before it collects the garbage.
  if (gradebook.grades.length >= minGradesOfLargeClass) setFlagsFromString("--heap-growing-percent=30");

  const submissions = readSubmissions(folder);
  const { settings, collection } = submissions;
  const submissionOf = createLookup(collection.submissions);
  const isOld = memoize((row: Grade) => isResubmitted(row, submissionOf(row.student, row.task), gradebook.grader));

  const lastOverrideOf = createLookup(readOverrides(folder.overrides));
  const grades = gradebook.grades.map((stored) => {
    const grade = withLastOverride(withWorth(stored, settings), lastOverrideOf(stored.student, stored.task));
    const latest = submissionOf(grade.student, grade.task);
    const hash = grade.attempt?.hash ?? (isOld(grade) ? undefined : latest?.hash);
    return latest && hash !== undefined ? withLateness(grade, latest, hash, settings) : grade;
  });

  const resultOf = memoize((key: string) => loadResult(folder.results, key, gradebook.weights));
  const comments = readComments(folder);

  return {
    dir,
    ...submissions,
    /** Ids of the class's tasks, in the order of its settings. */
    tasks: Object.keys(settings.tasks),
    /** The collected submission of a student for a task, if there is one. */
    submissionOf,
    gradebook: { ...gradebook, grades },
    /** The grade of a student for a task, if there is one. */
    gradeOf: createLookup(grades),
    /** The result behind a grade, if there is one. */
    resultOf: ({ key }: Grade) => resultOf(key),
    /** The result of any attempt, if the task's grader has graded it. @internal */
    resultOfAttempt({ task, hash }: CollectedSubmission) {
      return gradebook.grader.split(" ").flatMap((grader) => resultOf(resultKey(task, hash, grader)) ?? [])[0];
    },
    /** Whether the collected work is newer than the graded work. */
    isOld,
    /** Every comment, by its id. @internal */
    comments,
    /** The comments that were written for a student. `listComments` says who gets them. @internal */
    commentsFor: indexComments(comments),
    /** The platform's mark, if it excuses a student from a task. @internal */
    excuseFor: createLookup(listExcused(folder, settings, submissions.students)),
  };
}

/** The settings can have been edited or pulled since grading, and points are typed on the scale that pages show. */
function withWorth(grade: Grade, { tasks }: ClassSettings): Grade {
  const worth = tasks[grade.task]?.worth ?? grade.worth;
  return worth === grade.worth ? grade : withFinalPoints({ ...grade, worth }, grade.override);
}

/** After a Git merge, the stored gradebook may know the manual grades of only one side. */
function withLastOverride(grade: Grade, last: Override | undefined): Grade {
  const override = last?.points === null ? undefined : last;
  return !last || override?.at === grade.override?.at ? grade : withFinalPoints(grade, override);
}

/**
 * Recomputes lateness with the current settings, because a student may have received an extension after grading.
 * @param hash that of the work which was graded
 */
export function withLateness(
  grade: Grade,
  latest: CollectedSubmission,
  hash: string,
  classSettings: ClassSettings,
): Grade {
  const { isTimeUnknown: _, final: __, override, ...baseGrade } = grade;
  const { student, task, status, points } = grade;
  if (status !== "graded" || !(task in classSettings.tasks)) return grade;

  // The same files can have been submitted twice. Of the attempts that can count, the earliest is the best.
  const settings = settingsFor(classSettings, student);
  const isGraded = (attempt: CollectedSubmission) => attempt.hash === hash;
  const attempt = eligibleAttempts(latest, settings).find(isGraded) ?? listAttempts(latest).findLast(isGraded);
  if (attempt?.handedIn === undefined) return grade;

  return withFinalPoints({ ...baseGrade, ...computeLateness(task, attempt, points, settings) }, override);
}

/** Whether the collected work differs from what was graded. */
export function isResubmitted({ task, key, attempt }: Grade, latest: CollectedSubmission | undefined, graders: string) {
  if (latest?.status !== "collected") return false;
  if (attempt) return attempt.latest !== latest.hash;
  // The gradebook lists all graders' hashes, but not which task each belongs to.
  return !graders.split(" ").some((grader) => resultKey(task, latest.hash, grader) === key);
}
