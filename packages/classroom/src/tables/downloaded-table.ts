/**
 * A round-tripping CSV editor for tables downloaded from a platform. It finds the platform, each task's column and each
 * student's row, and preserves untouched cells byte for byte.
 */

import { firstOf, itemAt, lastOf, valueAt } from "@workbook/harness/internal";
import {
  encoded,
  type GradebookForm,
  grouped,
  isParticipant,
  limitTable,
  listColumns,
  monthsNamed,
  People,
  type Person,
  platforms,
  readMarkedText,
  readText,
  roleOf,
  type Student,
  separatorLine,
  taskWithin,
} from "@workbook/intake/internal";
import { quoteForShell } from "@workbook/launcher/internal/paths";

/** Platforms whose gradebooks take grades, as the options of the commands name them. */
export const gradebookKinds = ["canvas", "blackboard", "brightspace", "moodle"] as const;
/** A platform whose gradebook takes grades. */
export type GradebookKind = (typeof gradebookKinds)[number];

/** A table whose cells can change. */
export type DownloadedTable = ReturnType<typeof readDownloaded>;
type Cells = readonly string[];

/** The part of a table to write. The header is always written. */
export interface Selection {
  readonly hasRow: (row: string[]) => boolean;
  readonly hasColumn: (index: number) => boolean;
}

/**
 * Reads a table, without the empty rows and whatever is above its header.
 * @throws Error when the file is missing or isn't a table
 */
export function readDownloaded(file: string) {
  const text = limitTable(file, readText(file)).replace(separatorLine, "");
  const { separator, lines, brokenRow } = chooseDialect(text);
  if (brokenRow > 0)
    throw new Error(`${file} is not a valid table: the quotes in row ${brokenRow} do not match; download it again`);

  /** The unquoted cells. They aren't trimmed, because the platform compares them with its own values. */
  const rows = lines.map(({ cells }) => cells.map(unquote));
  if (rows[0]) rows[0] = restoreCanvasHeader(rows[0]);
  const header = rows[0]?.map((title) => title.trim()) ?? [];
  const { encoding, text: rawText } = readMarkedText(file);

  /**
   * Serializes the current `rows`.
   * @param acceptedSeparators those of a platform that accepts only UTF-8, in case a spreadsheet saved the table
   * differently
   */
  const bytes = (acceptedSeparators: readonly string[] | undefined, { hasRow, hasColumn }: Selection): Buffer => {
    const outputSeparator =
      acceptedSeparators && !acceptedSeparators.includes(separator) ? firstOf(acceptedSeparators) : separator;
    const outputLines = lines.flatMap(({ cells, end }, line) => {
      const row = itemAt(rows, line);
      if (line > 0 && !hasRow(row)) return [];

      // A spreadsheet can leave out the last cells of a row.
      const outputCells = Array.from(row, (content, index) =>
        formatCell(content ?? "", cells[index] ?? "", outputSeparator),
      );
      return outputCells.filter((_, index) => hasColumn(index)).join(outputSeparator) + end;
    });

    if (acceptedSeparators && encoding !== "utf-8") return Buffer.from(outputLines.join(""));
    return encoded({ encoding, text: (rawText.startsWith("\ufeff") ? "\ufeff" : "") + outputLines.join("") });
  };

  return { file, rows, header, kind: detectTableKind([header, ...rows.slice(1)]), separator, bytes };
}

/** The columns by which Canvas's import identifies a student. */
const canvasPersonColumns = [
  "Student",
  "LastName",
  "FirstName",
  "ID",
  "SIS User ID",
  "SIS Login ID",
  "Integration ID",
  "Root Account",
  "Section",
];

const foldTitle = (title = "") => title.trim().toLowerCase();

