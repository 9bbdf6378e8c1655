/** The course ships no `src/` folders. Each is created from the exercise's starter, and tracks it until the learner starts the exercise. */
import { existsSync, lstatSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { exerciseIds, workFolder } from "@workbook/grading/course";
import { writeAtomic } from "@workbook/launcher";
import { type Files, hashFiles, listCourseFiles } from "./files.ts";

/** True if a file with this path and hash came with some version of the course. */
export type WasHandedOut = (path: string, hash: string) => boolean;

/**
 * Marks an unmodified starter, and lists its hashes so that a later version recognizes it. It also makes git ignore the folder, so `git
 * status` shows only the exercises that the learner has started. Real work must never be ignored, because git silently overwrites ignored
 * files.
 */
const markerFile = ".gitignore";
const heading = "# The unchanged starter. The workbook removes this file when you have begun the task.\n";

/** True if `syncStarters` has nothing to do. */
export function hasStarters(root: string): boolean {
  return exerciseIds(root).every((id) => planSync(root, id).files.size === 0);
}

/** True if the exercise's `src/` isn't the starter of any version. */
export function isStarted(root: string, id: string): boolean {
  return planSync(root, id).isStarted;
}

/**
 * Creates missing `src/` folders, and updates unmodified ones to the current starter. In a started exercise, it only restores missing
 * starter files, which other files may import.
 *
 * @param wasHandedOut recognizes the starters of versions that left no marker
 * @returns the paths of the files that were added to started exercises
 */
export function syncStarters(root: string, wasHandedOut?: WasHandedOut): string[] {
  return exerciseIds(root).flatMap((id) => {
    const { isStarted, files } = planSync(root, id, wasHandedOut);
    for (const [path, text] of files) {
      const file = join(workFolder(root, id), path);
      if (text === undefined) rmSync(file, { force: true });
      else writeAtomic(file, text);
    }
    const addedPaths = [...files.keys()].filter((path) => isStarted && path !== markerFile);
    return addedPaths.map((path) => `exercises/${id}/src/${path}`);
  });
}

/** Removes the marker from an exercise's `src/` once the learner has started it, so that git sees the work. Writes nothing else. */
export function unignoreIfStarted(root: string, id: string): void {
  const folder = workFolder(root, id);
  if (readMarker(folder) !== undefined && isStarted(root, id)) rmSync(join(folder, markerFile), { force: true });
}

/** The changes that a `src/` needs: new contents by relative path, or `undefined` to delete the file. */
interface SyncPlan {
  readonly isStarted: boolean;
  readonly files: ReadonlyMap<string, string | undefined>;
}

function planSync(root: string, id: string, wasHandedOut: WasHandedOut = () => false): SyncPlan {
  const folder = workFolder(root, id);
  const starter = listFiles(join(root, "exercises", id, "starter"));
  if (starter.size === 0) return { isStarted: false, files: new Map() };
  const [currentTree, starterTree] = [new Map(hashFiles(listFiles(folder))), hashFiles(starter)];
  const marker = readMarker(folder);
  currentTree.delete(".gitkeep");
  if (marker !== undefined) currentTree.delete(markerFile);
  const isUnmodified = ([path, hash]: readonly [string, string]) =>
    starterTree.get(path) === hash ||
    marker?.includes(markerLine(path, hash)) ||
    wasHandedOut(`exercises/${id}/src/${path}`, hash);
  const isMissing = (path: string) => lstatSync(join(folder, path), { throwIfNoEntry: false }) === undefined;
  // A symlink in place of a file counts as the learner's work.
  const isStarted =
    ![...currentTree].every(isUnmodified) ||
    ![...starterTree.keys()].every((path) => currentTree.has(path) || isMissing(path));

  const files = new Map<string, string | undefined>();
  for (const [path, read] of starter)
    if (isStarted ? isMissing(path) : currentTree.get(path) !== starterTree.get(path))
      files.set(path, read().toString("utf8"));
  if (!isStarted) for (const path of currentTree.keys()) if (!starterTree.has(path)) files.set(path, undefined);
  // Written last: until then, the old marker says which files are the course's.
  const nextMarker = isStarted
    ? undefined
    : `${heading}${[...starterTree].map(([path, hash]) => markerLine(path, hash)).join("")}*\n`;
  if (marker !== nextMarker) files.set(markerFile, nextMarker);
  return { isStarted, files };
}

/** Skips the temporary files of `writeAtomic`: a concurrent command may be creating the same folder. */
function listFiles(folder: string): Files {
  const files = existsSync(folder) ? [...listCourseFiles(folder)] : [];
  return new Map(files.filter(([path]) => !/\.\d+\.part$/.test(path)));
}

/** Reads the marker, if there is one. The learner may have an unrelated `.gitignore` there. */
function readMarker(folder: string): string | undefined {
  const file = join(folder, markerFile);
  const text = existsSync(file) ? readFileSync(file, "utf8") : "";
  return text.startsWith(heading) ? text : undefined;
}

function markerLine(path: string, hash: string): string {
  return `# ${hash} ${path}\n`;
}
