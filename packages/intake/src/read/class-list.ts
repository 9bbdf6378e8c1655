/** Students of a class list: their ids and names, and the rows that belong to no student. */

import { allRoles, ids, names, type Role } from "./column-words.ts";
import { damageOf, idIn, isParticipant } from "./student-id.ts";
import { type ClassList, filledIn, isHeaderAgain, type Row, titleOf } from "./table.ts";
import type { Tell } from "./text.ts";
import { wordsOf } from "./words.ts";

/** A student in the list, before any check. */
export type ListedStudent = ReturnType<typeof studentIn>;

/** A row with the cell of each role. The cell is empty if the list has no such column. */
type Fields = Row & Readonly<Record<Role, string>>;

/** Tells whether a list is from Canvas, whose ids count all its users. */
export function isCanvas({ header: { cells } }: ClassList): boolean {
  // Without numbers of the university, only the assignments tell the list from one that somebody has typed.
  const isExport = /^student,id,section,.*(\(\d+\)|(current|final) score)/i.test(cells.join());
  return isExport || (cells.includes("ID") && cells.some((cell) => /\bSIS\b/.test(cell)));
}

/**
 * Finds the students in a list, with those who have left the class.
 *
 * @param tell receives a sentence for each row that is left out, if a reader could take it for a student
 * @throws Error when a column is missing
 */
export function studentsIn(list: ClassList, tell: Tell = () => {}): ListedStudent[] {
  const { header, places } = list;
  const own = list.rows.map((row) => fieldsOf(row, list)).filter((row, line) => isStudent(row, line, list, tell));
  const idRole = ids.find((role) => own.some((row) => isIdLike(row, role))) ?? ids.find((role) => places.has(role));
  const hasNames = places.has("handle") || names.some((role) => places.has(role));
  // Most lists have no columns that only say who takes part.
  const departures = [...header.cells.entries()].filter(([, title]) => leaving.test(title) || staying.test(title));
  if (idRole && hasNames) return own.map((row) => studentIn(row, list, idRole, departures));
  const missing = [...(idRole ? [] : ["id"]), ...(hasNames ? [] : ["name"])];
  throw new Error(
    `the column ${missing.join(", ")} is missing; line ${header.lines.first} names ${filledIn(header).join(", ")}; add it, or rename the column that has it to ${missing[0]}`,
  );
}

function studentIn(row: Fields, list: ClassList, idRole: Role, departures: readonly [place: number, title: string][]) {
  const name = nameIn(row, list);
  const placesOf = (role: Role) => list.places.get(role) ?? [];
  const cellsAt = (places: readonly number[]) => places.flatMap((place) => row.cells[place]?.trim() || []);
  const left = departures.flatMap(([place, title]) => departureIn(title, row.cells[place]) ?? []);
  return {
    ...row,
    ...idOf(row, idRole, list),
    // GitHub Classroom knows many students by their identifier alone, and others by their login.
    name: name || (list.places.has("handle") ? row.number || row.handle : ""),
    /** The name of the student's family, if the list tells it from the other names. */
    family: row.last || /^([^,]+),/.exec(name)?.[1],
    /** The numbers and logins in the row, and further ids. */
    logins: cellsAt([...placesOf("id").slice(1), ...placesOf("number"), ...placesOf("login")]),
    /** Names on GitHub; `undefined` if the list has no column for them. */
    handles: list.places.has("handle") ? cellsAt(placesOf("handle")) : undefined,
    // Moodle lists all groups of a student in one cell.
    groups: [row.group, ...row.group.split(/[,;]/)],
    /** The words by which the list says that the student has left the class, or waits for a place. */
    gone: [row.duty, row.standing, remark.exec(name)?.[0] ?? ""].find((text) => gone.test(text)) ?? left[0],
  };
}

/** Words of databases and of programs for statistics in empty cells. They could be names or logins, too. */
const nothing = /^(null|\\n|n\/?a|nan|none|<na>)$/i;
/** The first address: `Ann Lee <ann@example.org>` has a name before it, and others have a second address behind it. */
const address = /(?:mailto:)?([^\s<>()",;]+@[^\s<>()",;]+)/i;

