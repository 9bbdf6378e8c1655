/**
 * The decisions about single grades, as last-writer-wins registers in an append-only log, `decisions.jsonl`. Git merges
 * two logs by keeping the lines of both, so a decision survives whichever side of another file the instructor keeps.
 */
import { userInfo } from "node:os";
import { type ClassFolder, grouped } from "@workbook/intake/internal";
import * as z from "zod";
import type { Reason } from "../reasons/reasons.ts";
import { appendToLog, readLog, timeAfter } from "../storage/log-file.ts";
import { findTombstones } from "./forgotten.ts";

const decisionSchema = z.strictObject({
  at: z.iso.datetime({ offset: true }),
  by: z.string(),
  student: z.string(),
  task: z.string(),
  /** How many decisions on this grade its author's copy had. Two with the same number didn't know of each other. */
  seen: z.number().int().nonnegative(),
  /**
   * `merge` is no decision. It records that the concurrent ones before it have been applied. Only releases up to
   * 0.9.0 log a `comment` here.
   */
  kind: z.enum(["points", "due", "handed-in", "comment", "keep-grades", "email", "withdraw", "merge"]),
  /** An empty string takes the decision back. */
  value: z.string(),
  /** The attempt that a submission time is for, or the change of the grader that `keep-grades` is about. */
  hash: z.string().optional(),
  /** The folder of emailed work, as `history.json` names it. */
  download: z.string().optional(),
});
export type Decision = z.infer<typeof decisionSchema>;

const isDecision = ({ kind }: Decision) => kind !== "merge";

export function readDecisions(folder: ClassFolder): Decision[] {
  return readLog(folder.decisions, decisionSchema, "decision");
}

export function logDecision(folder: ClassFolder, decision: Omit<Decision, "at" | "by" | "seen">) {
  const log = readDecisions(folder).filter(
    ({ student, task }) => student === decision.student && task === decision.task,
  );
  const at = timeAfter([...log, ...findTombstones(folder, decision.student)]);
  const entry = { at, by: userInfo().username, seen: log.filter(isDecision).length, ...decision };
  appendToLog(folder.decisions, decisionSchema.parse(entry));
}

/** Each grade's decisions, with those at the end that were made in different copies of the class. */
export function readHistories(folder: ClassFolder) {
  return [...grouped(readDecisions(folder), ({ student, task }) => `${student} ${task}`).values()].map((log) => {
    const decisions = log.filter(isDecision);
    const isKnownToTheRest = (count: number) => decisions.slice(count).every(({ seen }) => seen >= count);
    const tail = decisions.slice(decisions.findLastIndex((_, index) => isKnownToTheRest(index)));
    const concurrent = tail.length > 1 ? tail : [];

    const isMerged = log.some(({ kind, seen }) => kind === "merge" && seen === decisions.length);
    const { student, task } = log[0]!;
    return { student, task, decisions, concurrent, unmerged: isMerged ? [] : concurrent };
  });
}
export type History = ReturnType<typeof readHistories>[number];

/** The grades whose last decisions met in a merge. One more decision settles the matter. */
export function listConcurrentDecisions(folder: ClassFolder): { student: string; task: string; reason: Reason }[] {
  return readHistories(folder).flatMap(({ student, task, concurrent }) => {
    const decisions = concurrent.map(({ at, by, kind, value }) => ({ at, by, kind, value }));
    return decisions.length === 0 ? [] : { student, task, reason: { code: "decisions-met", decisions } };
  });
}
