/** Tells the exercises that an instructor has added from those of the course. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { exerciseIds, readExercise } from "@workbook/grading/course";
import { type Files, listExercises, type Tree } from "./files.ts";

/** The course's own exercises stay below this number. */
export const firstOwnNumber = 50;

/**
 * The folder's exercises that a version of the full course doesn't have. A learner's edition has none.
 *
 * @param version the files of that version
 */
export function listAddedExercises(root: string, version: Files | Tree): string[] {
  const isFullCourse = [...version.keys()].some((path) => path.startsWith("solutions/"));
  if (!isFullCourse) return [];

  const courseIds = listExercises(version);
  const isComplete = (id: string) => existsSync(join(root, "exercises", id, "exercise.json"));
  return exerciseIds(root).filter((id) => !courseIds.includes(id) && isComplete(id));
}

/** False for an exercise that may have come from another version of the course, all of whose exercises are strict. */
export function isInstructors(root: string, id: string): boolean {
  if (Number.parseInt(id, 10) >= firstOwnNumber) return true;
  try {
    return readExercise(root, id).strict !== true;
  } catch {
    return true;
  }
}
