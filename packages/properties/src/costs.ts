/**
 * The cost of a run as the literature counts it: messages between hosts, forced writes, and the critical path of each,
 * which is measured with Lamport clocks. [GL06] A message takes one unit of time between two hosts and none within a
 * host. Nothing else takes time.
 */
import {
  type Always,
  always,
  canonical,
  type Goal,
  type Monitor,
  type NodeId,
  type Observed,
  type Plain,
} from "@workbook/harness";
import { type MakeGoal, makeDiagnosedGoal } from "./monitor-parts.ts";

/** The cost of a run. */
export interface Cost {
  /** Messages between hosts. Everything that one step sends to one host counts as one message. */
  readonly messages: number;
  /** All forced writes, regardless of how many records each one flushed. */
  readonly forcedWrites: number;
  /** Forced writes before the first decision. Logging a decision that is already known doesn't count. */
  readonly writesToDecide: number;
  /** The longest causal chain of these writes. */
  readonly writeDelays: number;
  /** Message delays until every node that decides has decided. */
  readonly delaysToDecide: number;
  /** Message delays until the last message arrived. */
  readonly delaysInAll: number;
}

/** A logical timestamp: the number of sequential message delays and forced writes before it. */
export interface Moment {
  /** The longest causal chain of messages between hosts that leads here. */
  readonly delays: number;
  /** The longest causal chain of forced writes that leads here. */
  readonly writes: number;
}

const startMoment: Moment = { delays: 0, writes: 0 };

function maxMoment(left: Moment, right: Moment): Moment {
  return { delays: Math.max(left.delays, right.delays), writes: Math.max(left.writes, right.writes) };
}

/** The state of the meter during a run. */
export interface Metering {
  /** The totals of the run so far. */
  readonly cost: Cost;
  /** True once any node has decided. Later forced writes don't count toward `writesToDecide`. */
  readonly decided: boolean;
  /** Each node's logical time. A node without an entry is still at zero. */
  readonly moments: Readonly<Record<NodeId, Moment>>;
  /** The send time of each message in flight, by link and content, oldest first. */
  readonly flight: Readonly<Record<string, readonly Moment[]>>;
  /** The current step, in which all messages to one host count as one. */
  readonly step: {
    /** The node that takes the step. */
    readonly node: NodeId;
    /** The other hosts to which it has sent messages in this step. */
    readonly hosts: readonly string[];
  };
}

/** Names the host on which a node runs. */
export type HostOf = (node: NodeId) => string;

/** Places each node on its own host. */
const ownHost: HostOf = (node) => node;

const zeroCost: Cost = {
  messages: 0,
  forcedWrites: 0,
  writesToDecide: 0,
  writeDelays: 0,
  delaysToDecide: 0,
  delaysInAll: 0,
};

/**
 * Sums up a run's cost from the observed events. A node's logical time is that of the latest message that it has
 * received. The monitor is meant for failure-free runs. A lost message counts as sent.
 *
 * @param hostOf maps a node to its machine; messages within one machine are free. By default, each node has its own.
 */
export function costMonitor(hostOf: HostOf = ownHost): Monitor<Metering> {
  return {
    name: "cost",
    watches: ["start", "restart", "deliver", "timer", "wake", "send", "force", "decide"],
    initial: () => ({ cost: zeroCost, decided: false, moments: {}, flight: {}, step: { node: "", hosts: [] } }),
    observe: (before, event) => {
      const startsStep = isInput(event) || event.node !== before.step.node;
      const state = startsStep ? { ...before, step: { node: event.node, hosts: [] } } : before;
      if (event.kind === "deliver") return onDeliver(state, event, hostOf);
      if (event.kind === "send") return onSend(state, event, hostOf);
      if (event.kind === "force") return onForce(state, event.node);
      return event.kind === "decide" ? onDecide(state, event.node) : state;
    },
  };
}

/**
 * A run costs no more than this. Costs that are left out are not limited.
 *
 * @param max the limit for each kind of cost
 * @param hostOf maps a node to its machine; messages within one machine are free. By default, each node has its own.
 */
export function costsAtMost(max: Partial<Cost>, hostOf?: HostOf): Always {
  return always("cost", costMonitor(hostOf), ({ cost }) => {
    const exceededCost = (Object.keys(costLabels) as (keyof Cost)[]).find(
      (metric) => cost[metric] > (max[metric] ?? Infinity),
    );
    if (!exceededCost) return undefined;

    return {
      code: "cost-exceeded",
      sentence: `this run takes ${cost[exceededCost]} ${costLabels[exceededCost]}, but the limit is ${max[exceededCost]}`,
      subjects: [],
    };
  });
}

const costLabels: Record<keyof Cost, string> = {
  messages: "messages",
  forcedWrites: "forced writes",
  writesToDecide: "forced writes before the first decision",
  writeDelays: "sequential forced writes",
  delaysToDecide: "message delays until the last decision",
  delaysInAll: "message delays in total",
};

