/** The result of a search, exhaustive or sampled: the verdict, the counterexample and the coverage. */
import type { Choice, Trace, TraceViolation } from "./trace.ts";

/** How much a search covered. */
export interface Coverage {
  /** Distinct global states; 0 if the search does not tell states apart. */
  readonly states: number;
  /** Transitions of the whole system, including those to visited states. */
  readonly transitions: number;
  /** Executions of protocol code, excluding audits. */
  readonly executions: number;
  /** One line: `exhausted: multiset, 1 drop; 5,451 states`. */
  readonly summary: string;
}

/** A violated property, with its counterexample. */
export interface Violation {
  /** The name of the violated property, or of the rule that a node broke. */
  readonly property: string;
  /** The message for the learner. */
  readonly sentence: string;
  /** The adversary's choices, starts included. */
  readonly choices: readonly Choice[];
  /**
   * The number of choices, not counting the nodes' initial starts. For a liveness failure, it counts only up to the
   * point where the run is stuck, and not the steps that show what follows.
   */
  readonly steps: number;
  /** The run, step by step, with each step's effects and the resulting state. Diagrams are drawn from it. */
  readonly trace: Trace;
}

/** The result of a search. */
export interface SearchResult {
  /**
   * `exhausted`: the search saw every state within the bounds. `held`: no property broke in the sample. `bounded`: the
   * search reached its limit first. `stopped`: the caller ended it. The last two are neither pass nor fail.
   */
  readonly outcome: "exhausted" | "held" | "violated" | "bounded" | "stopped";
  /** The cluster and the conditions in one line; names this search among those of a requirement. */
  readonly setting: string;
  /** The counterexample, if the outcome is `violated`. */
  readonly violation?: Violation;
  /** Names of `sometimes` goals that were not reached. */
  readonly unreached: readonly string[];
  /** True if the unreached goals are all reached with more lost messages and early timeouts, which is no failure. */
  readonly needsMoreFaults?: boolean;
  /** If a `sometimes` goal wasn't reached: a shortest complete run without faults, which shows what happens instead. */
  readonly missed?: Violation;
  /** The run of a script, which is shown whether or not something broke in it. */
  readonly played?: Pick<Violation, "choices" | "steps" | "trace">;
  /** The prompts of the `todo`s that were reached. */
  readonly todos: readonly string[];
  /**
   * True if the search stopped at its bound or ignored values that grow, and the grader then tested the code with long
   * random runs, which it passed.
   */
  readonly tested?: boolean | undefined;
  /** If it was `tested`: what that means for the reader, and why the search didn't finish. */
  readonly unproved?: string | undefined;
  /** Notes for the reader on how the search was run. */
  readonly notes: readonly string[];
  /** How many states and transitions the search went through. */
  readonly coverage: Coverage;
}

/** A single run to check against the properties of a search. */
export interface RunToCheck {
  readonly choices: readonly Choice[];
  /** Whether to also check the run's continuations, to see if goals can still be reached. */
  readonly judgesEnd: boolean;
}

/** The verdict on a single run: the first violation, or `holds`. */
export type RunVerdict = TraceViolation | "holds";

/**
 * The number of choices after the plain starts at the beginning.
 *
 * @param choices a whole run, such as a counterexample
 */
export function stepsAfterStarts(choices: readonly Choice[]): number {
  const starts = choices.findIndex((choice) => choice.kind !== "start" || choice.crash !== undefined);
  return starts < 0 ? 0 : choices.length - starts;
}
