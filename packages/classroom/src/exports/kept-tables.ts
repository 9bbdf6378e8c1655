/** Chooses which of the downloaded tables to return to the platform, and fills them in. */
import { basename } from "node:path";
import { classFolder, platforms } from "@workbook/intake/internal";
import { downloadsOf } from "../downloads/store-download.ts";
import type { ClassData } from "../standings/graded-class.ts";
import { gradebookKinds } from "../tables/downloaded-table.ts";
import { type FilledCell, type FilledTable, fillGradebook, fillWorksheet } from "./fill-table.ts";

export interface KeptTable extends FilledTable {
  /** Instructions for the upload. */
  readonly how: string;
  readonly downloadedAt: number;
}

/** Fills in the newest gradebook of each platform, and the newest worksheet of each assignment. It writes no file. */
export function fillKeptTables(data: ClassData) {
  const downloads = downloadsOf(classFolder(data.dir));
  const filled: KeptTable[] = [];
  const problems: string[] = [];
  const tell = (message: string) => {
    problems.push(message);
  };
  const add = (how: string, downloadedAt: number, fill: () => FilledTable) => {
    try {
      filled.push({ ...fill(), how, downloadedAt });
    } catch (error) {
      tell((error as Error).message);
    }
  };

  for (const kind of gradebookKinds) {
    const newest = downloads.findLast((download) => download.kind === kind);
    if (newest) add(platforms[kind].gradebook.import, newest.at, () => fillGradebook(data, kind, newest.path, tell));
  }

  // Moodle names each worksheet by its assignment, and browsers number the copies.
  const assignmentOf = (file: string) => basename(file).replace(/([ _-]?\(\d+\))?\.\w+$/, "");
  const sheets = new Map(data.worksheets.map((worksheet) => [assignmentOf(worksheet.table.file), worksheet]));
  for (const { task, table, at } of sheets.values())
    if (task) add(worksheetImport, at, () => fillWorksheet(data, task, table.file, tell));

  const current = filled.map((table) => withoutOutdatedCells(table, filled));
  return { filled: current.map((table) => withWorksheetLocks(table, current)), problems };
}

/**
 * Moodle's gradebook doesn't export its locks. A worksheet shows them, but an override looks the same there, and the
 * gradebook's import does replace that.
 */
function withWorksheetLocks(table: KeptTable, tables: readonly KeptTable[]): KeptTable {
  if (table.file !== "moodle-gradebook.csv") return table;

  const keyOf = ({ student, task }: FilledCell) => `${student} ${task}`;
  const locked = new Set(tables.flatMap(({ cells }) => cells.filter(({ isLocked }) => isLocked).map(keyOf)));
  return { ...table, cells: table.cells.map((cell) => ({ ...cell, mayBeLocked: locked.has(keyOf(cell)) })) };
}

/** Without that option, Moodle silently skips every student whom an earlier upload gave a grade or feedback. */
const worksheetImport =
  "in Moodle, open the assignment, choose Upload grading worksheet, and check Allow updating records";

/** A student can be in the worksheets of several groups. The newest one counts. */
function withoutOutdatedCells(table: KeptTable, tables: readonly KeptTable[]): KeptTable {
  const newer = tables.filter(({ file, downloadedAt }) => file === table.file && downloadedAt > table.downloadedAt);
  const students = new Set(newer.flatMap(({ cells }) => cells.map(({ student }) => student)));
  return { ...table, cells: table.cells.filter(({ student }) => !students.has(student)) };
}