/** A {@link costMonitor} that follows one run. */
export class Meter {
  private readonly monitor: Monitor<Metering>;
  private state: Metering;

  /** @param hostOf names each node's host; by default, each node has its own */
  constructor(hostOf?: HostOf) {
    this.monitor = costMonitor(hostOf);
    this.state = this.monitor.initial([]);
  }

  /** The cost of the run so far. */
  get cost(): Cost {
    return this.state.cost;
  }

  /**
   * Counts an event. Events must come in the order in which they happened.
   *
   * @param event the next one in the run
   */
  observe(event: Observed): void {
    this.state = this.monitor.observe(this.state, event);
  }
}

type EventOfKind<K extends Observed["kind"]> = Extract<Observed, { kind: K }>;

function onSend(state: Metering, { node, to, message }: EventOfKind<"send">, hostOf: HostOf): Metering {
  const link = flightKey(node, to, message);
  const flight = { ...state.flight, [link]: [...(state.flight[link] ?? []), momentOf(state, node)] };
  const host = hostOf(to);
  const { step, cost } = state;
  if (host === hostOf(node) || step.hosts.includes(host)) return { ...state, flight };
  const hosts = [...step.hosts, host];
  return { ...state, flight, step: { node, hosts }, cost: { ...cost, messages: cost.messages + 1 } };
}

function onDeliver(state: Metering, { node, from, message }: EventOfKind<"deliver">, hostOf: HostOf): Metering {
  const link = flightKey(from, node, message);
  const { [link]: sendTimes = [], ...others } = state.flight;
  const [first = startMoment, ...rest] = sendTimes;
  const delays = first.delays + (hostOf(from) === hostOf(node) ? 0 : 1);
  const moments = { ...state.moments, [node]: maxMoment(momentOf(state, node), { ...first, delays }) };
  const cost = { ...state.cost, delaysInAll: Math.max(state.cost.delaysInAll, delays) };
  return { ...state, cost, moments, flight: rest.length > 0 ? { ...others, [link]: rest } : others };
}

function onForce(state: Metering, node: NodeId): Metering {
  const before = momentOf(state, node);
  const { forcedWrites, writesToDecide } = state.cost;
  const counts = { forcedWrites: forcedWrites + 1, writesToDecide: writesToDecide + (state.decided ? 0 : 1) };
  const moments = { ...state.moments, [node]: { ...before, writes: before.writes + 1 } };
  return { ...state, cost: { ...state.cost, ...counts }, moments };
}

function onDecide(state: Metering, node: NodeId): Metering {
  const { delays, writes } = momentOf(state, node);
  const delaysToDecide = Math.max(state.cost.delaysToDecide, delays);
  const writeDelays = state.decided ? state.cost.writeDelays : writes;
  return { ...state, decided: true, cost: { ...state.cost, delaysToDecide, writeDelays } };
}

function momentOf({ moments }: Metering, node: NodeId): Moment {
  return moments[node] ?? startMoment;
}

function isInput({ kind }: Observed): boolean {
  return kind === "start" || kind === "restart" || kind === "deliver" || kind === "timer" || kind === "wake";
}

function flightKey(from: NodeId, to: NodeId, message: Plain): string {
  return `${from}->${to} ${canonical(message)}`;
}

// Plain message counts. Every message counts, including acks. The exercise explains how this compares with the
// literature.

/** The counter saturates just above the limit, which keeps the state space finite. */
function messagesUpTo(max: number): Monitor<number> {
  return { name: "messages", watches: ["send"], initial: () => 0, observe: (sent) => Math.min(sent + 1, max + 1) };
}

/**
 * No run takes more messages than this.
 *
 * @param max the limit for all nodes together
 * @example In a requirement of exercise 01
 * ```ts
 * const result = await explore(twoPhaseCommit({ votes: allYes(2) }), {
 *   always: [messagesAtMost(8)],
 * });
 * expect(result).toHold();
 * ```
 */
export function messagesAtMost(max: number): Always {
  return always("messages", messagesUpTo(max), (sent) =>
    sent > max
      ? { code: "too-many-messages", sentence: `this run sends message ${sent}, but the limit is ${max}`, subjects: [] }
      : undefined,
  );
}

/**
 * Exactly this number of messages has been sent.
 *
 * @param kind `sometimes`, `possible` or `eventually`, which says whether some run or every run must get there
 * @param count the total for all nodes
 */
export function messagesSent(kind: MakeGoal<number>, count: number): Goal {
  return makeDiagnosedGoal(
    kind,
    `${count} messages`,
    messagesUpTo(count),
    (sent) => sent === count,
    (sent) => ({
      code: "wrong-message-count",
      sentence: `the run has ${sent > count ? "more than" : `only ${sent} of`} the ${count} messages that the protocol needs`,
      nodes: [],
    }),
  );
}
