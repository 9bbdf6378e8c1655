/** A decision that has been checked, and the checks that several kinds of decision share. */
import { userInfo } from "node:os";
import type { ClassFolder } from "@workbook/intake";
import { readSubmissions } from "../downloads/submission-times.ts";
import { findTombstones } from "../records/forgotten.ts";
import { maxCommentLength } from "../review/decision.ts";
import type { ClassData } from "../standings/graded-class.ts";
import { timeAfter } from "../storage/log-file.ts";
import { type Notice, Refusal } from "./notices.ts";

export interface Context {
  readonly folder: ClassFolder;
  /** Absent before the class is first graded. */
  readonly data: ClassData | undefined;
}

export interface Proposal {
  /** The first says what is recorded. */
  readonly notices: readonly Notice[];
  /** The students whose own pages will change. */
  readonly students: readonly string[];
  /** The task whose grades it can change for those students, if it can. */
  readonly regrades?: string | undefined;
  /** The value now and the decision's, as the instructor would read them. Equal ones are no conflict. */
  readonly compare: (data: ClassData) => { version: string; current: string; yours: string };
  readonly write: () => void;
}

export type GradeKey = Readonly<Record<"student" | "task", string>>;

/** Rejects a text that is too long, and what is left if a command is copied from the report and not filled in. */
export function requireOwnWords(what: "comment" | "reason", text: string): void {
  const { length } = [...text];
  if (length > maxCommentLength) throw new Refusal({ code: "too-long", what, length });

  // An emoji or a smiley says something, but dots, dashes and question marks alone don't.
  const words = text.replace(/^[\s"'“”‘’<>[\]{}()]+|[\s"'“”‘’<>[\]{}()]+$/g, "");
  const isPlaceholder =
    /^[\s.…⋯?_\p{Pd}]*$/u.test(words) || ["text", "comment", "reason", "todo"].includes(words.toLowerCase());
  if (text !== "" && isPlaceholder) throw new Refusal({ code: "placeholder", what, text });
}

/** The student may have left the class since the work was collected. */
export function findWork({ student, task }: GradeKey, { folder, data }: Context) {
  const { collection, students, settings, noteFor } = data ?? readSubmissions(folder);
  const submission = collection.submissions.find((entry) => entry.student === student && entry.task === task);
  if (!submission) throw new Refusal({ code: "no-grade", student, task });

  const name = students.find(({ id }) => id === student)?.name ?? student;
  return { name, hash: submission.hash, settings, note: noteFor(student, task) ?? { student, task } };
}

export function requireGrades({ data }: Context): ClassData {
  if (!data) throw new Error("there are no grades yet, so this was not saved; grade the class first");
  return data;
}

/** Dates a new entry after those that it replaces, and after the tombstones of students who have returned. */
export function sign({ folder }: Context, students: readonly string[], earlier: readonly { readonly at: string }[]) {
  const tombstones = students.flatMap((student) => findTombstones(folder, student));
  return { at: timeAfter([...earlier, ...tombstones]), by: userInfo().username };
}

/** Rejects points that were typed for another scale than the task has now. */
export function requireScale(seen: number | undefined, worth: number): void {
  if (seen !== undefined && seen !== worth) throw new Refusal({ code: "scale-changed", seen, worth });
}

/** Quotes a text that the instructor is about to lose. */
export function quoteLoss(what: "comment" | "reason", old: string | undefined, text: string): Notice[] {
  return !old || old === text ? [] : [{ code: "replaced", what, old, isRemoved: text === "" }];
}

/** Turns an error about something that the instructor typed into a refusal. */
export function parse<Value>(text: string, read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    if ((error as { code?: string }).code === "unwritable") throw error;
    throw new Refusal({ code: "invalid", text, advice: (error as Error).message });
  }
}
