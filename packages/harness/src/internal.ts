/** Exports for the project's other packages. They aren't part of the public API, and can change in any version. */
export { alternativeToPackage, globalRejection } from "./alternatives.ts";
export { awaits } from "./awaits.ts";
export { capturesOf, noteCaptures } from "./captures.ts";
export {
  choicesOf,
  expiryChoice,
  givesTurn,
  isProgress,
  locateChoice,
  makeChoice,
  type TurnChoice,
  timedChoicesOf,
} from "./choices.ts";
export { ClusterModel, type ModelFollower, type ModelOptions } from "./cluster-model.ts";
export { resultsEqual } from "./executor.ts";
export { FaultBudgets, type FaultLocation, leastFaults } from "./fault-budgets.ts";
export {
  type BudgetName,
  budgetNames,
  budgetOf,
  budgetOfChoice,
  budgetsOf,
  faultKinds,
  isAllowed,
  mayPause,
  type NodeFault,
  nodeFaults,
} from "./faults.ts";
export { type FieldLine, fieldLines } from "./field-lines.ts";
export { notedPromises } from "./host-environment.ts";
export { type InFlightOptions, type MessageInFlight, ModelNode } from "./in-flight.ts";
export { rareCheck } from "./intrinsics.ts";
export { type LabelRule, parseLabelTable } from "./label-table.ts";
export {
  classifyMiss,
  describeStuck,
  describeUnreached,
  endsWithout,
  hasHeld,
  nameWaitingNodes,
  stuckBecause,
} from "./missed-goal.ts";
export { type Change, changeBy, eventsAt, isNodeEvent, type NodeEvent, type SilentEvent } from "./node-changes.ts";
export {
  canHappen,
  type EventMark,
  isNodeEventName,
  type NodeEventKind,
  type NodeEventName,
  nodeEventNames,
  nodeEvents,
  nodeStatuses,
  type PlainEventName,
  recoveryFrom,
} from "./node-events.ts";
export type { StepFollower } from "./outcome.ts";
export { keepKeyOrder, mutableCopy } from "./plain.ts";
export { neverReached } from "./property.ts";
export type { RunToJudge, RunVerdict } from "./search-result.ts";
export {
  parseTablesFile,
  readTablesSection,
  selectTables,
  type TableDeclaration,
  type TablesByClass,
  type TablesFile,
} from "./table-declarations.ts";
