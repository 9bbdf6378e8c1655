/** Writes the files that an instructor uploads: downloaded tables with grades filled in, and feedback archives. */

import { existsSync, readFileSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { plural } from "@workbook/harness/internal";
import {
  type ClassFolder,
  classFolder,
  filesBelow,
  hashFile,
  namesAt,
  saveFile,
  zoneOf,
} from "@workbook/intake/internal";
import { DateTime } from "luxon";
import type { ReturnedTable } from "../exports/fill-table.ts";
import { fillKeptTables, type KeptTable } from "../exports/kept-tables.ts";
import { listCells, planUpload, splitIntoTables } from "../exports/platform-edits.ts";
import { listExported, writeExports } from "../exports/tables.ts";
import { createLookup } from "../grade/make-gradebook.ts";
import { readPublished, updatePublished } from "../records/published.ts";
import { type ClassData, readClass } from "../standings/graded-class.ts";
import { isNewerThanLastRun } from "../standings/migrations/unrecorded-grades.ts";
import { gradebookKinds } from "../tables/downloaded-table.ts";
import { writeFeedback } from "./feedback-archives.ts";

/** A file to upload, with instructions. */
export interface Upload {
  readonly file: string;
  readonly how: string;
  readonly table?: ReturnedTable;
}

/**
 * Fills in all stored tables, and regenerates the other exports. `problems` names the tables that could not be filled
 * in.
 */
export async function fillTables(folder: ClassFolder) {
  const { dir } = folder;
  const data = readClass(dir);
  const exported = listExported(dir);
  const oldUploads = listUploadFiles(folder);
  const editNotes = saveEditedUploads(folder, oldUploads);
  // Remove old files first, so that a table that fails now doesn't linger with stale grades.
  for (const file of oldUploads) rmSync(file);

  const { filled, problems } = fillKeptTables(data);
  const uploads = writeTables(data, filled);
  const gradedTasks = new Set(data.gradebook.grades.flatMap(({ task, status }) => (status === "graded" ? task : [])));
  for (const task of filled.length > 0 ? gradedTasks : [])
    if (!filled.some(({ columns }) => columns.some((one) => one.task === task)))
      problems.push(`no upload has the grades of ${task}; download its table, or name its assignment with --column`);

  for (const [platform, how] of Object.entries(feedbackSteps)) {
    const ownTables = filled.filter(({ participants, file }) => participants && file.startsWith(platform));
    const archives = ownTables.length === 0 ? [] : await writeFeedback(data, ownTables, platform);
    for (const { file, students } of archives) if (students > 0) uploads.push({ file, how });
  }

  const removalNotes = oldUploads
    .filter((file) => !existsSync(file))
    .map((file) => `${file} was removed, because its grades may be out of date`);
  const { empty } = writeExports(data, new Map([["grades", undefined], ...exported]));
  return { uploads, problems: [...problems, ...editNotes, ...removalNotes], empty };
}

function listUploadFiles({ exports }: ClassFolder): string[] {
  const gradebookName = new RegExp(`^(${gradebookKinds.join("|")})-gradebook(-\\d+)?\\.csv$`);
  const names = [...namesAt(exports).filter((name) => gradebookName.test(name)), "moodle", "canvas"];
  return names.flatMap((name) => filesBelow(exports, name)).map((path) => join(exports, path));
}

/** Stands in for a table's hash, so that after an interruption the new table isn't taken for an edit of the old one. */
const beingWritten = "";

/** Saves the tables that have changed since they were written. Returns a message for each. */
function saveEditedUploads(folder: ClassFolder, files: readonly string[]): string[] {
  const { tables = {} } = readPublished(folder);
  const isEdited = (file: string) => {
    const hash = tables[basename(file)];
    return hash === undefined ? isNewerThanLastRun(folder, file) : hash !== beingWritten && hash !== hashFile(file);
  };
  const editedFiles = files.filter((file) => file.endsWith(".csv") && isEdited(file));

  return editedFiles.map((file) => {
    const copy = join(folder.edited, basename(file));
    saveFile(copy, readFileSync(file));
    return `${file} was changed after the last run, and each run replaces it. Your version is in ${copy}; to change a grade for good, use --points`;
  });
}

const feedbackSteps = {
  moodle: "then choose Upload multiple feedback files in a zip",
  canvas: "then open the assignment, and choose Re-Upload Submissions",
};

function writeTables(data: ClassData, tables: readonly KeptTable[]): Upload[] {
  const folder = classFolder(data.dir);
  const recordOf = createLookup(readPublished(folder).grades ?? []);
  const recordHash = (file: string, hash: string) =>
    updatePublished(folder, { tables: { ...readPublished(folder).tables, [basename(file)]: hash } });

  const parts = tables.flatMap((table) => {
    const changes = listCells(table).flatMap(
      (cell) => planUpload(recordOf(cell.student, cell.task), cell).change ?? [],
    );
    return (changes.length === 0 ? [[]] : splitIntoTables(changes)).map((changes) => ({ ...table, changes }));
  });

  return parts.map(({ file: name, how, downloadedAt, serialize, cells: _, ...table }, index) => {
    // Several parts can have one name, and so can the worksheets of several groups.
    const number = parts.slice(0, index + 1).filter(({ file }) => file === name).length;
    const file = join(folder.exports, number === 1 ? name : name.replace(/(?=\.csv$)/, `-${number}`));
    recordHash(file, beingWritten);
    saveFile(file, serialize(table.changes));
    recordHash(file, hashFile(file));

    const warning = describeAge(data, downloadedAt);
    return { file, how, table: { file, ...table, ...(warning && { warning }) } };
  });
}

/** Warns of a download that is at least a day old, because we can't see what was edited since. */
function describeAge({ settings }: ClassData, downloadedAt: number): string | undefined {
  const time = DateTime.fromMillis(downloadedAt, { zone: zoneOf(settings) });
  const days = Math.floor(-time.diffNow().as("days"));
  if (days < 1) return undefined;

  return (
    `This file is based on your download of ${time.toISODate()}, which is ${plural(days, "day")} old. ` +
    "Importing it would replace those of its grades that were edited on the platform since. " +
    "If there may be any, download the table again, and pass it to this command first."
  );
}
