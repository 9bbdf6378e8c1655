/** Ids of students, as lists have them. A spreadsheet may have changed an id: some can be restored, others are lost. */

const months = "jan|feb|m[aä]r|mrz|apr|ma[iy]|jun|jul|aug|sep|o[ck]t|nov|de[cz]";
/** Patterns of damaged ids, with descriptions. */
const damages: readonly (readonly [pattern: RegExp, what: string])[] = [
  [/^\d+([.,]\d+)?E\+\d+$|^\d+[.,]\d+E\d+$/i, "a number that a spreadsheet has shortened"],
  [new RegExp(`^\\d{1,2}[-. ]+(${months})[a-z]*\\.?$|^(${months})[a-z]*[-. ]+\\d{1,4}$`, "i"), "a date"],
  [/^(19|20)\d\d-(0\d|1[0-2])-([0-2]\d|3[01])$|^([0-2]?\d|3[01])([./])([0-2]?\d|3[01])\5((19|20)\d\d|\d\d)$/, "a date"],
  [/^\d{1,3}([.,' ]\d{3})+$/, "a number with marks between its thousands"],
  [/^#+$|^#(ref|n\/a|name|value|num|div\/0|null)[!?]?$/i, "a spreadsheet's error"],
];

/** The way to mend ids that a spreadsheet has changed. */
export const repair = "format the column as text, enter the ids again, and save";

/** Describes the damage of an id that cannot be restored, and the repair. */
export function damageOf(cell: string): string | undefined {
  const what = damages.find(([pattern]) => pattern.test(cell))?.[1];
  return what === undefined ? undefined : `${cell} is ${what}, and no id; ${repair}`;
}

/** Moodle's number of a student in one task, such as `Participant 1234567`, in many languages. */
const participant =
  /^(partic[ií]p|partecip|teilnehm|deelnem|deltag|osallistuj|uczestni|účastn|résztvev|katılımc|участни|учасни)\D*\d+$/iu;

/** Tells whether a cell has the number that a student has in one task of Moodle. The student has another one in the next task. */
export const isParticipant = (cell: string) => participant.test(cell);

/**
 * Restores an id: removes the `#` of Brightspace, the `@` of Banner, the apostrophe of spreadsheets, the `.0` of data frames, and the domain
 * of a login or an address. An id names a folder, so dashes stand for the signs that no folder's name can have: `CS/2026/17` becomes
 * `CS-2026-17`.
 */
export function idIn(cell: string): string {
  const id = cell
    .normalize("NFKC")
    .replace(/^[#'@]/, "")
    .replace(/^[a-z][\w.-]*\\(?=[a-z])/i, "")
    .replace(/^(\d+)[.,]0{1,2}$/, "$1")
    .replace(/(?<=\w)[\s/\\\u2010-\u2015]+(?=\w)/g, "-");
  const [, mailbox] = /^([^@\s]+)@[^@\s]+\.[^@\s]+$/.exec(id) ?? [];
  return mailbox?.replace(/[^\p{L}\p{M}\p{N}._-]+/gu, "-") ?? id;
}

/** Tells whether two ids name one student. Some systems do not distinguish letter case in the names of folders. */
export function isSameId(one: string, other: string): boolean {
  return one.toLowerCase() === other.toLowerCase();
}