/** Restores Canvas's spelling of its headers. A hand-typed list with "student" and "id" but no assignment is kept. */
function restoreCanvasHeader(header: string[]): string[] {
  const restored = header.map(
    (title) => canvasPersonColumns.find((column) => foldTitle(column) === foldTitle(title)) ?? title.trim(),
  );
  const hasAssignment = restored.some((title) => platforms.canvas.gradebook.assignment.test(title));
  return hasAssignment && isGradebookOf("canvas", restored) ? restored : header;
}

/** Takes the separator with which a platform's header appears, or else the one that yields the most columns. */
function chooseDialect(text: string) {
  const tables = [",", ";", "\t"].map((separator) => splitRows(text, separator)).sort((a, b) => b.width - a.width);
  // Moodle also offers colons, but assignment names contain them too, so try them last.
  const colonTable = splitRows(text, ":");
  const widest = firstOf(tables).width > 0 ? firstOf(tables) : colonTable;
  return [...tables, colonTable].find(({ isFromPlatform }) => isFromPlatform) ?? widest;
}

/** Splits a text into rows, preserving each cell's quotes and each line ending. */
function splitRows(text: string, separator: string) {
  const quotedCell = `"[^"]*(?:""[^"]*)*"(?=[${separator}\\r\\n]|$)`;
  const cellAndEnd = new RegExp(`(${quotedCell}|[^${separator}\\r\\n]*)(${separator}|\\r\\n?|\\n|$)`, "gy");
  const allLines = [{ cells: [] as string[], end: "" }];
  for (const [, cell = "", end = ""] of text.matchAll(cellAndEnd)) {
    const line = lastOf(allLines);
    line.cells.push(cell);
    if (end === separator) continue;
    line.end = end;
    allLines.push({ cells: [], end: "" });
  }

  const countFilledCells = ({ cells }: (typeof allLines)[0]) =>
    cells.filter((cell) => unquote(cell).trim() !== "").length;
  const filledLines = allLines.filter((line) => countFilledCells(line) > 0);
  const platformHeader = findPlatformHeader(filledLines.map(({ cells }) => cells.map(unquote)));
  // A title, which some spreadsheets write above the table, has only one cell.
  const header = platformHeader ?? filledLines.findIndex((line) => countFilledCells(line) > 1);
  const lines = filledLines.slice(Math.max(0, header));

  const hasUnclosedQuote = (cell: string) => cell.startsWith('"') && !cell.slice(1).replaceAll('""', "").includes('"');
  // Counted from 1, so 0 means that there is none.
  const brokenRow = allLines.findIndex(({ cells }) => cells.some(hasUnclosedQuote)) + 1;
  const width = filledLines[header]?.cells.length ?? 0;
  return { separator, lines, width, brokenRow, isFromPlatform: platformHeader !== undefined };
}

const maxRowsAboveHeader = 50;

/**
 * Finds the header of a gradebook or a worksheet, which may be below other rows, such as the names of column groups. No
 * other row has more titles of columns that identify a student.
 */
function findPlatformHeader(rows: readonly string[][]): number | undefined {
  const headers = rows
    .slice(0, maxRowsAboveHeader + 1)
    .map((row) => restoreCanvasHeader(row).map((cell) => cell.trim()));
  const counts = headers.map((header) => header.filter((column) => isIdentifier(column) || isName(column)).length);
  const maxCount = Math.max(1, ...counts);

  const line = headers.findIndex(
    (header, index) =>
      header.length > 1 && counts[index] === maxCount && detectTableKind([header, ...rows.slice(index + 1)]),
  );
  return line < 0 ? undefined : line;
}

