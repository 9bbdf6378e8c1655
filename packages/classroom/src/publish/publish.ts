/**
 * Publishing is the last step of every change to a class: it saves the gradebook, and regenerates every file that shows
 * a grade. It only writes local files, which the instructor then uploads.
 */

import { existsSync, statSync } from "node:fs";
import { join, relative } from "node:path";
import { lastOf } from "@workbook/harness/internal";
import { type ClassFolder, classFolder, hashFile, readData, writeData, zoneOf } from "@workbook/intake/internal";
import { renameWithRetry } from "@workbook/launcher/internal/files";
import { DateTime } from "luxon";
import { listFalls, lookAt } from "../attention/needs-attention.ts";
import { type IdenticalWork, listIdenticalWork } from "../copies/identical-work.ts";
import { recordDeadlines } from "../downloads/download-times.ts";
import { fillKeptTables } from "../exports/kept-tables.ts";
import { addValue, indexCells, outdatesExport } from "../exports/platform-edits.ts";
import { findClusters } from "../failures/clusters.ts";
import { carryComments } from "../failures/regraded-comments.ts";
import { findLastOnTime } from "../feedback/concealment.ts";
import { type Grade, type Gradebook, gradebookSchema } from "../grade/gradebook.ts";
import { createLookup, withFinalPoints } from "../grade/make-gradebook.ts";
import { describeReason, type Reason } from "../reasons/reasons.ts";
import { type History, readHistories } from "../records/decisions.ts";
import {
  hashRecords,
  identifyGrade,
  type LocalFiles,
  readLocalFiles,
  updateLocalFiles,
} from "../records/local-files.ts";
import { isAccepted, type Note, updateNotes } from "../records/notes.ts";
import { type PublishedGrade, readPublished, updatePublished } from "../records/published.ts";
import { loadSolutionsPages } from "../report/solutions-page.ts";
import { isResubmitted } from "../standings/class-data.ts";
import { listPointsChanges } from "../standings/comments.ts";
import {
  type ClassData,
  exportedPoints,
  getStanding,
  listGradeStandings,
  readClass,
  type Standing,
} from "../standings/graded-class.ts";
import { findFall, findOrigin, isKept } from "../standings/grader-changes.ts";
import { recoverGrades } from "../standings/migrations/unrecorded-grades.ts";
import { withStaging } from "../storage/staging.ts";
import { PageCache } from "./page-cache.ts";
import { type Formats, stageExports } from "./uploads.ts";
import { stageReport } from "./write-report.ts";

/** What a command has changed. */
export interface Revision {
  /** The new grades. If absent, the published ones are reused, with lateness recomputed. */
  readonly gradebook?: Gradebook | undefined;
  /** The grade that the instructor has just decided on. Another cause of a change is shown now, but not in later runs. */
  readonly decided?: Pick<Grade, "student" | "task"> | undefined;
  /** The student whose emailed work was just withdrawn. */
  readonly withdrawnFrom?: string | undefined;
  /** Formats to export from now on. */
  readonly formats?: Formats;
  /** Renders only the pages that have changed. */
  readonly reusesPages?: boolean;
}

export type Publication = Awaited<ReturnType<typeof installFiles>>;

/** Runs an action while no decision can be recorded. */
export type Lock = <Value>(action: () => Value | Promise<Value>) => Promise<Value>;

export const alreadyLocked: Lock = async (action) => action();

/**
 * Saves the grades with the reason for each change, and writes the report, the files to upload and the other exports.
 * It renders them without the lock, and returns nothing if a decision has made them stale by then.
 *
 * @param options.decisions the hash of the log of decisions that the revision is based on
 */
