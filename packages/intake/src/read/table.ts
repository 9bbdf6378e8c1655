/** Tables as spreadsheets and learning platforms save them, with any separator, and the line that names their columns. */

import { CsvError, parse } from "csv-parse/sync";
import { grouped } from "../lists.ts";
import { ids, isPreferred, isSecondary, names, type Role, roleOf } from "./column-words.ts";

/** One row. */
export interface Row {
  readonly cells: readonly string[];
  /** The lines of the row in the text, counted from 1. */
  readonly lines: { readonly first: number; readonly last: number };
}

/** A text read with one separator. */
interface Table {
  readonly rows: readonly Row[];
  /** The reason why the rows end before the text does. */
  readonly problem?: string;
  /** Tells that spaces separate the cells, so that an empty cell cannot be seen. */
  readonly isAligned?: true;
}

/** Possible separators. Moodle offers the colon, and Chinese keyboards write the last two. */
const separators = [",", ";", "\t", "|", ":", "，", "；"];
/** A first line such as `sep=;`, which tells Excel the separator and is no row. */
export const separatorLine = /^"?sep=(.)"?[,;\t]*(?=\r|\n|$)/i;
/** Ends of lines. Notes and pages on Apple's systems have the last two. */
export const lineEnd = /\r\n|[\r\n\u2028\u2029]/g;

/** Reads a text with each separator. Only the header tells which table is right. */
export function tablesIn(text: string): Table[] {
  const unified = unquoted(text.replace(/^\ufeff/, "").replace(lineEnd, "\n"));
  const named = separatorLine.exec(unified);
  const rest = unified.replace(separatorLine, "");
  // A spreadsheet can keep this line when it changes the separator.
  const first = named ? [tableOf(rest, named[1]!)] : [];
  const used = separators.filter((separator, place) => place === 0 || rest.includes(separator));
  const tables = used.map((separator) => tableOf(rest, separator));
  return [...first, ...tables, ...wrappedIn(tables[0]!), ...alignedIn(rest), ...addressBookIn(rest)];
}

/** Unpacks tables that were saved as the only column of another table: each row is one cell in quotes. */
function wrappedIn(table: Table): Table[] {
  if (table.problem !== undefined || !table.rows.every(({ cells }) => cells.slice(1).every((cell) => cell === "")))
    return [];
  const text = table.rows.map(({ cells }) => cells[0]).join("\n");
  return separators.map((separator) => tableOf(text, separator));
}

/** Reads columns that spaces align, as in a mail. */
function alignedIn(text: string): Table[] {
  if (text.includes("\t") || !/\S {2,}\S/.test(text)) return [];
  return [{ ...tableOf(text.replace(/(?<=\S) {2,}(?=\S)/g, "\t"), "\t"), isAligned: true }];
}

const address = /^"?([^"<>@]+?)"?\s*<([^<>@\s]+@[^<>@\s]+)>\s*[,;]?$/;

/** Reads a text that has a name and an address on each line. It needs no line that names its columns. */
function addressBookIn(text: string): Table[] {
  const header = { cells: ["name", "email"], lines: { first: 0, last: 0 } };
  const rows = text.split("\n").flatMap((line, index) => {
    const cells = address.exec(line.trim())?.slice(1) ?? [];
    return line.trim() === "" ? [] : { cells, lines: { first: index + 1, last: index + 1 } };
  });
  if (rows.length > 0 && rows.every(({ cells }) => cells.length > 0)) return [{ rows: [header, ...rows] }];
  const isOneLine = /^[^\n]*@[^\n@]*[;,][^\n@]*@/.test(text);
  return isOneLine ? [{ rows: [header], problem: "line 1 has several addresses; write each into its own line" }] : [];
}