function formatCell(content: string, before: string, separator: string): string {
  const isQuoted = before.startsWith('"');
  if (content === unquote(before) && (isQuoted || !before.includes(separator))) return before;
  const needsQuotes = isQuoted || content.includes(separator) || /["\r\n]/.test(content);
  return needsQuotes ? `"${content.replaceAll('"', '""')}"` : content;
}

function unquote(cell: string): string {
  return cell.startsWith('"') ? cell.slice(1, -1).replaceAll('""', '"') : cell;
}

function detectTableKind([header = [], ...others]: readonly Cells[]): GradebookKind | "worksheet" | undefined {
  if (isWorksheet(header, others)) return "worksheet";
  return gradebookKinds.find((kind) => isGradebookOf(kind, header));
}

/** Each row of a worksheet begins with an identifier, and not with a name such as `Student 7`. */
function isWorksheet(header: Cells, rows: readonly Cells[]): boolean {
  const [first] = rows;
  if (!first || isName(header[0]) || !rows.every(parseParticipant)) return false;

  // An id such as s1001 looks the same, so look for Moodle's word, or else for a grade and its maximum in every row.
  const isMaximum = (cell: string, index: number) =>
    /^[1-9][\d.,]*$/.test(cell) && rows.every((row) => row[index] === cell && !/\p{L}/u.test(row[index - 1] ?? ""));
  return rows.every(([cell = ""]) => isParticipant(cell)) || first.some(isMaximum);
}

/** Whether a header is from this platform's gradebook. Canvas doesn't localize its first columns. */
function isGradebookOf(kind: GradebookKind, header: Cells): boolean {
  const isCanvas = header.includes("ID") && ["Student", "LastName", "FirstName"].some((own) => header.includes(own));
  if (kind === "canvas") return isCanvas;
  if (isCanvas) return false;
  return header.some((column) => platforms[kind].gradebook.assignment.test(column));
}

/** Extracts the number from a localized identifier such as `Participant 1234567`, or returns an empty string. */
export function parseParticipant([cell = ""]: readonly string[] = []): string {
  return /^\p{L}.*?(\d+)$/u.exec(cell)?.[1] ?? "";
}

function isName(column = ""): boolean {
  return ["name", "first", "last"].includes(roleOf(column) ?? "");
}

function isIdentifier(column: string): boolean {
  return column === "Integration ID" || ["id", "number", "login", "email"].includes(roleOf(column) ?? "");
}

export function parsePerson(row: Cells, header: Cells, { ownNumber }: GradebookForm): Person {
  const cellsWhere = (matches: (column: string) => boolean) => row.filter((_, index) => matches(header[index] ?? ""));
  return {
    name: cellsWhere(isName).join(" "),
    marks: cellsWhere((column) => column !== ownNumber && isIdentifier(column)),
    numbers: cellsWhere((column) => column === ownNumber),
  };
}

/**
 * Matches rows to students. If several rows match one student, none counts, unless only one of them matches by id.
 * @returns student ids by row
 */
export function matchStudents(table: DownloadedTable, students: readonly Student[], personOf: (row: Cells) => Person) {
  const people = new People(students);
  const matches = table.rows.slice(1).flatMap((row) => {
    const match = people.find(personOf(row));
    return "student" in match ? { row, ...match } : [];
  });

  const matchesByStudent = grouped(matches, ({ student }) => student);
  const uniqueMatches = matches.filter((match) =>
    valueAt(matchesByStudent, match.student).every(
      (other) => other === match || (other.by === "name" && match.by !== "name"),
    ),
  );
  return new Map(uniqueMatches.map(({ row, student }) => [row, student]));
}

/** A column that can take grades. */
export interface Column {
  readonly index: number;
  readonly name: string;
  /** The assignment's maximum points on the platform. Without it, the class's own scale applies. */
  readonly limit: string | undefined;
  /** The table's decimal separator. */
  readonly decimal: string;
  /** True if the platform hides the column's cells, even its excuses, and imports no grades into it. */
  readonly isHidden?: boolean;
  /** True if the platform ignores empty cells, so that an upload can't remove a grade. */
  readonly skipsEmpty?: boolean;
  /** True if the platform skips a grade above the maximum, or rejects the whole table for it. */
  readonly rejectsExtraCredit?: boolean;
  /** What to write for 0 points, if the platform ignores a plain 0. */
  readonly zero?: string;
  /** The index of the column that says whether a student's grade can be changed. */
  readonly lockIndex?: number;
}

/**
 * Tells the columns that a gradebook's import needs besides the grades. Any other column's old values could overwrite
 * newer ones.
 */
export function findFrameColumns({ header, rows }: DownloadedTable, kind: GradebookKind): Selection["hasColumn"] {
  if (kind === "canvas") return (index) => canvasPersonColumns.includes(header[index] ?? "");

  // Blackboard numbers its totals too.
  const isGrade = (title: string) => platforms[kind].gradebook.assignment.test(title) || /\|\s*\d+$/.test(title);
  const firstGrade = header.findIndex(isGrade);
  const isNeeded = header.map((title, index) => {
    // Blackboard and Moodle begin with the student's details, in a language that we may not know.
    const isDetail = kind !== "brightspace" && index < firstGrade;
    // Brightspace ends each row with a #, and Moodle with the time of the download, to protect newer grades.
    const isEndOfRow = rows.slice(1).every((row) => /^(#|\d{10})$/.test(row[index]?.trim() ?? ""));
    return !isGrade(title) && (isDetail || isEndOfRow || isIdentifier(title) || isName(title));
  });
  return (index) => isNeeded[index] ?? false;
}

/**
 * Finds the columns of a gradebook that can take grades.
 * @throws Error when there are none, or no column identifies the students
 */
export function findAssignmentColumns(table: DownloadedTable, form: GradebookForm) {
  const { file, header } = table;
  const found = `its columns are ${listColumns(header)}`;
  if (!header.some((column) => isIdentifier(column) || isName(column)))
    throw new Error(
      `${file} has no column for the students' ids, logins, email addresses or names: ${found}; export the gradebook again with one of those`,
    );

  const assignments = parseAssignments(table, form);
  if (assignments.length === 0)
    throw new Error(`${file} has no grade column: ${found}; create the assignment, and export the gradebook again`);
  return assignments;
}

/**
 * Moodle can export an assignment several times: points first, then other formats and comments. Only the first is used.
 */
function parseAssignments({ rows, header, separator }: DownloadedTable, form: GradebookForm) {
  const limits = form.limits && rows.find(([name = ""]) => foldTitle(name).includes(foldTitle(form.limits)));
  const itemOf = (name: string) => name.replace(/\([^()\d]*\)\s*$/, "");
  return header.flatMap((name, index) => {
    const { title, outOf, shown = "" } = form.assignment.exec(name)?.groups ?? {};
    const limit = limits ? (limits[index] ?? "").trim() : outOf;
    const isFirst = header.find((other) => itemOf(other) === itemOf(name)) === name;
    // Canvas marks a read-only column with text instead of points.
    const isReadOnly = /^\D*\p{L}\D*$/u.test(limit ?? "");
    if (title === undefined || !isFirst || isReadOnly) return [];

    const cells = rows.map((row) => row[index] ?? "");
    // The platform would read points in this column as percentages or letters.
    const isOtherForm = otherForms.test(shown) || cells.some((cell) => /^[\d.,]+\s*%$/.test(cell));
    // If no cell has decimals, infer from the separator: semicolons imply a decimal comma.
    const [decimal = separator === ";" ? "," : "."] = cells.flatMap(
      (cell) => /^\d[\d.,]*([.,])\d\d?$/.exec(cell.trim())?.[1] ?? [],
    );
    return { index, name, title, limit, isOtherForm, decimal, isHidden: cells.slice(1).some(announcesHiddenScores) };
  });
}

/**
 * Until the grades of an anonymous assignment are posted, Canvas writes `N/A` for every student, below "Manual Posting
 * (scores hidden from instructors)". It translates only the words in parentheses. "Manual Posting" alone hides nothing
 * [lib/gradebook_exporter.rb of github.com/instructure/canvas-lms].
 */
function announcesHiddenScores(cell: string): boolean {
  return foldTitle(cell).includes("manual posting") && foldTitle(cell) !== "manual posting";
}

/** Names of grade formats other than points. */
const otherForms = /%|p[eo]r[cz]ent|pro[cz]ent|pourcent|letter|buchstabe|lettre|letra/i;

/**
 * Picks each task's column. The instructor's choice takes precedence over assignment names.
 *
 * @param choices the columns that the instructor specified, by task: the whole name, the name without its number, or
 * the number alone
 * @throws Error when a task could have several columns, or no task has any; the message lists the columns, and explains
 * `--column`
 */
export function chooseColumns<Assignment extends Column & { readonly title: string }>(
  file: string,
  tasks: readonly string[],
  columns: readonly Assignment[],
  choices: ReadonlyMap<string, string>,
): ReadonlyMap<string, Assignment> {
  const findColumns = (choice: string) =>
    columns.filter(({ name, title }) => {
      const [, inBrackets, afterPipe] = /(?:\((\d+)\)|\|(\d+))\s*$/.exec(name) ?? [];
      const bareName = name.replace(/\s*\([^()]*\)\s*$/, "");
      return [name, bareName, title, inBrackets, afterPipe].some(
        (label) => label && foldTitle(label) === foldTitle(choice),
      );
    });

  const usedColumns = [...choices.values()].flatMap(findColumns);
  const columnByTask = new Map<string, Assignment>();

  for (const task of tasks) {
    const choice = choices.get(task);
    const titleMatches = columns.filter(
      (column) => !usedColumns.includes(column) && taskWithin(column.title, tasks)?.task === task,
    );
    const exactMatches = titleMatches.filter(({ title }) => taskWithin(title, tasks)?.isWhole);
    const bestMatches = exactMatches.length > 0 ? exactMatches : titleMatches;
    const [column, other] = choice === undefined ? bestMatches : findColumns(choice);

    if (column && column.name === other?.name)
      throw new Error(`${file} has two columns ${column.name}; rename one of them on the platform, and export again`);
    if (column && other)
      throw createColumnError(`${file}: both "${column.name}" and "${other.name}" match ${task}`, task, columns);
    if (choice !== undefined && !column)
      throw createColumnError(`${file}: there is no grade column "${choice}" for ${task}`, task, columns);
    if (column) columnByTask.set(task, column);
  }

  const [firstTask = ""] = tasks;
  if (columnByTask.size === 0)
    throw createColumnError(`${file}: no column name matches ${firstTask}`, firstTask, columns);
  return columnByTask;
}

function createColumnError(problem: string, task: string, columns: readonly Column[]): Error {
  const list = columns.map(({ name }) => `  ${name}`).join("\n");
  // Single quotes, because a shell expands some characters in double quotes.
  const example = `--column ${quoteForShell(`${task}=${columns[0]?.name}`)}`;
  return new Error(`${problem}. Specify the column, as in ${example}. The columns are:\n${list}`);
}

/** A day with a month's name, or a month's name with a year. */
const monthDate = /^\d{1,2}[-. ]+(?<month>\p{L}+)\.?$|^(?<first>\p{L}+)\.?[-. ]+\d{1,4}$/u;

/**
 * Rejects a table in which a spreadsheet turned grades into dates: many locales read 8.50 as August 1950, and write
 * `Aug 50`. Uploading it would corrupt those grades, whichever column they are in.
 */
export function rejectDates({ file, rows }: DownloadedTable, columns: readonly Pick<Column, "index" | "name">[]): void {
  const isDate = (cell = "") => {
    const { month, first = month } = monthDate.exec(cell)?.groups ?? {};
    return first !== undefined && monthsNamed(first).length > 0;
  };

  for (const { index, name } of columns) {
    const cell = rows.find((row) => isDate(row[index]?.trim()))?.[index];
    if (cell !== undefined)
      throw new Error(
        `${file} has "${cell}" as a grade in the column ${name}, because a spreadsheet mistook a number for a date; download it again, and use it as it is`,
      );
  }
}
