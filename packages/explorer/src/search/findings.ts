/**
 * What a search finds besides states: transition counts, `todo`s, the closest violation and the closest terminal state.
 */

import type { Run, TraceViolation } from "@workbook/harness";
import type { PropertyFailure } from "@workbook/harness/internal";
import type { StateVector } from "../state/state-vector.ts";
import type { Move } from "./move.ts";

/** The moves that a liveness counterexample shows after its stem, the path to the stuck state (see lasso.ts). */
export interface Continuation {
  readonly moves: readonly Move[];
  /** The index of the move from which the rest can repeat forever. */
  readonly loopFrom?: number;
}

/** A violation: either at `state`, or on the `move` that leaves it. */
export interface ViolationSite {
  readonly failure: PropertyFailure;
  readonly state: number;
  readonly move?: Move | undefined;
  /** The violation in the run that is shown. Under symmetry, its nodes may have other names than those of `state`. */
  readonly describe?: ((run: Run) => PropertyFailure) | undefined;
  readonly kind?: TraceViolation["kind"];
  /** Continues the run from the vector in which its stem ends. */
  readonly continueFrom?: (end: StateVector) => Promise<Continuation>;
}

/** A violation, with its distance from the initial state. */
interface Candidate extends ViolationSite {
  readonly faults: number;
  readonly depth: number;
}

interface TerminalState {
  readonly state: number;
  readonly depth: number;
}

export class Findings {
  readonly todos = new Set<string>();
  transitions = 0;
  /** Enabled moves, including those that change nothing. */
  generatedMoves = 0;
  violation: Candidate | undefined;
  /** The closest terminal state that is reachable without faults. */
  end: TerminalState | undefined;

  consider(candidate: Candidate): void {
    const { violation } = this;
    const isCloser =
      !violation ||
      candidate.faults < violation.faults ||
      (candidate.faults === violation.faults && candidate.depth < violation.depth);
    if (isCloser) this.violation = candidate;
  }

  considerEnd(end: TerminalState): void {
    if (!this.end || end.depth < this.end.depth) this.end = end;
  }
}
