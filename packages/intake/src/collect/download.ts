/**
 * Platforms' downloads, unpacked into folders that are there only while the class is collected. Files that can be work keep their contents, and
 * of the others, there are the names.
 */

import { createWriteStream, mkdirSync, mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { pipeline } from "node:stream/promises";
import type { Collection } from "../collection.ts";
import { diskPath, readable } from "../read/spelling.ts";
import { unwritten } from "../write-whole.ts";
import { forEachFile, formatOf, type PackedFile, reasonOf } from "./archive.ts";
import { isClutter, isWorkName, mayBeArchive, printable } from "./file-names.ts";
import { listName } from "./platforms.ts";

/** An unpacked download with the files that could not be written, or the reason why the archive cannot be read. */
type Download = { readonly path: string; readonly unread: Collection["strangers"] } | { readonly why: string };

const single = "is a single file; put it into a folder, and give the folder";
const neither = "is neither a folder nor an archive; download it again";
const unreadable = "which this command cannot read; unpack it, and give the folder";
const prefix = ".download-";
/** Limit for one file. No platform accepts larger ones by default. */
const mostBytes = 2 ** 30;

/** Unpacks downloads beside the class's files, because a folder for temporary files often lies in memory. */
export class Unpacked {
  readonly #dir: string;
  readonly #zone: string;
  #top: string | undefined;
  #count = 0;
  /** Paths of archives by those of their folders. */
  readonly #archives = new Map<string, string>();

  /** @param zone the time zone of times that name none */
  constructor(dir: string, zone: string) {
    this.#dir = resolve(dir);
    this.#zone = zone;
    // A command that was killed has left its folders.
    for (const name of readdirSync(dir)) if (name.startsWith(prefix)) this.discard(join(dir, name));
  }

  /**
   * Unpacks an archive. Paths in later ones come after those in earlier ones, because of equal attempts, the last by name counts.
   * @throws Error when the disk takes no file
   */
  async open(archive: string): Promise<Download> {
    const format = formatOf(archive);
    if (format === undefined) return { why: isWorkName(archive) ? single : neither };
    if (typeof format === "object") return { why: `is ${format.unreadable}, ${unreadable}` };
    this.#top ??= mkdtempSync(join(this.#dir, prefix));
    const path = join(this.#top, String(++this.#count));
    mkdirSync(path);
    this.#archives.set(path, this.shown(readable(archive)));
    const unread: Collection["strangers"] = [];
    let stopped: Error | undefined;
    try {
      await forEachFile({ archive, format, zone: this.#zone }, async (file) => {
        const why = await unpack(file, path).catch((error: Error) => Promise.reject((stopped = error)));
        if (why !== undefined) unread.push({ source: printable(readable(file.path)), why });
      });
      return { path, unread };
    } catch (error) {
      if (stopped) throw stopped;
      return { why: reasonOf(error as Error) };
    }
  }

  /** Removes one download, or all of them. */
  discard(path = this.#top): void {
    if (path === undefined) return;
    rmSync(path, { recursive: true, force: true });
    this.#archives.delete(path);
  }

  /** Replaces the folders in all texts of some data by the archives, which the instructor knows. */
  shown<Data>(data: Data): Data {
    return withPaths(data, [...this.#archives]);
  }

  /** Replaces the archives in all texts of some data by their folders. An archive can lie in another one. */
  unshown<Data>(data: Data): Data {
    const longestFirst = [...this.#archives].sort(([, a], [, b]) => b.length - a.length);
    const pairs = longestFirst.map(([path, archive]) => [archive, path] as const);
    return withPaths(data, pairs);
  }
}

function withPaths<Data>(data: Data, pairs: readonly (readonly [path: string, other: string])[]): Data {
  const inJson = (text: string) => JSON.stringify(`${text}/`).slice(1, -1);
  const replaced = pairs.reduce(
    (json, [path, other]) => json.replaceAll(inJson(path), () => inJson(other)),
    JSON.stringify(data),
  );
  return pairs.length === 0 ? data : (JSON.parse(replaced) as Data);
}

/**
 * Writes a file below a folder.
 * @returns the reason if this one cannot be written, though others can
 * @throws Error when the disk takes no file
 */
async function unpack({ path, changed, bytes, other, open }: PackedFile, into: string): Promise<string | undefined> {
  const parts = path.split("/");
  // Repositories keep their history, which tells when work was handed in.
  if (path === "" || parts.some((part) => part !== ".git" && isClutter(part))) return undefined;
  if (other !== undefined) return `is ${other}`;
  if (path.startsWith("/") || path.includes("\0") || parts.includes("..")) return "its name leads elsewhere";
  if (bytes > mostBytes) return `has more than ${mostBytes} bytes`;
  const name = basename(path);
  const isWork = isWorkName(name) || mayBeArchive(name) || name === listName;
  const [file, place] = [join(into, path), diskPath(join(into, path))];
  try {
    mkdirSync(diskPath(dirname(file)), { recursive: true });
    if (isWork || parts.some((part) => part.endsWith(".git"))) await pipeline(await open(), createWriteStream(place));
    else writeFileSync(place, "");
    if (changed) utimesSync(place, changed, changed);
    return undefined;
  } catch (error) {
    const { code = "", message } = error as NodeJS.ErrnoException;
    if (["ENOSPC", "EDQUOT", "EROFS", "EACCES"].includes(code)) throw unwritten(dirname(file), error as Error);
    return code === "ENAMETOOLONG" ? "its name is too long" : message;
  }
}
