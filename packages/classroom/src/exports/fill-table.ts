/**
 * Grades written into a copy of a downloaded table: a platform's gradebook, or the grading worksheet of an assignment
 * in Moodle. Each platform imports the rows and columns that a file has, and leaves the others alone.
 */

import { valueAt } from "@workbook/harness/internal";
import { type GradebookForm, type Log, platforms } from "@workbook/intake/internal";
import { excusedMark, listConfiguredColumns } from "../standings/excused.ts";
import { type ClassData, exportedPoints, getStanding, worthOf } from "../standings/graded-class.ts";
import {
  type Column,
  chooseColumns,
  type DownloadedTable,
  findAssignmentColumns,
  findFrameColumns,
  type GradebookKind,
  matchStudents,
  parseParticipant,
  parsePerson,
  readDownloaded,
  rejectDates,
  type Selection,
} from "../tables/downloaded-table.ts";
import {
  emptyGrade,
  findGradeColumn,
  findWorksheetFrame,
  isLocked,
  matchRows,
  parseNumber,
} from "../tables/worksheet.ts";

/** A column after the grades were written into it. */
export interface FilledColumn {
  readonly task: string;
  readonly column: string;
  /** Grades that were lowered to the maximum, because the platform would reject them. Absent if there are none. */
  readonly capped?: readonly { readonly student: string; readonly points: number; readonly max: number }[];
}

/** A table that is ready for upload. */
export interface ReturnedTable {
  /** The path of the written file. */
  readonly file: string;
  readonly columns: readonly FilledColumn[];
  /** The cells that the file has. The platform takes each of them. */
  readonly changes: readonly FilledCell[];
  /** Students of the class who are not in the table. */
  readonly absent: readonly string[];
  /** Each student's number and name in Moodle's worksheet or in Canvas. */
  readonly participants?: ReadonlyMap<string, { readonly number: string; readonly name: string }>;
  /** Present if the download is so old that importing this copy may undo edits on the platform. */
  readonly warning?: string;
}

/** A table before it is written. Its `file` is a name below the folder of exports. */
export type FilledTable = Omit<ReturnedTable, "changes"> & {
  /** The cells whose value on the platform is known. */
  readonly cells: readonly FilledCell[];
  /** Writes the rows and columns of these cells, which must fill a rectangle. */
  readonly serialize: (cells: readonly FilledCell[]) => Buffer;
};

/** An empty cell has the text "", however the platform writes it. */
export interface FilledCell {
  readonly student: string;
  readonly task: string;
  readonly before: string;
  /** Our points, or `before` if we have none. */
  readonly after: string;
  readonly hasPoints: boolean;
  /** The download has a status such as "Needs Grading" instead of a grade. */
  readonly isUngraded: boolean;
  readonly isLocked: boolean;
  /** Another table shows a lock that this one doesn't. */
  readonly mayBeLocked?: boolean;
  readonly column: Column;
}

/**
 * Moodle's gradebook takes nothing from a table with one grade above the maximum, or with a decimal comma that its
 * user's language doesn't have [public/grade/import/csv/classes/load_data.php of github.com/moodle/moodle].
 */
const moodleRules = { decimal: ".", rejectsExtraCredit: true };

/**
 * Writes a class's grades into a platform's gradebook.
 * @throws Error when a task's column is ambiguous or doesn't hold points
 */
export function fillGradebook(data: ClassData, kind: GradebookKind, file: string, tell: Log): FilledTable {
  const { name: platform, gradebook: form }: { name: string; gradebook: GradebookForm } = platforms[kind];
  const table = readDownloaded(file);
  const rules = kind === "moodle" ? moodleRules : {};
  const assignments = findAssignmentColumns(table, form).map((column) => ({ ...column, ...rules }));
  rejectDates(table, assignments);

  const choices = new Map(listConfiguredColumns(data.settings));
  const columnByTask = chooseColumns(file, data.tasks, assignments, choices);

  const nonPointsColumn = [...columnByTask.values()].find(({ isOtherForm }) => isOtherForm);
  if (nonPointsColumn)
    throw new Error(
      `${file}: ${nonPointsColumn.name} has no points; choose "${form.points}" for it in ${platform}, and export the gradebook again`,
    );
  if ([...columnByTask.values()].some(({ limit }) => limit === undefined))
    tell(
      `${file} does not say how many points an assignment has in ${platform}, so points are written on the class's own scale.`,
    );

  for (const { name } of [...columnByTask.values()].filter(({ isHidden }) => isHidden))
    tell(
      `${file}: ${platform} hides the scores of ${name}, and imports none for it, until you post its grades. Post them, and download the gradebook again before you upload.`,
    );

  const students = matchStudents(table, data.students, (row) => parsePerson(row, table.header, form));
  const idIndex = table.header.indexOf("ID");
  const frame: Selection = {
    // In Canvas, these rows have the assignments' maximum points, and say how grades are posted.
    hasRow: (row) => kind === "canvas" && !students.has(row) && !row[idIndex]?.trim(),
    hasColumn: findFrameColumns(table, kind),
  };
  const layout = { file: `${kind}-gradebook.csv`, columnByTask, students, separators: form.reads, frame };
  if (kind !== "canvas") return fillColumns(data, table, layout);

  const numbers = [...students].map(([row, student]) => [student, { number: row[idIndex]!, name: "" }] as const);
  return { ...fillColumns(data, table, layout), participants: new Map(numbers) };
}

