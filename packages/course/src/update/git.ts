/** Read-only git queries. */
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Tree } from "./files.ts";

export const maxGitOutput = 2 ** 30;

/** True if the folder is a git repository. */
export function isClone(root: string): boolean {
  return existsSync(join(root, ".git"));
}

/** The commit of the upstream branch as of the last fetch, if there is one. */
export function findUpstream(root: string): string | undefined {
  const names = ["@{upstream}", "refs/remotes/origin/HEAD", "refs/remotes/origin/main", "refs/remotes/origin/master"];
  return names.map((name) => tryGit(root, "rev-parse", "--verify", "--quiet", name)?.trim()).find(Boolean);
}

/**
 * The tree of the merge base with upstream. Files that the learner has committed are left out: if upstream is the
 * learner's fork, those commits look like the course's.
 */
export function readUpstreamTree(root: string): Tree {
  const origin = findUpstream(root);
  const base = (origin && tryGit(root, "merge-base", "HEAD", origin)?.trim()) || "HEAD";
  const tree = readTree(root, base);
  for (const path of listLocallyCommitted(root)) tree.delete(path);
  return tree;
}

/** The hashes of a commit's files, or of those in some folders. */
export function readTree(root: string, commit: string, ...folders: string[]): Map<string, string> {
  const output = tryGit(root, "ls-tree", "-r", "-z", commit, "--", ...folders) ?? "";
  const lines = output.split("\0").filter((line) => line.includes(" blob "));
  return new Map(lines.map((line) => [line.slice(line.indexOf("\t") + 1), line.split(/[ \t]/)[2]!]));
}

/** The files touched by commits that were made in this clone, according to the reflog. */
export function listLocallyCommitted(root: string, ...folders: string[]): string[] {
  const localCommits = ["--walk-reflogs", "--grep-reflog=^commit"];
  const log = tryGit(root, "log", ...localCommits, "--format=", "--name-only", "-z", "--", ...folders);
  return log?.match(/[^\0]+/g) ?? [];
}

/**
 * Each version of a starter's file in a clone's history, as its hash and its path in `src/`:
 * `HASH exercises/ID/src/FILE`.
 */
export function listPastStarters(root: string): ReadonlySet<string> {
  const options = ["--raw", "--no-abbrev", "--no-renames", "--format="];
  const log = (isClone(root) && tryGit(root, "log", ...options, "--", "exercises/*/starter/*")) || "";
  const changes = [...log.matchAll(/(\w+) \w\t(exercises\/[^/]+)\/starter\/(.+)/g)];
  return new Set(changes.map(([, hash, exercise, path]) => `${hash} ${exercise}/src/${path}`));
}

/** The bytes of a file in the repository; `undefined` if there is none with this hash. */
export function readBlob(root: string, hash: string): Buffer | undefined {
  return runGit(root, ["cat-file", "blob", hash]);
}

/** The output of a git command; `undefined` if it fails. */
export function tryGit(root: string, ...args: string[]): string | undefined {
  return runGit(root, args)?.toString("utf8");
}

function runGit(root: string, args: readonly string[]): Buffer | undefined {
  try {
    return execFileSync("git", args, { cwd: root, maxBuffer: maxGitOutput, stdio: ["ignore", "pipe", "ignore"] });
  } catch {
    return undefined;
  }
}
