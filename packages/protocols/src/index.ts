/**
 * Commit protocols as black boxes, to be compared, measured and broken. Where an exercise's reference solution
 * implements a protocol, this package uses it. In a learner's edition of the course, the package is one minified file.
 *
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
