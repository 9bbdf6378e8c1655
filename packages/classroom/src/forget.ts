/** Deletes a student's data from a class, and keeps everything that the other students' grades depend on. */

import { existsSync, lstatSync, realpathSync, rmSync, utimesSync } from "node:fs";
import { join } from "node:path";
import {
  type ClassFolder,
  type CollectedSubmission,
  classFolder,
  collectionSchema,
  createSourceTest,
  findEditTime,
  findUpload,
  isInRoster,
  type KnownStudent,
  knownStudents,
  listArrivals,
  listedIn,
  namesAt,
  People,
  readData,
  readEveryone,
  rosterWithout,
  saveFile,
  updateHistory,
  writeData,
} from "@workbook/intake/internal";
import { removeExtensions } from "./change-settings.ts";
import { readDecisions } from "./decisions.ts";
import { listExported, writeExports } from "./exports/tables.ts";
import { gradebookSchema, readOverrides } from "./grade/gradebook.ts";
import { graderHash } from "./grade/grader-hash.ts";
import { listAttempts } from "./grade/make-gradebook.ts";
import { resultKey } from "./grade/results.ts";
import { readClass } from "./graded-class.ts";
import { type Note, readNotes, removeNotes } from "./notes.ts";
import { readPublished, updatePublished } from "./published.ts";

/** One deletion, with its description. */
export interface Forgetting {
  readonly what: string;
  /** Deletes the data. */
  readonly carryOut: () => void;
}

/**
 * Lists all data that a class holds about a student.
 *
 * @param root the course's folder
 * @param dir the class's folder
 * @returns the deletions; nothing happens until their `carryOut` is called
 */
export function forgetStudent(root: string, dir: string, student: string): Forgetting[] {
  const folder = classFolder(dir);
  const everyone = readEveryone(folder);
  const isOther = (one: { readonly student: string }) => one.student !== student;

  const gradebook = existsSync(folder.gradebook) ? readData(folder.gradebook, gradebookSchema) : undefined;
  const collection = existsSync(folder.collected) ? readData(folder.collected, collectionSchema) : undefined;
  const grades = gradebook?.grades.filter(isOther) ?? [];
  const submissions = collection?.submissions.filter(isOther) ?? [];
  const inactive = collection?.inactive?.filter(isOther);
  const attempts = [...(collection?.submissions ?? []), ...(collection?.inactive ?? [])].flatMap(listAttempts);

  // Keep the results behind other students' published grades, and those that their next grading would reuse.
  const reusedKeys = listReusedKeys(root, [...submissions, ...(inactive ?? [])], readNotes(folder).filter(isOther));
  const neededFiles = new Set([...grades.map(({ key }) => key), ...reusedKeys].map((key) => `${key}.json`));
  const results = namesAt(folder.results).filter((name) => !neededFiles.has(name));
  const editedCopies = namesAt(folder.edited).filter((name) => name === student || name.endsWith(".csv"));

  return [
    plan(folder.settings, "extensions", () => removeExtensions(folder, everyone, student)),
    { what: `${folder.history}: other names, and emailed work`, carryOut: () => removeFromHistory(folder, student) },
    plan(folder.published, "earlier grades", () => removeFromPublished(folder, student)),
    plan(folder.gradebook, "grades", (file) => writeData(file, { ...gradebook, grades })),
    plan(folder.collected, "what was collected", (file) => writeData(file, { ...collection, submissions, inactive })),
    planLog(folder.overrides, "manual grades", readOverrides(folder.overrides).filter(isOther)),
    planLog(folder.decisions, "decisions", readDecisions(folder).filter(isOther)),
    plan(folder.notes, "comments and notes", () => removeNotes(folder, student)),
    ...listArrivals(folder)
      .filter(({ path }) => existsSync(path))
      .map((one) =>
        one.kind === "works" ? planWorks(folder, one, student, attempts) : planTable(one, student, everyone),
      ),
    planRows(folder.roster, "the roster's row", student, (_, contents) => rewriteRoster(folder, contents)),
    plan(join(folder.submissions, student), "submissions"),
    plan(join(folder.attempts, student), "earlier attempts"),
    ...editedCopies.map((name) => plan(join(folder.edited, name), "a copy of what you had edited")),
    ...results.map((name) => plan(join(folder.results, name), "a result that belongs to no other student")),
    plan(folder.report, "the report for the whole class"),
    plan(folder.exports, "the exports for the whole class", () => replaceExports(folder)),
  ].flat();
}

/**
 * Deletes the exports and writes them again without the student. Deleting alone would lose the instructor's choice of
 * formats, which is recorded only by which files exist.
 */
