/** Redo recovery: repeats the logged decisions that a Git merge has dropped from a class's other files. */
import { type ClassFolder, listedIn, readClassSettings } from "@workbook/intake/internal";
import { planEmailRedo } from "../downloads/emailed-work.ts";
import { createLookup } from "../grade/make-gradebook.ts";
import { type Decision, type History, logDecision, readHistories } from "../records/decisions.ts";
import { findManualTime, identifyChange, type Note, readNotes, updateNotes, withManualTime } from "../records/notes.ts";
import { setExtension } from "../storage/change-settings.ts";

/** Lists the writes to make, which are none except after a merge. Points and comments have their own logs. */
export function planRedo(folder: ClassFolder): (() => void)[] {
  const noteFor = createLookup(readNotes(folder));
  return readHistories(folder).flatMap((history) => {
    const { student, task, decisions, unmerged } = history;
    const subjectOf = ({ kind, hash, download }: Decision) => download ?? `${kind} ${hash}`;
    const latest = decisions.filter((row) => row === decisions.findLast((last) => subjectOf(last) === subjectOf(row)));

    const hasRivalEmails = unmerged.filter(({ download }) => download).length > 1;
    const writes = latest
      .filter(({ download }) => download)
      .flatMap((email) => planEmailRedo(folder, email, hasRivalEmails && unmerged.includes(email)));

    // A choice without a hash doesn't say which change of the grader it's about, so it may be about another one.
    const isInDoubt = ({ kind, hash, value }: Decision) => kind === "keep-grades" && !hash && value !== "";
    const binding = latest.filter((decision) => !isInDoubt(decision) || unmerged.includes(decision));
    const stored = noteFor(student, task) ?? { student, task };
    const note = binding.reduce(applyToNote, stored);
    if (note !== stored) writes.push(() => updateNotes(folder, [note]));

    const finishMerge = () => {
      redoExtension(folder, history);
      logDecision(folder, { student, task, kind: "merge", value: "" });
    };
    return unmerged.length > 0 ? [...writes, finishMerge] : writes;
  });
}

/** Returns the same object if it has the decision already. */
function applyToNote(note: Note, { kind, value, hash = "" }: Decision): Note {
  if (kind === "handed-in" && value !== (findManualTime(note, hash) ?? "")) return withManualTime(note, hash, value);

  const { earlierResult } = note;
  const isKept = value !== "";
  const isAboutIt = kind === "keep-grades" && earlierResult && hash === (identifyChange(earlierResult) ?? "");
  if (isAboutIt && isKept !== earlierResult.isKept) return { ...note, earlierResult: { ...earlierResult, isKept } };
  return note;
}

/**
 * Instructors also edit `class.json` by hand. So this happens only when decisions have met, and replaces only a
 * deadline that the log has too. `unapplied-decisions.ts` lists any other difference.
 */
function redoExtension(folder: ClassFolder, { student, task, decisions, unmerged }: History): void {
  const deadlines = ["", ...decisions.flatMap(({ kind, value }) => (kind === "due" ? value : []))];
  const latest = unmerged.some(({ kind }) => kind === "due") ? deadlines.pop() : undefined;
  const settings = readClassSettings(folder.settings, () => {}).tasks[task];
  if (latest === undefined || !settings?.due || !listedIn(folder.roster).some(({ id }) => id === student)) return;

  if (deadlines.includes(settings.extensions?.[student] ?? "")) setExtension(folder, task, student, latest);
}
