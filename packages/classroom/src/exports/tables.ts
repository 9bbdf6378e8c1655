/** A class's grades as files for people, for programs, and for the imports of learning platforms. A format is one entry, and so is each column of a table. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { classFolder, filesBelow, type Student, writeWhole } from "@workbook/intake";
import { stringify } from "csv-stringify/sync";
import { create } from "xmlbuilder2";
import {
  type ClassData,
  type Gap,
  pointsOf,
  readClass,
  type Standing,
  standingOf,
  standingsOfGrades,
  worthOf,
} from "../graded-class.ts";
import { gradescopeResults, prairieLearnResults, type ToldRecord } from "./results-files.ts";

/** Makes the files of a format, by their paths below the exports' folder. */
type Format = (data: ClassData, form?: CsvForm) => [path: string, text: string][];

const formats = {
  requirements: (data, form) => [["requirements.csv", requirementTable(data, form)]],
  grades: (data, form) => [["grades.csv", gradeTable(data, form)]],
  canvas: (data, form) => [["canvas.csv", canvasTable(data, form)]],
  moodle: (data, form) => [["moodle.csv", moodleTable(data, form)]],
  junit: (data) => [["junit.xml", junitXml(data)]],
  gradescope: (data) => resultsFiles(data, "gradescope"),
  prairielearn: (data) => resultsFiles(data, "prairielearn"),
} satisfies Record<string, Format>;

/** The formats of the exported files. */
export type ExportFormat = keyof typeof formats;
/** The names of all formats. */
export const exportFormats = Object.keys(formats) as ExportFormat[];

/** A student and a task with an empty grade. */
export interface EmptyGrade {
  readonly student: string;
  readonly task: string;
  readonly why: Gap;
}

/** The written files, and the grades that they lack. */
export interface Exported {
  readonly files: readonly string[];
  /** Students and tasks without a verdict. Their grades are empty or absent, never zero. */
  readonly without: readonly { readonly student: string; readonly task: string }[];
  /** All grades that are empty or absent, including those without a verdict. */
  readonly empty: readonly EmptyGrade[];
  /** Grades for work that is older than the last collected work. */
  readonly outdated: readonly { readonly student: string; readonly task: string }[];
}

/**
 * Writes files for other systems.
 *
 * @param dir the class's folder
 * @throws Error when the class has no grades yet
 */
export function exportClass(dir: string, wanted: readonly ExportFormat[] = exportFormats, form?: CsvForm): Exported {
  const data = readClass(dir);
  const folder = classFolder(dir).exports;
  const written = wanted.flatMap((format) => formats[format](data, form));
  // A grade that no longer holds must not remain in the results of an earlier export.
  for (const path of wanted.flatMap((format) => filesBelow(folder, format)))
    if (/^([^/]+\/){3}results\.json$/.test(path)) rmSync(join(folder, path));
  for (const [path, text] of written) writeWhole(join(folder, path), text);
  const judged = data.gradebook.grades.filter(({ override }) => !override);
  return {
    files: written.map(([path]) => join(folder, path)),
    without: judged.filter(({ status }) => status === "fault"),
    empty: entriesIn(data).flatMap(({ student, task, gap }) => (gap ? { student, task, why: gap } : [])),
    outdated: judged.filter((grade) => grade.status === "graded" && data.isOld(grade)),
  };
}

/** Makes a file for each submission with points. */
function resultsFiles(data: ClassData, format: "gradescope" | "prairielearn"): [string, string][] {
  const made = { gradescope: gradescopeResults, prairielearn: prairieLearnResults }[format];
  // For PrairieLearn, a refused submission gets a file that says so. It then neither gives nor takes points.
  const told = standingsOfGrades(data).filter(
    ({ grade, gap }) => !gap || (format === "prairielearn" && grade.status === "refused"),
  );
  return told.map(({ student, task, grade, result }) => [
    `${format}/${task}/${student}/results.json`,
    `${JSON.stringify(made(grade, result, data.settings), null, 2)}\n`,
  ]);
}

/** A cell. `undefined` leaves it empty, as for points without a verdict. */
type Cell = string | number | undefined;

/** The form of a CSV file. */
export interface CsvForm {
  /** Adds a byte order mark. Without it, Excel takes UTF-8 for the system's own encoding, and names lose their accents. */
  readonly marked?: boolean;
  /** The separator, by default a comma. Excel expects the list separator of its region. */
  readonly separator?: "," | ";";
}

/** The beginnings of formulas. Some spreadsheets also accept spaces before these signs, and Japanese ones accept full width. */
const formula = /^\s*[=+\-@＝＋－＠]|^[\t\r\n]/;

/** Writes rows as CSV. An apostrophe keeps a spreadsheet from taking text for a formula. */
export function csv(rows: readonly (readonly Cell[])[], { marked = false, separator = "," }: CsvForm = {}): string {
  const written = (cell: Cell = "") => {
    if (typeof cell === "string") return formula.test(cell) ? `'${cell}` : cell;
    // Regions that separate cells by semicolons write a decimal comma; Excel would turn 6.5 into the 6th of May there.
    return separator === ";" ? `${cell}`.replace(".", ",") : `${cell}`;
  };
  return stringify(
    rows.map((row) => row.map(written)),
    { delimiter: separator, bom: marked },
  );
}

/** The columns of a table: each title with its cell. */
type Columns<Row> = Readonly<Record<string, (row: Row) => Cell>>;