function fieldsOf(row: Row, { places }: ClassList): Fields {
  const cellOf = (role: Role) => {
    const cells = (places.get(role) ?? []).map((place) => row.cells[place]);
    // A list can have several columns for a name or an address, filled for some students only.
    const cell = (role === "email" || names.includes(role) ? cells.find(Boolean) : cells[0]) ?? "";
    if (["id", "number", "email"].includes(role) && nothing.test(cell)) return "";
    return (role === "email" && address.exec(cell)?.[1]) || cell;
  };
  return { ...row, ...Object.fromEntries(allRoles.map((role) => [role, cellOf(role)])) } as Fields;
}

/** Finds a student's id. Platforms do not have a number for everybody; the next column then tells the student, and `lacks` names the empty one. */
function idOf(row: Fields, idRole: Role, list: ClassList): { id: string; lacks?: string | undefined } {
  const next = ids.slice(ids.indexOf(idRole)).find((role) => isIdLike(row, role));
  // GitHub Classroom has no login yet for students who have not joined, but their identifier.
  const other = next ?? (idRole === "handle" ? "number" : undefined);
  if (row[idRole] !== "" || idRole === "id" || other === undefined) return { id: row[idRole] };
  return { id: row[other], lacks: titleOf(list, idRole) };
}

/** Tells ids from other contents: GitHub Classroom can have a person's name there, and Moodle a new number for each task. */
function isIdLike(row: Fields, role: Role): boolean {
  const cell = row[role];
  if (cell === "" || isParticipant(cell)) return false;
  return role === "id" || damageOf(cell) !== undefined || (/^\S+$|\d/.test(cell) && /^[\w.-]+$/.test(idIn(cell)));
}

/** Joins a student's name. The column `name` can hold all of it or one half: in German the last name, in Spanish the first. */
function nameIn(row: Fields, { places }: ClassList): string {
  // A dash or a dot stands for the half that a person's name does not have.
  const joined = (...parts: string[]) => parts.filter((part) => /[\p{L}\p{N}]/u.test(part)).join(" ");
  const [name, first, last] = [joined(row.name), joined(row.first), joined(row.infix, row.last, row.second)];
  // Workday repeats the id behind a name.
  const cleaned = (whole: string) => whole.replace(/[ \u3000]+/g, " ").replace(/ \(\d+\)$/, "");
  if (name !== "" && [first, last].every((half) => half === "" || isPartOf(half, name))) return cleaned(name);
  const parts = places.has("first") ? [first, last || name] : [first || name, last];
  // Chinese, Japanese and Korean names begin with the family name, and have no space.
  const isEastern = /^[\p{Script=Han}\p{Script=Hangul}\p{Script=Hiragana}\p{Script=Katakana}]+$/u.test(parts.join(""));
  return isEastern ? parts.reverse().join("") : cleaned(joined(...parts));
}

/** Tells whether a name has all words of another, and further words. */
function isPartOf(half: string, name: string): boolean {
  const [few, all] = [wordsOf(half), wordsOf(name)];
  return few.length < all.length && few.every((word) => all.includes(word));
}

/** @param line the number of rows between the header and this one */
function isStudent(row: Fields, line: number, list: ClassList, tell: Tell): boolean {
  const [marks, parts] = [ids.map((role) => row[role]), names.map((role) => row[role])];
  if (isBlank([...marks, ...parts]) || isHeaderAgain(row, list.header)) return false;
  const name = nameIn(row, list);
  // In every language, Canvas gives an id to students, and none to the row of points.
  const isMadeUp = marks.every((cell) => cell === "") || testStudent.test(name) || testLogin.test(row.login);
  if ((isMadeUp && isCanvas(list)) || preview.test(row.login)) return false;
  if (sums.test(name) || isTotal(marks, parts, list.rows.slice(0, line))) return false;
  if ([row.duty, row.standing].some((role) => staff.test(role) && !/stud/i.test(role))) return false;
  const [text = "", ...others] = filledIn(row);
  const isNote = others.length === 0 && isRemark(text, marks.includes(text) && !list.places.has("handle"));
  if (isNote) tell(`line ${row.lines.first} is a remark, and no student: ${text}`);
  return !isNote;
}

/** Rows of points and dates, which platforms write above or below the students, by the text in place of the name. */
const sums =
  /^(points possible|(max(imum)? )?points|(due )?date|(mögliche|erreichbare) punkte|points possibles|puntos posibles|punti possibili)$/i;
