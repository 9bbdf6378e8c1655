/**
 * Moodle's grading worksheet: its assignment, its students, and what it records of each submission. An assignment knows students by numbers of
 * its own, the participants [mod/assign/gradingtable.php of github.com/moodle/moodle].
 */
import { basename } from "node:path";
import {
  type ClassSettings,
  type Collection,
  parseClassTime,
  roleOf,
  type Student,
  taskWithin,
} from "@workbook/intake/internal";
import { type Column, type DownloadedTable, participantIn, refuseDates, studentsIn } from "./downloaded-table.ts";

/** The parts of a class that identify a worksheet. */
interface Known {
  readonly settings: ClassSettings;
  readonly students: readonly Student[];
  readonly collection: Collection;
}

/** Finds the task of a worksheet by its name and its participants' numbers; `undefined` for another assignment of the course. */
export function findWorksheetTask({ file, rows }: DownloadedTable, known: Known): string | undefined {
  const [tasks, numbers] = [Object.keys(known.settings.tasks), new Set(rows.map(participantIn))];
  const handed = (task: string) => [...participantsIn(known, task).values()];
  const fits = (task: string) => handed(task).some(({ number }) => numbers.has(number));
  const named = findNamedTask(file, known.settings);
  if (named === undefined) return tasks.find(fits);
  // The worksheet of a single group may have nobody who has handed in.
  const isOther = !fits(named) && known.students.length <= numbers.size && handed(named).length > 0;
  return tasks.includes(named) && !isOther ? named : undefined;
}

/** Finds the task whose title or `column` is in the name of a file. The class may not have that task. */
export function findNamedTask(file: string, { tasks }: ClassSettings): string | undefined {
  const name = basename(file).replace(/\.\w+$/, "");
  // Homework 1 is not Homework 10.
  const isIn = (column: string) => name.includes(column) && !/^\d/.test(name.split(column)[1]!);
  const named = Object.keys(tasks).find((task) => tasks[task]!.column && isIn(tasks[task]!.column));
  return named ?? taskWithin(name, Object.keys(tasks))?.task;
}

/** Finds the students of the rows by their cells before the column `end`. In an anonymous assignment, only the names of the submissions identify them. */
export function matchRows(table: DownloadedTable, task: string, known: Known, end: number) {
  const named = studentsIn(table, known.students, (row) => ({ name: row[1] ?? "", marks: row.slice(1, end) }));
  const handed = participantsIn(known, task);
  const ids = new Map(known.students.map(({ id }) => [handed.get(id)?.number, id]));
  const rows = table.rows.slice(1).filter((row) => ids.has(participantIn(row)));
  const numbered = new Map(rows.map((row) => [row, ids.get(participantIn(row))!]));
  return { students: named.size > 0 ? named : numbered, isAnonymous: named.size === 0 };
}

/** Reads each student's status, hand-in time and extension. Moodle writes times by its user's clock, which has to be that of the class. `at` is the time of the download. */
export function readRecords(table: DownloadedTable, task: string, known: Known, at: number) {
  const stems = table.header.map((name) => /^(.+)[(（]/.exec(name)?.[1]);
  // In every language, "Last modified (submission)" comes before "Last modified (grade)".
  const timeColumn = stems.findIndex((stem, index) => stem && stems.includes(stem, index + 1));
  const statusColumn = table.header.findIndex((name) => roleOf(name) === "standing");
  const hasOverdue = table.rows.some((row) => /overdue/.test(row[statusColumn] ?? ""));
  return [...matchRows(table, task, known, statusColumn).students].map(([row, student]) => {
    const [status = "", time = ""] = [row[statusColumn], row[timeColumn]];
    const dated = status.split(" - ").findLast((part) => /\d{4}/.test(part));
    const extension = parseLastDate(dated, known.settings);
    const isSubmitted = /^Submitted/.test(status);
    // Moodle doesn't write a deadline that an override has moved, but it doesn't call such work overdue either.
    const mayHaveTime = dated ? !extension : hasOverdue && !/overdue|Graded/.test(status);
    const marks = {
      isLate: isSubmitted ? / late\b/.test(status) : undefined,
      isDraft: /^(draft|reopened|entwurf|brouillon|borrador|bozza|rascunho|concept)/i.test(status),
      mayNotBeMissing: isSubmitted || !nothing.test(time) || mayHaveTime,
    };
    return { student, task, at, status, extension, handedIn: parseLastDate(time, known.settings), ...marks };
  });
}

/** Parses the date at the end of a text; `undefined` without one that can be read. */
function parseLastDate(text: string | undefined, settings: ClassSettings): string | undefined {
  try {
    return text && /\d{4}/.test(text) ? parseClassTime(text, settings) : undefined;
  } catch {
    return parseLastDate(/\s(.+)/.exec(text!)?.[1], settings);
  }
}

/** Finds the participants of a task in Moodle's names for the folders, or the files, in a download of all submissions. */
export function participantsIn({ collection }: Pick<Known, "collection">, task: string) {
  return new Map(
    collection.submissions.flatMap((one) => {
      const [, name, number] = /(?:^|[/\\])([^/\\]+)_(\d+)_assignsubmission_/.exec(one.source) ?? [];
      return one.task === task && name && number ? [[one.student, { number, name }] as const] : [];
    }),
  );
}

/**
 * Finds the grades, which stand before the highest one: the same number on each line, in every language. Moodle writes behind it whether
 * a grade can be changed. Other columns with equal numbers, such as those of markers and comments, have no word behind them.
 */
export function gradeColumnIn(table: DownloadedTable): Column {
  const rows = table.rows.slice(1);
  const [first = []] = rows;
  const isGrade = (cell = "") => nothing.test(cell) || numberIn(cell) !== undefined;
  const limits = [...first.keys()].filter((index) => {
    const isLimit = index > 1 && (numberIn(first[index]!) ?? 0) > 0;
    return isLimit && rows.every((row) => row[index] === first[index] && isGrade(row[index - 1]));
  });
  const limit = limits.find((index) => rows.every((row) => /\p{L}/u.test(row[index + 1] ?? ""))) ?? limits[0];
  // Moodle reads a decimal point in every language, and a decimal comma only in some. It skips empty grades.
  if (limit)
    return {
      index: limit - 1,
      name: table.header[limit - 1] ?? "",
      limit: first[limit],
      decimal: ".",
      skipsEmpty: true,
    };
  const all = table.header.map((name, index) => ({ index, name }));
  refuseDates(table, all);
  throw new Error(
    `${table.file} has no column for points; in Moodle, let the assignment be graded by points, and not by a scale`,
  );
}

/** An empty grade. Moodle writes a dash for it. */
export const nothing = /^\s*-?\s*$/;

/** Reads a number in any language. As in Canvas, the last sign stands before the decimals. */
export function numberIn(cell: string): number | undefined {
  const text = cell.trim();
  if (!/^\d[\d.,]*$/.test(text)) return undefined;
  const parts = text.split(/[.,]/);
  const last = parts.pop() ?? "";
  return Number(parts.length === 0 ? last : `${parts.join("")}.${last}`);
}
