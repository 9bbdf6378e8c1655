/** Former names of exports, kept for programs that use them. */

export type {
  /** @deprecated Use `FinalState`. @hidden */
  FinalState as Ending,
  /** @deprecated Use `RunEnvironment`. @hidden */
  RunEnvironment as Stage,
} from "./crash-run.ts";
export {
  /** @deprecated Use `ImpossibleRequest`. @hidden */
  ImpossibleRequest as Unfollowable,
} from "./participant.ts";
export {
  /** @deprecated Use `createCrashReport`. @hidden */
  createCrashReport as reportOf,
} from "./report.ts";
export type {
  /** @deprecated Use `TransferOutcome`. @hidden */
  TransferOutcome as Outcome,
} from "./violations.ts";
export {
  /** @deprecated Use `classifyTransfer`. @hidden */
  classifyTransfer as outcomeOf,
} from "./violations.ts";
