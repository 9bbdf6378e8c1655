/**
 * Merges the backups that an update has left into the files that replaced them: a three-way merge of lines, whose base
 * comes from Git's history.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";
import { contentHash } from "@workbook/launcher";
import type { Tree } from "./files.ts";
import { findUpstream, isClone, readBlob, tryGit } from "./git.ts";
import { settledFile } from "./record.ts";

export interface Backup {
  /** The file that was replaced. */
  readonly path: string;
  readonly backupPath: string;
}

/** Lists the last update's backups of these files. The update staged its record just before it renamed them. */
export function listNewBackups(root: string, files: Tree): Backup[] {
  const updatedAt = statSync(join(root, settledFile)).mtimeMs;
  const folders = new Set([...files.keys()].map((path) => posix.dirname(path)));
  const backups = [...folders].flatMap((folder) =>
    listFileNames(join(root, folder)).flatMap((name) => {
      const [, stem, number = "1", extension = ""] = /^(.*)\.mine(?:-(\d+))?(\.md)?$/.exec(name) ?? [];
      if (stem === undefined) return [];
      return { path: posix.join(folder, stem + extension), backupPath: posix.join(folder, name), number };
    }),
  );

  const newBackups = backups
    .filter(({ backupPath }) => statSync(join(root, backupPath)).ctimeMs >= updatedAt)
    .sort((left, right) => Number(left.number) - Number(right.number));
  return [...new Map(newBackups.map(({ path, backupPath }) => [path, { path, backupPath }])).values()];
}

function listFileNames(folder: string): string[] {
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return [];
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => (entry.isFile() ? entry.name : []));
}

export interface MergedFile {
  readonly text: string;
  /** True if the instructor had committed all of their changes. */
  readonly wasCommitted: boolean;
}

export class BackupMerger {
  private readonly root: string;
  private readonly ownIds: readonly string[];
  private readonly courseCommits = new Map<string, string | undefined>();

  constructor(root: string, ownIds: readonly string[]) {
    this.root = root;
    this.ownIds = ownIds;
  }

  /**
   * @param newHash the hash of the file in the new version; `undefined` if that has none
   * @returns nothing if the changes conflict, or can't be told apart
   */
  merge({ path, backupPath }: Backup, newHash: string | undefined): MergedFile | undefined {
    const { root } = this;
    if (newHash === undefined || !statSync(join(root, path), { throwIfNoEntry: false })?.isFile()) return undefined;

    const backup = readFileSync(join(root, backupPath));
    const current = readFileSync(join(root, path));
    if (backup.includes(0) || current.includes(0)) return undefined;

    const origin = this.findOrigin(path, newHash);
    const theirs = toText(current);
    const ours = withTablesOf(theirs, toText(backup));
    const wasCommitted = origin !== undefined && this.findHash(origin.commit, path) === contentHash(backup);
    if (ours === theirs) return { text: theirs, wasCommitted };

    const base = origin?.hash === undefined ? undefined : readBlob(root, origin.hash);
    const text = base && mergeLines({ ours, base: withTablesOf(theirs, toText(base)), theirs });
    return text === undefined ? undefined : { text, wasCommitted };
  }

  /** The last commit that this clone had checked out with another version of the course's file, and that version. */
  private findOrigin(path: string, newHash: string) {
    if (!isClone(this.root)) return undefined;

    for (const commit of new Set(["HEAD", ...this.listCommits("rev-list", "--walk-reflogs", "HEAD")])) {
      const courseCommit = this.findCourseCommit(commit);
      if (courseCommit === undefined) return undefined;

      const hash = this.findHash(courseCommit, path);
      if (hash !== newHash) return { commit, hash };
    }
    return undefined;
  }

  /** The newest commit of the course in a commit's history. If upstream is the instructor's fork, it has theirs too. */
  private findCourseCommit(commit: string): string | undefined {
    if (this.courseCommits.has(commit)) return this.courseCommits.get(commit);

    const [shared] = this.listCommits("merge-base", commit, findUpstream(this.root) ?? commit);
    const localCommits = this.listCommits("log", "--walk-reflogs", "--grep-reflog=^commit", "--format=%H");
    const isCourses = (candidate: string) =>
      !localCommits.includes(candidate) && !this.ownIds.some((id) => this.findHash(candidate, `exercises/${id}`));
    const found = shared && this.listCommits("rev-list", "--first-parent", shared).find(isCourses);

    this.courseCommits.set(commit, found);
    return found;
  }

  private findHash(commit: string, path: string): string | undefined {
    return tryGit(this.root, "rev-parse", "--verify", "--quiet", `${commit}:${path}`)?.trim();
  }

  private listCommits(...args: string[]): string[] {
    return tryGit(this.root, ...args)?.match(/\w+/g) ?? [];
  }
}

function toText(contents: Buffer): string {
  return contents.toString("utf8").replaceAll("\r\n", "\n");
}

const generatedTable = /^<!-- table: (\S+) -->$.*?^<!-- \/table -->$/gms;

/** Generated tables are written again after the merge, so they mustn't conflict in it. */
function withTablesOf(source: string, text: string): string {
  const tables = new Map([...source.matchAll(generatedTable)].map(([table, name]) => [name, table]));
  return text.replace(generatedTable, (_, name) => tables.get(name) ?? `<!-- table: ${name} -->\n<!-- /table -->`);
}

/** Returns nothing for a conflict. */
function mergeLines(versions: Readonly<Record<"ours" | "base" | "theirs", string>>): string | undefined {
  const folder = mkdtempSync(join(tmpdir(), "workbook-merge-"));
  try {
    for (const [name, text] of Object.entries(versions)) writeFileSync(join(folder, name), text);
    return tryGit(folder, "merge-file", "--stdout", "ours", "base", "theirs");
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
