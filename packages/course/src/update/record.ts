/**
 * The record of the course's file hashes as the learner received them, from which an update tells what the learner has
 * changed. A learner's edition ships with its record.
 */

import { existsSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { homeOf, versionOf } from "@workbook/grading/course";
import { writeAtomic } from "@workbook/launcher";
import { formatJson } from "../json.ts";
import type { Tree } from "./files.ts";

const schema = "workbook.course/1";

export interface CourseRecord {
  readonly files: Tree;
  /** Grading files that aren't handed out, such as hidden requirements, by paths like `exercises/ID/grading/…`. */
  readonly judging: Tree;
  /** The version of the package that the files came from. Editions and clones have none. */
  readonly version?: string | undefined;
  /** When npm installed the package, in milliseconds. Different builds can have the same version. */
  readonly installedAt?: number | undefined;
}

/** The record of the version that was unpacked here, by path from the root. */
export const recordFile = ".workbook/course.json";
/**
 * The record of the version that this folder was last updated to. Unpacking a new archive over the folder replaces
 * `recordFile` but not this file, which is how we detect it. The folder is "settled" when the two are equal.
 */
export const settledFile = ".workbook/course.settled.json";

export function recordText({ files, judging, version, installedAt }: CourseRecord): string {
  const toSortedObject = (tree: Tree) => Object.fromEntries([...tree].sort(([a], [b]) => (a < b ? -1 : 1)));
  const record = { schema, version, installedAt, files: toSortedObject(files), judging: toSortedObject(judging) };
  return formatJson(record, 1);
}

/** Writes the record to each of the files, which are relative to the root. */
export function writeRecord(root: string, record: CourseRecord, files = [recordFile]): void {
  for (const file of files) writeAtomic(join(root, file), recordText(record));
}

/**
 * True unless a new version has been unpacked here. Runs before every command, so it compares bytes instead of parsing.
 */
export function isSettled(root: string): boolean {
  const record = join(root, recordFile);
  const settledPath = join(root, settledFile);
  return !existsSync(record) || (existsSync(settledPath) && readFileSync(record).equals(readFileSync(settledPath)));
}

/** Reads a record; `undefined` if it is missing or corrupt. */
export function readRecord(root: string, file: string): CourseRecord | undefined {
  try {
    return parseRecord(JSON.parse(readFileSync(join(root, file), "utf8")) as StoredRecord);
  } catch {
    return undefined;
  }
}

/** Validated by hand, because every command may read a record and zod is slow to load. */
type StoredRecord = Readonly<Record<"schema" | "files" | "judging" | "version" | "installedAt", unknown>>;

function parseRecord(stored: StoredRecord): CourseRecord | undefined {
  const { files, judging = {}, version, installedAt } = stored;
  if (stored.schema !== schema || !isStringRecord(files) || !isStringRecord(judging)) return undefined;
  return {
    files: new Map(Object.entries(files)),
    judging: new Map(Object.entries(judging)),
    version: typeof version === "string" ? version : undefined,
    installedAt: typeof installedAt === "number" ? installedAt : undefined,
  };
}

function isStringRecord(value: unknown): value is Record<string, string> {
  return typeof value === "object" && value !== null && Object.values(value).every((text) => typeof text === "string");
}

/** The record of the version that the learner has; `undefined` if there is none. */
export function readCurrentRecord(root: string): CourseRecord | undefined {
  return readRecord(root, settledFile) ?? readRecord(root, recordFile);
}

/** True if the learner's folder is in sync with the installed package. */
export function hasInstalledVersion(root: string): boolean {
  const record = readRecord(homeOf(root), recordFile);
  return record?.version === versionOf(root) && record.installedAt === readInstallTime(root);
}

/**
 * When npm installed the package. This distinguishes builds with the same version, such as two editions for a class.
 */
export function readInstallTime(root: string): number {
  return statSync(join(root, "package.json")).ctimeMs;
}
