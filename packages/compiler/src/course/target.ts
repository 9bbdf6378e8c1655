/** Grading targets, the course's folder layout, and the source files in it. */
import { existsSync, readdirSync, readFileSync, type Stats, statSync } from "node:fs";
import { dirname, extname, join, relative, resolve, sep } from "node:path";
import { decodeSource } from "../bundle/sources.ts";
import { isSystemFile } from "./file-names.ts";
import { findTestHome } from "./test-home.ts";

export { importCandidates } from "../bundle/module-resolution.ts";
export { decodeSource };

/**
 * What is graded: a learner's submission, or one of the course's own implementations, against the same requirements.
 */
export type Target = {
  readonly kind: "submission" | "starter" | "solution" | "mutant" | "variant";
  /** The name of the mutant or variant: its file's name without `.ts`. */
  readonly name?: string | undefined;
  /** The absolute folder of a submission that isn't in the exercise's `src`. */
  readonly dir?: string | undefined;
};

/**
 * Finds the root of the course that contains a file or folder.
 * @throws Error when there is none
 */
export function findRoot(from: string): string {
  for (let folder = resolve(from); ; folder = dirname(folder)) {
    if (isRoot(folder)) return folder;
    if (dirname(folder) === folder)
      throw new Error(`${resolve(from)} is not inside the workbook; run this in the folder that you cloned`);
  }
}

/** The course's path inside the folder of a learner who installed it as a package. */
const installedPath = join(sep, "node_modules", "distributed-transactions-workbook");

/**
 * The folder with a learner's own files: `exercises/ID/src`, tests and progress. For a clone, this is the root. An
 * installed course is in this folder's `node_modules`.
 */
export function homeOf(root: string): string {
  return isPackage(root) ? root.slice(0, -installedPath.length) : root;
}

/** True if this course is an installed package. */
export function isPackage(root: string): boolean {
  return root.endsWith(installedPath);
}

/** The folder of a learner's code for an exercise. */
export function workFolder(root: string, exerciseId: string): string {
  return join(findTestHome(root) ?? homeOf(root), "exercises", exerciseId, "src");
}

/** Reads the course's version from its `package.json`. */
export function versionOf(root: string): string {
  return (JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { version: string }).version;
}

function isRoot(folder: string): boolean {
  const file = join(folder, "package.json");
  if (!existsSync(file) || !isFolder(join(folder, "exercises"))) return false;
  return Array.isArray((JSON.parse(readFileSync(file, "utf8")) as { workspaces?: unknown }).workspaces);
}

/**
 * The folder of an exercise.
 * @throws Error when there is no such exercise, listing the ones that exist
 */
export function exerciseFolder(root: string, exerciseId: string): string {
  const exercises = join(root, "exercises");
  const ids = isFolder(exercises) ? readdirSync(exercises).filter((id) => isFolder(join(exercises, id))) : [];
  if (!ids.includes(exerciseId))
    throw new Error(`there is no exercise ${JSON.stringify(exerciseId)}; there are ${formatList(ids)}`);
  return join(exercises, exerciseId);
}

/** The folder of an exercise's solution, which a handout does not have. */
export function solutionFolder(root: string, exerciseId: string): string {
  return join(root, "solutions", exerciseId);
}

/** True if there is a folder at this path. */
export function isFolder(path: string): boolean {
  return tryStat(path)?.isDirectory() ?? false;
}

/** True if there is a file at this path. */
export function isFile(path: string): boolean {
  return tryStat(path)?.isFile() ?? false;
}

function tryStat(path: string): Stats | undefined {
  // On its own, statSync throws for a path that goes through a file, such as `util.ts/index.ts`.
  return existsSync(path) ? statSync(path, { throwIfNoEntry: false }) : undefined;
}

/**
 * Formats a path inside the root the same way on every machine: `exercises/00-warm-up/src`. Other paths are unchanged.
 */
export function shownPath(root: string, path: string): string {
  const relativePath = relative(root, path);
  return relativePath.startsWith("..") ? path : relativePath.split(sep).join("/");
}

/** Formats names for a message, sorted: `a, b, c`, or `none`. */
export function formatList(names: readonly string[]): string {
  return names.length === 0 ? "none" : [...names].sort().join(", ");
}

const sourceExtensions = new Set([".ts", ".mts", ".cts", ".js", ".mjs", ".cjs", ".json"]);

/** True if code can import a file with this name. */
export function isSourceName(name: string): boolean {
  return sourceExtensions.has(extname(name)) && !isSystemFile(name);
}

/** Lists the source files under a folder as sorted paths with `/`, skipping installed packages and hidden folders. */
export function sourcesIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .flatMap((entry) => {
      if (entry.isFile()) return isSourceName(entry.name) ? [entry.name] : [];
      if (!entry.isDirectory() || entry.name === "node_modules" || entry.name.startsWith(".")) return [];
      return sourcesIn(join(folder, entry.name)).map((path) => `${entry.name}/${path}`);
    })
    .sort();
}

/** Reads a source file, with `\n` line endings. */
export function readSource(file: string): string {
  return decodeSource(readFileSync(file));
}
