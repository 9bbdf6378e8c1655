/**
 * Tables that were downloaded from a learning platform, and go back there with grades: their cells, their platform, the column of each task, and
 * the row of each student. All else stays as it was, to the byte.
 */
import {
  encoded,
  type GradebookForm,
  grouped,
  monthsNamed,
  People,
  type Person,
  platforms,
  readMarkedText,
  readText,
  roleOf,
  type Student,
  separatorLine,
  type Tell,
  taskWithin,
} from "@workbook/intake";

/** Platforms whose gradebooks take grades, as the options of the commands name them. */
export const gradebookKinds = ["canvas", "blackboard", "brightspace", "moodle"] as const;
/** A platform whose gradebook takes grades. */
export type GradebookKind = (typeof gradebookKinds)[number];

/** A table whose cells can change. */
export type DownloadedTable = ReturnType<typeof readDownloaded>;
type Row = readonly string[];

/**
 * Reads a table, without the empty rows and the title that spreadsheets add.
 *
 * @param tell receives a sentence if the encoding is a guess
 * @throws Error when the file is missing or is no table
 */
export function readDownloaded(file: string, tell: Tell = () => {}) {
  const text = readText(file, tell).replace(separatorLine, "");
  const [widest] = [",", ";", "\t"].map((separator) => split(text, separator)).sort((a, b) => b.width - a.width);
  // Moodle also offers colons, which the names of assignments have, too, so they count last.
  const { separator, lines, broken } = widest?.width ? widest : split(text, ":");
  if (broken > 0) throw new Error(`${file} is no table: the quotes in row ${broken} do not match; download it again`);
  /** The contents of the cells, including their spaces, because the platform compares them with its own. */
  const rows = lines.map(({ cells }) => cells.map(contentOf));
  const { encoding, text: marked } = readMarkedText(file);
  /**
   * Writes the table with the contents that `rows` have now.
   * @param reads the separators of a platform that reads UTF-8 alone: a spreadsheet may have saved the table in another form
   */
  const bytes = (reads?: readonly string[], isKept = (_column: number) => true): Buffer => {
    const to = reads && !reads.includes(separator) ? reads[0]! : separator;
    const written = lines.map(({ cells, end }, place) => {
      // A spreadsheet can leave out the last cells of a row.
      const now = Array.from(rows[place]!, (content, index) => cellWith(content ?? "", cells[index] ?? "", to));
      return now.filter((_, index) => isKept(index)).join(to) + end;
    });
    if (reads && encoding !== "utf-8") return Buffer.from(written.join(""));
    return encoded({ encoding, text: (marked.startsWith("\ufeff") ? "\ufeff" : "") + written.join("") });
  };
  return { file, rows, header: rows[0] ?? [], kind: kindOf(rows), separator, bytes };
}

/** Splits a text into rows as they stand in the file: the cells with their quotes, and the end of the line. */
function split(text: string, separator: string) {
  const quoted = `"[^"]*(?:""[^"]*)*"(?=[${separator}\\r\\n]|$)`;
  const cellAndEnd = new RegExp(`(${quoted}|[^${separator}\\r\\n]*)(${separator}|\\r\\n?|\\n|$)`, "gy");
  const all = [{ cells: [] as string[], end: "" }];
  for (const [, cell = "", end = ""] of text.matchAll(cellAndEnd)) {
    const line = all.at(-1)!;
    line.cells.push(cell);
    if (end === separator) continue;
    line.end = end;
    all.push({ cells: [], end: "" });
  }
  const filledIn = ({ cells }: (typeof all)[0]) => cells.filter((cell) => contentOf(cell).trim() !== "").length;
  // A title, which some spreadsheets write above the table, has only one cell.
  const header = all.findIndex((line) => filledIn(line) > 1);
  const lines = all.slice(Math.max(0, header)).filter((line) => filledIn(line) > 0);
  const broken = all.findIndex(({ cells }) => cells.some((cell) => /^"(?:[^"]|"")*$/.test(cell) && cell !== '""')) + 1;
  return { separator, lines, width: all[header]?.cells.length ?? 0, broken };
}

