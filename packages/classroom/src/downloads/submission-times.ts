/**
 * Overlays the best known submission times on the collected work: the instructor's, then Moodle's worksheets, then the
 * collector's.
 */

import {
  type Attempt,
  type ClassFolder,
  type ClassSettings,
  type CollectedSubmission,
  collectionSchema,
  exerciseOf,
  grouped,
  isEarlier,
  isExtension,
  memoize,
  readClassSettings,
  readData,
  readRoster,
  settingsFor,
  sharesDeadline,
  withAliases,
} from "@workbook/intake/internal";
import { createLookup } from "../grade/make-gradebook.ts";
import { findManualTime, type Note, readNotes } from "../records/notes.ts";
import { readDownloaded } from "../tables/downloaded-table.ts";
import { findWorksheetTask, readRecords } from "../tables/worksheet.ts";
import { readDownloadTimes } from "./download-times.ts";
import { classifyDueDates } from "./due-dates.ts";
import { downloadsOf } from "./store-download.ts";

type WorksheetRow = ReturnType<typeof readRecords>[0];

/** A worksheet and submissions downloaded within this time of each other show the same state of Moodle. */
const sameSessionMs = 10 * 60_000;

/**
 * Reads the settings, the students and the collected work, with the times and extensions that Moodle and the instructor
 * know.
 */
export function readSubmissions(folder: ClassFolder) {
  const settings = readClassSettings(folder.settings);
  const students = withAliases(folder, readRoster(folder.roster));
  const context = { settings, students, collection: readData(folder.collected, collectionSchema) };
  const worksheets = downloadsOf(folder).flatMap(({ kind, path, at }) => {
    const table = kind === "worksheet" && readDownloaded(path);
    return table ? { table, at, task: findWorksheetTask(table, context) } : [];
  });

  const records = worksheets.flatMap(({ table, at, task }) => (task ? readRecords(table, task, context, at) : []));
  const rows = grouped(records, ({ student, task }) => `${student} ${task}`);
  // Tests that are due with their exercise come in the same upload.
  const rowsFor = (id: string, task: string) =>
    rows.get(`${id} ${task}`) ?? rows.get(`${id} ${sharesDeadline(settings, task) ? exerciseOf(task) : task}`) ?? [];

  const noteFor = createLookup(readNotes(folder));
  const times = readDownloadTimes(folder, context.collection);
  const rowFor = (student: string, task: string) => rowsFor(student, task).at(-1);

  for (const submission of context.collection.submissions) {
    const { student, task, status } = submission;
    if (status === "collected") dateAttempts(submission, rowsFor(student, task), noteFor(student, task), times);

    const extension = rowFor(student, task)?.extension;
    if (extension) extendDeadline(settings, student, task, extension);
  }

  const dueDates = Object.keys(settings.tasks).flatMap((task) => {
    const taskRows = students.flatMap(({ id }) => rowFor(id, task) ?? []);
    return applyOverrides(settings, task, taskRows, times);
  });

  return {
    ...context,
    worksheets,
    /** A student's row for a task in the newest Moodle worksheet. */
    rowFor,
    /** What the due date in that row means. */
    dueDateFor: createLookup(dueDates),
    /** The student's rows in all worksheets, the oldest first. */
    rowsFor,
    /** The instructor's note on a student's grade for a task. */
    noteFor,
    ...times,
  };
}

/** Extends the deadlines of students with an override. `otherDue` is the deadline that each would have without it. */
function applyOverrides(
  settings: ClassSettings,
  task: string,
  rows: readonly WorksheetRow[],
  { deadlineAt }: ReturnType<typeof readDownloadTimes>,
) {
  // Each group can have its own worksheet, and the ordinary date can change between two downloads.
  const classifierAt = memoize((at: number) => {
    const dates = rows.filter((row) => Math.abs(row.at - at) <= sameSessionMs).map(({ due }) => due);
    return classifyDueDates(dates, [settings.tasks[task]?.due, deadlineAt(task, at)]);
  });

  return rows.flatMap(({ student, due, at }) => {
    if (!due) return [];

    const meaning = classifierAt(at)(due);
    const otherDue = settingsFor(settings, student).tasks[task]?.due;
    if (meaning.isOverride) extendDeadline(settings, student, task, due);
    return { student, task, ...meaning, otherDue };
  });
}

/** Of all the deadlines that a student has, the latest applies. */
function extendDeadline(settings: ClassSettings, student: string, task: string, due: string): void {
  if (!isExtension(due, settingsFor(settings, student).tasks[task]?.due)) return;

  const taskSettings = settings.tasks[task]!;
  taskSettings.extensions ??= {};
  taskSettings.extensions[student] = due;
}

/** Gives each attempt the instructor's time, or else the earliest one that is known for its files. */
function dateAttempts(
  submission: CollectedSubmission,
  rows: readonly WorksheetRow[],
  note: Note | undefined,
  { downloadTime, downloadedAt }: ReturnType<typeof readDownloadTimes>,
): void {
  const attempts = [...(submission.attempts ?? []), submission];
  const uploads = attempts.filter(({ isEmailed }) => !isEmailed);

  for (const [index, work] of uploads.entries()) {
    const { source, arrived = downloadTime(source) } = work;
    const handedIn = findTime(rows, work, arrived, index > 0) ?? findTime(rows, work, downloadTime(source), index > 0);
    if (handedIn) Object.assign(work, { handedIn, markedLate: undefined });
    else if (work.markedLate) boundUploadTime(work, downloadedAt(submission.task, "", arrived - 1), arrived);
  }

  for (const work of attempts) {
    for (const twin of attempts.filter(({ hash }) => hash === work.hash))
      if (isEarlier(twin, work) || (work.isEmailed && work.handedIn === undefined))
        Object.assign(work, { handedIn: twin.handedIn, markedLate: twin.markedLate, uploaded: twin.uploaded });

    const handedIn = findManualTime(note, work.hash);
    if (handedIn) Object.assign(work, { handedIn, markedLate: undefined });
  }
}

/** Canvas doesn't say when a late upload arrived, but that was between two downloads. */
function boundUploadTime(work: Attempt, afterMs: number, beforeMs: number): void {
  const toIso = (ms: number) => new Date(ms).toISOString();
  work.uploaded ??= { ...(afterMs > 0 && { after: toIso(afterMs) }), before: toIso(beforeMs) };

  // Work flagged as late is assumed to be from just after the deadline. If the deadline has been postponed since, that
  // can be later than the download that contained the work, so cap it.
  if (Date.parse(work.uploaded.before) < Date.parse(work.handedIn ?? "")) work.handedIn = work.uploaded.before;
}

/**
 * Finds the time that Moodle recorded for an attempt. A worksheet from before or after the download can show another
 * attempt.
 */
function findTime(
  rows: readonly WorksheetRow[],
  work: Attempt,
  downloadedAt: number,
  isResubmitted: boolean,
): string | undefined {
  const row = rows.findLast(
    ({ at, handedIn = "" }) => at <= downloadedAt + sameSessionMs || Date.parse(handedIn) <= downloadedAt,
  );
  const isStale =
    row && row.at < downloadedAt - sameSessionMs && (isResubmitted || Date.parse(work.handedIn ?? "") > row.at);
  return isStale ? undefined : row?.handedIn;
}