/** Rows that people and spreadsheets add below a table, by their first words. */
const totals =
  /^((class |grand |course |overall )?(total|average|mean|median|sum|count)s?|number of students|std\.? dev(iation)?|summe|gesamt|insgesamt|anzahl|durchschnitt|mittelwert|maximum|minimum|moyenne|somme|nombre|effectif|promedio|suma|media|totale|somma|média|soma|totaal|aantal|gemiddelde|razem|średnia|celkem|součet|průměr|počet|toplam|ortalama|итого|всего|среднее|сумма|合計|平均|合计|总计|人数)\s*:?$/iu;
const testStudent = /^(student,? test|test student)$/i;
/** The login that Canvas makes up for this student, whose name it translates. */
const testLogin = /^[0-9a-f]{40}$/;
/** The login of the student as whom a teacher looks at a course in Blackboard. */
const preview = /_previewuser$/i;
const staff =
  /teach|instruct|lectur|assist|professor|tutor|betreuer|besitzer|owner|trainer|dozent|lehrend|lehrkraft|enseignant|docente|staff|reader|grader|observ|admin|manager|designer|builder|maintain|\bta\b/i;
/** Lines around the tables of HIS. */
const sheet = /^(start|end)HISsheet$/i;

/** Tells whether all cells are empty, or lines between the parts of a table, as Markdown and databases draw them. */
const isBlank = (cells: readonly string[]) => cells.every((cell) => /^(:?[-+]+:?)?$/.test(cell));

/**
 * Tells whether a row is a total: the word stands in place of the name, or in place of the id beside a number. In place of the id, there can
 * be the count of the rows above, or an average.
 */
function isTotal(marks: readonly string[], names: readonly string[], above: readonly Row[]): boolean {
  const isEmpty = (cells: readonly string[]) => cells.every((cell) => /^[\d.,%]*$/.test(cell));
  const says = (cells: readonly string[]) => cells.some((cell) => totals.test(cell));
  const count = () => String(above.filter(({ cells }) => !isBlank(cells)).length);
  const isResult = (cell: string) => cell === "" || /^\d+[.,]\d+%?$/.test(cell) || cell === count();
  return (says(names) && marks.every(isResult)) || (says(marks) && isEmpty(names));
}

/** Tells whether the only text in a row is a remark: `Total: 28 students`, `* provisional`, `Section B`. */
function isRemark(text: string, isInIds: boolean): boolean {
  if (/\d{3}/.test(text) && /^\S+(\s\d+)?$/.test(text)) return false;
  return (
    sheet.test(text) ||
    /^#\s|^\(.*\)$|[:=*©]|\p{L}.*\s\d|\d.*\s\p{L}/u.test(text) ||
    (isInIds && /\p{L}.*\s/u.test(text))
  );
}

/** The remark behind a name: `Bo Ek (withdrawn)`, `Bo Ek - withdrawn`. */
const remark = /([([]|(?<= )[-–—*] ).*$/u;
/** Words of a status, or behind a name. */
const gone =
  /withdr[ae]w|dropped|^drop$|suspended|inactive|not current|unenrol|deregister|cancel|removed|deleted|rejected|declined|waiting|wait-?list|abgemeldet|abgelehnt|exmatrikul|inaktiv|storniert|warteliste|nachrücker|suspendu|désinscri|liste d.attente|suspendid|de baja|lista de espera|sospes|ritirat|lista d.attesa|suspens|trancad|desistente|geschorst|uitgeschreven|wachtlijst|avbrott|avbrutit|zawieszon|skreślon|lista rezerwowa|přerušen|ukončen|čekací|askıya|kaydı silin|отчислен|退学|休学|退课|取消|휴학|취소/iu;
/** Columns that have a date or a mark for students who have left. */
const leaving =
  /^((enroll?ment|course) )?(withdrawn|withdrawal|withdrew|dropped|drop|abgemeldet|exmatrikuliert|austritt)( ?date| ?on| ?am|sdatum)?\??$/i;
/** Columns that have a yes for students who take part. */
const staying = /^(active|available|availability|enrolled|aktiv|verfügbar|verfügbarkeit|angemeldet)\??$/i;
const no = /^(no|n|nein|non|false|0)$/i;

/** Reads such a column. Gives its words if the student has left. */
function departureIn(column: string, cell = ""): string | undefined {
  const isLeft = staying.test(column) ? no.test(cell) : cell !== "" && cell !== "-" && !no.test(cell);
  return isLeft ? `${column} ${cell}` : undefined;
}
