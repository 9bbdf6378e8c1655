/** The students of a class: `roster.csv`, as spreadsheets and learning platforms save it. */

import { existsSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import { z } from "zod";
import { classFolder } from "./class-folder.ts";
import { grouped, unique } from "./lists.ts";
import { isCanvas, type ListedStudent, studentsIn } from "./read/class-list.ts";
import { damageOf, idIn, isParticipant, isSameId, repair } from "./read/student-id.ts";
import { type ClassList, findHeader, lineEnd, tablesIn, titleOf } from "./read/table.ts";
import { encoded, readMarkedText, readText, type Tell, tellOnce } from "./read/text.ts";
import { wordsOf } from "./read/words.ts";
import { namesAt } from "./write-whole.ts";

/** Limit for the mistakes in a message: a column that a spreadsheet has changed is wrong on every line. */
const mostProblems = 10;

/** One row of the roster. */
export const studentSchema = z.strictObject({
  /** The student's id. It names a folder, so it has only letters, digits, dots, dashes and underscores. */
  id: z
    .string()
    .regex(/^[\p{L}\p{N}_-][\p{L}\p{M}\p{N}._-]{0,63}$/u, "use letters, digits, dots, dashes and underscores"),
  name: z.string().min(1, "is empty"),
  email: z.string().optional(),
  /** The folder, archive or repository on disk with the student's work, if its name does not identify the student. */
  source: z.string().optional(),
});
/** One student. */
export type Student = z.infer<typeof studentSchema>;

/** A student with the logins, numbers and groups by which platforms know one. */
export interface KnownStudent extends Student {
  readonly family?: string | undefined;
  readonly logins?: readonly string[];
  /** Names on GitHub, if the class list has a column for them. A student without one has not joined, and has no repository there. */
  readonly handles?: readonly string[] | undefined;
  /** Numbers that the platform of the list has given: to a user of Canvas, or to a participant of an assignment in Moodle. */
  readonly numbers?: readonly { readonly platform: string; readonly number: string }[];
  readonly groups?: readonly string[];
}

/**
 * Reads the roster.
 *
 * @param tell receives a sentence for each doubt about a file that can be read
 * @throws Error that names each bad row with its line
 */
export function readRoster(file: string, tell: Tell = tellOnce): Student[] {
  const doubt = (sentence: string) => tell(`${file}: ${sentence}`);
  const { list, all, listed, used } = rowsIn(file, readText(file, tell), doubt);
  for (const { lines, name, gone } of all.filter(({ gone }) => gone))
    doubt(
      `line ${lines.first}: ${name} is left out, because the list says ${gone}. To keep this student, delete that.`,
    );
  const problems: string[] = [];
  const known = new Map<string, { readonly line: number; readonly student: Student }>();
  for (const one of listed) {
    const [line, student] = [one.lines.first, checked(one, list, used)];
    if (Array.isArray(student)) {
      problems.push(...student.map((problem) => `line ${line}: ${problem}`));
      continue;
    }
    // Some systems do not distinguish letter case in the names of folders.
    const earlier = known.get(student.id.toLowerCase());
    // A student of a lecture and of its lab has a row for each.
    if (earlier && isSameName(earlier.student.name, student.name) && earlier.student.source === student.source)
      continue;
    if (earlier) problems.push(`line ${line}: id ${student.id} stands on line ${earlier.line} already`);
    known.set(student.id.toLowerCase(), { line, student });
  }
  problems.push(...lostZeros(listed, used, isCanvas(list) ? () => {} : doubt));
  const more = problems.length > mostProblems ? [`and ${problems.length - mostProblems} more`] : [];
  if (problems.length > 0) throw new Error([`${file}:`, ...problems.slice(0, mostProblems), ...more].join("\n  "));
  if (known.size === 0) throw new Error(`${file} lists no student`);
  for (const sentence of [...doubtsAboutRows(listed), ...doubtsAboutColumns(list, listed)]) doubt(sentence);
  return [...known.values()].map(({ student }) => student);
}

/** Reads a table of students without a word; empty if it cannot be read. Commands that need the roster report its mistakes. */
export function listedIn(file: string): Student[] {
  try {
    return readRoster(file, () => {});
  } catch {
    return [];
  }
}

/** Lists the students with the logins, numbers and groups by which platforms know them. */
export function knownStudents(file: string): KnownStudent[] {
  const { list, listed } = rowsIn(file, readMarkedText(file).text);
  return listed.map(({ id, name, family, email, logins, handles, groups, cells }) => {
    const numbers = isCanvas(list)
      ? [{ platform: "Canvas", number: cells[list.places.get("id")?.[0] ?? -1] ?? "" }]
      : cells.filter(isParticipant).map((cell) => ({ platform: "Moodle", number: /\d+$/.exec(cell)![0] }));
    const marks = logins.flatMap((mark) => (mark.includes("@") ? [mark.replace(/^[#@]/, ""), idIn(mark)] : idIn(mark)));
    return { id: idIn(id), name, family, email, logins: marks, handles, groups, numbers };
  });
}

/** Reads the rows of all students in a file's text. `listed` has those who take part, under the ids by which the class knows them. */
function rowsIn(file: string, text: string, tell?: Tell) {
  if (text.trim() === "") throw new Error(`${file} is empty; save the class list again`);
  if (/^[[\s]*\{\s*"/.test(text)) throw new Error(`${file} is JSON, and no table; save the class list as CSV`);
  const list = named(file, () => findHeader(tablesIn(text)));
  const [all, used] = [withDomains(named(file, () => studentsIn(list, tell))), idsInUse(file)];
  const present = all.filter(({ gone }) => !gone);
  return { list, all, used, listed: withUsedIds(present, used) };
}

/** Keeps the domain in the ids of students whose addresses have the same local part: `lee-example.org`. */
function withDomains(listed: readonly ListedStudent[]): ListedStudent[] {
  const byId = grouped(listed, ({ id }) => idIn(id).toLowerCase());
  return listed.map((one) => {
    const isShared = byId.get(idIn(one.id).toLowerCase())!.some(({ id }) => !isSameId(id, one.id));
    return isShared ? { ...one, id: one.id.replace(/^.+@(.+)$/, (all, domain) => `${idIn(all)}-${domain}`) } : one;
  });
}

/** The ids by which the class knows students already, each with the name in the table of grades. They name its folders. */
export function idsInUse(file: string): ReadonlyMap<string, string> {
  const { submissions, collected, gradebook, overrides } = classFolder(dirname(file));
  const used = new Map(namesAt(submissions).map((id) => [id, ""]));
  for (const place of [collected, overrides, gradebook].filter((place) => existsSync(place)))
    for (const [, id = "", name] of readFileSync(place, "utf8").matchAll(
      /"student":\s*"([^"]+)"(?:,\s*"name":\s*"([^"]+)")?/g,
    ))
      used.set(id, name ?? used.get(id) ?? "");
  return used;
}

/**
 * Keeps the id by which the class knows a student, also if a spreadsheet has changed it, or the platform has another one now: students get a
 * number later, or a login when they join.
 */
function withUsedIds(listed: readonly ListedStudent[], used: ReadonlyMap<string, string>): ListedStudent[] {
  const now = new Set(listed.map(({ id }) => idIn(id)));
  return listed.map((one) => {
    if (used.has(idIn(one.id))) return one;
    const isOwn = (id: string) => used.has(id) && !now.has(id) && isSameName(used.get(id) || one.name, one.name);
    // Moodle numbers the participants of each assignment anew, so only the name connects them.
    const numbered = isParticipant(one.id) ? [...used.keys()].filter((id) => isParticipant(id) && used.get(id)) : [];
    const own = unique([...one.logins, ...(one.handles ?? []), one.email, ...numbered].map(idIn).filter(isOwn));
    return own.length === 1 ? { ...one, id: own[0]! } : one;
  });
}

/** Compares names by their words, because some lists begin with the last name. */
const isSameName = (one: string, other: string) => wordsOf(one).sort().join() === wordsOf(other).sort().join();

/** Tells whether the roster has a row of this student, who may have left the class. */
export function isInRoster(file: string, student: string): boolean {
  return rowsOf(file, readMarkedText(file).text, student).length > 0;
}

/** Removes a student's rows from the roster's bytes. All other rows stay as they are. */
export function rosterWithout(file: string, student: string): Buffer {
  const { encoding, text } = readMarkedText(file);
  const own = rowsOf(file, text, student);
  const isOthers = (line: number) => !own.some(({ lines }) => lines.first <= line && line <= lines.last);
  const ends = [...text.matchAll(lineEnd)].map(({ 0: end, index }) => index + end.length);
  const lines = [...ends, text.length].map((end, index) => text.slice(ends[index - 1] ?? 0, end));
  return encoded({ encoding, text: lines.filter((_, index) => isOthers(index + 1)).join("") });
}

function rowsOf(file: string, text: string, student: string): ListedStudent[] {
  const { all, used } = rowsIn(file, text);
  return withUsedIds(all, used).filter(({ id }) => idIn(id) === student);
}

/** Names the file in an error about its contents. */
export function named<Read>(file: string, read: () => Read): Read {
  try {
    return read();
  } catch (error) {
    throw new Error(`${file}: ${(error as Error).message}`);
  }
}

/** Makes a student of a row, or lists its mistakes. */
function checked(row: ListedStudent, { header }: ClassList, used: ReadonlyMap<string, string>): Student | string[] {
  const { id, name, email, source, cells } = row;
  // In such a row, a cell may stand in the wrong column.
  if (cells.slice(header.cells.length).some(Boolean))
    return ["there are more cells than columns; put a cell with a separator in it into quotes"];
  if (id.includes("\n")) return ["id: has several lines; write each student into a row"];
  const damage = id === "" ? "is empty" : used.has(id) ? undefined : damageOf(id);
  if (damage !== undefined) return [`id: ${damage}`];
  const filled = { id: idIn(id), name, ...(email && { email }), ...(source && { source }) };
  const { data, error } = studentSchema.safeParse(filled);
  if (data) return data;
  const notId = `, and not ${id}`;
  return error.issues.map(({ path: [key], message }) => `${String(key)}: ${message}${key === "id" ? notId : ""}`);
}

/**
 * Reports the ids whose loss of leading zeros the list itself proves.
 *
 * @param used ids that the class knows already; they stay as they are
 * @param tell receives a sentence on the first id that only has fewer digits than most
 */
function lostZeros(all: readonly ListedStudent[], used: ReadonlyMap<string, string>, tell: Tell): string[] {
  const numbers = all.filter(({ id }) => /^\d+$/.test(id));
  const digits = Math.max(0, ...numbers.map(({ id }) => id.length));
  const short = numbers.filter(({ id }) => id.length < digits);
  const hasZeros = numbers.some(({ id }) => id.length === digits && id.startsWith("0"));
  const isTelling = digits >= 5 && numbers.length === all.length && short.length * 2 <= all.length;
  const first = short.find(({ id }) => !used.has(id));
  if (first && isTelling && !hasZeros)
    tell(
      `line ${first.lines.first}: id ${first.id} has fewer than ${digits} digits, unlike most. If a spreadsheet has dropped its first zeros, format the column as text, and write ${first.id.padStart(digits, "0")}.`,
    );
  // An address or a login often contains the whole number.
  const isElsewhere = ({ id, cells }: ListedStudent) =>
    id.length >= 4 && cells.some((cell) => new RegExp(`(^|\\D)0+${id}(\\D|$)`).test(cell));
  return (hasZeros ? short : numbers.filter(isElsewhere))
    .filter(({ id }) => !used.has(id))
    .map(({ id, lines }) => `line ${lines.first}: id: ${id} has lost the zeros that it began with; ${repair}`);
}

/** Lists the doubts, each with its line and a way to end it. One example of each kind is enough. */
function doubtsAboutRows(listed: readonly ListedStudent[]): string[] {
  const byAddress = grouped(listed, ({ email }) => email.toLowerCase());
  const isShared = (email: string, id: string) => idIn(byAddress.get(email.toLowerCase())![0]!.id) !== idIn(id);
  const lostLetters = /\ufffd|\p{L}\?+\p{L}|\?\p{Ll}|&#?\w+;|^#\p{Lu}/u;
  const noAddress = /^\p{L}{3,}[^@]*$/u;
  const kinds: ((row: ListedStudent) => string | false | undefined)[] = [
    ({ name, lacks, id }) => lacks && `${name} has no ${lacks}; the id is ${idIn(id)}.`,
    ({ id }) => /[\s/\\]/.test(id) && `ids name folders, so ${id} becomes ${idIn(id)}.`,
    ({ name }) => lostLetters.test(name) && `${name} has lost letters. Correct the name, or save the list as UTF-8.`,
    ({ email }) => noAddress.test(email) && `${email} is no address. If the name has a comma, put it into quotes.`,
    ({ email, id }) =>
      email && isShared(email, id) && `${email} is the address of two ids. If they are one student, remove a line.`,
  ];
  return kinds.flatMap((doubtOf) => {
    const row = listed.find(doubtOf);
    return row ? `line ${row.lines.first}: ${doubtOf(row)}` : [];
  });
}

function* doubtsAboutColumns(list: ClassList, listed: readonly ListedStudent[]): Generator<string> {
  const line = `line ${list.header.lines.first}`;
  const [counter, number] = [titleOf(list, "id"), titleOf(list, "number")];
  // Forms and spreadsheets count the rows in a column `ID`, beside the students' own numbers.
  const start = listed[0]?.id === "0" ? 0 : 1;
  const isCounted = listed.length > 1 && listed.every(({ id }, index) => id === String(start + index));
  if (isCounted && counter && number && !isCanvas(list))
    yield `${line}: the ids are those of ${counter}. To use ${number} in its place, delete the column ${counter}.`;
  // A list can give both halves of a name in columns of one name, or give one half alone.
  const [name, again] = (list.places.get("name") ?? []).map((place) => list.header.cells[place]);
  const [first, last] = [titleOf(list, "first"), titleOf(list, "last")];
  if (name && name === again)
    yield `${line} names ${name} twice, and the first counts. For two halves, write first name and last name.`;
  if (!name && !first !== !last)
    yield `${line}: only ${first ?? last} has names. If a column has the other half, call it ${first ? "last" : "first"} name.`;
}
