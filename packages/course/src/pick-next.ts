/** Picks the exercise to do next, for the terminal and the site alike. It uses no Node.js API. */

/** How far the learner is with an exercise that they have begun. */
export interface Work {
  readonly passed: boolean;
  /** When a change to its code was last graded, in milliseconds since 1970. Earlier versions didn't store that. */
  readonly workedAt?: number | undefined;
}

/**
 * The exercise that the learner last worked on or, if that's solved, the next unsolved one in its track. Other tracks
 * follow, and then what was skipped.
 *
 * @param leavingIds the exercises that the learner is moving on from, solved or not
 */
export function pickNext<Exercise extends { readonly id: string }>(
  tracks: readonly (readonly Exercise[])[],
  findWork: (exercise: Exercise) => Work | undefined,
  leavingIds: readonly string[] = [],
): Exercise | undefined {
  const all = tracks.flat();
  const isOpen = (exercise: Exercise) => !findWork(exercise)?.passed && !leavingIds.includes(exercise.id);
  const timeOf = (exercise: Exercise) => findWork(exercise)?.workedAt ?? 0;

  const [latest] = all.filter((exercise) => timeOf(exercise) > 0).sort((left, right) => timeOf(right) - timeOf(left));
  const currentId = leavingIds.at(-1) ?? latest?.id;
  if (currentId === undefined)
    return all.find((exercise) => findWork(exercise) && isOpen(exercise)) ?? all.find(isOpen);

  // Of the tracks that list it, the learner is on the one in which they have skipped the least.
  const ways = tracks.flatMap((track, number) => {
    const index = track.findIndex(({ id }) => id === currentId);
    if (index < 0) return [];
    return { skipped: track.slice(0, index).filter(isOpen).length, ahead: tracks.slice(number).flat().slice(index) };
  });
  const [way] = ways.sort((left, right) => left.skipped - right.skipped);
  return way?.ahead.find(isOpen) ?? all.find(isOpen);
}
