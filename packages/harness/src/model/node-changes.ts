/** Node lifecycle events as choices, and how each changes what the harness tracks for the node. */

import type { NodeId } from "../nodes/plain.ts";
import type { Observed } from "../spec/property.ts";
import type { Choice } from "../spec/trace.ts";
import type { LocalState } from "./local-state.ts";
import { canHappen, isNodeEventName, type NodeEventName, type NodeStatus, nodeEventNames } from "./node-events.ts";
import { crashOf } from "./outcome.ts";

/** An event that happens to a node. */
export type NodeEvent = Extract<Choice, { readonly kind: NodeEventName }>;

/** An event at which no code of the node runs. */
export type SilentEvent = Extract<Choice, { readonly kind: Exclude<NodeEventName, "start" | "restart"> }>;

/** Returns whether a choice is an event of a node. */
export function isNodeEvent(choice: Choice): choice is NodeEvent {
  return isNodeEventName(choice.kind);
}

/** The events that can happen to a node now. Any number of the records that it has not forced may survive a crash. */
export function eventsAt(node: NodeId, status: NodeStatus, { unforced }: LocalState): NodeEvent[] {
  const events: NodeEvent[] = [];
  for (const kind of nodeEventNames.filter((name) => canHappen(name, status))) {
    if (kind !== "crash") events.push({ kind, node });
    else for (let survivors = 0; survivors <= unforced; survivors++) events.push({ kind, node, survivors });
  }
  return events;
}

/** The result of a silent event: the node's new state, and the observed events. */
export interface Change {
  readonly local: LocalState;
  readonly observed: readonly Observed[];
}

/** Applies a silent event to the harness's state of a node. Most events change nothing but the node's status. */
export function changeBy(event: SilentEvent, node: NodeId, before: LocalState): Change {
  return event.kind === "crash" ? crashOf(node, before, event.survivors) : { local: before, observed: [] };
}
