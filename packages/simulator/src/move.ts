/**
 * A *choice* is one decision of the scheduler, such as "deliver message 7". A *move* is a choice plus the content of
 * its message, so that it can be replayed in a shortened run, where messages have other numbers. A list of moves is a
 * *script*.
 */
import {
  type CallId,
  type Choice,
  canonical,
  type Envelope,
  type NodeId,
  type PendingTimer,
  timerKey,
} from "@workbook/harness";
import { canHappen, isNodeEvent, type MessageInFlight, type ModelNode } from "@workbook/harness/internal";
import type { SimulatedCluster } from "./simulated-cluster.ts";

/** A choice, and the message that it is about. */
export interface ScriptedMove {
  readonly choice: Choice;
  readonly envelope?: Envelope | undefined;
  /** For a restart: the messages to the node that are still in flight, and so weren't lost while it was down. */
  readonly late?: readonly Envelope[] | undefined;
  /** The total of the clock's jumps so far, which the time of the choice includes. */
  readonly sleptMs?: number;
}

/** A start without a crash. Shrinking never removes one. */
export function isPlainStart({ choice }: ScriptedMove): boolean {
  return choice.kind === "start" && choice.crash === undefined;
}

/** Tolerance for a message's latency in milliseconds, since timestamps are rounded sums. */
export const toleranceMs = 0.01;

export interface LatencyBounds {
  readonly fromMs: number;
  readonly toMs: number;
}

/** Applies a move, unless it isn't enabled or would deliver a message outside its latency bounds. */
export function perform(
  cluster: SimulatedCluster,
  { choice, envelope, late = [] }: ScriptedMove,
  bounds: LatencyBounds,
): void | Promise<void> {
  cluster.now = Math.max(cluster.now, choice.at ?? 0);
  const isTimely = (message: MessageInFlight) =>
    cluster.now - message.sentAt >= bounds.fromMs - toleranceMs && cluster.ageOf(message) <= bounds.toMs + toleranceMs;

  switch (choice.kind) {
    case "deliver":
    case "drop":
    case "duplicate":
      return performOnMessage(cluster, choice.kind, findMessage(cluster, envelope!, choice, isTimely));
    case "restart":
      return restart(cluster, cluster.model.node(choice.node), late, bounds);
    case "partition":
      if (!cluster.model.split) cluster.partition(cluster.nodes.filter(({ id }) => choice.side.includes(id)));
      return;
    case "heal":
      if (cluster.model.split) cluster.heal();
      return;
    default:
      return performOnNode(cluster, choice, cluster.model.node(choice.node));
  }
}

/**
 * Restarts a node. Messages to it were held back while it was down. Those that the script lists as `late` go back in
 * flight, unless they're older than the maximum latency. The others are lost.
 */
function restart(cluster: SimulatedCluster, node: ModelNode, late: readonly Envelope[], bounds: LatencyBounds) {
  if (node.status !== "down") return;

  const timely = cluster.model.flight
    .heldFor(node)
    .filter((message) => cluster.ageOf(message) <= bounds.toMs + toleranceMs);
  return cluster.start(node, findLateMessages(timely, late));
}

/** The held messages that match the late ones of a restart. Of several equal ones, the newest match. */
export function findLateMessages(held: readonly MessageInFlight[], late: readonly Envelope[]): MessageInFlight[] {
  const identify = ({ from, body }: Envelope) => canonical([from, body]);
  const wanted = late.map(identify);

  const lateMessages: MessageInFlight[] = [];
  for (const message of held.toReversed()) {
    const index = wanted.length === 0 ? -1 : wanted.indexOf(identify(message.envelope));
    if (index < 0) continue;

    wanted.splice(index, 1);
    lateMessages.unshift(message);
  }
  return lateMessages;
}

