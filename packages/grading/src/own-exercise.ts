/** Tells an instructor's exercise from one of the course's that has the same number. */
import { basename } from "node:path";
import { exerciseIds, readExercise } from "./exercise.ts";

/**
 * If an instructor's exercise shares this number with one of the course's, returns both. In an exercise's folder, the
 * number means that exercise.
 */
export function findOwnExercise(root: string, number: string): { own: string; others: string[] } | undefined {
  const matches = exerciseIds(root).filter((id) => id.slice(0, 2) === number.padStart(2, "0"));
  if (matches.length < 2 || matches.includes(basename(process.cwd()))) return undefined;

  const others = matches.filter((id) => {
    // The course's own exercises are recognized by having both `strict` and `track`.
    const { strict, track } = readExercise(root, id);
    return strict && track;
  });
  const [own, ...moreOwn] = matches.filter((id) => !others.includes(id));
  return own !== undefined && moreOwn.length === 0 ? { own, others } : undefined;
}
