/** Finds the students whom the newest Canvas gradebook excuses from a task. */
import { type ClassFolder, type ClassSettings, platforms, type Student } from "@workbook/intake/internal";
import { downloadsOf } from "../store-download.ts";
import {
  chooseColumns,
  findAssignmentColumns,
  matchStudents,
  parsePerson,
  readDownloaded,
} from "./downloaded-table.ts";

/** Values that must not be overwritten: Canvas's `EX` for excused, and `N/A` for not assigned. */
export const excusedMark = /^(ex|n\/a)$/i;

export function listConfiguredColumns({ tasks }: ClassSettings): (readonly [task: string, column: string])[] {
  return Object.entries(tasks).flatMap(([task, { column }]) => (column ? [[task, column] as const] : []));
}

export function listExcused(folder: ClassFolder, settings: ClassSettings, students: readonly Student[]) {
  const path = downloadsOf(folder).findLast(({ kind }) => kind === "canvas")?.path;
  if (path === undefined) return [];

  try {
    const form = platforms.canvas.gradebook;
    const table = readDownloaded(path, () => {});
    const choices = new Map(listConfiguredColumns(settings));
    const columns = [...chooseColumns(path, Object.keys(settings.tasks), findAssignmentColumns(table, form), choices)];
    const rows = [...matchStudents(table, students, (row) => parsePerson(row, table.header, form))];

    const cells = rows.flatMap(([row, student]) =>
      columns.map(([task, { index }]) => ({ student, task, mark: row[index]?.trim() ?? "" })),
    );
    return cells.filter(({ mark }) => excusedMark.test(mark));
  } catch {
    return []; // Filling in the table reports what is wrong with it.
  }
}
