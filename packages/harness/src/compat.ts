/** Earlier names of exports. Programs that were written with them keep working. */

import { locateChoice as locate } from "./model/choices.ts";
import type { Message, ReplyTo } from "./nodes/message.ts";
import { type ClusterView, clusterMonitor, type NodeView } from "./spec/property.ts";

/** @deprecated Use {@link ClusterView}. */
export type World = ClusterView;
/** @deprecated Use {@link NodeView}. */
export type WorldNode = NodeView;
/** @deprecated Use {@link clusterMonitor}. */
export const worldMonitor = clusterMonitor;

/** @deprecated Use {@link ReplyTo}. */
export type ReplyType<Named, M extends Message, Type> = [Named] extends [never]
  ? ReplyTo<Extract<M, { readonly type: Type }>>
  : Named;

/** @deprecated Internal to the workbook. @hidden */
export const placeOf = locate;

export {
  /** @deprecated Use `HostEnvironment`. @hidden */
  type HostEnvironment as Surroundings,
  /** @deprecated Use `macrotaskEnvironment`. @hidden */
  macrotaskEnvironment as macrotaskSurroundings,
} from "./execution/host-environment.ts";
export {
  /** @deprecated Internal to the workbook. @hidden */
  awaits,
  /** @deprecated Internal to the workbook. @hidden */
  type BudgetName,
  /** @deprecated Internal to the workbook. @hidden */
  budgetNames,
  /** @deprecated Internal to the workbook. @hidden */
  budgetOf,
  /** @deprecated Internal to the workbook. @hidden */
  budgetOfChoice,
  /** @deprecated Internal to the workbook. @hidden */
  type Change,
  /** @deprecated Internal to the workbook. @hidden */
  ClusterModel,
  /** @deprecated Internal to the workbook. @hidden */
  canHappen,
  /** @deprecated Internal to the workbook. @hidden */
  changeBy,
  /** @deprecated Internal to the workbook. @hidden */
  choicesOf,
  /** @deprecated Internal to the workbook. @hidden */
  type EventMark,
  /** @deprecated Internal to the workbook. @hidden */
  eventsAt,
  /** @deprecated Internal to the workbook. @hidden */
  FaultBudgets,
  /** @deprecated Internal to the workbook. @hidden */
  faultKinds,
  /** @deprecated Internal to the workbook. @hidden */
  givesTurn,
  /** @deprecated Internal to the workbook. @hidden */
  type InFlightOptions,
  /** @deprecated Internal to the workbook. @hidden */
  isAllowed,
  /** @deprecated Internal to the workbook. @hidden */
  isNodeEvent,
  /** @deprecated Internal to the workbook. @hidden */
  isNodeEventName,
  /** @deprecated Internal to the workbook. @hidden */
  isProgress,
  /** @deprecated Internal to the workbook. @hidden */
  leastFaults,
  /** @deprecated Internal to the workbook. @hidden */
  type MessageInFlight,
  /** @deprecated Internal to the workbook. @hidden */
  type ModelFollower,
  /** @deprecated Internal to the workbook. @hidden */
  ModelNode,
  /** @deprecated Internal to the workbook. @hidden */
  type ModelOptions,
  /** @deprecated Internal to the workbook. @hidden */
  mayPause,
  /** @deprecated Internal to the workbook. @hidden */
  type NodeEvent,
  /** @deprecated Internal to the workbook. @hidden */
  type NodeEventKind,
  /** @deprecated Internal to the workbook. @hidden */
  type NodeEventName,
  /** @deprecated Internal to the workbook. @hidden */
  type NodeFault,
  /** @deprecated Internal to the workbook. @hidden */
  neverReached,
  /** @deprecated Internal to the workbook. @hidden */
  nodeEventNames,
  /** @deprecated Internal to the workbook. @hidden */
  nodeEvents,
  /** @deprecated Internal to the workbook. @hidden */
  nodeFaults,
  /** @deprecated Internal to the workbook. @hidden */
  nodeStatuses,
  /** @deprecated Internal to the workbook. @hidden */
  noteCaptures,
  /** @deprecated Internal to the workbook. @hidden */
  notedPromises,
  /** @deprecated Internal to the workbook. @hidden */
  type PlainEventName,
  /** @deprecated Internal to the workbook. @hidden */
  recoveryFrom,
  /** @deprecated Internal to the workbook. @hidden */
  type SilentEvent,
  /** @deprecated Internal to the workbook. @hidden */
  type StepFollower,
  /** @deprecated Internal to the workbook. @hidden */
  type TurnChoice,
} from "./internal.ts";
export type {
  /** @deprecated Internal to the workbook. @hidden */
  FaultLocation as Place,
} from "./model/fault-budgets.ts";
export type {
  /** @deprecated Use `StepOutcome`. @hidden */
  StepOutcome as Outcome,
} from "./model/outcome.ts";
