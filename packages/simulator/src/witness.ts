/**
 * Some simulations exist to test one situation, such as a cutover, and prove nothing if they never get there. Such a
 * *directed run* names a *witness*: an event which shows that the situation occurred.
 */
import type { Observed } from "@workbook/harness";

/** What a directed run has to get to. */
export interface Witness {
  /** A noun phrase for the event, such as "the cutover". */
  readonly name: string;
  /** Returns whether an event is the one to wait for. */
  readonly matches: (event: Observed) => boolean;
  /** How often it has to happen. Default: 1. */
  readonly times?: number;
  /**
   * Makes the grader raise `times` above every number in the graded code that may be a retry limit, for example to
   * check that a client keeps retrying however often it's rejected. Default: false.
   */
  readonly exceedsCounts?: boolean;
}

/** Something that a simulation set out to check, and didn't. It says nothing against the code. */
export type Unchecked =
  | { readonly code: "witness-not-reached"; readonly witness: string; readonly seen: number; readonly needed: number }
  | { readonly code: "limit-reached"; readonly survey?: "judged-in-part" | "not-judged" }
  | { readonly code: "faults-skipped"; readonly skipped: number }
  | { readonly code: "runs-skipped"; readonly skipped: number }
  | ({ readonly code: "size-not-exceeded" } & PossibleLimit)
  | ({ readonly code: "count-not-exceeded"; readonly skipped: number; readonly planned: number } & PossibleLimit);

/** A number in the code, and the line that uses it, if that's known. */
interface PossibleLimit {
  readonly count: number;
  readonly location?: string | undefined;
}

/** A run stops waiting for its witness after this many events. */
export const maxWitnessEvents = 60_000;

/** @param sightings how often each run saw the witness. It's enough that one of them got there */
export function checkWitness({ name, times = 1 }: Witness, sightings: readonly number[]): Unchecked[] {
  const seen = Math.max(0, ...sightings);
  return seen >= times ? [] : [{ code: "witness-not-reached", witness: name, seen, needed: times }];
}
