/** The course's hunts together with the player's progress: what the overview page lists, and which hunt comes next. */
import { formatHuntName, type HuntId } from "@workbook/adversary/internal";
import { readAttempts, readFinishedHunts, readUnlockedExercises } from "./hunt-progress.ts";
import type { ExerciseHunts, ListedHunt } from "./hunts.ts";

export interface CatalogHunt extends HuntId, ListedHunt {
  readonly status: "new" | "started" | "finished";
}

export interface CourseExercise extends ExerciseHunts {
  readonly id: string;
  /** Its number and title. */
  readonly text: string;
  readonly link: string;
}

export interface CatalogExercise extends CourseExercise {
  readonly offered: readonly CatalogHunt[];
  /** True if the player has solved the exercise, or has chosen to see its hunts' code anyway. */
  readonly showsCode: boolean;
}

/** The exercises of the catalog that was read last. */
let exerciseIds: readonly string[] = [];

/** A hunt's name in URLs and in stored progress. */
export function nameHunt(id: HuntId): string {
  return formatHuntName(id, exerciseIds);
}

/** Adds the stored progress to the exercises. */
export function readCatalog(
  exercises: readonly CourseExercise[],
  isSolved: (id: string) => boolean,
): readonly CatalogExercise[] {
  exerciseIds = exercises.map(({ id }) => id);

  const finished = readFinishedHunts();
  const attempts = readAttempts();
  const unlockedIds = readUnlockedExercises();

  return exercises.map((exercise) => ({
    ...exercise,
    showsCode: isSolved(exercise.id) || unlockedIds.includes(exercise.id),
    offered: exercise.offered.map((hunt) => {
      const id = { exercise: exercise.id, number: hunt.number };
      const name = nameHunt(id);
      return { ...hunt, ...id, status: name in finished ? "finished" : name in attempts ? "started" : "new" };
    }),
  }));
}

/**
 * The first unfinished hunt after this one: in its exercise, then in those whose code is shown, and then in the rest.
 */
export function findNextHunt(catalog: readonly CatalogExercise[], current: HuntId): CatalogHunt | undefined {
  const unfinished = (exercises: readonly CatalogExercise[]) =>
    exercises.flatMap(({ offered }) => offered).filter(({ status }) => status !== "finished");
  const siblings = unfinished(catalog.filter(({ id }) => id === current.exercise));
  const others = catalog.filter(({ id }) => id !== current.exercise);

  return (
    siblings.find(({ number }) => number > current.number) ??
    siblings.find(({ number }) => number < current.number) ??
    unfinished(others.filter(({ showsCode }) => showsCode))[0] ??
    unfinished(others)[0]
  );
}
