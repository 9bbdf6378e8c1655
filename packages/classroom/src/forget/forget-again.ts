/**
 * Finds the data of a forgotten student that a Git merge has brought back, and plans its deletion. If a later download
 * has the student, who has then returned as a new one, that's only the data from before the tombstone.
 */
import { existsSync, lstatSync, rmSync } from "node:fs";
import { join } from "node:path";
import {
  type Attempt,
  type ClassFolder,
  type CollectedSubmission,
  type KnownStudent,
  listArrivals,
  listRows,
  memoize,
  namesAt,
  problemsOf,
  readData,
  readHistory,
  revertMisattributed,
  rosterWithout,
  saveFile,
  updateHistory,
  writeData,
} from "@workbook/intake/internal";
import { toMissing } from "../downloads/emailed-work.ts";
import { gradebookSchema, readOverrides } from "../grade/gradebook.ts";
import { listAttempts } from "../grade/make-gradebook.ts";
import { readCommentLog } from "../records/comment-log.ts";
import { readDecisions } from "../records/decisions.ts";
import { readDownloadLog, type StoredDownload } from "../records/download-log.ts";
import type { Tombstone } from "../records/forgotten.ts";
import { readMarks } from "../records/marks.ts";
import { type Note, readNotes, removeNotes } from "../records/notes.ts";
import { readPublished, updatePublished } from "../records/published.ts";
import { listExtensions, removeExtensions } from "../storage/change-settings.ts";
import { rewriteLog } from "../storage/log-file.ts";
import { listDrafts, listSubmissions, readCollection, rewriteRoster } from "./forget.ts";

/** A file or folder with data to delete. */
export interface Trace {
  readonly path: string;
  readonly remove: () => void;
}

/** A tombstone, with the downloads that came after it. */
export interface Cutoff extends Tombstone {
  readonly laterDownloads: ReadonlySet<string>;
  /** Those of them that the instructor passed knowing of the tombstone. */
  readonly passedLater: ReadonlySet<string>;
}

/**
 * Call this before `updateHistory`, which dates a download without a record by the merge.
 */
export function findCutoff(folder: ClassFolder, tombstone: Tombstone): Cutoff {
  const passedLater = readDownloadLog(folder).flatMap(({ download, after }) =>
    after?.includes(tombstone.salt) ? download : [],
  );
  const datedLater = Object.entries(readHistory(folder).downloads).flatMap(([key, { at }]) =>
    at > Date.parse(tombstone.at) && !tombstone.downloads.includes(key) ? key : [],
  );
  return { ...tombstone, laterDownloads: new Set([...passedLater, ...datedLater]), passedLater: new Set(passedLater) };
}

const isLink = ({ path }: StoredDownload) => lstatSync(path).isSymbolicLink();

/** The download that a source is in, and the path within it. Work from a linked folder has neither. */
function parseSource(source: string): { key: string; upload: string } | undefined {
  const [, id, upload = ""] = /downloads[/\\]works[/\\](\w+)[/\\][^/\\]+(.*)/s.exec(source) ?? [];
  return id === undefined ? undefined : { key: `works/${id}`, upload };
}

/** The sender of each emailed download. The log knows it even if `history.json` has lost the record. */
function readSenders(folder: ClassFolder): Map<string, string> {
  const senders = new Map<string, string>();
  for (const { download, student } of readDecisions(folder)) if (download) senders.set(download, student);
  for (const [key, { student }] of Object.entries(readHistory(folder).downloads))
    if (student !== undefined) senders.set(key, student);
  return senders;
}

/** The archives from before the tombstone that aren't empty. They may also have work that no copy has collected. */
export function listOldArchives(folder: ClassFolder, { laterDownloads }: Cutoff): StoredDownload[] {
  const senders = readSenders(folder);
  return listArrivals(folder).filter((download) => {
    const { kind, key, path } = download;
    const isOldArchive = kind === "works" && !isLink(download) && !senders.has(key) && !laterDownloads.has(key);
    return isOldArchive && lstatSync(path).size > 0;
  });
}

/** Whose data to delete, and from when. */
interface Scope {
  readonly folder: ClassFolder;
  readonly cutoff: Cutoff;
  readonly hasReturned: boolean;
  readonly isTheirs: (id: string) => boolean;
  /** Whether a logged entry has to go. */
  readonly isOld: (entry: { readonly student: string; readonly at: string }) => boolean;
}