export async function publishClass(
  root: string,
  folder: ClassFolder,
  revision: Revision,
  { lock = alreadyLocked, decisions = hashFile(folder.decisions) } = {},
): Promise<Publication | undefined> {
  // This loads the results too, so that the lock is needed only briefly.
  const unsaved = readClass(folder.dir, revision.gradebook);
  listGradeStandings(unsaved);
  const solutionsPages = await loadSolutionsPages(root, unsaved.tasks);

  const saved = await lock(() => decisions === hashFile(folder.decisions) && saveGrades(folder, revision));
  if (!saved) return undefined;

  const data = readClass(folder.dir);
  const report = { root, data, clusters: findClusters(data), solutionsPages };
  const cache = new PageCache(report, revision.reusesPages === true);
  const look = lookAt(data);
  const identical = data.tasks.flatMap((task) => listIdenticalWork(root, data, task));

  return withStaging(folder, async (staging) => {
    stageReport(report, look, cache, join(staging, "report"));
    const { formats } = revision;
    const installExports = stageExports({ report, cache, formats, staging: join(staging, "exports") });
    const staged = { data, look, identical, staging, installExports, hasNewPoints: saved.hasNewPoints };

    const publication = await lock(() => saved.records === hashRecords(folder) && installFiles(staged, revision));
    if (publication) cache.save();
    return publication || undefined;
  });
}

function saveGrades(folder: ClassFolder, revision: Revision) {
  const published = existsSync(folder.gradebook) ? readData(folder.gradebook, gradebookSchema) : undefined;
  const current = readClass(folder.dir, revision.gradebook);
  const record = readGradeRecord(folder, published, current);
  const { decided } = readLocalFiles(folder);

  // Save the notes first, so that an interruption can't lose the record of a change.
  const { grades, exportedAt } = addGrades(record, current, decided);
  const changes = noteChanges(record, published, current, revision);
  updateNotes(folder, [
    ...grades.map((grade) => renewNote(grade, current)),
    ...changes.filter((note) => !isOwnChange(note, current, decided)),
  ]);
  if (published) carryComments(published, current);
  updatePublished(folder, { grades, exportedAt });
  writeData(folder.gradebook, current.gradebook);
  updateLocalFiles(folder, { decided: [] });

  return { records: hashRecords(folder), hasNewPoints: listNewPoints(record, current).length > 0 };
}

/** Whether the instructor's last decision on a grade has led to exactly the points that it has now. */
function isOwnChange({ student, task, changeReason }: Note, current: ClassData, decided: Decided): boolean {
  const isNewWork = changeReason?.code === "new-work-after-override";
  const grade = identifyGrade(student, task);
  const points = exportedPoints(getStanding(current, student, task)) ?? null;
  return !isNewWork && decided.findLast((decision) => decision.grade === grade)?.points === points;
}

type Decided = LocalFiles["decided"];

interface Staged {
  readonly data: ClassData;
  readonly look: ReturnType<typeof lookAt>;
  readonly identical: readonly IdenticalWork[];
  readonly staging: string;
  readonly installExports: ReturnType<typeof stageExports>;
  readonly hasNewPoints: boolean;
}

function installFiles({ staging, installExports, hasNewPoints, ...shown }: Staged, revision: Revision) {
  const folder = classFolder(shown.data.dir);
  const concealed = listConcealed(shown.data);
  const revealed = listRevealed(shown.data, folder);
  if (existsSync(folder.report)) renameWithRetry(folder.report, join(staging, "old-report"));
  renameWithRetry(join(staging, "report"), folder.report);
  const { hasNewTable, ...exports } = installExports();

  if (revision.decided) updateNotes(folder, [{ ...revision.decided, change: undefined, changeReason: undefined }]);
  const uploads = exports.uploads.map(({ file, how, table }) => {
    return { file: relative(folder.exports, file), how, changes: table?.changes.length, warning: table?.warning };
  });
  updateLocalFiles(folder, { written: { records: hashRecords(folder), uploads, problems: exports.problems } });

  // A pull brings grades that a colleague has published already, so only this copy's tables show that they're new.
  const hasChanged = hasNewTable || revealed.length > 0 || hasNewPoints;
  return { ...exports, ...shown, report: join(folder.report, "index.html"), concealed, revealed, hasChanged };
}

