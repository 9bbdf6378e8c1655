/**
 * Files that were put into an exercise's `src/` once, and are gone. In a Git repository, a stash or another branch may
 * have them, and Git refuses to bring them back over new starters. So only `reset` replaces them there.
 */
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { exerciseIds, npmRun, workFolder } from "@workbook/grading/course";
import { writeAtomic } from "@workbook/launcher";
import { isClone } from "./git.ts";
import { originalFile, readOriginal } from "./original-starter.ts";

/** By path below `src`. Outside of Git there are none, because the next command restores them. */
export function listVanishedFiles(root: string, id: string): string[] {
  const folder = workFolder(root, id);
  if (!existsSync(originalFile(root, id))) return [];

  const isGone = (path: string) =>
    !existsSync(join(folder, path)) && existsSync(join(root, "exercises", id, "starter", path));
  const paths = Object.keys(readOriginal(root, id).files).filter(isGone);
  return paths.length > 0 && isInRepository(folder) ? paths : [];
}

/** Copies them from the starter, and returns their paths. */
export function restoreVanishedFiles(root: string, id: string): string[] {
  const paths = listVanishedFiles(root, id);
  for (const path of paths)
    writeAtomic(join(workFolder(root, id), path), readFileSync(join(root, "exercises", id, "starter", path)));
  return paths;
}

/** Says what is gone from these exercises, and what to do about it; `undefined` if nothing is. */
export function describeVanishedWork(root: string, ids: readonly string[] = exerciseIds(root)): string | undefined {
  const [id, ...others] = ids.filter((each) => listVanishedFiles(root, each).length > 0);
  if (id === undefined) return undefined;

  const rest = others.length === 1 ? "one more exercise" : `${others.length} more exercises`;
  return [
    `exercises/${id}/src no longer has ${listVanishedFiles(root, id).join(", ")}.`,
    ...(others.length > 0 ? [`Files are also gone from ${rest}.`] : []),
    "If Git has your work, bring it back: git stash pop, or switch to its branch.",
    `To start over with the starter's files: ${npmRun(root, "reset")} -- --missing`,
  ].join("\n");
}

function isInRepository(folder: string): boolean {
  return isClone(folder) || (dirname(folder) !== folder && isInRepository(dirname(folder)));
}
