/**
 * Retransmission and quiescence: a node that has decided retransmits the decision until every node has it, then may
 * forget the transaction, and finally stops sending. These properties apply only where an exercise fixes the messages
 * `decision`, `ack` and `inquiry`, and the record `end`.
 */
import {
  type Always,
  always,
  eventually,
  type Goal,
  type Monitor,
  type NodeId,
  type Observed,
  type Plain,
} from "@workbook/harness";
import { is, type MakeGoal, makeDiagnosedGoal, withMember, withoutMember } from "./monitor-parts.ts";
import { addOwed, dropOwedBy, isOwed, type OwedReplies, type Reply, settleOwed } from "./owed-replies.ts";

type Delivery = Extract<Observed, { kind: "deliver" }>;
type Send = Extract<Observed, { kind: "send" }>;

function toReply({ node, to, message }: Send): Reply {
  return { from: node, to, type: String(Object(message).type) };
}

// A coordinator retransmits its decision only until it is acknowledged, and never sends two different decisions.

interface DecisionRound {
  /** Nodes that were sent the decision. */
  readonly told: readonly NodeId[];
  readonly acknowledged: readonly NodeId[];
  /** The violation: a node that was sent the decision again after all acks had arrived. */
  readonly needless?: NodeId;
}

/**
 * Once every node that received a decision has acknowledged it, the coordinator sends no more decisions.
 *
 * @param coordinator the node that sends `decision` and receives `ack`
 */
export function silentOnceAcknowledged(coordinator: NodeId): Always {
  const monitor: Monitor<DecisionRound> = {
    name: "telling",
    watches: ["send", "deliver"],
    initial: () => ({ told: [], acknowledged: [] }),
    observe: (state, event) => {
      if (event.node !== coordinator) return state;
      if (event.kind === "deliver" && is(event.message, { type: "ack" }))
        return { ...state, acknowledged: withMember(state.acknowledged, event.from) };
      if (event.kind !== "send" || !is(event.message, { type: "decision" })) return state;
      const isAcknowledged = state.told.length > 0 && state.told.every((id) => state.acknowledged.includes(id));
      const needless = isAcknowledged && state.told.includes(event.to) ? { needless: event.to } : {};
      return { ...state, told: withMember(state.told, event.to), ...needless };
    },
  };
  return always("silent once acknowledged", monitor, ({ needless }) => {
    if (needless === undefined) return undefined;

    return {
      code: "resent-after-acks",
      sentence: `${coordinator} sends the decision to ${needless} again, although every recipient has acknowledged it`,
      subjects: [coordinator],
    };
  });
}

/**
 * A node acknowledges every decision that it receives, including duplicates, unless it crashes.
 *
 * @param coordinator the node that sends `decision`
 */
export function everyDecisionAcknowledged(coordinator: NodeId): Goal {
  const monitor: Monitor<readonly NodeId[]> = {
    name: "owing",
    watches: ["crash", "deliver", "send"],
    initial: () => [],
    observe: (ids, event) => {
      if (event.kind === "deliver" && event.from === coordinator && is(event.message, { type: "decision" }))
        return withMember(ids, event.node);
      const owesNothing = event.kind === "crash" || (event.kind === "send" && is(event.message, { type: "ack" }));
      return owesNothing ? withoutMember(ids, event.node) : ids;
    },
  };
  return eventually(
    "an ack of every decision",
    monitor,
    (ids) => ids.length === 0,
    ([id]) => ({
      code: "decision-unacknowledged",
      sentence: `${id} receives a decision from ${coordinator} and never acknowledges it`,
      nodes: [id!],
    }),
  );
}

interface SentDecisions {
  /** The first decision that was sent. */
  readonly told?: string;
  /** The violation: a different decision, sent later. */
  readonly other?: string;
}

/**
 * All `decision` messages of one node carry the same decision.
 *
 * @param sender the node whose messages are checked, usually the coordinator
 */
export function tellsOneStory(sender: NodeId): Always {
  const monitor: Monitor<SentDecisions> = {
    name: "story",
    watches: ["send"],
    initial: () => ({}),
    observe: (state, event) => {
      if (event.kind !== "send" || event.node !== sender || !is(event.message, { type: "decision" })) return state;
      const told = String((event.message as Record<string, Plain>)["decision"]);
      if (state.told === undefined) return { told };
      return state.told === told ? state : { ...state, other: told };
    },
  };
  return always("one story", monitor, ({ told, other }) => {
    if (other === undefined) return undefined;

    return {
      code: "two-decisions-sent",
      sentence: `${sender} sent the decision ${told} first, and the decision ${other} later`,
      subjects: [sender],
    };
  });
}

// A coordinator's `end` record: after it, the coordinator may forget the transaction, and answers inquiries with the
// presumed outcome. [MLO86]