/** Lists the tasks whose hidden requirements are concealed by default, with the time at which that ends. */
function listConcealable(data: ClassData) {
  const hasHidden = ({ records }: Standing) => records.some(({ visibility }) => visibility === "hidden");
  const standings = data.settings.showHiddenRequirements === undefined ? listGradeStandings(data) : [];
  const tasks = data.tasks.filter((task) => standings.some((row) => row.task === task && hasHidden(row)));
  return tasks.map((task) => ({ task, ms: findLastOnTime(data.settings, task) }));
}

/** `until` is `null` for a task without a deadline. */
export function listConcealed(data: ClassData) {
  const toTime = (ms: number) => DateTime.fromMillis(ms, { zone: zoneOf(data.settings) }).toISO();
  return listConcealable(data).flatMap(({ task, ms }) => (Date.now() <= ms ? { task, until: toTime(ms) } : []));
}

/** Lists the tasks whose concealment has ended since the last report. */
function listRevealed(data: ClassData, { report }: ClassFolder): string[] {
  const now = Date.now();
  const lastReportMs = statSync(join(report, "index.html"), { throwIfNoEntry: false })?.mtimeMs ?? now;
  return listConcealable(data).flatMap(({ task, ms }) => (lastReportMs <= ms && ms < now ? task : []));
}

function listNewPoints(record: readonly PublishedGrade[], current: ClassData) {
  const recordOf = createLookup(record);
  return listGradeStandings(current).flatMap((standing) => {
    const { student, name, task } = standing.grade;
    const from = recordOf(student, task)?.values.at(-1)?.points ?? null;
    const to = exportedPoints(standing) ?? null;
    return from === to ? [] : { student, name, task, from, to };
  });
}

/**
 * Every grade gets a note, even an empty one, so that Git can merge changes to two of them. Accepting the loss of an
 * edit on the platform doesn't cover the next one.
 */
function renewNote({ student, task, cells = {} }: PublishedGrade, { noteFor }: ClassData): Note {
  const hasEdit = Object.values(cells).some(({ isEdit }) => isEdit);
  const accepted = noteFor(student, task)?.acceptedReasons;
  return { student, task, acceptedReasons: accepted?.filter(({ code }) => hasEdit || code !== "upload-replaces") };
}

/** Records the platform's cells and the deadlines if the class lacks them. Call it before a command changes them. */
export function completeRecords(folder: ClassFolder): void {
  const { grades = [] } = readPublished(folder);
  if (!existsSync(folder.gradebook) || grades.some(({ cells }) => cells)) return;

  try {
    recordDeadlines(folder);
    const cellsOf = indexCells(fillKeptTables(readClass(folder.dir)).filled);
    const completed = grades.map((grade) => addValue(grade, lastOf(grade.values), cellsOf(grade.student, grade.task)));
    if (completed.length > 0) updatePublished(folder, { grades: completed });
  } catch {
    // The command reports an invalid file, or is about to correct it.
  }
}

/** Records the published grades of a class that has them only in its exports. */
export function recordRecoveredGrades(folder: ClassFolder): void {
  if (readPublished(folder).grades) return;
  updatePublished(folder, {
    grades: recoverGrades(readData(folder.gradebook, gradebookSchema), readClass(folder.dir)),
  });
}

export type Preview = ReturnType<typeof previewClass>;

/** Lists the grades that `publishClass` would change. An empty grade is `null`. */
export function previewClass(folder: ClassFolder, revision: Revision) {
  const published = existsSync(folder.gradebook) ? readData(folder.gradebook, gradebookSchema) : undefined;
  const data = readClass(folder.dir, revision.gradebook);
  const changes = listNewPoints(readGradeRecord(folder, published, data), data);
  return { data, changes, falls: listFalls(data) };
}

