/**
 * Watches source files by listing their folders again and again, and comparing each listing with the one before.
 *
 * It holds on to paths only, so a folder may be missing, or be replaced by `reset`, `update` or `git checkout`. A
 * watcher that subscribes to each file and folder, as chokidar does, can lose them then. Polling also needs no inotify
 * watches, which an editor may have used up, and works across Docker and WSL mounts.
 */
import { readdirSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { isSourceName } from "@workbook/compiler/target";

export interface SourceChange {
  readonly kind: "add" | "change" | "unlink";
  /** The absolute path. */
  readonly file: string;
}

export interface SourceWatcher {
  close(): void;
}

/** By file, a text that changes whenever the file is written or replaced. */
type Listing = ReadonlyMap<string, string>;

/** Reports every change to these source files, or to those below these folders, from the moment of the call. */
export function watchSources(
  paths: readonly string[],
  onChange: (changes: readonly SourceChange[]) => void,
  intervalMs = 100,
): SourceWatcher {
  const list = (): Listing => new Map([...new Set(paths)].flatMap((path) => [...stampFile(path), ...listFolder(path)]));
  let listing = list();

  const timer = setInterval(() => {
    const before = listing;
    listing = list();

    const changes = compareListings(before, listing);
    if (changes.length > 0) onChange(changes);
  }, intervalMs);
  return { close: () => clearInterval(timer) };
}

/** The source files below a folder, which may be deleted even while it's being listed. */
export function listWatchedFiles(folder: string): string[] {
  return listFolder(folder).map(([file]) => file);
}

function listFolder(folder: string): [file: string, stamp: string][] {
  const entries = unlessGone(() => readdirSync(folder, { withFileTypes: true })) ?? [];
  return entries.flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.name.startsWith(".") || entry.name === "node_modules") return [];
    return entry.isDirectory() ? listFolder(path) : stampFile(path);
  });
}

function stampFile(path: string): [file: string, stamp: string][] {
  const stats = isSourceName(basename(path)) ? unlessGone(() => statSync(path)) : undefined;
  return stats?.isFile() ? [[path, `${stats.ino} ${stats.size} ${stats.mtimeMs} ${stats.ctimeMs}`]] : [];
}

/** Whatever can't be read counts as deleted until it's back. */
function unlessGone<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

function compareListings(before: Listing, after: Listing): SourceChange[] {
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((file): SourceChange[] => {
    if (!before.has(file)) return [{ kind: "add", file }];
    if (!after.has(file)) return [{ kind: "unlink", file }];
    return before.get(file) === after.get(file) ? [] : [{ kind: "change", file }];
  });
}