/** How far the coordinator is with forgetting the transaction. */
interface EndRecordState {
  /** The state of the `end` record: missing, written but not yet stable, or stable. */
  readonly ended: "no" | "unless it crashes" | "yes";
  /** True if the current step answers an inquiry. */
  readonly asked: boolean;
  /** True from the coordinator's decision until its `end` record, or a crash. */
  readonly isAnnouncing: boolean;
  /** The answers that it may be holding back. An inquiry that arrives before the decision gets none. */
  readonly owed: OwedReplies;
  /** The violation: what the coordinator did after its `end` record. */
  readonly needless?: string;
}

const createEndRecordMonitor = (coordinator: NodeId): Monitor<EndRecordState> => ({
  name: "duty",
  watches: ["restart", "crash", "deliver", "timer", "wake", "write", "stable", "compact", "send", "decide"],
  initial: () => ({ ended: "no", asked: false, isAnnouncing: false, owed: [] }),
  observe: (state, event) => {
    if (event.node !== coordinator) return state;
    switch (event.kind) {
      case "write":
        return isEnd(event.record) && state.ended === "no" ? withEnd(state, "unless it crashes") : state;
      case "stable":
        return isEnd(event.record) ? withEnd(state, "yes") : state;
      case "compact":
        return event.records.some(isEnd) ? withEnd(state, "yes") : { ...state, ended: "no" };
      case "crash":
        return { ...state, ended: state.ended === "yes" ? "yes" : "no", isAnnouncing: false, owed: [] };
      case "deliver":
        return is(event.message, { type: "inquiry" }) ? onInquiry(state, event) : { ...state, asked: false };
      case "decide":
        return state.ended === "no" ? { ...state, isAnnouncing: true } : { ...state, needless: "decides again" };
      case "send":
        return is(event.message, { type: "decision" }) ? onDecisionSent(state, event) : state;
      default:
        return { ...state, asked: false };
    }
  },
});

function isEnd(record: Plain): boolean {
  return is(record, { type: "end" });
}

function withEnd(state: EndRecordState, ended: EndRecordState["ended"]): EndRecordState {
  return { ...state, ended, isAnnouncing: false };
}

function onInquiry(state: EndRecordState, { node, from }: Delivery): EndRecordState {
  const canAnswer = state.isAnnouncing || state.ended !== "no";
  const owed = canAnswer ? addOwed(state.owed, { from: node, to: from, type: "decision" }) : state.owed;
  return { ...state, asked: true, owed };
}

function onDecisionSent(state: EndRecordState, event: Send): EndRecordState {
  const mayBeRetransmission = state.ended === "no" && !state.asked;
  if (mayBeRetransmission) return state;

  const reply = toReply(event);
  if (state.asked || isOwed(state.owed, reply)) return { ...state, owed: settleOwed(state.owed, reply) };
  return { ...state, needless: `sends a decision to ${event.to}, which has not asked` };
}

const endRecordMonitors = new Map<NodeId, Monitor<EndRecordState>>();

/** Memoized, so that the properties of one search share a monitor. */
function endRecordMonitor(coordinator: NodeId): Monitor<EndRecordState> {
  const monitor = endRecordMonitors.get(coordinator) ?? createEndRecordMonitor(coordinator);
  endRecordMonitors.set(coordinator, monitor);
  return monitor;
}

/**
 * After its `end` record, a coordinator decides nothing, and sends a decision only in reply to an inquiry. It may hold
 * that reply back.
 *
 * @param coordinator the node whose log and messages are checked
 * @example In a requirement of exercise 02
 * ```ts
 * const result = await explore(coordinatorRecovery({ votes: ["yes"] }), {
 *   faults: { crashes: 1 },
 *   always: [staysForgotten("coordinator")],
 * });
 * expect(result).toHold();
 * ```
 */
export function staysForgotten(coordinator: NodeId): Always {
  return always("forgotten", endRecordMonitor(coordinator), ({ needless }) => {
    if (needless === undefined) return undefined;

    return {
      code: "active-after-end",
      sentence: `${coordinator} ${needless}, although the log of ${coordinator} has an end record`,
      subjects: [coordinator],
    };
  });
}

/**
 * The coordinator's log holds an `end` record.
 *
 * @param kind `sometimes`, `possible` or `eventually`, which says whether some run or every run must get there
 * @param coordinator the node whose log is checked
 */
export function endsItsDuty(kind: MakeGoal<EndRecordState>, coordinator: NodeId): Goal {
  return makeDiagnosedGoal(
    kind,
    "an end record in the log of the coordinator",
    endRecordMonitor(coordinator),
    ({ ended }) => ended !== "no",
    () => ({
      code: "end-record-missing",
      sentence: `${coordinator} never writes its end record`,
      nodes: [coordinator],
    }),
  );
}