function replaceExports({ dir, exports, gradebook, roster }: ClassFolder): void {
  const formats = listExported(dir);
  rmSync(exports, { recursive: true });
  if (existsSync(gradebook) && listedIn(roster).length > 0) writeExports(readClass(dir), formats);
}

function plan(path: string, what: string, change = (file: string) => rmSync(file, { recursive: true })): Forgetting[] {
  return existsSync(path) ? [{ what: `${path}: ${what}`, carryOut: () => change(path) }] : [];
}

function planLog(file: string, what: string, remaining: readonly object[]): Forgetting[] {
  return plan(file, what, () => saveFile(file, remaining.map((entry) => `${JSON.stringify(entry)}\n`).join("")));
}

function removeFromHistory(folder: ClassFolder, student: string): void {
  updateHistory(folder, (history) => {
    history.aliases = history.aliases.filter((one) => one.student !== student);
    for (const [key, { at, hash, covers, student: sender }] of Object.entries(history.downloads)) {
      if (sender === student) history.downloads[key] = { at, hash, isForgotten: true };
      if (covers?.students) covers.students = covers.students.filter((id) => id !== student);
    }
  });
}

/** Also drops the saved copy of the settings, whose extensions name students. The next command saves a new one. */
function removeFromPublished(folder: ClassFolder, student: string): void {
  const grades = readPublished(folder).grades?.filter((one) => one.student !== student);
  updatePublished(folder, { grades, settings: undefined });
}

/** Rewrites the roster but keeps its file date, which decides whether its groups override those of another list. */
function rewriteRoster(folder: ClassFolder, contents: string | Buffer): void {
  const date = new Date(findEditTime(folder, folder.roster));
  saveFile(folder.roster, contents);
  utimesSync(folder.roster, date, date);
}

type StoredDownload = ReturnType<typeof listArrivals>[number];

/**
 * Plans to remove a student's rows. It finds them right away, because the ids that a table's rows get depend on files
 * that are about to be deleted.
 */
function planRows(table: string, what: string, id: string, save = saveFile): Forgetting[] {
  if (!isInRoster(table, id)) return [];

  const contents = rosterWithout(table, id);
  return plan(table, what, () => save(table, contents));
}

/**
 * Plans to remove a student from a stored table. The table itself stays if possible: it has the other students' times,
 * extensions and groups, and we fill it in to upload their grades.
 */
function planTable({ path, kind }: StoredDownload, student: string, everyone: readonly KnownStudent[]): Forgetting[] {
  if (listedIn(path).length === 0) {
    // The worksheet of an anonymous assignment names nobody.
    return kind === "worksheet" ? [] : plan(path, "a table in which the student's row can't be found");
  }

  const people = new People(everyone);
  const row = knownStudents(path).find((one) => people.idOf(one) === student);
  if (row && listedIn(path).length === 1) return plan(path, "a table with only this student");
  return planRows(path, "the student's row", row?.id ?? student);
}

/**
 * Plans to remove a student's work from a stored download. An archive for the whole class is replaced by an empty file,
 * which is safe because the other students' work has already been copied out of it.
 */
function planWorks(
  folder: ClassFolder,
  download: StoredDownload,
  student: string,
  attempts: readonly CollectedSubmission[],
): Forgetting[] {
  const { key, path, at, hash, covers, student: sender } = download;
  if (sender !== undefined) return sender === student ? plan(path, "emailed work") : [];
  if (lstatSync(path).isSymbolicLink())
    return plan(realpathSync(path), "your own folder, which stays as it is; delete the student's work there", () => {});

  const owners = attempts.filter(createSourceTest(path));
  const isFromPlatform = !covers?.students && owners.some(({ source }) => findUpload(source));
  const isOwn = owners.length > 0 && owners.every((one) => one.student === student) && !isFromPlatform;
  if (!isOwn) return plan(path, "the contents of a download for the whole class", () => saveFile(path, ""));

  return plan(path, "a download with only this student's work", () => {
    rmSync(path);
    updateHistory(folder, ({ downloads }) => {
      downloads[key] = { at, hash, isForgotten: true };
    });
  });
}

function listReusedKeys(root: string, submissions: readonly CollectedSubmission[], notes: readonly Note[]): string[] {
  const attempts = submissions.flatMap(listAttempts);
  const graders = new Map([...new Set(attempts.map(({ task }) => task))].map((task) => [task, graderHash(root, task)]));

  return [
    ...attempts.map(({ task, hash }) => resultKey(task, hash, graders.get(task)!)),
    ...notes.flatMap(({ task, earlierResult: earlier }) =>
      earlier ? resultKey(task, earlier.hash, earlier.grader) : [],
    ),
  ];
}
