/**
 * Skeen's reachable state graph of a protocol, which shows which local states can occur together. [Skeen81] The graph
 * is plain data, so analyzing it needs neither nodes nor a search.
 */
import type { Decision } from "../nodes/context.ts";
import type { NodeId } from "../nodes/plain.ts";

/**
 * A local state: everything that one node knows at one time. It's the same state in every run in which the node knows
 * the same.
 */
export interface NodeState {
  /** The id of the node that is in this state. */
  readonly node: NodeId;
  /** True if the node has started and has not crashed. */
  readonly up: boolean;
  /** The decision that the node has announced by then. */
  readonly decision?: Decision | undefined;
  /** Its fields, log and timers, for display. Two states can look the same and still differ in their histories. */
  readonly shown: string;
}

/** A global state. States that differ only in their messages in flight are different states. */
export interface GlobalState<S = unknown> {
  /** Each node's local state, as an index into the graph's `locals`. */
  readonly locals: readonly number[];
  /** The state of a monitor after the events so far. */
  readonly seen: S;
  /** The indexes of its successors, excluding those that need a further fault. */
  readonly next: readonly number[];
  /** The index of its cluster in the graph. */
  readonly cluster: number;
  /** The number of steps that lead here, starts included. */
  readonly steps: number;
}

/** All global states of one or several clusters with the same nodes, such as one cluster for each way to vote. */
export interface StateGraph<S = unknown> {
  /** The ids of the nodes, in the order in which each global state lists their local states. */
  readonly nodes: readonly NodeId[];
  /** A one-line description of each cluster. */
  readonly clusters: readonly string[];
  /** The distinct local states of all nodes. Global states refer to them by index. */
  readonly locals: readonly NodeState[];
  /** The first entry is the initial state of the first cluster. */
  readonly globals: readonly GlobalState<S>[];
}

/** A violated property of the graph, and the global state that shows the violation. */
export interface Flaw {
  /** The name under which the report shows the violation. */
  readonly property: string;
  /** The message for the learner. */
  readonly sentence: string;
  /** A stable name for the kind of flaw. */
  readonly code?: string | undefined;
  /** The nodes whose behavior the message describes. */
  readonly subjects?: readonly NodeId[] | undefined;
  /** The index of the global state. The counterexample is a run that reaches it. */
  readonly global: number;
}
