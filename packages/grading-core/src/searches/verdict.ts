/** What the grader has found out about a cluster's code. `plan.ts` decides it, and `verdict-text.ts` words it. */
import type { Exploration } from "@workbook/explorer";
import type { Violation } from "@workbook/harness";
import type { Cause, Growth } from "../diagnosis/growth.ts";

/** Each case has the exhaustive `search` that it rests on, or that was tried first. */
export type Verdict = { readonly search: Exploration } & (
  | { readonly kind: "proved" }
  /** A real run violates a property: the search's own, unless it's a `testRun`. */
  | { readonly kind: "refuted"; readonly testRun?: FailedTestRun }
  /** No run reaches these `sometimes` goals, so the code may hold only because it does nothing. */
  | ({ readonly kind: "vacuous"; readonly tests?: PassedTests } & MissedGoals)
  /** There are too many states for a proof, but nothing has refuted the code. */
  | { readonly kind: "tested"; readonly tests: PassedTests }
  /** The search has seen every state, but the code gets to its goals only with more faults. It counts as tested. */
  | { readonly kind: "shallow" }
  /** The search was stopped, reached a `todo`, or hit its bound where no random runs may follow. */
  | { readonly kind: "unfinished" }
);

export interface MissedGoals {
  readonly unreached: readonly string[];
  /** A run that shows what happens instead. */
  readonly missed?: Violation | undefined;
}

/** A random run that has violated a property. */
export interface FailedTestRun {
  readonly violation: Violation;
  /** The number of random runs up to this one. */
  readonly runs: number;
  /** Present if the failure took an unusually long stall. */
  readonly stall?: LongStall | undefined;
}

export interface LongStall {
  readonly timeouts: number;
  /** The last number in the code that the stall has exceeded, or a comparison with an unknown one. */
  readonly limit: ExceededLimit | undefined;
  readonly growth: Growth | undefined;
}

interface ExceededLimit {
  readonly kind: "time" | "retry";
  readonly value: number | undefined;
  readonly location: string | undefined;
}

/** The random runs that have replaced a proof, and why there is none. */
export interface PassedTests {
  readonly runs: number;
  /** The `todo`s that the search or the runs have reached. */
  readonly todos: readonly string[];
  /** The goals that no run has reached, although one might. */
  readonly uncheckedGoals: readonly string[];
  /** The value that keeps growing. */
  readonly growth: Growth | undefined;
  /** What multiplies the states, if nothing grows. */
  readonly multiplier: Cause | undefined;
  /** True if the runs may well have missed a bug, so the learner mustn't be told that all is well. */
  readonly isSuspicious: boolean;
}
