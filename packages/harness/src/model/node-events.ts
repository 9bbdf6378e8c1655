/**
 * The node lifecycle as a state machine: a table of everything that can happen to a node from outside. Diagrams,
 * tokens, scripts, searches and simulations are all driven by this table.
 */

/** The appearance of an event in a diagram. */
export interface EventMark {
  /** An SVG path around the point of the event, and its style. */
  readonly path: string;
  readonly style: "shape" | "hand" | "cross";
}

/** A kind of event. */
export interface NodeEventKind {
  /** The statuses in which it can happen, and the status that it leads to. */
  readonly from: readonly NodeStatus[];
  readonly to: NodeStatus;
  /** The verb that narrates it: "p1 crashes". */
  readonly verb: string;
  readonly mark: EventMark;
}

/** A node waits to start, and is then up, down after a crash, or paused. It takes inputs only while it's up. */
export const nodeStatuses = ["waiting", "up", "down", "paused"] as const;
/** The status of a node. */
export type NodeStatus = (typeof nodeStatuses)[number];

/** All kinds of events, by the kind of their choice. */
export const nodeEvents = {
  start: {
    from: ["waiting"],
    to: "up",
    verb: "starts",
    mark: { path: "M-4 -6L6 0L-4 6Z", style: "shape" },
  },
  restart: {
    from: ["down"],
    to: "up",
    verb: "restarts",
    mark: { path: "M5.5 -2A6 6 0 1 0 5.5 2.5M6.5 -6.5V-1.5H1.5", style: "hand" },
  },
  crash: {
    from: ["up", "paused"],
    to: "down",
    verb: "crashes",
    mark: { path: "M-8 -8L8 8M8 -8L-8 8", style: "cross" },
  },
  pause: {
    from: ["up"],
    to: "paused",
    verb: "pauses",
    mark: { path: "M-5 -6H-1.5V6H-5ZM1.5 -6H5V6H1.5Z", style: "shape" },
  },
  resume: {
    from: ["paused"],
    to: "up",
    verb: "resumes",
    mark: { path: "M-6 -6L0 0L-6 6ZM0 -6L6 0L0 6Z", style: "shape" },
  },
} as const satisfies Record<string, NodeEventKind>;

/** The name of a kind of event. */
export type NodeEventName = keyof typeof nodeEvents;

/** The names of all kinds of events. */
export const nodeEventNames = Object.keys(nodeEvents) as readonly NodeEventName[];

const { start: _start, restart: _restart, crash: _crash, ...plainEvents } = nodeEvents;
/** An event that has no parameter but the node, and runs no node code. */
export type PlainEventName = keyof typeof plainEvents;
/** The names of all such events. */
export const plainEventNames = Object.keys(plainEvents) as readonly PlainEventName[];

/** Returns whether this is the name of a kind of event. */
export function isNodeEventName(name: string): name is NodeEventName {
  return Object.hasOwn(nodeEvents, name);
}

/** Returns whether an event can happen to a node with this status. */
export function canHappen(event: NodeEventName, status: NodeStatus): boolean {
  return (nodeEvents[event].from as readonly NodeStatus[]).includes(status);
}

/** The event that brings a node back up; `undefined` if it's already up. */
export function recoveryFrom(status: NodeStatus): NodeEventName | undefined {
  if (status === "up") return undefined;
  return nodeEventNames.find((name) => nodeEvents[name].to === "up" && canHappen(name, status));
}
