/**
 * Stores the comments on lines, on whole submissions and on failures. Each comment is a multi-value register: if two
 * copies of a class edit it without knowing of each other, it has both texts until the next edit.
 */
import { existsSync } from "node:fs";
import { userInfo } from "node:os";
import { type ClassFolder, grouped, unique } from "@workbook/intake/internal";
import { describeOtherGrader } from "../grade/grader-lock.ts";
import { appendToLog, timeAfter } from "../storage/log-file.ts";
import { type CommentEntry, identifyComment, readCommentLog } from "./comment-log.ts";
import { readFormerComments, removeFormerComments } from "./migrations/former-comments.ts";
import { areNotesUpgraded } from "./notes.ts";

export type Register = ReturnType<typeof toRegister>;

/** Reads every comment by its id, including those that were deleted. */
export function readComments(folder: ClassFolder): ReadonlyMap<string, Register> {
  const logged = readCommentLog(folder);
  const entries = [...logged, ...listUnimported(folder, logged)].sort((a, b) => Date.parse(a.at) - Date.parse(b.at));
  return new Map([...grouped(entries, ({ id }) => id)].map(([id, versions]) => [id, toRegister(versions)]));
}

function toRegister(entries: readonly CommentEntry[]) {
  const replaced = new Set(entries.flatMap(({ replaces }) => replaces));
  const latest = entries.filter(({ at }) => !replaced.has(at));
  const versions = latest.map((entry) => ({ ...entry, points: ("points" in entry && entry.points) || 0 }));
  const rivals = [...new Map(versions.map((version) => [`${version.points} ${version.text}`, version])).values()];

  return {
    entries,
    /** Says what the comment is about. */
    first: entries[0] as CommentEntry,
    /** What a new version replaces. */
    times: unique(latest.map(({ at }) => at)),
    /** Empty if the comment was deleted. */
    text: unique(versions.flatMap(({ text }) => text || [])).join("\n\n"),
    /** Out of 100. Of rival versions, only the later one counts. */
    points: versions.findLast(({ text }) => text !== "")?.points ?? 0,
    /** The versions that differ, and whose authors didn't see each other's. */
    rivals: rivals.length > 1 ? rivals.map(({ at, by, text, points }) => ({ at, by, text, points })) : [],
    /** The students for whom it was written. */
    holders: unique(entries.flatMap((entry) => ("student" in entry ? entry.student : []))),
  };
}

function listUnimported(folder: ClassFolder, logged?: readonly CommentEntry[]): CommentEntry[] {
  const identify = ({ id, at, text }: CommentEntry) => `${id} ${at} ${text}`;
  const former = readFormerComments(folder);
  if (former.length === 0) return [];

  const known = new Set((logged ?? readCommentLog(folder)).map(identify));
  return former.filter((entry) => !known.has(identify(entry)));
}

/** @throws Error when the class is locked to an older grader, whose version couldn't open it afterwards */
export function addComments(folder: ClassFolder, entries: readonly CommentEntry[]): void {
  const obstacle = findObstacle(folder);
  if (obstacle)
    throw new Error(`the comment wasn't saved, because the class's own version couldn't read it: ${obstacle}`);

  appendToLog(folder.comments, ...listUnimported(folder), ...entries);
  removeFormerComments(folder);
}

/** Moves an earlier version's comments into the log. Call this only after a change has succeeded. */
export function migrateComments(folder: ClassFolder): void {
  const unimported = listUnimported(folder);
  const hasComments = unimported.length > 0 || existsSync(folder.comments);
  if (!hasComments || findObstacle(folder)) return;

  if (unimported.length > 0) appendToLog(folder.comments, ...unimported);
  removeFormerComments(folder);
}

function findObstacle(folder: ClassFolder): string | undefined {
  return areNotesUpgraded(folder) ? undefined : describeOtherGrader(folder);
}

/** Returns a lookup for the comments that were written for a student, including the deleted ones. */
export function indexComments(comments: ReadonlyMap<string, Register>): (student: string, task: string) => Register[] {
  const rows = [...comments.values()].flatMap((register) => {
    const { first, holders } = register;
    return "task" in first ? holders.map((student) => ({ key: `${student} ${first.task}`, register })) : [];
  });
  const byGrade = grouped(rows, ({ key }) => key);
  return (student, task) => byGrade.get(`${student} ${task}`)?.map(({ register }) => register) ?? [];
}

/** The texts of the comments on failures, by the key of their cluster. */
export function listFailureComments(comments: ReadonlyMap<string, Register>): Record<string, string> {
  const entries = [...comments.values()].flatMap(({ first, text }) =>
    "cluster" in first && text !== "" ? [[first.cluster, text] as const] : [],
  );
  return Object.fromEntries(entries);
}

/** @param changes the new texts, by the key of their cluster; an empty one deletes the comment */
export function changeFailureComments(folder: ClassFolder, changes: Readonly<Record<string, string>>): void {
  const comments = readComments(folder);
  const entries = Object.entries(changes).map(([cluster, text]) => {
    const id = identifyComment(cluster);
    const { entries: earlier = [], times: replaces = [] } = comments.get(id) ?? {};
    return { at: timeAfter(earlier), by: userInfo().username, id, cluster, text, replaces };
  });
  addComments(folder, entries);
}
