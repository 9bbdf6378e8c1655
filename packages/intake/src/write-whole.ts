/** Files of a class that are there whole or not at all, whatever ends the process or fills the disk. */

import {
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join, posix } from "node:path";
import { replaceFile } from "@workbook/launcher";

/** By the system's name for the fault: the fault, and the way out. */
const faults: Readonly<Record<string, string>> = {
  ENOSPC: "the disk is full; free some space",
  EDQUOT: "your share of the disk is used up; free some space",
  EROFS: "the disk is read-only; use a folder that can be written to",
  EACCES: "you may not write there; use a folder that is yours, or change its permissions",
  EPERM: "you may not write there; use a folder that is yours, or change its permissions",
};

/**
 * Writes a file beside its place, then puts it there. It makes the folders that are missing.
 * @throws Error with a sentence when it cannot be written; an earlier file is then as it was
 */
export function writeWhole(file: string, contents: string | Buffer): void {
  try {
    mkdirSync(dirname(file), { recursive: true });
    replaceFile(file, contents);
  } catch (error) {
    throw unwritten(dirname(file), error as NodeJS.ErrnoException);
  }
}

/** Writes data as JSON, as `writeWhole` does. */
export function writeData(file: string, data: unknown): void {
  writeWhole(file, `${JSON.stringify(data, null, 1)}\n`);
}

/**
 * Replaces a folder's files, so that a reader never finds a part of them. No portable call swaps two folders, so the old one is renamed
 * first. If the process dies between the two renames, the old files stay in `.old-NAME` until a later call succeeds.
 * @throws Error with a sentence when they cannot be written; the old files are then as they were
 */
export function writeFolder(place: string, files: Iterable<readonly [path: string, contents: string | Buffer]>): void {
  const old = join(dirname(place), `.old-${basename(place)}`);
  let beside = "";
  try {
    mkdirSync(dirname(place), { recursive: true });
    beside = mkdtempSync(join(dirname(place), ".new-"));
    for (const [path, contents] of files) {
      mkdirSync(dirname(join(beside, path)), { recursive: true });
      writeFileSync(join(beside, path), contents);
    }
    if (existsSync(place)) {
      rmSync(old, { recursive: true, force: true });
      renameSync(place, old);
    }
    renameSync(beside, place);
  } catch (error) {
    if (!existsSync(place) && existsSync(old)) renameSync(old, place);
    if (beside !== "") rmSync(beside, { recursive: true, force: true });
    throw unwritten(dirname(place), error as NodeJS.ErrnoException);
  }
  rmSync(old, { recursive: true, force: true });
}

/** An error that says why nothing can be written in a folder, and what to do. An error of another kind stays as it is. */
export function unwritten(folder: string, error: NodeJS.ErrnoException): Error {
  const { code, message } = error;
  if (code === undefined) return error;
  const fault = faults[code];
  const reason = fault === undefined ? message : `${fault}, then start the command again`;
  return new Error(`${folder} cannot be written to: ${reason}`);
}

/** Lists the names in a folder, sorted; none if there is no such folder. */
export function namesAt(folder: string): string[] {
  return existsSync(folder) ? readdirSync(folder).sort() : [];
}

/**
 * Lists regular files, with `/`, sorted; links are no files.
 * @param part only this file, or those in this folder; none if there is no such path
 */
export function filesBelow(dir: string, part = ""): string[] {
  const stats = (part === "" ? statSync : lstatSync)(join(dir, part), { throwIfNoEntry: false });
  if (!stats?.isDirectory()) return stats?.isFile() ? [part] : [];
  return namesAt(join(dir, part)).flatMap((name) => filesBelow(dir, posix.join(part, name)));
}

/** Reads all files below a folder, by path; none if there is no such folder. */
export function contentsOf(folder: string): Map<string, Buffer> {
  return new Map(filesBelow(folder).map((path) => [path, readFileSync(join(folder, path))]));
}
