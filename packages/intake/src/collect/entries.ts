/** The entries of a folder, an archive or a repository: one form for all of them. */

import { closeSync, constants, fstatSync, lstatSync, openSync, readSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { diskPath, namesOnDisk, readable } from "../read/spelling.ts";
import { forEachFile, type Packed } from "./archive.ts";
import { isArchiveName, isClutter, isWorkName, mayBeArchive, pathOf } from "./file-names.ts";

/** One entry of a folder, an archive or a repository. */
export interface Entry {
  /** The path from the source's top, with `/`, as the source spells it. */
  readonly path: string;
  /** The kind of an entry that is no file, in words: a link, a device, or a module of another repository. */
  readonly what?: string | undefined;
  /** The time of the last change, in milliseconds since 1970, if the source tells that of each file. */
  readonly changed?: number | undefined;
  /** Tells, for a file on this disk, whether `changed` can be the time at which the file was copied here. */
  readonly isCopy?: boolean;
  /** Reads the contents of a file. It throws when they cannot be read, or are more than `limit` bytes. */
  read(limit: number): Promise<Buffer>;
}

/** An opened folder, archive or repository. */
export interface Opened {
  readonly entries: readonly Entry[];
  /** The history of a repository, whose files have no dates. */
  readonly history?: History;
}

/** The knowledge that a repository has beside its last commit. */
export interface History {
  /** Finds the time of the last commit that has changed a folder, or the reason why there is none. */
  lastChange(folder: string): Promise<{ readonly changed?: number; readonly doubt?: string }>;
  /** Lists sentences on places that can hold the work if the entries do not: branches and modules. */
  elsewhere(): Promise<readonly string[]>;
}

/** Limit for the entries of one source. */
export const mostEntries = 5_000;

/** Limits for a submission in an archive: bytes of one file, bytes of all that can be work, unpacked bytes, and names with installed packages. */
const [mostOfFile, mostKept, mostUnpacked, mostNames] = [32 * 2 ** 20, 64 * 2 ** 20, 2 ** 30, 200_000];

/**
 * Opens a submission. Its sources are kept in memory, and nothing is written to disk.
 * @throws Error when the archive cannot be read, or when a name in it could mean a place outside
 */
export async function openArchive(packed: Packed): Promise<Opened> {
  const entries: Entry[] = [];
  let [kept, unpacked, names] = [0, 0, 0];
  await forEachFile(packed, async ({ path: written, changed, bytes, other, open }) => {
    const path = readable(written).replaceAll("\\", "/");
    if (/^\/|^[a-z]:/i.test(path)) throw new Error(`absolute path: ${path}`);
    if (path.split("/").includes("..")) throw new Error(`invalid relative path: ${path}`);
    // All of a compressed tar archive is unpacked on the way to its end.
    if (packed.format !== "zip") unpacked += bytes;
    if (unpacked > mostUnpacked) throw new Error(`holds more than ${mostUnpacked} bytes`);
    if (++names > mostNames) throw new Error(`has more than ${mostNames} files`);
    if (isClutter(path)) return;
    if (entries.length >= mostEntries) throw new Error(`has more than ${mostEntries} files`);
    const mayBeWork = other === undefined && (isWorkName(path) || mayBeArchive(path));
    const isKept = mayBeWork && bytes <= mostOfFile && kept + bytes <= mostKept;
    if (isKept) kept += bytes;
    const contents = isKept && (await open().then(buffer).catch(asValue));
    const read = async (limit: number) => {
      if (contents instanceof Error) throw contents;
      if (!contents || bytes > limit) throw new Error(`has more than ${Math.min(limit, mostOfFile)} bytes`);
      return contents;
    };
    entries.push({ path, what: other, changed: changed?.getTime(), read });
  });
  return { entries };
}

/** Makes a value of a failure to read one entry, so that the other entries are still read. */
const asValue = (error: Error) => error;

/** Tells a folder, an archive and another file apart; links are neither. */
export function kindOf(path: string): "folder" | "archive" | "file" | "neither" {
  const stats = lstatSync(diskPath(path), { throwIfNoEntry: false });
  if (stats?.isDirectory()) return "folder";
  if (!stats?.isFile()) return "neither";
  return isArchiveName(path) ? "archive" : "file";
}

/** Lists the visible names in a folder, sorted. */
export function namesIn(folder: string): string[] {
  return namesOnDisk(folder)
    .filter((name) => !name.startsWith(".") && !isClutter(name))
    .sort();
}

/** Lists a folder. The collector names links, but never follows them. */
export function entriesBelow(dir: string, below = "", entries: Entry[] = []): Entry[] {
  for (const name of namesOnDisk(join(dir, below))) {
    if (entries.length >= mostEntries) throw new Error(`has more than ${mostEntries} files`);
    if (isClutter(name)) continue;
    const path = below === "" ? name : `${below}/${name}`;
    if (kindOf(join(dir, path)) === "folder") entriesBelow(dir, path, entries);
    else entries.push(entryOf({ name: pathOf(path), path: join(dir, path) }));
  }
  return entries;
}

/** A student's file on this disk. */
export interface LooseFile {
  /** The name that the student gave. */
  readonly name: string;
  readonly path: string;
}

/** Milliseconds between creation and last change that prove work on this disk. A copy has a shorter gap. */
const copyMs = 60_000;

/** Makes the entry of a file on this disk. */
export function entryOf({ name, path }: LooseFile): Entry {
  const stats = lstatSync(diskPath(path));
  const entry = { path: readable(name), read: async (limit: number) => readWithout(path, limit) };
  if (!stats.isFile()) return { ...entry, what: stats.isSymbolicLink() ? "a link" : "no file" };
  const age = stats.mtimeMs - (stats.birthtimeMs || stats.ctimeMs);
  return { ...entry, changed: stats.mtimeMs, isCopy: age > -1000 && age < copyMs };
}

/** Reads a file that may have become a link since it was listed. */
function readWithout(file: string, limit: number): Buffer {
  const { O_RDONLY, O_NOFOLLOW = 0, O_NONBLOCK = 0 } = constants;
  const descriptor = openSync(diskPath(file), O_RDONLY | O_NOFOLLOW | O_NONBLOCK);
  try {
    const stats = fstatSync(descriptor);
    if (!stats.isFile()) throw new Error("is no file any more");
    if (stats.size > limit) throw new Error(`has more than ${limit} bytes`);
    const contents = Buffer.alloc(stats.size + 1);
    let length = 0;
    for (let got = -1; got !== 0 && length <= stats.size; length += got)
      got = readSync(descriptor, contents, length, contents.length - length, null);
    if (length > stats.size) throw new Error("has grown while it was read");
    return contents.subarray(0, length);
  } finally {
    closeSync(descriptor);
  }
}
