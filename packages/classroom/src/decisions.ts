/**
 * The decisions about single grades, as last-writer-wins registers in an append-only log, `decisions.jsonl`. Git merges
 * two logs by keeping the lines of both, so a decision survives whichever side of another file the instructor keeps.
 */
import { userInfo } from "node:os";
import { type ClassFolder, grouped, listedIn, readClassSettings } from "@workbook/intake/internal";
import * as z from "zod";
import { setExtension } from "./change-settings.ts";
import { createLookup } from "./grade/make-gradebook.ts";
import { appendToLog, readLog, timeAfter } from "./log-file.ts";
import { findManualTime, type Note, readNotes, updateNotes, withManualTime } from "./notes.ts";
import type { Reason } from "./reasons.ts";

const decisionSchema = z.strictObject({
  at: z.iso.datetime({ offset: true }),
  by: z.string(),
  student: z.string(),
  task: z.string(),
  /** How many decisions on this grade its author's copy had. Two with the same number didn't know of each other. */
  seen: z.number().int().nonnegative(),
  /** `merge` is no decision. It records that the concurrent ones before it have been applied. */
  kind: z.enum(["points", "due", "handed-in", "comment", "keep-grades", "email", "withdraw", "merge"]),
  /** An empty string takes the decision back. */
  value: z.string(),
  /** The attempt that a submission time is for. */
  hash: z.string().optional(),
});
type Decision = z.infer<typeof decisionSchema>;

const isDecision = ({ kind }: Decision) => kind !== "merge";

export function readDecisions(folder: ClassFolder): Decision[] {
  return readLog(folder.decisions, decisionSchema, "decision");
}

export function logDecision(folder: ClassFolder, decision: Omit<Decision, "at" | "by" | "seen"> & { by?: string }) {
  const log = readDecisions(folder).filter(
    ({ student, task }) => student === decision.student && task === decision.task,
  );
  const entry = { at: timeAfter(log), by: userInfo().username, seen: log.filter(isDecision).length, ...decision };
  appendToLog(folder.decisions, decisionSchema.parse(entry));
}

/** Each grade's decisions, with those at the end that were made in different copies of the class. */
function readHistories(folder: ClassFolder) {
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
type History = ReturnType<typeof readHistories>[number];

/** The grades whose last decisions met in a merge. One more decision settles the matter. */
export function listConcurrentDecisions(folder: ClassFolder): { student: string; task: string; reason: Reason }[] {
  return readHistories(folder).flatMap(({ student, task, concurrent }) => {
    const decisions = concurrent.map(({ at, by, kind, value }) => ({ at, by, kind, value }));
    return decisions.length === 0 ? [] : { student, task, reason: { code: "decisions-met", decisions } };
  });
}

/**
 * Lists the writes that bring the notes and the settings in line with the log. There are none except after a merge.
 * Points and emailed work need none, because their own records are ordered by time.
 */
export function planRedo(folder: ClassFolder): (() => void)[] {
  const noteFor = createLookup(readNotes(folder));
  return readHistories(folder).flatMap((history) => {
    const { student, task, decisions, unmerged } = history;
    const stored = noteFor(student, task) ?? { student, task };
    const latest = new Map(decisions.map((decision) => [`${decision.kind} ${decision.hash}`, decision]));
    // Each change of the grader renews the earlier result, so an old choice may be about another one.
    const binding = [...latest.values()].filter((one) => one.kind !== "keep-grades" || unmerged.includes(one));
    const note = binding.reduce(applyToNote, stored);
    if (note === stored && unmerged.length === 0) return [];

    return () => {
      updateNotes(folder, [note]);
      redoExtension(folder, history);
      if (unmerged.length > 0) logDecision(folder, { student, task, kind: "merge", value: "" });
    };
  });
}

/** Returns the same object if it has the decision already. */
function applyToNote(note: Note, { kind, value, hash = "" }: Decision): Note {
  if (kind === "comment" && value !== (note.comment ?? "")) return { ...note, comment: value };
  if (kind === "handed-in" && value !== (findManualTime(note, hash) ?? "")) return withManualTime(note, hash, value);
  if (kind === "keep-grades" && note.earlierResult)
    return { ...note, earlierResult: { ...note.earlierResult, isKept: value !== "" } };
  return note;
}

/** Instructors also edit `class.json` by hand. So this happens once, and replaces only the deadline that has lost. */
function redoExtension(folder: ClassFolder, { student, task, unmerged }: History): void {
  const deadlines = unmerged.flatMap(({ kind, value }) => (kind === "due" ? value : []));
  const latest = deadlines.pop();
  const settings = readClassSettings(folder.settings, () => {}).tasks[task];
  if (latest === undefined || !settings?.due || !listedIn(folder.roster).some(({ id }) => id === student)) return;

  if (deadlines.includes(settings.extensions?.[student] ?? "")) setExtension(folder, task, student, latest);
}
