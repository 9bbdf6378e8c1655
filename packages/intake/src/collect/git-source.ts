/** A repository on this disk as a source. Git reads its last commit, checks out nothing, and runs nothing from it. */

import { execFile } from "node:child_process";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { unique } from "../lists.ts";
import { type Entry, mostEntries, type Opened } from "./entries.ts";
import { isClutter } from "./file-names.ts";

/** Settings with which Git runs no program of the repository's. */
const harmless = ["core.hooksPath=/dev/null", "core.fsmonitor=false", "protocol.allow=never", "core.pager=cat"];
const safe = { GIT_CONFIG_NOSYSTEM: "1", GIT_TERMINAL_PROMPT: "0", GIT_NO_LAZY_FETCH: "1" };

let home: string | undefined;

/** A home folder that lets Git read repositories of other users. Before version 2.38, Git takes this setting from a user's file alone. */
function homeOfGit(): string {
  if (home !== undefined && existsSync(home)) return home;
  const folder = mkdtempSync(join(tmpdir(), "workbook-git-"));
  writeFileSync(join(folder, ".gitconfig"), "[safe]\n\tdirectory = *\n");
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
  home = folder;
  return folder;
}

async function git(dir: string, words: readonly string[], maxBuffer = 32 * 2 ** 20): Promise<Buffer> {
  const env = { PATH: process.env["PATH"], HOME: homeOfGit(), ...safe };
  const all = [...harmless.flatMap((setting) => ["-c", setting]), "-C", dir, ...words];
  const { stdout } = await promisify(execFile)("git", all, { env, encoding: "buffer", maxBuffer }).catch((error) => {
    if (error.code === "ENOENT") throw new Error("is a repository, but Git is not installed; install git");
    throw new Error(error.stderr?.toString().trim().split("\n").at(-1) || error.message);
  });
  return stdout;
}

const ask = async (dir: string, ...words: string[]) => (await git(dir, words)).toString().trim();

/** Tells whether a folder is a repository, with a folder to work in or without. */
export function isRepository(dir: string): boolean {
  return existsSync(join(dir, ".git")) || (existsSync(join(dir, "HEAD")) && existsSync(join(dir, "objects")));
}

/**
 * Lists the files in the last commit of the current branch.
 * @throws Error when there is no commit, or Git cannot read it
 */
export async function openRepository(dir: string): Promise<Opened> {
  const commit = await ask(dir, "rev-parse", "--verify", "HEAD^{commit}");
  const lines = (await ask(dir, "ls-tree", "-r", "-l", "-z", "--full-tree", commit)).split("\0").filter(Boolean);
  const entries = lines.map((line) => entryOf(dir, line)).filter(({ path }) => !isClutter(path));
  if (entries.length > mostEntries) throw new Error(`has more than ${mostEntries} files`);
  const lastChange = (folder: string) => lastTouched(dir, commit, folder);
  return { entries, history: { lastChange, elsewhere: () => elsewhereIn(dir, commit, entries) } };
}

const module = "another repository";
const kindsByMode: Readonly<Record<string, string>> = { 120000: "a link", 160000: module };

/** A line of `ls-tree -l`: mode, type, hash, size, a tab, the path. */
function entryOf(dir: string, line: string): Entry {
  const tab = line.indexOf("\t");
  const [mode = "", , hash = "", size] = line.slice(0, tab).split(/ +/);
  const read = async (limit: number) => {
    if (Number(size) > limit) throw new Error(`has more than ${limit} bytes`);
    return git(dir, ["cat-file", "blob", hash], limit + 1);
  };
  return { path: line.slice(tab + 1), what: kindsByMode[mode], read };
}

/** Names the modules, which Git keeps in repositories of their own, and the branches with further commits. */
async function elsewhereIn(dir: string, commit: string, entries: readonly Entry[]): Promise<string[]> {
  const modules = entries.filter(({ what }) => what === module).map(({ path }) => path);
  const refs = ["--format=%(refname:short)", "refs/heads", "refs/remotes"];
  const listed = await ask(dir, "for-each-ref", `--no-merged=${commit}`, ...refs);
  const branches = unique(listed.replace(/^origin\//gm, "").split("\n")).filter(Boolean);
  return [
    ...modules.map((path) => `${path} is ${module}; put a clone of it into the student's folder, and collect again`),
    ...branches.map((name) => `the branch ${name} has other commits; if they count, check it out, and collect again`),
  ];
}

/** Finds the last change of a folder. A commit for another task makes this one's work no younger. */
async function lastTouched(dir: string, commit: string, folder: string) {
  const touched = await ask(dir, "rev-list", "-1", "--timestamp", commit, "--", `:(top,literal)${folder}`);
  const [, seconds, hash] = /^(\d+) (\w+)/.exec(touched) ?? [];
  if (hash === undefined) return { doubt: "no commit tells" };
  if (await isCutOff(dir, hash)) return { doubt: "the clone is shallow; clone the whole history" };
  return { changed: Number(seconds) * 1000 };
}

/** Tells whether a commit has parents that a shallow clone does not have: all files seem to come from such a commit. */
async function isCutOff(dir: string, hash: string): Promise<boolean> {
  const [header = ""] = (await ask(dir, "cat-file", "commit", hash)).split("\n\n");
  return /^parent /m.test(header) && (await ask(dir, "rev-list", "-1", "--parents", hash)) === hash;
}
