/** Finds the students whom Canvas's gradebook excuses from a task. */
import { type ClassFolder, type ClassSettings, platforms, type Student } from "@workbook/intake/internal";
import { downloadsOf } from "../downloads/store-download.ts";
import {
  chooseColumns,
  findAssignmentColumns,
  matchStudents,
  parsePerson,
  readDownloaded,
} from "../tables/downloaded-table.ts";

/** Values that must not be overwritten: Canvas's `EX` for excused, and `N/A` for not assigned. */
export const excusedMark = /^(ex|n\/a)$/i;

export function listConfiguredColumns({ tasks }: ClassSettings): (readonly [task: string, column: string])[] {
  return Object.entries(tasks).flatMap(([task, { column }]) => (column ? [[task, column] as const] : []));
}

interface Excuse {
  readonly student: string;
  readonly task: string;
  readonly mark: string;
}

/** A column whose scores are hidden says nothing, so the last gradebook that shows them applies. */
export function listExcused(folder: ClassFolder, settings: ClassSettings, students: readonly Student[]): Excuse[] {
  const gradebooks = downloadsOf(folder).filter(({ kind }) => kind === "canvas");
  const excuses: Excuse[] = [];
  let openTasks = Object.keys(settings.tasks);

  for (const { path } of gradebooks.reverse()) {
    const { marks, hiddenTasks } = readExcuses(path, settings, students);
    excuses.push(...marks.filter(({ task }) => openTasks.includes(task)));
    openTasks = openTasks.filter((task) => hiddenTasks.includes(task));
    if (openTasks.length === 0) break;
  }
  return excuses;
}

function readExcuses(path: string, settings: ClassSettings, students: readonly Student[]) {
  try {
    const form = platforms.canvas.gradebook;
    const table = readDownloaded(path);
    const choices = new Map(listConfiguredColumns(settings));
    const columns = [...chooseColumns(path, Object.keys(settings.tasks), findAssignmentColumns(table, form), choices)];

    // Matching the rows is slow, and most tables excuse nobody.
    const hasExcuse = table.rows.some((row) => row.some((cell) => excusedMark.test(cell.trim())));
    const rows = hasExcuse ? [...matchStudents(table, students, (row) => parsePerson(row, table.header, form))] : [];

    const cells = rows.flatMap(([row, student]) =>
      columns.map(([task, { index }]) => ({ student, task, mark: row[index]?.trim() ?? "" })),
    );
    const hiddenTasks = columns.flatMap(([task, { isHidden }]) => (isHidden ? task : []));
    const marks = cells.filter(({ task, mark }) => excusedMark.test(mark) && !hiddenTasks.includes(task));
    return { marks, hiddenTasks };
  } catch {
    return { marks: [], hiddenTasks: [] }; // Filling in the table reports what is wrong with it.
  }
}
