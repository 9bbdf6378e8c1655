/** Failure patterns: which step fails, and how often each compensation fails before it succeeds. */
import type { NodeId } from "@workbook/harness";

/** The number of failures of a compensation that never succeeds. */
export const forEver = -1;

/** One failure pattern. It is plain data, so that it can be a parameter of a cluster. */
export type Pattern = {
  /** The services of the trip, in the order of its steps. */
  readonly services: NodeId[];
  /** The service that is full, or `none`. */
  readonly full: NodeId | "none";
  /** For each service before the full one, how often its cancellation fails; {@link forEver} means always. */
  readonly stumbles: number[];
};

const trip = ["flight", "hotel", "car", "guide", "museum"];

/** A trip with three flights. Their names are numbers that aren't in ascending order. */
export const flights = ["747", "380", "320"];

/** All steps succeed. */
export function smooth(steps: number, names: readonly NodeId[] = trip): Pattern {
  return { services: names.slice(0, steps), full: "none", stumbles: [] };
}

/** Step k fails (counting from 1), and every compensation succeeds on the first attempt. */
export function failsAt(k: number, steps: number, names: readonly NodeId[] = trip): Pattern {
  return { services: names.slice(0, steps), full: names[k - 1]!, stumbles: names.slice(0, k - 1).map(() => 0) };
}

/** Every pattern for this number of steps. Each compensation fails up to twice. */
export function patterns(steps: number): Pattern[] {
  const failedTrips = Array.from({ length: steps }, (_, index) => failsAt(index + 1, steps));
  const withFailedCompensations = failedTrips.flatMap((pattern) =>
    listFailureCounts(pattern.stumbles.length).map((stumbles) => ({ ...pattern, stumbles })),
  );
  return [smooth(steps), ...withFailedCompensations];
}

/** Every pattern for 1 to `maxSteps` steps. */
export function patternsUpTo(maxSteps: number): Pattern[] {
  return Array.from({ length: maxSteps }, (_, index) => patterns(index + 1)).flat();
}

/** Every way in which `length` compensations can fail 0, 1 or 2 times each. */
function listFailureCounts(length: number): number[][] {
  if (length === 0) return [[]];
  return listFailureCounts(length - 1).flatMap((shorter) => [0, 1, 2].map((count) => [...shorter, count]));
}
