/**
 * Per-grade notes in `notes.json`: what the instructor has entered, and changes that the instructor hasn't seen yet.
 */
import { existsSync, readFileSync } from "node:fs";
import { type ClassFolder, readData } from "@workbook/intake";
import * as z from "zod";
import { sha256 } from "../grade/results.ts";
import { parseChange, wasAcceptedAsSentence } from "../reasons/migrations/former-reasons.ts";
import { isSameReason, type Reason, reasonSchema } from "../reasons/reasons.ts";
import { saveDurably } from "../storage/save-durably.ts";

const timeSchema = z.strictObject({ at: z.iso.datetime({ offset: true }), hash: z.string() });
const earlierResultSchema = z.strictObject({
  hash: z.string(),
  grader: z.string(),
  release: z.string().optional(),
  /** The work's first grader is one whose editions don't record their requirements. */
  predatesEditions: z.boolean().optional(),
  /** The hash of the grader that replaced it. Without one, the lower grade has been published already. */
  replacedBy: z.string().optional(),
  /** The instructor's choice, if any. See `stillCounts`. */
  isKept: z.boolean().optional(),
});
const noteSchema = z.strictObject({
  student: z.string(),
  task: z.string(),
  /** Only in version 1 of the file. See `migrations/former-comments.ts`. */
  comment: z.string().optional(),
  /** A submission time that the instructor entered. It applies only to the work with this hash. */
  handedIn: timeSchema.optional(),
  /** The times that the instructor entered for other attempts. */
  otherTimes: z.array(timeSchema).optional(),
  /** The last change since the grade was first published. */
  change: z.string().optional(),
  /** The same change as a code with data. It counts only while there is a `change`. */
  changeReason: reasonSchema.optional(),
  /** The result that was published before the grader changed, by the hashes of the work and of that grader. */
  earlierResult: earlierResultSchema.optional(),
  /** The same for all attempts, in case another one counts again. `earlierResult` overrides the entry for its own. */
  otherResults: z.array(earlierResultSchema).optional(),
  /** Reasons to look at the grade that the instructor has accepted. */
  acceptedReasons: z.array(reasonSchema).optional(),
  /** Like `acceptedReasons`, but each as a sentence, which `migrations/former-reasons.ts` recognizes. */
  accepted: z.array(z.string()).optional(),
});
const notesSchema = z.strictObject({
  /** Version 2 says that all comments are in their own log. Releases up to 0.9.0 would miss them, and so refuse it. */
  schema: z.literal(["workbook.notes/1", "workbook.notes/2"]),
  notes: z.array(noteSchema),
  /** The names of work that matches no student, and that the instructor has accepted as such. */
  acceptedUnmatched: z.array(z.string()).optional(),
});

/** The note on one student's grade for one task. */
export type Note = z.infer<typeof noteSchema>;
export type EarlierResult = z.infer<typeof earlierResultSchema>;

/** Whether an earlier result counts where it beats the current grader's. It does until the instructor gives it up. */
export function stillCounts({ isKept, replacedBy }: EarlierResult): boolean {
  return isKept ?? replacedBy !== undefined;
}

/** Names one change of the grader for one attempt, so that a logged choice can't apply to a later change. */
export function identifyChange({ hash, grader, replacedBy }: EarlierResult): string | undefined {
  return replacedBy === undefined ? undefined : sha256(`${hash} ${grader} ${replacedBy}`, 16);
}

function readNotesFile({ notes }: ClassFolder): z.infer<typeof notesSchema> {
  return existsSync(notes) ? readData(notes, notesSchema) : { schema: "workbook.notes/1", notes: [] };
}

function writeNotesFile({ notes }: ClassFolder, file: z.infer<typeof notesSchema>): void {
  const text = `${JSON.stringify(file, null, 1)}\n`;
  if (!existsSync(notes) || readFileSync(notes, "utf8") !== text) saveDurably(notes, text);
}

export function readNotes(folder: ClassFolder): Note[] {
  return readNotesFile(folder).notes;
}

export function areNotesUpgraded(folder: ClassFolder): boolean {
  return readNotesFile(folder).schema === "workbook.notes/2";
}

export function upgradeNotes(folder: ClassFolder): void {
  const file = readNotesFile(folder);
  const notes = file.notes.map(({ comment: _, ...note }) => note);
  writeNotesFile(folder, { ...file, schema: "workbook.notes/2", notes });
}

export function readAcceptedUnmatched(folder: ClassFolder): string[] {
  return readNotesFile(folder).acceptedUnmatched ?? [];
}

/** Removes work that matches no student from the list of things that need the instructor's attention. */
export function acceptUnmatched(folder: ClassFolder, sources: readonly string[]): void {
  const acceptedUnmatched = [...readAcceptedUnmatched(folder), ...sources];
  if (sources.length > 0) writeNotesFile(folder, { ...readNotesFile(folder), acceptedUnmatched });
}

function listManualTimes(note: Note | undefined) {
  return [note?.otherTimes ?? [], note?.handedIn ?? []].flat();
}

export function findManualTime(note: Note | undefined, hash: string): string | undefined {
  return listManualTimes(note).find((time) => time.hash === hash)?.at;
}

/** Sets the submission time of one attempt. An empty string removes it. */
export function withManualTime(note: Note, hash: string, at: string): Note {
  const otherTimes = listManualTimes(note).filter((time) => time.hash !== hash);
  return { ...note, handedIn: at ? { at, hash } : undefined, otherTimes: otherTimes[0] && otherTimes };
}

export function changeOf(note: Note | undefined): Reason | undefined {
  return note?.change ? (note.changeReason ?? parseChange(note.change)) : undefined;
}

export function isAccepted(note: Note | undefined, reason: Reason): boolean {
  const { acceptedReasons = [], accepted = [] } = note ?? {};
  return acceptedReasons.some((known) => isSameReason(known, reason)) || wasAcceptedAsSentence(reason, accepted);
}

export function removeNotes(folder: ClassFolder, isRemoved: (student: string) => boolean): void {
  const file = readNotesFile(folder);
  writeNotesFile(folder, { ...file, notes: file.notes.filter(({ student }) => !isRemoved(student)) });
}

export function removeAcceptedUnmatched(folder: ClassFolder, isRemoved: (source: string) => boolean): void {
  const file = readNotesFile(folder);
  const acceptedUnmatched = file.acceptedUnmatched?.filter((source) => !isRemoved(source));
  if (file.acceptedUnmatched?.some(isRemoved)) writeNotesFile(folder, { ...file, acceptedUnmatched });
}

/** Merges fields into the notes. A field that is `undefined` is removed. */
export function updateNotes(folder: ClassFolder, changes: readonly Note[]): void {
  const notes = new Map<string, Note>();
  for (const note of [...readNotes(folder), ...changes]) {
    const key = `${note.student} ${note.task}`;
    notes.set(key, { ...notes.get(key), ...note });
  }

  if (changes.length > 0) writeNotesFile(folder, { ...readNotesFile(folder), notes: [...notes.values()] });
}
