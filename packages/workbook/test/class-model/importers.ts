/** What each platform's import does with a table, according to its source code or its guide. */
import { first, second } from "../class-course.ts";

export const forms = ["canvas", "worksheet", "moodle", "blackboard", "brightspace"] as const;
export type Form = (typeof forms)[number];

/** The columns of the platform's gradebook, with their titles. The essay isn't ours. */
export const titles = { [first]: "Warm-up", [second]: "Two-phase commit", essay: "Essay" };

const maxPoints = 20;

/** A student's cell in a task, in the essay, or in a worksheet's `comment`. */
export interface Position {
  /** The position in the list of names. */
  readonly student: number;
  readonly column: string;
}

export interface Write extends Position {
  readonly text: string;
}

/** `modifiedAt` is in seconds since 1970. */
type StateOf = (position: Position) => { readonly isLocked: boolean; readonly modifiedAt: number };
type Row = Readonly<Record<string, string>>;
type Importer = (rows: readonly Row[], stateOf: StateOf) => Write[];

/** Every grade in the table is imported, and an empty cell clears one. */
function readGrades(rows: readonly Row[], key: string): Write[] {
  return rows.flatMap((row) => {
    if (row[key] === undefined) throw new Error(`the import needs the column ${key}`);
    if (row[key] === "") return [];

    const student = Number(row[key].replace(/\D/g, "")) % 100;
    return Object.entries(row).flatMap(([header, text]) => {
      const [column] = Object.entries(titles).find(([, title]) => header.includes(title)) ?? [];
      return column ? { student: student - 1, column, text: toStored(text) } : [];
    });
  });
}

/** The platforms store five decimals at most. */
function toStored(text: string): string {
  if (text === "" || text === "-") return "";
  return Number.isNaN(Number(text)) ? text : `${Number(Number(text).toFixed(5))}`;
}

const importers: Readonly<Record<Form, Importer>> = {
  canvas(rows) {
    if (rows.some((row) => row.Section === undefined)) throw new Error("the import needs the column Section");
    return readGrades(rows, "ID");
  },

  blackboard: (rows) => readGrades(rows, "Username"),
  brightspace: (rows) => (rows.every((row) => row["End-of-Line Indicator"]) ? readGrades(rows, "OrgDefinedId") : []),

  /** One grade fails the whole import if it's locked, newer than the download, above the maximum, or not a number. */
  moodle(rows, stateOf) {
    const writes = readGrades(rows, "ID number");
    const downloadedAt = Number(rows[0]?.["Last downloaded from this course"] ?? Number.POSITIVE_INFINITY);
    const isAccepted = (write: Write) => {
      const { isLocked, modifiedAt } = stateOf(write);
      return !isLocked && modifiedAt <= downloadedAt && Number(write.text) <= maxPoints;
    };
    return writes.every(isAccepted) ? writes : [];
  },

  /** Rows are skipped without a word. The first task's participants count from 701, and the second's from 801. */
  worksheet: (rows, stateOf) =>
    rows.flatMap((row) => {
      const number = Number(row.Identifier!.replace(/\D/g, ""));
      const position = { student: (number % 100) - 1, column: number < 800 ? first : second };
      const { isLocked, modifiedAt } = stateOf(position);
      const lastModified = row["Last modified (grade)"];
      if (lastModified === undefined) throw new Error("the import needs the column Last modified (grade)");
      if (modifiedAt > (lastModified === "-" ? 0 : Date.parse(lastModified) / 1000) + 60) return [];

      const points = Number(row.Grade);
      const isTaken = !isLocked && points > 0 && points <= maxPoints;
      const comment = row["Feedback comments"];
      return [
        ...(isTaken ? [{ ...position, text: toStored(row.Grade!) }] : []),
        ...(comment === undefined ? [] : [{ ...position, column: "comment", text: comment }]),
      ];
    }),
};

function parseRows(table: string): Row[] {
  const splitLine = (line: string) =>
    [...`${line},`.matchAll(/(?:"([^"]*)"|([^,]*)),/g)].map(([, quoted, plain]) => quoted ?? plain!);
  const [header = [], ...rows] = table.trimEnd().split("\n").map(splitLine);
  return rows.map((row) => Object.fromEntries(header.map((title, index) => [title, row[index]!])));
}

const untouched = () => ({ isLocked: false, modifiedAt: 0 });

/** Lists the cells that importing a table writes, whether or not that changes them. */
export function importTable(form: Form, table: string, stateOf: StateOf = untouched): Write[] {
  return importers[form](parseRows(table), stateOf);
}