function cellWith(content: string, before: string, separator: string): string {
  const isQuoted = before.startsWith('"');
  if (content === contentOf(before) && (isQuoted || !before.includes(separator))) return before;
  const needsQuotes = isQuoted || content.includes(separator) || /["\r\n]/.test(content);
  return needsQuotes ? `"${content.replaceAll('"', '""')}"` : content;
}

function contentOf(cell: string): string {
  return cell.startsWith('"') ? cell.slice(1, -1).replaceAll('""', '"') : cell;
}

/** Tells which platform's gradebook a table is, or that it is a worksheet of Moodle; `undefined` for other tables. */
function kindOf([header = [], ...others]: readonly Row[]): GradebookKind | "worksheet" | undefined {
  // Each line of a worksheet begins with an identifier, and not with a name such as `Student 7`.
  if (others.length > 0 && !isName(header[0]) && others.every(participantIn)) return "worksheet";
  return gradebookKinds.find((kind) => isGradebookOf(kind, header));
}

/** Tells a platform's gradebook from other tables. The names of Canvas's first columns do not depend on the language. */
export function isGradebookOf(kind: GradebookKind, header: Row): boolean {
  const isCanvas = header.includes("ID") && ["Student", "LastName", "FirstName"].some((own) => header.includes(own));
  if (isCanvas || kind === "canvas") return isCanvas && kind === "canvas";
  return header.some((column) => platforms[kind].gradebook.assignment.test(column));
}

/** The number behind an identifier, such as `Participant 1234567`; an empty text without one. The word depends on the language. */
export function participantIn([cell = ""]: readonly string[] = []): string {
  return /^\p{L}.*?(\d+)$/u.exec(cell)?.[1] ?? "";
}

function isName(column = ""): boolean {
  return ["name", "first", "last"].includes(roleOf(column) ?? "");
}

/** Reads who a row of a gradebook is about, by the names of the columns. */
export function personIn(row: Row, header: Row, { ownNumber }: GradebookForm): Person {
  const cells = (isMeant: (column: string) => boolean) => row.filter((_, index) => isMeant(header[index] ?? ""));
  const isMark = (column: string) =>
    column === "Integration ID" || ["id", "number", "login", "email"].includes(roleOf(column) ?? "");
  return {
    name: cells(isName).join(" "),
    marks: cells((column) => column !== ownNumber && isMark(column)),
    numbers: cells((column) => column === ownNumber),
  };
}

/**
 * Finds the rows of students, by the rule for all work. Of several rows for one student, none counts, unless an id tells one of them.
 * @returns the ids of students by their rows
 */
export function studentsIn(table: DownloadedTable, students: readonly Student[], personOf: (row: Row) => Person) {
  const people = new People(students);
  const found = table.rows.slice(1).flatMap((row) => {
    const one = people.find(personOf(row));
    return "student" in one ? { row, ...one } : [];
  });
  const rowsOf = grouped(found, ({ student }) => student);
  const only = found.filter((one) =>
    rowsOf.get(one.student)!.every((other) => other === one || (other.by === "name" && one.by !== "name")),
  );
  return new Map(only.map(({ row, student }) => [row, student]));
}

/** A column that can take grades. */
export interface Column {
  readonly index: number;
  readonly name: string;
  /** The most points that the platform gives for the assignment. Without a number, the class's own scale counts. */
  readonly limit: string | undefined;
  /** The decimal sign of the table. */
  readonly decimal: string;
  /** Tells that the platform skips empty cells, so that none can remove a grade. */
  readonly skipsEmpty?: boolean;
}

/** Finds the columns of assignments. Moodle can write one several times: its points come first, then other forms and comments. */
export function assignmentsIn({ rows, header, separator }: DownloadedTable, form: GradebookForm) {
  const limits = form.limits && rows.find(([name = ""]) => name.includes(form.limits!));
  const itemOf = (name: string) => name.replace(/\([^()\d]*\)\s*$/, "");
  return header.flatMap((name, index) => {
    const { title, outOf, shown = "" } = form.assignment.exec(name)?.groups ?? {};
    const limit = limits ? (limits[index] ?? "").trim() : outOf;
    const isFirst = header.find((other) => itemOf(other) === itemOf(name)) === name;
    // In place of the points, Canvas writes that a column is read-only.
    if (title === undefined || !isFirst || /^\D*\p{L}\D*$/u.test(limit ?? "")) return [];
    const cells = rows.map((row) => row[index] ?? "");
    // The platform would take points in this column for percentages or letters.
    const isOtherForm = otherForms.test(shown) || cells.some((cell) => /^[\d.,]+\s*%$/.test(cell));
    // Without any decimals, the separator tells their sign: semicolons leave the comma to numbers.
    const [decimal = separator === ";" ? "," : "."] = cells.flatMap(
      (cell) => /^\d[\d.,]*([.,])\d\d?$/.exec(cell.trim())?.[1] ?? [],
    );
    return { index, name, title, limit, isOtherForm, decimal };
  });
}

/** Words for grades in other forms than points. */
const otherForms = /%|p[eo]r[cz]ent|pro[cz]ent|pourcent|letter|buchstabe|lettre|letra/i;

/**
 * Chooses an assignment for each task that has one. The instructor's choice counts before the names of the assignments.
 *
 * @param named columns that an instructor has named, by task: the whole name, the name without its number, or the number alone
 * @throws Error when a task could have several columns, or no task has any; the message lists the columns, and explains `--column`
 */
export function chooseColumns<Assignment extends Column & { readonly title: string }>(
  file: string,
  tasks: readonly string[],
  columns: readonly Assignment[],
  named: ReadonlyMap<string, string>,
): ReadonlyMap<string, Assignment> {
  const called = (word: string) =>
    columns.filter(({ name, title }) => {
      const [, inBrackets, behindLine] = /(?:\((\d+)\)|\|(\d+))\s*$/.exec(name) ?? [];
      const bareName = name.replace(/\s*\([^()]*\)\s*$/, "");
      return [name.trim(), bareName.trim(), title.trim(), inBrackets, behindLine].includes(word.trim());
    });
  const taken = [...named.values()].flatMap(called);
  const chosen = new Map<string, Assignment>();
  for (const task of tasks) {
    const word = named.get(task);
    const meant = columns.filter((one) => !taken.includes(one) && taskWithin(one.title, tasks)?.task === task);
    const whole = meant.filter(({ title }) => taskWithin(title)?.isWhole);
    const [column, other] = word !== undefined ? called(word) : whole.length > 0 ? whole : meant;
    if (column && column.name === other?.name)
      throw new Error(`${file} has two columns ${column.name}; rename one of them on the platform, and export again`);
    if (other || (word !== undefined && !column)) throw unclear(file, task, columns);
    if (column) chosen.set(task, column);
  }
  if (chosen.size === 0) throw unclear(file, tasks[0] ?? "", columns);
  return chosen;
}

function unclear(file: string, task: string, columns: readonly Column[]): Error {
  if (columns.length === 0) return new Error(`${file} has no column that takes grades; create the assignment first`);
  const list = columns.map(({ name }) => `  ${name}`).join("\n");
  // A shell would carry out some signs between double quotes.
  const example = `--column '${`${task}=${columns[0]?.name}`.replaceAll("'", "'\\''")}'`;
  return new Error(
    `${file}: no name tells which column is for ${task}. Name it, as in ${example}. There are:\n${list}`,
  );
}

/** A day with a month's name, or a month's name with a year. */
const date = /^\d{1,2}[-. ]+(?<month>\p{L}+)\.?$|^(?<first>\p{L}+)\.?[-. ]+\d{1,4}$/u;

/**
 * Refuses a table in which a spreadsheet took grades for dates: in many countries, it reads 8.50 as August 1950, and writes `Aug 50`. The upload
 * would change these grades, in whichever column they stand.
 */
export function refuseDates({ file, rows }: DownloadedTable, columns: readonly Pick<Column, "index" | "name">[]): void {
  const isDate = (cell = "") => {
    const { month, first = month } = date.exec(cell)?.groups ?? {};
    return first !== undefined && monthsNamed(first).length > 0;
  };
  for (const { index, name } of columns) {
    const cell = rows.find((row) => isDate(row[index]?.trim()))?.[index];
    if (cell !== undefined)
      throw new Error(
        `${file} has "${cell}" as a grade in the column ${name}, because a spreadsheet took a number for a date; download it again, and use it as it is`,
      );
  }
}
