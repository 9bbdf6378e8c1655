/**
 * Commit protocols as black boxes, to be compared, measured and broken. Where an exercise's reference solution
 * implements a protocol, this package uses it. In a learner's edition of the course, the package is one minified file.
 *
 * @example Two-phase commit blocks if its coordinator stays down
 * ```ts
 * import { explore } from "@workbook/explorer";
 * import { ownNodes } from "@workbook/grading";
 * import { none } from "@workbook/harness";
 * import { twoPhaseCommit } from "@workbook/protocols";
 * import { expect } from "vitest";
 *
 * const cluster = twoPhaseCommit({ votes: ["yes"] });
 * const { outcome } = await explore(cluster, {
 *   executor: ownNodes(cluster),
 *   network: "multiset",
 *   faults: { ...none, crashes: { coordinator: 1 } },
 *   nonBlocking: "all",
 * });
 * expect(outcome).toBe("violated");
 * ```
 * @see [Protocols compared](/docs/COMPARISON.md) has what each one costs, and when it blocks.
 * @packageDocumentation
 */

// For authors of exercises.

export { preAbortTwoPhaseCommit } from "./pre-abort.ts";
export type { Protocol, Vote } from "./protocol.ts";
export {
  cautiousThreePhaseCommit,
  fickleThreePhaseCommit,
  hastyThreePhaseCommit,
  textbookThreePhaseCommit,
  threePhaseCommit,
} from "./three-phase.ts";
export {
  cooperativeTwoPhaseCommit,
  decentralisedTwoPhaseCommit,
  presumedAbortTwoPhaseCommit,
  twoPhaseCommit,
} from "./two-phase.ts";
