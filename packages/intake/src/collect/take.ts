/** Selection of the files that are taken from a task's folder. */

import { createHash } from "node:crypto";
import type { Attempt } from "../collection.ts";
import { reasonOf } from "./archive.ts";
import type { Entry } from "./entries.ts";
import { isGiven, isModuleName, isRenamedName, isSourceName, printable, wrongWithPath } from "./file-names.ts";
import { meantFile, renameFiles, type Starter } from "./starter.ts";

/** Limits: bytes of one file, files of one submission, and bytes of all its files. */
const [fileLimit, mostFiles, totalLimit] = [256 * 1024, 64, 1024 * 1024];
/** Limit for the list of files that are left out. */
export const mostNamed = 50;
/** The reason to leave out a file that is no work. */
export const noSource = "is no TypeScript source";
const ofCourse = "is a file of the course";

/** Files taken from a source for one task. */
export type Taken = Awaited<ReturnType<typeof take>>;

/** Takes a folder's TypeScript files and the files that they may import, within the limits, and lists the others. */
export async function take(entries: readonly Entry[], folder: string, starter: Starter) {
  const contents = new Map<string, Buffer>();
  const leftOut: Attempt["leftOut"] = [];
  const lowered = new Set<string>();
  let bytes = 0;
  const within = entries.filter(({ path }) => path.startsWith(folder));
  const below = within.map((entry) => ({ ...entry, path: entry.path.slice(folder.length) }));
  const hasSources = below.some(({ path }) => isSourceName(path));
  const contentOrReason = async (entry: Entry) => {
    const { path, what } = entry;
    if (lowered.has(path.toLowerCase())) return "another file has this name";
    if (what !== undefined) return `is ${what}`;
    if (!(hasSources ? isModuleName(path) : isRenamedName(path) && meantFile(path, starter))) return noSource;
    if (!/(^|\/)src\/$/i.test(folder) && isGiven(path)) return givenAs(entry, starter);
    if (contents.size >= mostFiles) return `comes after ${mostFiles} others`;
    return entry.read(Math.min(fileLimit, totalLimit - bytes)).catch(reasonOf);
  };
  // The task's own files come first, because there is a limit for all of them.
  below.sort((a, b) => Number(starter.has(b.path)) - Number(starter.has(a.path)) || (a.path < b.path ? -1 : 1));
  for (const entry of below) {
    const read = wrongWithPath(entry.path) ?? (await contentOrReason(entry));
    if (typeof read === "string") leftOut.push({ path: printable(entry.path), why: read });
    else {
      contents.set(entry.path, inUtf8(read));
      lowered.add(entry.path.toLowerCase());
      bytes += read.length;
    }
  }
  const reported = leftOut.map(({ path }) => path);
  const problems = [...renameFiles(contents, starter, reported), ...emptyIn(contents, starter)];
  if (leftOut.length > mostNamed)
    problems.push(`${leftOut.length} files were left out, of which ${mostNamed} are named`);
  return { ...summaryOf(contents, starter), leftOut: leftOut.slice(0, mostNamed), problems };
}

async function givenAs({ path, read }: Entry, starter: Starter): Promise<string> {
  const original = starter.get(/^starter\/(.+)$/i.exec(path)?.[1] ?? "");
  const isSame = !original || isSameText(await read(fileLimit).catch(() => Buffer.alloc(0)), original);
  return isSame ? ofCourse : "was changed in the starter's folder, whose files are not graded";
}

/** Tells whether a folder has nothing but what a whole course has: the student has not begun the task. */
export function isUnbegun({ leftOut }: Taken): boolean {
  const isCourse = leftOut.some(({ path }) => /^exercise\.json$/i.test(path));
  return isCourse && leftOut.every(({ why }) => why === ofCourse || why === noSource);
}

/** Describes files as a submission. The order of the files does not matter. */
export function summaryOf(found: ReadonlyMap<string, Buffer>, starter: Starter) {
  const contents = new Map([...found].sort(([a], [b]) => (a < b ? -1 : 1)));
  const hash = createHash("sha256");
  for (const [path, content] of contents) hash.update(`${path}\n${content.length}\n`).update(content);
  return {
    /** Contents by path below the task's `src`. */
    contents,
    hash: hash.digest("hex"),
    files: [...contents].map(([path, { length }]) => ({ path, bytes: length })),
    lacks: [...starter.keys()].filter((path) => !contents.has(path)),
    /** Tells whether the files are the unchanged starter. */
    isStarter: [...contents].every(([path, content]) => isSameText(content, starter.get(path))),
  };
}

/** Compares texts without their byte order marks and line ends, which systems change. */
export function isSameText(content: Buffer, other: Buffer | undefined): boolean {
  const lines = (text: Buffer) => text.toString().replace(/^\ufeff|\r(?=\n)/g, "");
  return other !== undefined && (content.equals(other) || lines(content) === lines(other));
}

/** Reports files of the task without any text: a failed upload leaves them. */
function emptyIn(contents: ReadonlyMap<string, Buffer>, starter: Starter): string[] {
  const empty = [...starter.keys()].filter((path) => contents.get(path)?.toString().trim() === "");
  if (empty.length === 0) return [];
  return [`${empty.join(" and ")} ${empty.length === 1 ? "is" : "are"} empty; ask the student for the work`];
}

/** Converts UTF-16, in which some editors on Windows save, because no compiler reads it. Without a mark, the zeros in plain letters tell it. */
function inUtf8(content: Buffer): Buffer {
  const [first, second] = content;
  const isLittle = (first === 0xff && second === 0xfe) || (first !== 0 && second === 0);
  const isBig = (first === 0xfe && second === 0xff) || (first === 0 && second !== 0 && second !== undefined);
  if (!isLittle && !isBig) return content;
  return Buffer.from(new TextDecoder(isLittle ? "utf-16le" : "utf-16be").decode(content));
}
