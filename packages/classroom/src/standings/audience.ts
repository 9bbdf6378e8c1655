/**
 * Decides who may see what belongs to one grade. A platform shows the feedback on a group's upload to every member, so
 * that may have only what is about the work that they share. Pages, archives and exports all go by this answer.
 */
import { type CollectedSubmission, findUpload } from "@workbook/intake/internal";
import { listAttempts } from "../grade/make-gradebook.ts";
import type { ClassData } from "./class-data.ts";
import { findGroups } from "./groups.ts";

export interface Audience {
  /** `group` if the page that the student's whole group reads may show it. */
  readonly kind: "group" | "student" | "nobody";
  /** Whose own pages show it. */
  readonly students: readonly string[];
}

/**
 * @param hash the attempt that an item is about: its code, its failures and its score, or a comment on either. Without
 * one, the item is personal, as is a comment on the submission, a manual grade or an extension.
 */
export function findAudience(data: ClassData, student: string, task: string, hash?: string): Audience {
  const personal = { kind: "student", students: [student] } as const;
  if (hash === undefined) return personal;

  // Work that was withdrawn, or was attributed to the wrong group, is somebody else's.
  const submission = data.submissionOf(student, task);
  const isTheirs = submission && listAttempts(submission).some((attempt) => attempt.hash === hash);
  if (!isTheirs) return { kind: "nobody", students: [] };

  const group = findGroups(data, task).get(student) ?? [];
  const students = group.filter((member) => hasUploaded(member, hash)).map((member) => member.student);
  if (!students.includes(student)) return personal;
  return { kind: students.length === group.length ? "group" : "student", students };
}

/** Emailed work is personal, unless it's a platform's file. */
function hasUploaded(submission: CollectedSubmission, hash: string): boolean {
  return listAttempts(submission).some(
    (attempt) => attempt.hash === hash && (!attempt.isEmailed || findUpload(attempt.source) !== undefined),
  );
}