function readGradeRecord(folder: ClassFolder, published: Gradebook | undefined, current: ClassData): PublishedGrade[] {
  return readPublished(folder).grades ?? (published ? recoverGrades(published, current) : []);
}

function addGrades(record: readonly PublishedGrade[], current: ClassData, decided: Decided) {
  const folder = classFolder(current.dir);
  const recordOf = createLookup(record);
  const historyOf = createLookup(readHistories(folder));
  const { filled } = fillKeptTables(current);
  const cellsOf = indexCells(filled);

  // An export comes after every download so far, even one that is dated by a clock that runs ahead.
  const now = Math.max(Date.now(), ...filled.map(({ downloadedAt }) => Math.floor(downloadedAt) + 1));
  // The last export may have been uploaded until now, but a table that was downloaded since shows whether it was.
  const { exportedAt = now } = readPublished(folder);
  const outdatedAt = filled.some(({ downloadedAt }) => downloadedAt > exportedAt) ? exportedAt : now;

  const grades = listGradeStandings(current).map((standing) => {
    const { student, task, grade } = standing;
    const value = { points: exportedPoints(standing) ?? null, worth: grade.worth };
    const stored = recordOf(student, task) ?? { student, task, values: [] };
    const old = withDecisions(stored, historyOf(student, task), current, decided);
    const cells = cellsOf(student, task);

    const added = addValue(old, value, cells);
    return outdatesExport(old, value, cells)
      ? { ...added, changedAt: Math.max(old.changedAt ?? 0, outdatedAt) }
      : added;
  });
  return {
    grades: [...grades, ...record.filter(({ student, task }) => !current.gradeOf(student, task))],
    exportedAt: now,
  };
}

/** A Git merge can drop what a colleague has published, but not the decisions that led to it. */
function withDecisions(
  record: PublishedGrade,
  history: History | undefined,
  data: ClassData,
  decided: Decided,
): PublishedGrade {
  const decisions = [
    ...(history?.decisions.filter(({ kind }) => kind !== "comment") ?? []),
    ...listPointsChanges(data, record.student, record.task).map(({ at }) => ({ at, kind: "points" })),
  ].sort((left, right) => Date.parse(left.at) - Date.parse(right.at));
  const unseen = decisions.slice(record.decisions ?? 0);
  if (unseen.length === 0) return record;

  // No file has held what was decided here and then replaced here.
  const own = unseen.filter(({ at }) => decided.some((decision) => decision.at === at));
  const isReplaced = (decision: (typeof own)[number]) =>
    own.includes(decision) && decision !== own.findLast(({ kind }) => kind === decision.kind);
  const publishable = unseen.filter((decision) => !isReplaced(decision));

  const subjects = new Set(publishable.map(({ kind }) => (kind === "withdraw" ? "email" : kind)));
  const mayHideChange = subjects.size < publishable.length || !!history?.concurrent.length;
  const changedAt = Math.max(record.changedAt ?? 0, Date.parse(lastOf(unseen).at));
  return { ...record, decisions: decisions.length, ...(mayHideChange && { changedAt }) };
}

function noteChanges(
  record: readonly PublishedGrade[],
  published: Gradebook | undefined,
  current: ClassData,
  { withdrawnFrom }: Revision,
): Note[] {
  const recordOf = createLookup(record);
  const oldGradeOf = createLookup(published?.grades ?? []);
  const publishedTasks = new Set(record.map(({ task }) => task));

  return current.gradebook.grades.flatMap((grade): Note | [] => {
    const { student, task } = grade;
    const from = recordOf(student, task)?.values.at(-1)?.points ?? undefined;
    const staysEmpty = from === undefined && getStanding(current, student, task).gap !== undefined;
    if (staysEmpty || current.excuseFor(student, task) || !publishedTasks.has(task)) return [];

    // Filling in an empty grade is no change, unless it had points before it became empty.
    const hadPoints = from !== undefined || current.noteFor(student, task)?.change !== undefined;
    const old = oldGradeOf(student, task);
    const explanation =
      hadPoints && old && published ? explainChange(old, published, current, student === withdrawnFrom) : undefined;
    const changeReason =
      explanation?.code === "changed" ? explanation : (findLoss(from, grade, current) ?? explanation);
    if (!changeReason) return [];

    const change = describeReason(changeReason).why;
    return { student, task, change, changeReason, ...withoutAccepted(current.noteFor(student, task)) };
  });
}

