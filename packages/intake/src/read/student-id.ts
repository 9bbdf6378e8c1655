/** Normalizes student ids, and detects those that a spreadsheet has corrupted beyond repair. */

const months = "jan|feb|m[aä]r|mrz|apr|ma[iy]|jun|jul|aug|sep|o[ck]t|nov|de[cz]";
const corruptions: readonly (readonly [pattern: RegExp, what: string])[] = [
  [/^\d+([.,]\d+)?E\+\d+$|^\d+[.,]\d+E\d+$/i, "a number that a spreadsheet has shortened"],
  [new RegExp(`^\\d{1,2}[-. ]+(${months})[a-z]*\\.?$|^(${months})[a-z]*[-. ]+\\d{1,4}$`, "i"), "a date"],
  [/^(19|20)\d\d-(0\d|1[0-2])-([0-2]\d|3[01])$|^([0-2]?\d|3[01])([./])([0-2]?\d|3[01])\5((19|20)\d\d|\d\d)$/, "a date"],
  [/^\d{1,3}([.,' ]\d{3})+$/, "a number with thousands separators"],
  [/^#+$|^#(ref|n\/a|name|value|num|div\/0|null)[!?]?$/i, "a spreadsheet's error"],
];

export const repairAdvice = "format the column as text, enter the ids again, and save";

/** Describes an id that can't be restored, and how to fix the file. */
export function describeCorruption(cell: string): string | undefined {
  const description = corruptions.find(([pattern]) => pattern.test(cell))?.[1];
  return description === undefined ? undefined : `${cell} is ${description}, not an id; ${repairAdvice}`;
}

/** Moodle's per-assignment identifier, such as `Participant 1234567`, in many languages. */
const participant =
  /^(partic[ií]p|partecip|teilnehm|deelnem|deltag|osallistuj|uczestni|účastn|résztvev|katılımc|участни|учасни)\D*\d+$/iu;

/** Whether a cell is a Moodle participant number, which changes with each assignment. */
export const isParticipant = (cell: string) => participant.test(cell);

/**
 * Removes Brightspace's `#`, Banner's `@`, a spreadsheet's apostrophe, a data frame's `.0`, and the domain of a login
 * or email address. An id names a folder, so separators become dashes: `CS/2026/17` becomes `CS-2026-17`.
 */
export function normalizeId(cell: string): string {
  const id = cell
    .normalize("NFKC")
    .replace(/^[#'@]/, "")
    .replace(/^[a-z][\w.-]*\\(?=[a-z])/i, "")
    .replace(/^(\d+)[.,]0{1,2}$/, "$1")
    .replace(/(?<=\w)[\s/\\\u2010-\u2015]+(?=\w)/g, "-");
  const [, mailbox] = /^([^@\s]+)@[^@\s]+\.[^@\s]+$/.exec(id) ?? [];
  return mailbox?.replace(/[^\p{L}\p{M}\p{N}._-]+/gu, "-") ?? id;
}

/** Compares ids case-insensitively, because some file systems do. */
export function isSameId(left: string, right: string): boolean {
  return left.toLowerCase() === right.toLowerCase();
}
