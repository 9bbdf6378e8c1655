/**
 * Detects what has changed in the course since a learner started an exercise, and reports it as `workbook update` does.
 */
import type { Basis, Draft } from "./drafts.ts";

/** Paths are relative to `starter` or `given`. */
export interface CourseChanges {
  /** Starter files that have changed. */
  readonly starter: readonly string[];
  /** New starter files, which were added to the learner's. */
  readonly added: readonly string[];
  readonly given: readonly string[];
}

/** Compares the course's current files with a draft's basis; `undefined` if nothing has changed. */
export function detectCourseChanges({ files, basis }: Draft, current: Basis): CourseChanges | undefined {
  const changedPaths = Object.keys({ ...basis, ...current }).filter((path) => basis[path] !== current[path]);
  const isChangedInStarter = (path: string) => changedPaths.includes(`starter/${path}`);

  const starter = Object.keys(basis).flatMap(stripFolder("starter/")).filter(isChangedInStarter);
  const added = Object.keys(current)
    .flatMap(stripFolder("starter/"))
    .filter((path) => !(`starter/${path}` in basis) && !files.has(path));
  const given = changedPaths.flatMap(stripFolder("given/"));

  return starter.length + added.length + given.length > 0 ? { starter, added, given } : undefined;
}

export function describeCourseChanges({ starter, added, given }: CourseChanges): readonly string[] {
  const olderStarter =
    "You started this exercise from an older version of the starter. “Changes” compares your files with the new one.";
  return [
    "The course has been updated. Your files haven't changed.",
    ...(added.length > 0 ? [`The starter has new files, which were added to yours: ${added.join(", ")}.`] : []),
    ...(starter.length > 0 ? [olderStarter] : []),
    ...(given.length > 0 ? [`These provided files have changed: ${given.join(", ")}.`] : []),
  ];
}

function stripFolder(folder: string): (path: string) => string[] {
  return (path) => (path.startsWith(folder) ? [path.slice(folder.length)] : []);
}