/**
 * Once a grade has changed, what the instructor accepted about it no longer applies. A suspicion of copying is about
 * the work, and not about its grade.
 */
export function withoutAccepted(note: Note | undefined): Pick<Note, "accepted" | "acceptedReasons"> {
  const suspicions = (note?.acceptedReasons ?? []).filter(({ code }) => code === "copy" || code === "identical");
  return { accepted: undefined, acceptedReasons: suspicions.length > 0 ? suspicions : undefined };
}

/** A safety net for `explainChange`: reports a grade that went down, or from empty to 0, whatever the cause. */
function findLoss(from: number | undefined, grade: Grade, current: ClassData): Reason | undefined {
  const standing = getStanding(current, grade.student, grade.task);
  const to = exportedPoints(standing);
  if (from === undefined)
    return to === 0 ? { code: "now-zero", isMissing: grade.status === "missing" && !grade.override } : undefined;

  const fall = findFall(grade, current);
  const isListed = fall && !isAccepted(current.noteFor(grade.student, grade.task), fall);
  return (to ?? 0) < from && !isListed
    ? { code: "changed", from, to: standing.gap ?? grade.final, by: "other" }
    : undefined;
}

function explainChange(
  old: Grade,
  published: Gradebook,
  current: ClassData,
  isWithdrawal: boolean,
): Reason | undefined {
  const standing = getStanding(current, old.student, old.task);
  const { grade, submission, gap } = standing;
  if (!grade) return undefined;

  // With a result on both sides, only the grader can have changed the status.
  const hasNewStatus = old.status !== grade.status && (old.key === "" || grade.key === "");
  const isNewWork = isResubmitted(old, submission, published.grader) || hasNewStatus;
  const hasSameOverride = old.override?.at === grade.override?.at;
  if (old.override && hasSameOverride && isNewWork && !isWithdrawal) return { code: "new-work-after-override" };

  const change = { code: "changed", from: old.final, to: exportedPoints(standing) ?? gap! } as const;
  if (change.to === change.from) return undefined;
  if (!hasSameOverride) return { ...change, by: "override", ...(!grade.override && { isRemoved: true }) };
  if (wasEdited(old)) return { ...change, by: "edit" };
  if (isNewWork) return { ...change, by: isWithdrawal ? "withdrawal" : "submission" };

  if (old.commentPoints !== grade.commentPoints && old.key === grade.key) return { ...change, by: "comments" };

  const oldGrader = findOrigin(old, published, current)?.grader;
  const hasOtherGrader = oldGrader !== findOrigin(grade, current.gradebook, current)?.grader;
  if (!hasOtherGrader || old.points === grade.points) return { ...change, by: "settings" };

  // No note is needed: `lookAt` reports a grade that a new grader lowered, and a kept grade is the instructor's choice.
  if (findFall(grade, current) || isKept(grade, current)) return undefined;
  return { ...change, by: "regrade", ...(old.key !== grade.key && { detail: "" }) };
}

/**
 * Whether someone edited `final` in `gradebook.json`, so that it no longer follows from the grade's other fields. The
 * tolerance allows for a stored grade that was rounded the other way.
 */
function wasEdited(grade: Grade): boolean {
  return Math.abs(withFinalPoints(grade, grade.override).final - grade.final) > 0.015;
}
