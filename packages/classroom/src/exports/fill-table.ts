/**
 * Grades written into a copy of a downloaded table: a platform's gradebook, or the grading worksheet of an assignment
 * in Moodle.
 */

import { firstOf } from "@workbook/harness/internal";
import {
  type GradebookForm,
  type Log,
  listColumns,
  logToStderr,
  platforms,
  taskCalled,
} from "@workbook/intake/internal";
import { type ClassData, exportedPoints, getStanding, worthOf } from "../graded-class.ts";
import {
  type Column,
  canvasPersonColumns,
  chooseColumns,
  type DownloadedTable,
  findAssignmentColumns,
  type GradebookKind,
  isGradebookOf,
  matchStudents,
  parseParticipant,
  parsePerson,
  readDownloaded,
  rejectDates,
} from "./downloaded-table.ts";
import { excusedMark, listConfiguredColumns } from "./excused.ts";
import { emptyGrade, findGradeColumn, matchRows, parseNumber } from "./worksheet.ts";

/** A column after the grades were written into it. */
export interface FilledColumn {
  readonly task: string;
  readonly column: string;
  /** The number of students with points in the column. */
  readonly written: number;
  /** The scaling of the points, if there was any. */
  readonly scale: { readonly from: number; readonly to: number } | undefined;
  /** Cells that had another grade before. */
  readonly replaced: readonly Change[];
  /** Cells that did not change, because the class has no points for them or the platform accepts none. */
  readonly kept: readonly Change[];
  /** Grades that were lowered to the maximum, because the platform would skip them. Absent if there are none. */
  readonly capped?: readonly { readonly student: string; readonly points: number; readonly max: number }[];
}

/** A cell before and after. */
export interface Change {
  readonly student: string;
  readonly before: string;
  readonly after: string;
}

/** Options for writing grades into a downloaded table. */
export interface ReturnOptions {
  /** Columns for tasks, such as `01=Homework 1 (4711)`. */
  readonly columns?: readonly string[];
  /** Receives a warning if a file's encoding is a guess. */
  readonly tell?: Log;
  /**
   * Leaves out Canvas's other columns. It imports every cell that differs, so their old values would overwrite newer
   * ones.
   */
  readonly ownColumnsOnly?: boolean;
}

/** A table that is ready for upload. */
export interface ReturnedTable {
  /** The path of the written file. */
  readonly file: string;
  readonly columns: readonly FilledColumn[];
  /** Tasks of the class without a column. */
  readonly withoutColumn: readonly string[];
  /** Students of the class who are not in the table. */
  readonly absent: readonly string[];
  /** Each student's number and name in Moodle's worksheet or in Canvas. */
  readonly participants?: ReadonlyMap<string, { readonly number: string; readonly name: string }>;
  /** Present if the download is so old that importing this copy may undo edits on the platform. */
  readonly warning?: string;
}

/** A table before it is written. Its `file` is a name below the folder of exports. */
export type FilledTable = ReturnedTable & {
  /** The path of the download. */
  readonly source: string;
  readonly bytes: Buffer;
  readonly cells: readonly FilledCell[];
};

/** An empty cell has the text "", however the platform writes it. */
export interface FilledCell extends Change {
  readonly task: string;
  readonly outOf: number;
  /** True if it had our current points already. */
  readonly isOurs: boolean;
}

/**
 * Writes a class's grades into a platform's gradebook.
 * @throws Error when the file isn't that platform's gradebook, or a task's column is ambiguous or doesn't hold points
 */
export function fillGradebook(data: ClassData, kind: GradebookKind, file: string, options: ReturnOptions): FilledTable {
  const { columns = [], tell = logToStderr } = options;
  const { name: platform, gradebook: form }: { name: string; gradebook: GradebookForm } = platforms[kind];
  const table = readDownloaded(file, tell);
  requireGradebookOf(kind, table);

  const assignments = findAssignmentColumns(table, form);
  rejectDates(table, assignments);

  const choices = new Map([...listConfiguredColumns(data.settings), ...parseTaskArgs(data.tasks, columns)]);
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
  const filledTable = { file: `${kind}-gradebook.csv`, ...fillColumns(data, table, columnByTask, students) };
  if (kind !== "canvas" || !options.ownColumnsOnly) return { ...filledTable, bytes: table.bytes(form.reads) };

  const gradeIndexes = [...columnByTask.values()].map(({ index }) => index);
  const idIndex = table.header.indexOf("ID");
  const isKept = (index: number) =>
    gradeIndexes.includes(index) || canvasPersonColumns.includes(table.header[index] ?? "");
  const numbers = [...students].map(([row, student]) => [student, { number: row[idIndex]!, name: "" }] as const);
  return { ...filledTable, bytes: table.bytes(form.reads, isKept), participants: new Map(numbers) };
}

function requireGradebookOf(kind: GradebookKind, table: DownloadedTable): void {
  if (isGradebookOf(kind, table.header)) return;

  const why =
    kind === "canvas" ? "its first line does not begin with Student, ID" : "no column is one of its assignments";
  const otherKind = table.kind === "worksheet" ? undefined : table.kind;
  const option = otherKind ? `, or, if it is from ${platforms[otherKind].name}, pass it to --${otherKind}` : "";
  throw new Error(
    `${table.file} is not a ${platforms[kind].name} gradebook: ${why}; export it again${option}. Its columns are ${listColumns(table.header)}`,
  );
}

