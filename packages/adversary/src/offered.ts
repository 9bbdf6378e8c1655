/** Which hunts are offered to readers, and in what order. The site and the terminal share these rules. */
import { indexOfTheDay, type KeptHunt, type Par, parOf } from "./hunts.ts";

/** The limits of an offered hunt: the moves of its shortest solution, and the choices at any one move. */
export const huntLimits = { minMoves: 3, maxMoves: 12, maxChoices: 12 } as const;

/**
 * Whether a shortest solution is long enough to be a puzzle, short enough for a person to find, and independent of the
 * clock. In a timed run, which comes from fuzzing, every pending timer is a choice, and the player can't pick the time
 * of a move.
 */
export function isCandidate({ moves, choices }: Par): boolean {
  return moves >= huntLimits.minMoves && moves <= huntLimits.maxMoves && choices.every(({ at }) => at === undefined);
}

/** Whether a hunt is listed, and can be the next hunt or the hunt of the day. The others open only by name. */
export function isOffered(hunt: KeptHunt): boolean {
  const { measured } = hunt;
  if (!measured || measured.firstChoicesWin) return false;
  return measured.choices <= huntLimits.maxChoices && isCandidate(parOf(hunt));
}

export type Difficulty = "easy" | "medium" | "hard";

/** Rates a hunt by the measure that also orders the hunts: its moves plus the kinds of faults that it needs. */
export function rateDifficulty({ moves, faults }: Pick<Par, "moves" | "faults">): Difficulty {
  const score = moves + faults.length;
  if (score <= 5) return "easy";
  if (score <= 8) return "medium";
  return "hard";
}

/** A hunt's place in the course. */
export interface HuntId {
  readonly exercise: string;
  /** Its position among all hunts of the exercise, offered or not, from 1. */
  readonly number: number;
}

/**
 * The name in URLs, commands and stored progress, such as `01-7`.
 *
 * @param exercises the course's exercises; if another one has the same number, the name has the whole id
 */
export function formatHuntName({ exercise, number }: HuntId, exercises: readonly string[] = []): string {
  const prefix = exercise.slice(0, "01-".length);
  const isShared = exercises.some((other) => other !== exercise && other.startsWith(prefix));
  return isShared ? `${exercise}-${number}` : `${prefix}${number}`;
}

/** The hunt for the reader's local date, whatever the order of the offered hunts; `undefined` if there are none. */
export function pickHuntOfTheDay<H extends HuntId>(offered: readonly H[], now = new Date()): H | undefined {
  const sorted = offered.toSorted(
    (left, right) => left.exercise.localeCompare(right.exercise, "en") || left.number - right.number,
  );
  return sorted[indexOfTheDay(formatDay(now), sorted.length)];
}

/** A local date in the form 2027-03-01. */
export function formatDay(date: Date): string {
  // The Swedish locale writes dates as ISO 8601 does.
  return date.toLocaleDateString("sv");
}
