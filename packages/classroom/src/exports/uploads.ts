/** Files that an instructor uploads: downloaded tables with grades, and archives of feedback. They are made again whenever the class is brought up to date. */
import { existsSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { buffer } from "node:stream/consumers";
import { findRoot } from "@workbook/grading";
import { type ClassFolder, classFolder, platforms, taskWithin, writeWhole } from "@workbook/intake";
import { ZipFile } from "yazl";
import { downloadsOf } from "../downloads.ts";
import { readClass, type Standing, standingOf } from "../graded-class.ts";
import { clustersOf } from "../report/clusters.ts";
import { studentPage } from "../report/student-page.ts";
import { type GradebookKind, gradebookKinds, readDownloaded } from "./downloaded-table.ts";
import {
  type FilledTable,
  gradebookWith,
  namedColumns,
  participantsIn,
  type ReturnedTable,
  type ReturnOptions,
  taskWords,
  worksheetWith,
} from "./fill-table.ts";
import { exportClass, exportFormats } from "./tables.ts";

/** A file with grades, and the way to upload it. */
export interface Upload {
  readonly file: string;
  readonly how: string;
  readonly table?: ReturnedTable;
}

/** Fills in all tables that the class has kept, and writes the other exports again. `problems` names the tables that could not be filled in. */
export async function fillTables(folder: ClassFolder) {
  const { exports: place, dir } = folder;
  const has = (name: string) => existsSync(join(place, name));
  const wanted = exportFormats.filter((name) =>
    ["gradescope", "prairielearn"].includes(name)
      ? has(name)
      : name === "grades" || has(`${name}.csv`) || has(`${name}.xml`),
  );
  // A table that cannot be filled in must not stay with earlier grades.
  for (const name of [...gradebookKinds.map((kind) => `${kind}-gradebook.csv`), "moodle"])
    rmSync(join(place, name), { recursive: true, force: true });
  const [uploads, problems]: [Upload[], string[]] = [[], []];
  const tell = (sentence: string) => void problems.push(sentence);
  const downloads = downloadsOf(folder);
  for (const kind of [...gradebookKinds, "worksheet"] as const) {
    const paths = downloads.flatMap((one) => (one.kind === kind ? one.path : []));
    if (paths.length > 0)
      await uploadsOf(dir, kind, paths, { tell }).then(
        (own) => uploads.push(...own),
        (error) => tell(error.message),
      );
  }
  return { uploads, problems, empty: exportClass(dir, wanted).empty };
}

/** Fills in the newest of a platform's gradebooks, or the newest worksheet of each assignment. */
async function uploadsOf(dir: string, kind: GradebookKind | "worksheet", paths: string[], options: ReturnOptions) {
  if (kind !== "worksheet") {
    const table = returnToGradebook(dir, kind, paths.at(-1)!, options);
    return [{ file: table.file, how: platforms[kind].gradebook.import, table }];
  }
  // Moodle names each worksheet by its assignment, and browsers number the copies.
  const names = paths.map((path) => basename(path).replace(/([ _-]?\(\d+\))?\.\w+$/, ""));
  const newest = paths.filter((_, place) => names.lastIndexOf(names[place]!) === place);
  const tables = returnToMoodle(dir, newest, options);
  const archives = await returnFeedback(dir, tables);
  const how = "in Moodle, open the assignment, and choose Upload grading worksheet";
  return [
    ...tables.map((table) => ({ file: table.file, how, table })),
    ...archives.map(({ file }) => ({ file, how: "then choose Upload multiple feedback files in a zip" })),
  ];
}

/** Writes a class's grades into a copy of Canvas's gradebook, as `returnToGradebook` does. */
export function returnToCanvas(dir: string, gradebook: string, options?: ReturnOptions): ReturnedTable {
  return returnToGradebook(dir, "canvas", gradebook, options);
}

/**
 * Writes a class's grades into a copy of a platform's gradebook.
 * @throws Error when the class has no grades yet, or the column for a task is not clear
 */
export function returnToGradebook(
  dir: string,
  platform: GradebookKind,
  gradebook: string,
  options: ReturnOptions = {},
): ReturnedTable {
  return written(dir, [gradebookWith(readClass(dir), platform, gradebook, options)])[0]!;
}

/**
 * Writes a class's grades into copies of the grading worksheets that were downloaded from assignments in Moodle, or of its gradebook.
 *
 * @param downloads the files; if the name of a worksheet does not tell the task, the task and `=` stand before it
 * @throws Error when the class has no grades yet, or the task of a worksheet is not clear
 */
export function returnToMoodle(
  dir: string,
  downloads: readonly string[],
  options: ReturnOptions = {},
): ReturnedTable[] {
  const data = readClass(dir);
  // A gradebook of another platform counts, too, so that its refusal can name the right option.
  const gradebooks = downloads.filter(
    (file) => existsSync(file) && (readDownloaded(file).kind ?? "worksheet") !== "worksheet",
  );
  const worksheets = downloads.filter((file) => !gradebooks.includes(file));
  const words = worksheets.map((word) => {
    const name = basename(word).replace(/\.csv$/i, "");
    const task =
      namedColumns(data).find(([, column]) => name.includes(column))?.[0] ?? taskWithin(name, data.tasks)?.task;
    return task === undefined || !data.tasks.includes(task) || /^[^/\\]+=/.test(word) ? word : `${task}=${word}`;
  });
  return written(dir, [
    ...gradebooks.map((file) => gradebookWith(data, "moodle", file, options)),
    ...taskWords(data.tasks, words).map(([task, file]) => worksheetWith(data, task, file, options.tell)),
  ]);
}

function written(dir: string, tables: readonly FilledTable[]): ReturnedTable[] {
  return tables.map(({ file: name, bytes, ...table }, index) => {
    // Moodle writes a table for each group.
    const number = tables.slice(0, index + 1).filter(({ file }) => file === name).length;
    const file = join(classFolder(dir).exports, number === 1 ? name : name.replace(/(?=\.csv$)/, `-${number}`));
    writeWhole(file, bytes);
    return { file, ...table };
  });
}

/** An archive of feedback. */
export interface Feedback {
  readonly task: string;
  readonly file: string;
  /** The number of students with a page in the archive. */
  readonly students: number;
}

/**
 * Writes an archive for each task that the tables hold. Without tables, the archives are for the tasks whose submissions come from a
 * download of Moodle.
 *
 * @param tables the results of `returnToMoodle`
 * @throws Error when no assignment is known
 */
export async function returnFeedback(dir: string, tables: readonly ReturnedTable[] = []): Promise<Feedback[]> {
  const data = readClass(dir);
  const [root, clusters] = [findRoot(import.meta.dirname), clustersOf(data)];
  const archives: Feedback[] = [];
  for (const task of data.tasks) {
    const known = tables.filter(({ columns }) => columns.some((column) => column.task === task));
    const listed = new Map(known.flatMap(({ participants = [] }) => [...participants]));
    const participants = listed.size > 0 ? listed : participantsIn(data, task);
    if (participants.size === 0 || (tables.length > 0 && known.length === 0)) continue;
    const report = { root, clusters, data: { ...data, tasks: [task] } };
    const told = data.students.filter(({ id }) => participants.has(id) && hasNews(standingOf(data, id, task)));
    const pages = told.map(
      (one) => [feedbackName(participants.get(one.id)!, task), studentPage(one, report, "student")] as const,
    );
    const file = join(classFolder(dir).exports, `moodle/${task}-feedback.zip`);
    await writeZip(file, pages);
    archives.push({ task, file, students: pages.length });
  }
  if (archives.length > 0) return archives;
  throw new Error("no submission bears a participant's number of Moodle; add --moodle FILE, the grading worksheet");
}

/** Tells whether a page has news for the student, because Moodle sends a message for each feedback file. */
function hasNews({ grade, gap }: Standing): boolean {
  return gap ? gap === "refused" : grade?.status !== "missing" || grade.override !== undefined;
}

/**
 * Names a page for _Upload multiple feedback files in a zip_. Moodle splits each file's name at its underscores: full name, participant,
 * `assignsubmission`, `file`, and the rest, which is the name that the student sees [mod/assign/feedback/file of github.com/moodle/moodle].
 */
function feedbackName({ name, number }: { name: string; number: string }, task: string): string {
  // Moodle ignores files whose names begin with a point or a tilde.
  const plain = name.replace(/[_/\\:*?"<>|\p{Cc}]+/gu, " ").replace(/^[\s.~]+/, "");
  return `${plain.trim() || "Participant"}_${number}_assignsubmission_file_${task}.html`;
}

/**
 * Writes an archive. Scripts in it can be run.
 * @returns its size in bytes
 * @throws Error with a sentence when it cannot be written; an earlier archive is then as it was
 */
export async function writeZip(file: string, files: Iterable<readonly [string, string | Buffer]>): Promise<number> {
  const zip = new ZipFile();
  for (const [path, content] of files) {
    const text = Buffer.from(content);
    zip.addBuffer(text, path, { mode: text.subarray(0, 2).toString() === "#!" ? 0o100755 : 0o100644 });
  }
  zip.end();
  const bytes = await buffer(zip.outputStream);
  writeWhole(file, bytes);
  return bytes.length;
}