/**
 * Parses per-task arguments such as `01=Homework 1 (4711)`.
 *
 * @param tasks the tasks of the class
 * @param texts each begins with a task and `=`; a class with one task needs neither
 * @throws Error for a text that names no task of the class
 */
export function parseTaskArgs(tasks: readonly string[], texts: readonly string[]): [task: string, rest: string][] {
  return texts.map((text) => {
    const [, name = "", rest = ""] = /^([^=]+)=(.*)$/s.exec(text) ?? [];
    // The name of a file or a column can contain `=`, too.
    const task = taskCalled(name, tasks);
    if (task !== undefined && tasks.includes(task)) return [task, rest.trim()];
    if (tasks.length === 1) return [firstOf(tasks), text];
    throw new Error(`"${text}" names no task of the class; write ${tasks[0]}=${text}, or another task`);
  });
}

/**
 * Writes a class's grades for one task into a worksheet.
 * @throws Error when the file isn't a worksheet, or its assignment takes no points
 */
export function fillWorksheet(data: ClassData, task: string, file: string, tell: Log = logToStderr): FilledTable {
  const table = readDownloaded(file, tell);
  if (table.kind !== "worksheet")
    throw new Error(
      `${file} is not a Moodle grading worksheet, which has a participant on each line; download it again. Its columns are ${listColumns(table.header)}`,
    );

  const column = findGradeColumn(table);
  const { students, isAnonymous } = matchRows(table, task, data, column.index);
  if (students.size === 0)
    tell(
      `${file} names no student of the class. If Moodle hides the names, collect its own download of the submissions, which has the same numbers.`,
    );

  const participants = new Map(
    [...students].map(([row, id]) => [id, { number: parseParticipant(row), name: isAnonymous ? "" : (row[1] ?? "") }]),
  );

  const filledTable = fillColumns(data, table, new Map([[task, column]]), students);
  const bytes = table.bytes(platforms.moodle.gradebook.reads);
  return { ...filledTable, file: `moodle/${task}.csv`, bytes, withoutColumn: [], participants };
}

const toText = (cell: string) => (emptyGrade.test(cell) ? "" : cell);

/** Writes the points of each task into its column, in the rows of these students. */
function fillColumns(
  data: ClassData,
  table: DownloadedTable,
  columnByTask: ReadonlyMap<string, Column>,
  students: ReadonlyMap<string[], string>,
) {
  const filled = [...columnByTask].map(([task, column]) => fillColumn(data, table, task, column, students));
  const columns = filled.map(({ cells: _, ...column }) => column);
  const cells = filled.flatMap((column) => column.cells);
  const matchedIds = new Set(students.values());
  const absent = data.students.map(({ id }) => id).filter((id) => !matchedIds.has(id));
  const withoutColumn = data.tasks.filter((task) => !columnByTask.has(task));
  return { source: table.file, columns, cells, withoutColumn, absent };
}

function fillColumn(
  data: ClassData,
  table: DownloadedTable,
  task: string,
  column: Column,
  students: ReadonlyMap<string[], string>,
): FilledColumn & Pick<FilledTable, "cells"> {
  const { index, name, limit = "", skipsExtraCredit, isHidden } = column;
  if (limit !== "" && parseNumber(limit) === undefined)
    throw new Error(`${table.file}: ${name} is out of "${limit}", which is not a number; export the gradebook again`);

  const worth = worthOf(data, task);
  // An assignment with a maximum of 0 accepts any number of points.
  const outOf = parseNumber(limit) || worth;

  const replaced: Change[] = [];
  const kept: Change[] = [];
  const capped = [];
  const cells: FilledCell[] = [];
  let written = 0;
  for (const [row, student] of students) {
    const before = row[index] ?? "";
    const isExcused = !isHidden && excusedMark.test(before.trim());
    let points = isExcused ? undefined : exportedPoints(getStanding(data, student, task), outOf);
    if (skipsExtraCredit && points !== undefined && points > outOf) {
      capped.push({ student, points, max: outOf });
      points = outOf;
    }

    const after = formatGradeCell(before, points, column);
    row[index] = after;
    if (points !== undefined) written++;
    // A hidden cell doesn't tell what the platform has.
    if (isHidden) continue;

    const isOurs = points !== undefined && after === before;
    cells.push({ student, task, outOf, isOurs, before: toText(before), after: toText(after) });

    if (emptyGrade.test(before)) continue;
    if (after !== before) replaced.push({ student, before, after });
    else if (points === undefined) kept.push({ student, before, after });
  }

  const scale = outOf === worth ? undefined : { from: worth, to: outOf };
  return { task, column: name, written, scale, replaced, kept, cells, ...(capped.length > 0 && { capped }) };
}

/** The new text of a grade's cell. */
function formatGradeCell(before: string, points: number | undefined, { decimal, skipsEmpty }: Column): string {
  // The student has no grade yet, so clear a 0, which would suggest missed work. Keep any other value, because the
  // instructor may have entered it on the platform.
  if (points === undefined) return parseNumber(before) === 0 && !skipsEmpty ? "" : before;

  // Keep the same number in another format, such as `17.00`.
  if (parseNumber(before) === points) return before;
  return `${points}`.replace(".", decimal);
}
