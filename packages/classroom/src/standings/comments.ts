/** Finds the comments on a student's submission and on its lines, and whether their points count. */
import { memoize, unique } from "@workbook/intake/internal";
import type { Grade } from "../grade/gradebook.ts";
import { resultKey, sha256 } from "../grade/results.ts";
import type { Lines } from "../records/comment-log.ts";
import type { Register } from "../records/comments.ts";
import { type Audience, findAudience } from "./audience.ts";
import type { ClassData } from "./class-data.ts";
import { findGroups } from "./groups.ts";

export interface Comment extends Pick<Register, "text" | "points" | "rivals"> {
  readonly id: string;
  /** Absent if it's about the whole submission. */
  readonly lines: Lines | undefined;
  readonly audience: Audience;
  /** It's about the lines of an attempt that doesn't count, so its points don't either. */
  readonly hasLapsed: boolean;
}

export const versionOf = (text: string) => text && sha256(text, 16);

export function versionOfComment({ text, points }: Pick<Register, "text" | "points">): string {
  return versionOf(points === 0 ? text : `${points} ${text}`);
}

/** A list of groups can arrive after a comment, so those that were written for another member are included. */
export function listRegisters(data: ClassData, student: string, task: string): Register[] {
  if (data.comments.size === 0) return [];

  const members = findGroups(data, task).get(student) ?? [];
  const shared = members.flatMap((member) =>
    data
      .commentsFor(member.student, task)
      .filter(
        ({ first }) =>
          "hash" in first && findAudience(data, student, task, first.hash).students.includes(member.student),
      ),
  );
  return unique([...data.commentsFor(student, task), ...shared]);
}

/** Lists the comments on the submission, oldest first, and then those on lines. Some may reach nobody. */
export function listComments(data: ClassData, student: string, task: string): Comment[] {
  const counts = memoize((hash: string) => isGraded(hash, data.gradeOf(student, task), data));
  const comments = listRegisters(data, student, task).flatMap(({ first, text, points, rivals }): Comment | [] => {
    if (text === "") return [];

    const lines = "hash" in first ? toLines(first) : undefined;
    const audience = findAudience(data, student, task, lines?.hash);
    const hasLapsed = !!lines && (audience.kind === "nobody" || !counts(lines.hash));
    return { id: first.id, text, points, rivals, lines, audience, hasLapsed };
  });

  return comments.sort(({ lines: left }, { lines: right }) => {
    return (left?.file ?? "").localeCompare(right?.file ?? "", "en") || (left?.from ?? 0) - (right?.from ?? 0);
  });
}

export const toLines = ({ hash, file, from, to, quote }: Lines): Lines => ({ hash, file, from, to, quote });

function isGraded(hash: string, grade: Grade | undefined, { gradebook }: ClassData): boolean {
  return !!grade && gradebook.grader.split(" ").some((grader) => resultKey(grade.task, hash, grader) === grade.key);
}

/** The points that count, out of 100. */
export function listShares(comments: readonly Comment[]): number[] {
  return comments.flatMap(({ points, hasLapsed }) => (hasLapsed || points === 0 ? [] : points));
}

/** Lists the versions of a student's comments that can have changed the grade, oldest first. */
export function listPointsChanges(data: ClassData, student: string, task: string) {
  const times = listRegisters(data, student, task).flatMap(({ entries }) => {
    const first = entries.findIndex((entry) => "points" in entry && entry.points);
    return first < 0 ? [] : entries.slice(first).map(({ at }) => at);
  });
  return unique(times)
    .sort()
    .map((at) => ({ at, student, task }));
}