/** @param rowsOf reads a table, which all tombstones can share */
export function findTraces(folder: ClassFolder, cutoff: Cutoff, rowsOf = memoize(listRows)) {
  // A newer list can have given the student another id.
  const rosterIds = rowsOf(folder.roster).flatMap((row) => (cutoff.hasRow(row) || cutoff.hasId(row.id) ? row.id : []));
  const isTheirs = (id: string) => cutoff.hasId(id) || rosterIds.includes(id);

  const tables = listArrivals(folder).filter(({ kind }) => kind !== "works");
  const laterTables = tables.filter(({ key }) => cutoff.laterDownloads.has(key));
  const attempts = listSubmissions(readCollection(folder))
    .filter(({ student, status }) => status === "collected" && isTheirs(student))
    .flatMap(listAttempts);
  const hasReturned =
    laterTables.some(({ path }) => rowsOf(path).some((row) => row.isEnrolled && cutoff.hasRow(row))) ||
    attempts.some((attempt) => showsReturn(attempt, cutoff));

  const isOld: Scope["isOld"] = ({ student, at }) =>
    isTheirs(student) && (!hasReturned || Date.parse(at) <= Date.parse(cutoff.at));
  const scope = { folder, cutoff, hasReturned, isTheirs, isOld };

  const oldTables = tables.filter((table) => !laterTables.includes(table)).map(({ path }) => path);
  const editedTables = hasReturned ? [] : namesAt(folder.edited).filter((name) => name.endsWith(".csv"));
  const dated = [
    ...findEmails(scope),
    ...findExtensions(scope),
    ...findCollected(scope),
    ...findLogged(scope),
    ...listDrafts(folder, isTheirs).flatMap((file) =>
      traceIf(!hasReturned || lstatSync(file).mtimeMs <= Date.parse(cutoff.at), file),
    ),
    ...[...oldTables, ...editedTables.map((name) => join(folder.edited, name))].flatMap((path) =>
      findRows(path, cutoff, rowsOf(path)),
    ),
  ];

  const removeRows = () => {
    for (const id of rosterIds) rewriteRoster(folder, rosterWithout(folder.roster, id));
  };
  return {
    /** In the order in which to delete them. */
    traces: [...dated, ...findUndated(scope, dated.length > 0)],
    /** It has to go first, because the ids of its rows depend on the other files. */
    roster: traceIf(!hasReturned && rosterIds.length > 0, folder.roster, removeRows),
    isForgotten: (id: string) => !hasReturned && isTheirs(id),
  };
}

function traceIf(isFound: boolean, path: string, remove = () => rmSync(path, { recursive: true, force: true })) {
  return isFound ? [{ path, remove } satisfies Trace] : [];
}

function showsReturn({ source, isEmailed, arrived = 0 }: Attempt, cutoff: Cutoff): boolean {
  const stored = parseSource(source);
  // Unlike a platform's download, an email that a colleague has passed doesn't show who is enrolled.
  if (isEmailed) return stored !== undefined && cutoff.passedLater.has(stored.key);
  // A linked folder counts as a new download whenever it's passed, so its work goes by its own arrival.
  return stored ? cutoff.laterDownloads.has(stored.key) : arrived > Date.parse(cutoff.at);
}

function findRows(table: string, cutoff: Cutoff, rows: readonly KnownStudent[]): Trace[] {
  const own = rows.filter(cutoff.hasRow);
  if (own.length === 0) return [];

  return traceIf(true, table, () => {
    if (listRows(table).every(cutoff.hasRow)) return rmSync(table);
    for (const { id } of own) saveFile(table, rosterWithout(table, id));
  });
}

function findEmails({ folder, cutoff, hasReturned, isTheirs }: Scope): Trace[] {
  const { downloads } = readHistory(folder);

  return [...readSenders(folder)].flatMap(([key, sender]) => {
    const isOld = isTheirs(sender) && !(hasReturned && cutoff.laterDownloads.has(key));
    const path = join(folder.downloads, key);
    const remove = () => {
      updateHistory(folder, ({ downloads }) => {
        const record = downloads[key];
        if (record) downloads[key] = { at: record.at, hash: record.hash, isForgotten: true };
      });
      rmSync(path, { recursive: true, force: true });
    };
    return traceIf(isOld && (namesAt(path).length > 0 || downloads[key]?.student !== undefined), path, remove);
  });
}

function findExtensions({ folder, cutoff, hasReturned, isTheirs, isOld }: Scope): Trace[] {
  const decisions = readDecisions(folder).filter(({ student, kind }) => kind === "due" && isTheirs(student));
  const extensions = listExtensions(folder).filter(({ task, name, due }) => {
    if (!cutoff.isNamedBy(name) && !isTheirs(name)) return false;

    const last = decisions.findLast((decision) => decision.task === task);
    return !hasReturned || (last ? isOld(last) : cutoff.hadExtension(due));
  });
  return traceIf(extensions.length > 0, folder.settings, () => removeExtensions(folder, extensions));
}

function findLogged({ folder, isOld }: Scope): Trace[] {
  const logs = [
    [folder.overrides, readOverrides(folder.overrides)],
    [folder.decisions, readDecisions(folder)],
    [folder.comments, readCommentLog(folder)],
    [folder.reviewed, readMarks(folder)],
  ] as const;

  return logs.flatMap(([file, entries]) => {
    const remaining = entries.filter((entry) => !("student" in entry && isOld(entry)));
    return traceIf(remaining.length < entries.length, file, () => rewriteLog(file, remaining));
  });
}

