/** Numbered paths for backups and archives, so that nothing is ever overwritten. */
import { existsSync, readdirSync } from "node:fs";
import { basename, dirname } from "node:path";

/**
 * The path with the next number: `src.backup-1`, or `work-2.zip`. Gaps aren't filled, so the highest number is always
 * the newest.
 */
export function nextNumberedPath(stem: string, extension = ""): string {
  let number = (listUsedNumbers(stem, extension).at(-1) ?? 0) + 1;
  // On a case-insensitive file system, the name may be taken under another spelling.
  while (existsSync(`${stem}-${number}${extension}`)) number++;
  return `${stem}-${number}${extension}`;
}

/** The numbers in use, ascending. A suffix of more than three digits is a year or a date that the user typed. */
export function listUsedNumbers(stem: string, extension: string): number[] {
  const prefix = `${basename(stem)}-`;
  const names = existsSync(dirname(stem)) ? readdirSync(dirname(stem)) : [];
  return names
    .filter((name) => name.startsWith(prefix) && name.endsWith(extension))
    .map((name) => name.slice(prefix.length, name.length - extension.length))
    .filter((digits) => /^[1-9]\d{0,2}$/.test(digits))
    .map(Number)
    .sort((a, b) => a - b);
}
