/** A platform's gradebook for three students, and the tables that an instructor downloads from it. */
import { first, moodleDay, names, second } from "../class-course.ts";
import { type Form, type Position, titles } from "./importers.ts";

export const students = [0, 1, 2];

export interface Cell extends Position {
  text: string;
  /** In seconds since 1970. */
  modifiedAt: number;
  isLocked: boolean;
}

/** Ann and Bo have handed in the first task. */
export const hasSubmitted = ({ student, column }: Position) => student < 2 && column === first;

export function createCells(): Cell[] {
  return students.flatMap((student) =>
    Object.keys(titles).map((column) => ({ student, column, text: "", modifiedAt: 0, isLocked: false })),
  );
}

export function findCell<One extends Position>(cells: readonly One[], { student, column }: Position): One | undefined {
  return cells.find((cell) => cell.student === student && cell.column === column);
}

const formatGrade = ({ text }: Cell) => (/^\d/.test(text) ? Number(text).toFixed(2) : text);
const toTable = (rows: readonly (readonly unknown[])[]) => rows.map((row) => `"${row.join('","')}"\n`).join("");

/** The tables by their file names, without the extension. */
export function downloadTables(form: Form, cells: readonly Cell[]): Record<string, string> {
  if (form !== "worksheet") return { Grades: toTable(gradebookRows(form, cells)) };

  const tableOf = (task: string) => toTable(worksheetRows(cells.filter(({ column }) => column === task)));
  return { "Grades-DS-Warm-up-1": tableOf(first), "Grades-DS-Two-phase commit-2": tableOf(second) };
}

function gradebookRows(form: Exclude<Form, "worksheet">, cells: readonly Cell[]): unknown[][] {
  const headers = (format: (title: string, index: number) => string) => Object.values(titles).map(format);
  const rows = (toRow: (id: number, name: string, own: Cell[]) => unknown[]) =>
    students.map((index) =>
      toRow(
        501 + index,
        names[index]!,
        cells.filter(({ student }) => student === index),
      ),
    );
  const withStatus = (cell: Cell) =>
    formatGrade(cell) || (hasSubmitted(cell) && !cell.modifiedAt ? "Needs Grading" : "");

  const tables = {
    canvas: [
      ["Student", "ID", "Section", ...headers((title, index) => `${title} (${index})`)],
      ["    Points Possible", "", "", 20, 20, 20],
      ...rows((id, name, own) => [name, id, "A", ...own.map(formatGrade)]),
    ],
    moodle: [
      ["Name", "ID number", ...headers((title) => `Assignment: ${title} (Real)`), "Last downloaded from this course"],
      ...rows((id, name, own) => [name, id, ...own.map((cell) => formatGrade(cell) || "-"), Date.now() / 1000]),
    ],
    blackboard: [
      ["Name", "Username", ...headers((title, index) => `${title} [Total Pts: 20 Score] |${index}`)],
      ...rows((id, name, own) => [name, `s${id}`, ...own.map(withStatus)]),
    ],
    brightspace: [
      [
        "OrgDefinedId",
        "Name",
        ...headers((title) => `${title} Points Grade <Numeric MaxPoints:20>`),
        "End-of-Line Indicator",
      ],
      ...rows((id, name, own) => [`#${id}`, name, ...own.map(formatGrade), "#"]),
    ],
  };
  return tables[form];
}

function worksheetRows(cells: readonly Cell[]): unknown[][] {
  const rows = cells.map((cell) => ({
    Identifier: `Participant ${(cell.column === first ? 701 : 801) + cell.student}`,
    "Full name": names[cell.student],
    "Email address": `s${cell.student}@example.org`,
    Status: hasSubmitted(cell) ? "Submitted for grading" : "No submission",
    Grade: formatGrade(cell),
    "Maximum grade": "20.00",
    ...(cell.column === second && { "Marking workflow state": "In marking" }),
    "Grade can be changed": cell.isLocked ? "No" : "Yes",
    "Last modified (submission)": hasSubmitted(cell) ? moodleDay(9) : "-",
    "Last modified (grade)": cell.modifiedAt ? new Date(cell.modifiedAt * 1000).toUTCString() : "-",
    "Feedback comments": "",
  }));
  return [Object.keys(rows[0]!), ...rows.map(Object.values)];
}