// Quiescence: without this rule, a protocol can decide correctly and still send messages forever.

/** The node that waits for an `ack` of its decision, and the nodes that send one. */
export interface Acknowledged {
  /** The node that announces the decision, usually the coordinator. */
  readonly teller: NodeId;
  /** The nodes whose acks it needs. It may retransmit until it has them all. */
  readonly by: readonly NodeId[];
}

interface Quiescence {
  /** Nodes that have decided since they last started. */
  readonly decided: readonly NodeId[];
  /** Nodes whose ack the decision's sender (`teller`) has received since it decided. */
  readonly acks: readonly NodeId[];
  /** The replies that nodes may be holding back. */
  readonly owed: OwedReplies;
  /** A node whose timer has just fired, although it has nothing left to wait for. */
  readonly woken?: NodeId;
  /** Nodes that have sent a message when such a timer fired. */
  readonly repeating: readonly NodeId[];
  /** The violation: a node that has done so twice. */
  readonly chatty?: NodeId;
}

/**
 * A node that has decided and isn't waiting for an ack sends nothing on its own initiative, though it may reply to
 * others, and may hold such a reply back until a timer fires. One unnecessary message per incarnation is tolerated,
 * because a timer may still have been running.
 *
 * @param acknowledged the acks that a decision needs; none when left out
 * @example In a requirement of exercise 01
 * ```ts
 * const result = await explore(twoPhaseCommit({ votes: allYes(2) }), {
 *   faults: { drops: 1 },
 *   always: [fallsSilent({ teller: "coordinator", by: ["p1", "p2"] })],
 * });
 * expect(result).toHold();
 * ```
 */
export function fallsSilent(acknowledged?: Acknowledged): Always {
  const isAnnouncer = (node: NodeId) => node === acknowledged?.teller;
  const isDone = ({ decided, acks }: Quiescence, node: NodeId) =>
    decided.includes(node) && (!isAnnouncer(node) || acknowledged!.by.every((id) => acks.includes(id)));
  const monitor: Monitor<Quiescence> = {
    name: "rest",
    watches: ["crash", "deliver", "timer", "wake", "send", "decide"],
    initial: () => ({ decided: [], acks: [], owed: [], repeating: [] }),
    observe: (before, event) => {
      const { node } = event;
      if (event.kind === "send") return onSend(before, event);
      if (event.kind === "decide") return { ...before, decided: withMember(before.decided, node) };
      const { woken: _, ...state } = before;
      if (event.kind === "crash") return afterCrash(state, node, isAnnouncer(node));
      if (event.kind !== "deliver") return isDone(state, node) ? { ...state, woken: node } : state;

      const reply = findExpectedReply(state, event, isAnnouncer(event.from));
      if (reply) return { ...state, owed: addOwed(state.owed, reply) };

      const isRelevantAck = isAnnouncer(node) && state.decided.includes(node) && is(event.message, { type: "ack" });
      return isRelevantAck ? { ...state, acks: withMember(state.acks, event.from) } : state;
    },
  };
  return always("silence at the end", monitor, ({ chatty }) => {
    if (chatty === undefined) return undefined;

    return {
      code: "never-falls-silent",
      sentence: `${chatty} waits for nothing, but keeps sending messages forever`,
      subjects: [chatty],
    };
  });
}

/** The reply that a message of two-phase commit calls for, if any. */
function findExpectedReply(state: Quiescence, event: Delivery, isFromAnnouncer: boolean): Reply | undefined {
  const { node, message } = event;
  const link = { from: node, to: event.from };
  if (is(message, { type: "prepare" })) return { ...link, type: "vote" };
  if (is(message, { type: "decision" }) && isFromAnnouncer) return { ...link, type: "ack" };
  if (is(message, { type: "inquiry" }) && state.decided.includes(node)) return { ...link, type: "decision" };
  return undefined;
}

function onSend(state: Quiescence, event: Send): Quiescence {
  const reply = toReply(event);
  if (isOwed(state.owed, reply)) return { ...state, owed: settleOwed(state.owed, reply) };

  return state.woken === event.node ? onNeedlessSend(state, event.node) : state;
}

function onNeedlessSend({ woken: _, ...state }: Quiescence, node: NodeId): Quiescence {
  return state.repeating.includes(node)
    ? { ...state, chatty: node }
    : { ...state, repeating: withMember(state.repeating, node) };
}

function afterCrash(state: Quiescence, node: NodeId, isAnnouncer: boolean): Quiescence {
  return {
    ...state,
    decided: withoutMember(state.decided, node),
    acks: isAnnouncer ? [] : state.acks,
    owed: dropOwedBy(state.owed, node),
    repeating: withoutMember(state.repeating, node),
  };
}
