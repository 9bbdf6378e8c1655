/**
 * A copy of the starter from which the learner began each exercise, and how the starter has changed since: by an
 * update, or by their own edit.
 */
import { isUtf8 } from "node:buffer";
import { existsSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { findTestHome } from "@workbook/compiler/internal/test-home";
import { homeOf, npmRun, readExercise, shortName } from "@workbook/grading/course";
import { contentHash, writeAtomic } from "@workbook/launcher";
import { type Files, listCourseFiles, listHashes, type Tree } from "./files.ts";
import { isClone } from "./git.ts";
import { listReceivedStarters } from "./received-starters.ts";
import { readCurrentRecord } from "./record.ts";

/** Texts by path below `starter/`. A file that isn't UTF-8 has a line with its hash instead. */
type Starter = Readonly<Record<string, string>>;

const binaryNote = /^Binary file ([0-9a-f]{40})\n$/;

interface OriginalStarter {
  readonly files: Starter;
  /** The hash of the last new starter that the learner was told about. */
  readonly announced?: string;
}

export function originalsFolder(root: string): string {
  return join(findTestHome(root) ?? homeOf(root), ".workbook", "original-starters");
}

export function originalFile(root: string, id: string): string {
  return join(originalsFolder(root), `${id}.json`);
}

export function formatOriginal(original: OriginalStarter): string {
  return `${JSON.stringify({ schema: "workbook.starter/1", ...original })}\n`;
}

export function saveOriginal(root: string, id: string, original: OriginalStarter): void {
  writeAtomic(originalFile(root, id), formatOriginal(original));
}

/** The exercise's current starter. */
export function readStarter(root: string, id: string): Starter {
  const toText = (contents: Buffer) =>
    isUtf8(contents) ? contents.toString("utf8").replaceAll("\r\n", "\n") : `Binary file ${contentHash(contents)}\n`;
  return Object.fromEntries([...listStarterFiles(root, id)].map(([path, read]) => [path, toText(read())]));
}

export function listStarterFiles(root: string, id: string): Files {
  const folder = join(root, "exercises", id, "starter");
  return existsSync(folder) ? listCourseFiles(folder) : new Map();
}

/** Without a readable copy, the current starter counts as the original. */
export function readOriginal(root: string, id: string): OriginalStarter {
  try {
    const original = JSON.parse(readFileSync(originalFile(root, id), "utf8")) as OriginalStarter;
    if (Object.values(original.files).every((text) => typeof text === "string")) return original;
  } catch {
    // The copy is missing or corrupt.
  }
  return { files: readStarter(root, id) };
}

/** A file in `starter/` that the learner has changed, added or deleted. */
export interface StarterEdit {
  readonly path: string;
  /** The hash of the course's file; `undefined` if the learner added it. */
  readonly receivedHash: string | undefined;
}

/** The files of the starter that match no version that the learner has received. */
export function findStarterEdits(root: string, id: string): StarterEdit[] {
  if (findTestHome(root) !== undefined) return [];
  const versions = [...listReceivedStarters(root, id), ...inferReceivedStarter(root, id)];
  const [received] = versions;
  if (received === undefined) return [];

  const current = listStarterFiles(root, id);
  const isEdited = (path: string) => {
    const read = current.get(path);
    const hashes: (string | undefined)[] = read ? listHashes(read()) : [undefined];
    return versions.every((version) => !hashes.includes(version.get(path)));
  };

  // Editors leave swap files and backups next to a file that was only opened.
  const paths = new Set([...received.keys(), ...[...current.keys()].filter((path) => path.endsWith(".ts"))]);
  return [...paths].filter(isEdited).map((path) => ({ path, receivedHash: received.get(path) }));
}

/**
 * Guesses which starter the learner received, in a download of the repository that has neither Git history nor a record
 * of file hashes. It uses our saved copy of the starter, unless a new version may have been unpacked since, which the
 * date of `exercise.json` reveals. It skips exercises that aren't marked `strict`, as all of the course's are, because
 * the user may be their author.
 */
function inferReceivedStarter(root: string, id: string): Tree[] {
  const file = originalFile(root, id);
  if (isClone(root) || !existsSync(file) || readCurrentRecord(homeOf(root)) !== undefined) return [];

  const { files, announced } = readOriginal(root, id);
  const unpackedAt = statSync(join(root, "exercises", id, "exercise.json")).ctimeMs;
  const mayBeOutdated = announced !== undefined || unpackedAt >= statSync(file).mtimeMs;
  return mayBeOutdated || !readExercise(root, id).strict ? [] : [hashTexts(files)];
}

/** Says that the learner has edited the starter, and how to repair that; `undefined` if they haven't. */
export function describeStarterEdits(root: string, id: string): string | undefined {
  const [edit, ...others] = findStarterEdits(root, id);
  if (edit === undefined) return undefined;

  const files = others.length === 0 ? `starter/${edit.path}` : `${others.length + 1} files in starter/`;
  return [
    `You edited ${files}, but only src/ is graded.`,
    `Your code belongs in exercises/${id}/src/.`,
    `To move it there and restore the starter: ${npmRun(root, "reset")} -- ${shortName(root, id)} --starter`,
  ].join("\n");
}

/**
 * Says that the starter has changed: every time if the learner has edited it, and otherwise once for each new starter.
 */
export function announceStarterChange(root: string, id: string): string | undefined {
  return describeStarterEdits(root, id) ?? announceNewStarter(root, id);
}

function announceNewStarter(root: string, id: string): string | undefined {
  const { files, announced } = readOriginal(root, id);
  const currentHash = hashStarter(readStarter(root, id));
  if (currentHash === hashStarter(files) || currentHash === announced) return undefined;

  try {
    saveOriginal(root, id, { files, announced: currentHash });
  } catch {
    // In a read-only folder, repeating the message is better than failing the grade.
  }

  const name = shortName(root, id);
  return [
    `The starter of ${name} has changed since you began. Your code is as you left it.`,
    `To see what's new: ${npmRun(root, "diff")} -- ${name} --starter-changes`,
  ].join("\n");
}

function hashTexts(files: Starter): Tree {
  const hashText = (text: string) => binaryNote.exec(text)?.[1] ?? contentHash(Buffer.from(text));
  return new Map(Object.entries(files).map(([path, text]) => [path, hashText(text)]));
}

function hashStarter(files: Starter): string {
  return contentHash(Buffer.from(JSON.stringify(files, Object.keys(files).sort())));
}