function table<Row>(columns: Columns<Row>, rows: readonly Row[], form?: CsvForm): string {
  const cells = Object.values(columns);
  return csv([Object.keys(columns), ...rows.map((row) => cells.map((cell) => cell(row)))], form);
}

/** A student's standing in a task, or in one requirement of it. */
type Entry = Standing & { readonly name: string; readonly record?: ToldRecord };

const whose: Columns<Entry> = { student: (one) => one.student, name: (one) => one.name, task: (one) => one.task };

function entriesIn(data: ClassData): Entry[] {
  return data.students.flatMap(({ id, name }) => data.tasks.map((task) => ({ ...standingOf(data, id, task), name })));
}

/** Writes a row for each student, task and requirement. */
function requirementTable(data: ClassData, form?: CsvForm): string {
  const rows = entriesIn(data).flatMap((entry) => {
    const hasRecords = entry.records.length > 0 && entry.grade?.status !== "fault";
    return hasRecords ? entry.records.map((record) => ({ ...entry, record })) : entry;
  });
  const columns: Columns<Entry> = {
    ...whose,
    requirement: ({ record }) => record?.id,
    title: ({ record }) => record?.title,
    visibility: ({ record }) => record?.visibility,
    status: ({ record, grade }) => (record ?? grade)?.status,
    points: ({ record }) => record?.points,
    "out of": ({ record }) => record?.outOf,
  };
  return table(columns, rows, form);
}

/** Writes a row for each student and task, with the parts of the points that count. People read it, so Excel must find its accents. */
function gradeTable(data: ClassData, form?: CsvForm): string {
  const columns: Columns<Entry> = {
    ...whose,
    status: ({ gap, grade }) => gap ?? grade?.status,
    "points of 100": ({ grade }) => (grade?.status === "graded" ? grade.points : ""),
    "days late": ({ grade }) => (grade?.status === "missing" ? "" : grade?.isTimeUnknown ? "unknown" : grade?.lateDays),
    // Lateness does not reduce points by hand.
    "points off for lateness": ({ grade }) => (grade?.status === "graded" && !grade.override ? grade.penalty : ""),
    "points by hand": ({ grade }) => grade?.override?.points ?? "",
    reason: ({ grade }) => grade?.override?.reason,
    counts: (entry) => pointsOf(entry),
    "out of": ({ task }) => worthOf(data, task),
  };
  return table(columns, entriesIn(data), { ...form, marked: true });
}

/** Writes a table for Moodle's gradebook import. The instructor maps its columns there. */
function moodleTable(data: ClassData, form?: CsvForm): string {
  const people: Columns<Student> = {
    "Full name": ({ name }) => name,
    "ID number": ({ id }) => id,
    "Email address": ({ email }) => email,
  };
  return table({ ...people, ...taskColumns(data) }, data.students, form);
}

/** Writes a table for the import into Canvas's gradebook. The second row has the points that each assignment is out of. */
export function canvasTable(data: ClassData, form?: CsvForm): string {
  const people: Columns<Student> = {
    Student: ({ name }) => name,
    ID: () => "",
    "SIS User ID": ({ id }) => id,
    "SIS Login ID": ({ id }) => id,
    Section: ({ id }) => id && data.settings.name,
  };
  const limits = { id: "", name: "    Points Possible" };
  return table({ ...people, ...taskColumns(data) }, [limits, ...data.students], form);
}

/** A column for each task. A row without a student has the full points. */
function taskColumns(data: ClassData): Columns<Student> {
  const cellOf = (id: string, task: string) => (id === "" ? worthOf(data, task) : pointsOf(standingOf(data, id, task)));
  return Object.fromEntries(data.tasks.map((task) => [task, ({ id }) => cellOf(id, task)]));
}

/** JUnit's names for the outcomes of a requirement that has not passed. */
const outcomes = { failed: "failure", error: "error", "not-started": "skipped" } as const;

/** Writes the whole class as one document of JUnit's: a suite for each student and task, a case for each requirement. */
function junitXml({ gradebook, resultOf }: ClassData): string {
  const root = create({ version: "1.0", encoding: "UTF-8" }).ele("testsuites", { name: printable(gradebook.name) });
  for (const grade of gradebook.grades) {
    const { records = [], verdict, sentence = "", elapsedMs = 0 } = resultOf(grade) ?? {};
    const name = `${grade.student}.${grade.task}`;
    const count = (wanted: keyof typeof outcomes) => records.filter(({ status }) => status === wanted).length;
    const suite = root.ele("testsuite", {
      name,
      tests: records.length,
      failures: count("failed"),
      errors: count("error") + (verdict === "fault" ? 1 : 0),
      skipped: count("not-started"),
      time: (elapsedMs / 1000).toFixed(3),
    });
    if (verdict === "fault") suite.ele("system-err").txt(printable(sentence));
    for (const { id, title, status, message, elapsedMs } of records) {
      const time = (elapsedMs / 1000).toFixed(3);
      const test = suite.ele("testcase", { classname: name, name: `${id}: ${title}`, time });
      if (status !== "passed") test.ele(outcomes[status], { message: printable(message) });
    }
  }
  return root.end({ prettyPrint: true });
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: these are what is taken out.
const unheard = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]/g;

/** Replaces the characters that XML cannot hold. */
function printable(text: string): string {
  return Buffer.from(text).toString().replace(unheard, "\ufffd");
}