/**
 * Writes a class's grades for one task into a worksheet.
 * @throws Error when its assignment takes no points
 */
export function fillWorksheet(data: ClassData, task: string, file: string, tell: Log): FilledTable {
  const table = readDownloaded(file);
  const column = findGradeColumn(table);
  const { students, isAnonymous } = matchRows(table, task, data, column.index);
  if (students.size === 0)
    tell(
      `${file} names no student of the class. If Moodle hides the names, pass its own download of the submissions, which has the same numbers.`,
    );

  const participants = new Map(
    [...students].map(([row, id]) => [id, { number: parseParticipant(row), name: isAnonymous ? "" : (row[1] ?? "") }]),
  );

  const columnByTask = new Map([[task, column]]);
  const layout = { file: `moodle/${task}.csv`, columnByTask, students, separators: platforms.moodle.gradebook.reads };
  const frame = { hasRow: () => false, hasColumn: findWorksheetFrame(table, column) };
  return { ...fillColumns(data, table, { ...layout, frame }), participants };
}

/** Where the grades go in a table, and how to write it. */
interface Layout {
  readonly file: string;
  readonly columnByTask: ReadonlyMap<string, Column>;
  /** Student ids by row. */
  readonly students: ReadonlyMap<string[], string>;
  /** The separators that the platform's import accepts. */
  readonly separators: readonly string[] | undefined;
  /** The rows and columns that an upload has apart from the students and the tasks. */
  readonly frame: Selection;
}

/** Writes the points of each task into its column, in the rows of these students. */
function fillColumns(data: ClassData, table: DownloadedTable, layout: Layout): FilledTable {
  const { file, columnByTask, students } = layout;
  const filled = [...columnByTask].map(([task, column]) => fillColumn(data, table, task, column, students));
  const columns = filled.map(({ cells: _, ...column }) => column);
  // A hidden cell doesn't tell what the platform has, and can't be imported.
  const cells = filled.flatMap((column) => column.cells).filter(({ column }) => !column.isHidden);
  const matchedIds = new Set(students.values());
  const absent = data.students.map(({ id }) => id).filter((id) => !matchedIds.has(id));

  const rowOf = new Map([...students].map(([row, student]) => [student, row]));
  const serialize = (changes: readonly FilledCell[]) => {
    for (const { student, column, after } of changes)
      valueAt(rowOf, student)[column.index] = parseNumber(after) === 0 ? (column.zero ?? after) : after;
    return table.bytes(layout.separators, selectChanges(layout, changes));
  };
  return { file, columns, cells, absent, serialize };
}

function selectChanges({ columnByTask, students, frame }: Layout, changes: readonly FilledCell[]): Selection {
  const changedStudents = new Set(changes.map(({ student }) => student));
  const changedTasks = new Set(changes.map(({ task }) => task));
  const taskByColumn = new Map([...columnByTask].map(([task, { index }]) => [index, task]));

  return {
    hasRow: (row) => changedStudents.has(students.get(row) ?? "") || frame.hasRow(row),
    hasColumn: (index) => {
      const task = taskByColumn.get(index);
      // A file without students keeps the tasks' columns, so that it's still a gradebook.
      return task === undefined ? frame.hasColumn(index) : changedTasks.has(task) || changes.length === 0;
    },
  };
}

function fillColumn(
  data: ClassData,
  table: DownloadedTable,
  task: string,
  column: Column,
  students: ReadonlyMap<string[], string>,
): FilledColumn & Pick<FilledTable, "cells"> {
  const { index, name, limit = "", decimal, rejectsExtraCredit } = column;
  if (limit !== "" && parseNumber(limit) === undefined)
    throw new Error(`${table.file}: ${name} is out of "${limit}", which is not a number; export the gradebook again`);

  // An assignment with a maximum of 0 accepts any number of points.
  const outOf = parseNumber(limit) || worthOf(data, task);

  const capped = [];
  const cells: FilledCell[] = [];
  for (const [row, student] of students) {
    const { before, isUngraded } = parseCell(row[index] ?? "");
    const isExcused = excusedMark.test(before.trim());
    let points = isExcused ? undefined : exportedPoints(getStanding(data, student, task), outOf);
    // If the table has no maximum, a higher grade in it shows that the platform accepts that much.
    const max = limit === "" ? Math.max(outOf, parseNumber(before) ?? 0) : outOf;
    if (rejectsExtraCredit && points !== undefined && points > max) {
      capped.push({ student, points, max });
      points = max;
    }

    // Keep the same number in another format, such as `17.00`.
    const after = points === undefined || parseNumber(before) === points ? before : `${points}`.replace(".", decimal);
    const flags = { hasPoints: points !== undefined, isUngraded, isLocked: isLocked(row, column) };
    cells.push({ student, task, before, after, column, ...flags });
  }

  return { task, column: name, cells, ...(capped.length > 0 && { capped }) };
}

/** Blackboard shows a status while a submission waits for its grade, with an earlier attempt's score in parentheses. */
const statusPattern = /^\s*(?:needs grading|needs marking|in progress)\s*$|^\s*\p{L}[^()]*\((?<score>[\d.,]+)\)\s*$/iu;

function parseCell(text: string): Pick<FilledCell, "before" | "isUngraded"> {
  const status = statusPattern.exec(text);
  if (!status) return { before: emptyGrade.test(text) ? "" : text, isUngraded: false };

  const { score = "" } = status.groups ?? {};
  return { before: score, isUngraded: score === "" };
}