/** Removes the marks of a quoted mail, and replaces the quotes that word processors and some programs put around cells. */
function unquoted(text: string): string {
  const lines = text.split("\n").filter((line) => line.trim() !== "");
  const own = lines.every((line) => line.startsWith(">")) ? text.replace(/^(> ?)+/gm, "") : text;
  const straight = own.replace(/(?<=^|[,;\t|] ?)[“„]([^“”„"\n]*)[“”](?= ?(?:[,;\t|]|$))/gm, '"$1"');
  const isSingle = lines.length > 1 && lines.every((line) => /^'[^']*'([,;\t|]('[^']*')?)+$/.test(line));
  return isSingle ? straight.replaceAll("'", '"') : straight;
}

function tableOf(text: string, delimiter: string): Table {
  const rows: Row[] = [];
  const keep = (cells: string[], { lines }: { readonly lines: number }) => {
    rows.push({ cells: cells.map(cleaned), lines: { first: (rows.at(-1)?.lines.last ?? 0) + 1, last: lines } });
    return null;
  };
  const manner = { delimiter, record_delimiter: "\n", relax_column_count: true, relax_quotes: true, trim: true };
  try {
    parse(text, { ...manner, on_record: keep });
    return { rows };
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    const line = (rows.at(-1)?.lines.last ?? 0) + 1;
    return {
      rows,
      problem: `line ${line}: the quotes do not match; write a quote within a cell twice, as in "Ann ""A"" Lee"`,
    };
  }
}

/** Removes invisible marks of copied text, and the formula that keeps a number's zeros, `="007"`. */
function cleaned(cell: string): string {
  const visible = cell
    .normalize("NFC")
    .replace(/[\p{Cc}\u200b\u200e\u200f\u202a-\u202e\u2060\ufeff]/gu, (mark) => (/\s/.test(mark) ? mark : ""))
    .replace(/\u00a0/g, " ")
    .trim();
  return /^="(.*)"$/.exec(visible)?.[1] ?? visible;
}

/** A table from its header on. */
export interface ClassList {
  readonly header: Row;
  /** The rows below the header. */
  readonly rows: readonly Row[];
  /** The columns of each role, the best first. */
  readonly places: ReadonlyMap<Role | undefined, readonly number[]>;
}

/** The name of a role's best column, if the list has one. */
export const titleOf = ({ header, places }: ClassList, role: Role) => header.cells[places.get(role)?.[0] ?? -1];

/** The cells of a row that are not empty. */
export const filledIn = ({ cells }: Row) => cells.filter((cell) => cell !== "");

/** Limit for the lines above a header, such as titles, dates and empty lines. */
const mostAbove = 50;

/**
 * Finds the header: with every possible separator, the line that names the most columns.
 * @throws Error when no line names a column for the students, or when the table does not keep its columns
 */
export function findHeader(tables: readonly Table[]): ClassList {
  const lists = tables.flatMap((table) => table.rows.slice(0, mostAbove).map((_, line) => listFrom(table, line)));
  const [best] = lists.sort((a, b) => b.places.size - a.places.size);
  if (!best || !(best.places.size > 1 || best.places.has("id") || best.places.has("name")))
    throw new Error(
      "no line names the columns; write a first line that does, such as id,name,email, and separate all cells by commas",
    );
  const problem = best.problem ?? (best.isAligned && gapIn(best)) ?? columnsTwice(best) ?? tableAbove(best, best.above);
  if (problem !== undefined) throw new Error(problem);
  return best;
}

/** Reads a table as if one of its lines were the header. */
function listFrom(table: Table, line: number) {
  const header = table.rows[line]!;
  const title = (place = -1) => header.cells[place] ?? "";
  const places = grouped([...header.cells.keys()], (place) => roleOf(title(place)));
  places.delete(undefined);
  places.get("email")?.sort((a, b) => Number(isSecondary(title(a))) - Number(isSecondary(title(b))));
  for (const role of names)
    places.get(role)?.sort((a, b) => Number(isPreferred(title(b))) - Number(isPreferred(title(a))));
  // A preferred name is the first half of a name only beside the other half.
  if (places.has("name") && isPreferred(title(places.get("first")?.[0]))) places.delete("first");
  return { ...table, header, places, above: table.rows.slice(0, line), rows: table.rows.slice(line + 1) };
}

/** Tells whether a column identifies students, names them, or does neither. */
function kindOf(column = ""): "id" | "name" | undefined {
  const role = roleOf(column);
  return role && (ids.includes(role) ? "id" : names.includes(role) ? "name" : undefined);
}

/** Tells whether a row names columns for the students: most of its cells are such names, one for an id, and one for a name. */
function namesColumns(row: Row): boolean {
  const known = filledIn(row).filter(roleOf);
  return (
    known.length * 2 > filledIn(row).length && known.map(kindOf).includes("id") && known.map(kindOf).includes("name")
  );
}

/**
 * Tells whether a row names columns, as some lists do in a second language, or for each group of students.
 * @throws Error when it names them in another order than the header
 */
export function isHeaderAgain(row: Row, header: Row): boolean {
  if (row.cells.join() === header.cells.join()) return true;
  // A look at one cell is enough for almost every row.
  if (!roleOf(filledIn(row)[0] ?? "") || !namesColumns(row)) return false;
  if (row.cells.every((cell, place) => cell === "" || kindOf(cell) === kindOf(header.cells[place]))) return true;
  throw new Error(otherOrder(row, header));
}

function otherOrder(later: Row, first: Row): string {
  return `line ${later.lines.first} names the columns in another order than line ${first.lines.first}; write all students into one table`;
}

/** Finds a row that lacks a cell. Where spaces separate cells, the next cell would stand in its place. */
function gapIn({ header, rows }: ClassList): string | undefined {
  const line = rows.find((row) => filledIn(row).length > 0 && row.cells.length !== header.cells.length)?.lines;
  return line && `line ${line.first} has not as many columns as line ${header.lines.first}; separate them by commas`;
}

/** Finds students above the header, in a table with fewer columns. They would be lost. */
function tableAbove({ header }: ClassList, above: readonly Row[]): string | undefined {
  const start = above.findIndex(namesColumns);
  const isStudent = (row: Row) => filledIn(row).length > 1 && !namesColumns(row);
  return start >= 0 && above.slice(start).some(isStudent) ? otherOrder(header, above[start]!) : undefined;
}

/** Finds students who stand beside other students. Only the first would be read. */
function columnsTwice({ header, rows }: ClassList): string | undefined {
  const twice = header.cells.filter((cell, place) => header.cells.indexOf(cell) < place);
  const [id, name] = ["id", "name"].map((kind) => twice.find((cell) => kindOf(cell) === kind));
  if (!id || !name || !rows.some(({ cells }) => cells[header.cells.lastIndexOf(id)])) return undefined;
  return `line ${header.lines.first} names ${id} and ${name} twice; write all students below one another`;
}
