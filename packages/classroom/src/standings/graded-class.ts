/**
 * Loads a graded class for reports and exports. They mostly use `getStanding`: a standing is everything about one
 * student and task, namely the submission, the grader's result, the grade, and the reason if the grade is empty.
 */

import { type ClassSettings, lastOnTime, latePolicyOf, problemsOf, settingsFor } from "@workbook/intake/internal";
import { countedPoints, type Grade, type Gradebook } from "../grade/gradebook.ts";
import { createLookup, roundPoints, withCommentPoints } from "../grade/make-gradebook.ts";
import { type ClassData, readRecords, withLateness } from "./class-data.ts";
import { listComments, listShares } from "./comments.ts";

export type { ClassData };

/**
 * Reads a graded class.
 * @param unpublished grades to use instead of the stored ones
 * @throws Error when a file is missing or wrong
 */
export function readClass(dir: string, unpublished?: Gradebook): ClassData {
  const data = readRecords(dir, unpublished);

  const grades = data.gradebook.grades.map((grade) => {
    const shares = listShares(listComments(data, grade.student, grade.task));
    // Points never fill an empty grade.
    const counted = shares.length > 0 && findGap(data, grade.student, grade.task) ? [] : shares;
    return counted.length === 0 && grade.commentPoints === undefined ? grade : withCommentPoints(grade, counted);
  });
  return { ...data, gradebook: { ...data.gradebook, grades }, gradeOf: createLookup(grades) };
}

/** The tasks in which another late policy for the class would change a grade. */
export function listRepricedTasks(data: ClassData, change: Partial<ClassSettings["late"]>): string[] {
  const settings = { ...data.settings, late: { ...data.settings.late, ...change } };
  const changed = listGradeStandings(data).filter(({ grade, submission, gap }) => {
    if (gap || !submission) return false;
    return withLateness(grade, submission, grade.attempt?.hash ?? submission.hash, settings).final !== grade.final;
  });
  return [...new Set(changed.map(({ task }) => task))];
}

export function worthOf({ settings }: Pick<ClassData, "settings">, task: string): number {
  return settings.tasks[task]?.worth ?? 100;
}

/** The reason for an empty grade: the student has neither earned points nor missed the task yet. */
export type Gap = "not due" | "not collected since due" | "not graded" | "refused" | "no verdict" | "excused";

export type Standing = ReturnType<typeof getStanding>;

/** Gathers a student's grade, submission, result and comments for a task. */
export function getStanding(data: ClassData, student: string, task: string) {
  const grade = data.gradeOf(student, task);
  const submission = data.submissionOf(student, task);
  const result = grade && data.resultOf(grade);
  /** The collector's reasons for a rejection. Empty if the student has resubmitted since. */
  const refusals = submission?.status === "refused" ? problemsOf(submission) : [];
  const isOld = grade !== undefined && data.isOld(grade);
  const gap = findGap(data, student, task);
  const comments = listComments(data, student, task).filter(({ audience }) => audience.kind !== "nobody");
  return { student, task, grade, submission, result, records: result?.records ?? [], refusals, isOld, gap, comments };
}

/** Gives the reason for an empty grade; `undefined` if the grade has points, which may be zero. */
function findGap(data: ClassData, student: string, task: string): Gap | undefined {
  if (data.excuseFor(student, task)) return "excused";

  const grade = data.gradeOf(student, task);
  const records = (grade && data.resultOf(grade)?.records) ?? [];

  // Treat the untouched starter like missing work, because a repository contains every task's starter from day one.
  const isStarter = records.length > 0 && records.every(({ status }) => status === "not-started");
  if (grade?.override || (grade?.status === "graded" && !isStarter)) return undefined;
  if (grade?.status === "fault") return "no verdict";

  const late = latePolicyOf(data.settings, task);
  const due = settingsFor(data.settings, student).tasks[task]?.due;
  // A task without a deadline counts as over, because its zeros would otherwise never be exported.
  const deadlineMs = due === undefined ? Number.NEGATIVE_INFINITY : lastOnTime(due, late.graceMinutes);
  if (Date.now() <= deadlineMs) return "not due";

  // The student may have submitted between the download and the deadline.
  if (data.downloadedAt(task, student) <= deadlineMs) return "not collected since due";
  if (grade?.status === "refused") return "refused";
  return grade === undefined || data.isOld(grade) ? "not graded" : undefined;
}

/** Lists the standing for every grade, including students and tasks that the class no longer has. */
export function listGradeStandings(data: ClassData): (Standing & { readonly grade: Grade })[] {
  return data.gradebook.grades.map((grade) => ({ ...getStanding(data, grade.student, grade.task), grade }));
}

/**
 * The points for a platform, which may be zero; `undefined` for an empty grade.
 * @param outOf the platform's scale; defaults to the class's
 */
export function exportedPoints({ grade, gap }: Standing, outOf = grade?.worth ?? 0): number | undefined {
  if (!grade || gap) return undefined;
  // On the class's own scale, reuse `final`, so that rounding can't make the platform and the report disagree.
  return outOf === grade.worth ? roundPoints(grade.final) : Math.round(countedPoints(grade) * outOf) / 100;
}