function findCollected({ folder, cutoff, hasReturned, isTheirs }: Scope): Trace[] {
  const collection = readCollection(folder);
  if (!collection) return [];

  const isOldDownload = (source: string) => {
    const stored = parseSource(source);
    return stored !== undefined && !cutoff.laterDownloads.has(stored.key);
  };
  // Without the student's row, the collector may suspect that the upload is a classmate's.
  const isOldUpload = (source: string) => isOldDownload(source) && cutoff.isMentionedIn(parseSource(source)!.upload);
  const isSuspected = (work: CollectedSubmission) =>
    work.status === "refused" &&
    isOldUpload(work.source) &&
    problemsOf(work).some(({ code }) => code === "maybe-theirs");
  const isAffected = (submission: CollectedSubmission) =>
    isTheirs(submission.student)
      ? !hasReturned || listAttempts(submission).some(({ source }) => isOldDownload(source))
      : isSuspected(submission);

  const clean = (submission: CollectedSubmission): CollectedSubmission[] => {
    if (!isAffected(submission)) return [submission];
    if (!isTheirs(submission.student)) return [toMissing(submission)];
    if (!hasReturned) return [];

    const reverted = revertMisattributed(folder, submission, isOldDownload);
    if (!reverted) rmSync(folder.submission(submission.student, submission.task), { recursive: true, force: true });
    const kept = reverted?.attempts?.map(({ hash }) => hash) ?? [];
    for (const hash of namesAt(join(folder.attempts, submission.student, submission.task)))
      if (!kept.includes(hash)) rmSync(folder.attempt(submission.student, submission.task, hash), { recursive: true });
    return [reverted ?? toMissing(submission)];
  };

  return traceIf(listSubmissions(collection).some(isAffected), folder.collected, () => {
    const submissions = collection.submissions.flatMap(clean);
    const inactive = collection.inactive?.flatMap(clean);
    writeData(folder.collected, { ...collection, submissions, inactive });
  });
}

/**
 * These records don't say when they were made. A student who has returned loses them only if something old has come
 * back: the next publication computes them again, with the times that are left in the log.
 */
function findUndated(scope: Scope, hasDatedTraces: boolean): Trace[] {
  const { folder, hasReturned, isTheirs, isOld } = scope;
  const isTheirRow = ({ student }: { readonly student: string }) => isTheirs(student);
  const isOther = (row: { readonly student: string }) => !isTheirRow(row);
  const foldersIn = (parent: string) => namesAt(parent).flatMap((name) => traceIf(isTheirs(name), join(parent, name)));

  const gradebook = existsSync(folder.gradebook) ? readData(folder.gradebook, gradebookSchema) : undefined;
  const grades = gradebook?.grades ?? [];
  const notes = readNotes(folder).filter(isTheirRow);
  const hasOldEntry = () => grades.some(({ override }) => override && isOld(override)) || hasOldNote(scope, notes);
  if (hasReturned && !hasDatedTraces && !hasOldEntry()) return [];

  const published = readPublished(folder).grades ?? [];
  const records = [
    ...traceIf(notes.length > 0, folder.notes, () => removeNotes(folder, isTheirs)),
    ...traceIf(grades.some(isTheirRow), folder.gradebook, () =>
      writeData(folder.gradebook, { ...gradebook, grades: grades.filter(isOther) }),
    ),
    ...traceIf(published.some(isTheirRow), folder.published, () =>
      updatePublished(folder, { grades: published.filter(isOther) }),
    ),
    ...foldersIn(folder.edited),
  ];
  if (hasReturned) return records;
  return [...records, ...findInHistory(scope), ...foldersIn(folder.submissions), ...foldersIn(folder.attempts)];
}

/** Whatever the instructor has entered since the tombstone is in the log too. */
function hasOldNote({ folder, isOld }: Scope, notes: readonly Note[]): boolean {
  const decisions = readDecisions(folder).filter((decision) => !isOld(decision));

  return notes.some(({ student, task, comment, handedIn, otherTimes = [], acceptedReasons = [] }) => {
    const values = decisions.filter((row) => row.student === student && row.task === task).map(({ value }) => value);
    const entered = [comment, handedIn?.at, ...otherTimes.map(({ at }) => at)];
    const quoted = acceptedReasons.flatMap((reason) => (reason.code === "decisions-met" ? reason.decisions : []));
    return entered.some((value) => value && !values.includes(value)) || quoted.some(({ at }) => isOld({ student, at }));
  });
}

function findInHistory({ folder, isTheirs }: Scope): Trace[] {
  const { aliases, downloads } = readHistory(folder);
  const covered = Object.values(downloads).flatMap(({ covers }) => covers?.students ?? []);

  return traceIf([...aliases.map(({ student }) => student), ...covered].some(isTheirs), folder.history, () =>
    updateHistory(folder, (history) => {
      history.aliases = history.aliases.filter(({ student }) => !isTheirs(student));
      for (const { covers } of Object.values(history.downloads))
        if (covers?.students) covers.students = covers.students.filter((id) => !isTheirs(id));
    }),
  );
}
