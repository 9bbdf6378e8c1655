/** Exports for the project's other packages. They aren't part of the public API, and can change in any version. */

export { alternativeToPackage, globalRejection } from "./execution/alternatives.ts";
export { awaits } from "./execution/awaits.ts";
export {
  captureHooks,
  capturesOf,
  isNative,
  type Limit,
  labelFunction,
  listPrivateFields,
  noteCaptures,
} from "./execution/captures.ts";
export { clamp, type Limits, specialLimits } from "./execution/fields.ts";
export { notedPromises } from "./execution/host-environment.ts";
export { rareCheck } from "./execution/intrinsics.ts";
export { idlePathHooks, PathRecorder } from "./execution/path-recorder.ts";
export { chain } from "./execution/promise-graph.ts";
export type { Inspection } from "./execution/source.ts";
export { hasKnownBase } from "./execution/state-identity.ts";
export {
  choicesOf,
  expiryChoice,
  givesTurn,
  isProgress,
  isRepair,
  locateChoice,
  makeChoice,
  type TurnChoice,
  timedChoicesOf,
} from "./model/choices.ts";
export { ClusterModel, type ModelFollower, type ModelOptions } from "./model/cluster-model.ts";
export { type PathEntry, resultsEqual, stateKeyOf } from "./model/executor.ts";
export { FaultBudgets, leastFaults } from "./model/fault-budgets.ts";
export { type InFlightOptions, type MessageInFlight, ModelNode } from "./model/in-flight.ts";
export { addLateChoices, hasLateMessages, listLateCandidates, listLateSets } from "./model/late-messages.ts";
export { isDeferredWork } from "./model/local-state.ts";
export {
  type Change,
  changeBy,
  eventsAt,
  isNodeEvent,
  type NodeEvent,
  type SilentEvent,
} from "./model/node-changes.ts";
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
  plainEventNames,
  recoveryFrom,
} from "./model/node-events.ts";
export type { StepFollower } from "./model/outcome.ts";
export { nameWaitingHandler } from "./model/waiting-handlers.ts";
export { keepKeyOrder, mutableCopy } from "./nodes/plain.ts";
export type { AnomalyReport, EventPattern } from "./spec/anomaly.ts";
export { formatDuration } from "./spec/duration.ts";
export { describeFaultCount, describeOneFault } from "./spec/fault-labels.ts";
export {
  type BudgetName,
  budgetNames,
  budgetOf,
  budgetOfChoice,
  budgetsOf,
  describeCrashLoss,
  faultKinds,
  isAllowed,
  isLinkFault,
  mayPause,
  type NodeFault,
  nodeFaults,
} from "./spec/faults.ts";
export { encodeCall, type FunctionCall, findFailedCall } from "./spec/function-call.ts";
export { type LabelRule, parseLabelTable } from "./spec/label-table.ts";
export { firstOf, isNonEmpty, itemAt, lastOf, type NonEmpty, valueAt } from "./spec/lookups.ts";
export {
  classifyMiss,
  describeReason,
  describeStuck,
  describeUnreached,
  endsWithout,
  hasHeld,
  nameWaitingNodes,
  type StuckReason,
} from "./spec/missed-goal.ts";
export { findClassName, isProvided } from "./spec/node-roles.ts";
export { inflect, plural } from "./spec/plural.ts";
export { neverReached } from "./spec/property.ts";
export { checkInvariant, detailsOf, type PropertyFailure, toRuleViolation } from "./spec/property-failure.ts";
export type { RunToCheck, RunVerdict } from "./spec/search-result.ts";
export {
  parseTablesFile,
  readTablesSection,
  selectTables,
  type TableDeclaration,
  type TablesByClass,
} from "./spec/table-declarations.ts";
export type { PathLine } from "./spec/trace.ts";
export { listLiveVariables } from "./state/live-variables.ts";
export { mayHoldOpaqueFunction, parseState, readClassName } from "./state/parse-state.ts";
export { printState } from "./state/print-state.ts";
export {
  blankMembers,
  listMembers,
  listSubtrees,
  mapChildren,
  nameOfField,
  readPrimitive,
  type StateField,
  type StateObject,
  type StateTree,
} from "./state/state-tree.ts";