function performOnMessage(
  cluster: SimulatedCluster,
  kind: "deliver" | "drop" | "duplicate",
  message: MessageInFlight | undefined,
) {
  if (!message) return;
  if (kind === "drop") return cluster.drop(message);
  if (kind === "deliver") {
    if (message.to.status !== "up") return;
    return cluster.deliver(message);
  }

  const copy = cluster.duplicate(message);
  cluster.links?.addCopy(message, copy);
}

export type MessageChoice = Extract<Choice, { message: number }>;
type NodeChoice = Extract<Choice, { node: NodeId }>;

function performOnNode(cluster: SimulatedCluster, choice: NodeChoice, node: ModelNode): void | Promise<void> {
  if (isNodeEvent(choice)) {
    if (!canHappen(choice.kind, node.status)) return;
    return cluster.applyNodeEvent(node, choice.kind);
  }

  if (node.status !== "up") return;
  if (choice.kind === "retransmit") {
    const call = findIdleCall(node, choice.call);
    if (call !== undefined) cluster.retransmit(node, call);
    return;
  }

  const timer = findFiredTimer(cluster, choice);
  if (timer) return cluster.expire(node, timer);
}

/** The timer that a choice fires: the one that it names, or else another sleep or call timeout of that node. */
export function findFiredTimer({ model }: SimulatedCluster, choice: Choice): PendingTimer | undefined {
  if (choice.kind !== "timer" && choice.kind !== "wake" && choice.kind !== "expire") return undefined;
  const { status, local } = model.node(choice.node);
  if (status !== "up") return undefined;

  const isSameKind = ({ input }: PendingTimer) => input.kind === choice.kind && input.kind !== "timer";
  return local.timerOf(timerKey(choice)) ?? local.timers.find(isSameKind);
}

/** A pending call with no request or reply in flight, preferably the given one. */
export function findIdleCall(node: ModelNode, call: CallId): CallId | undefined {
  const idleCalls = node.local.calls.filter((pending) => pending.retry && !node.isUnderWay(pending.call));
  return (idleCalls.find((pending) => pending.call === call) ?? idleCalls[0])?.call;
}

/**
 * Finds the best match in flight: the same message, or else one with the same content, or else one of the same type on
 * the same link.
 */
export function findMessage(
  cluster: SimulatedCluster,
  target: Envelope,
  { kind: action, message: number }: MessageChoice,
  isTimely: (message: MessageInFlight) => boolean,
): MessageInFlight | undefined {
  const { flight } = cluster.model;
  const isCandidate = (message: MessageInFlight) => {
    const { from, to, kind } = message.envelope;
    const isOnSameLink = from === target.from && to === target.to;
    if (!isOnSameLink || kind !== target.kind) return false;
    if (action !== "deliver") return true;
    return isTimely(message) && cluster.links?.isNext(message) !== false;
  };

  const body = canonical(target.body);
  const hasSameBody = ({ envelope }: MessageInFlight) => canonical(envelope.body) === body;
  const sameNumber = flight.has(number) ? flight.get(number) : undefined;
  if (sameNumber && isCandidate(sameNumber) && hasSameBody(sameNumber)) return sameNumber;

  // Thousands of messages may be in flight, so stop at the first with the same content.
  let sameType: MessageInFlight | undefined;
  for (const message of flight.all()) {
    if (!isCandidate(message)) continue;
    if (hasSameBody(message)) return message;
    if (messageType(message.envelope) === messageType(target)) sameType ??= message;
  }
  return sameType;
}

function messageType({ body }: Envelope): unknown {
  return body !== null && typeof body === "object" && "type" in body ? body.type : undefined;
}

/** The number of effects after which the node crashes in this step, if it does. */
export function crashPointOf(choice: Choice | undefined): number | undefined {
  return choice && "crash" in choice ? choice.crash?.afterEffects : undefined;
}

/** The number of unforced records that survive the crash of this choice. */
export function survivorsOf(choice: Choice | undefined): number {
  if (choice?.kind === "crash") return choice.survivors ?? 0;
  return choice && "crash" in choice ? (choice.crash?.survivors ?? 0) : 0;
}
