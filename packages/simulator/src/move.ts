/** Moves: choices of a run in a form that works in another run, where messages have other numbers. */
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
import type { Recorder, SimulatedCluster } from "./simulated-cluster.ts";

/** A choice, and the message that it is about. */
export interface Move {
  readonly choice: Choice;
  readonly envelope?: Envelope | undefined;
}

/** Makes a recorder that adds every choice to a list. */
export function recorderInto(moves: Move[]): Recorder {
  return (choice, message) => void moves.push({ choice, envelope: message?.envelope });
}

/** Tells whether a move is a plain start of a node, which no run can do without. */
export function isPlainStart({ choice }: Move): boolean {
  return choice.kind === "start" && choice.crash === undefined;
}

/** Tolerance for the time of a message in milliseconds, since moments are rounded sums of durations. */
export const rounding = 0.01;

/** The shortest and the longest time that a message may take, in milliseconds. */
export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

/** Makes a move if it is possible, and if no message arrives sooner or later than it may. Otherwise does nothing. */
export function perform(cluster: SimulatedCluster, { choice, envelope }: Move, span: Span): void | Promise<void> {
  cluster.now = Math.max(cluster.now, choice.at ?? 0);
  switch (choice.kind) {
    case "deliver":
    case "drop":
    case "duplicate":
      return performOnMessage(cluster, choice.kind, messageLike(cluster, envelope!, choice, span));
    case "partition":
      return cluster.model.split
        ? undefined
        : cluster.partition(cluster.nodes.filter(({ id }) => choice.side.includes(id)));
    case "heal":
      return cluster.model.split ? cluster.heal() : undefined;
    default:
      return performOnNode(cluster, choice, cluster.model.node(choice.node));
  }
}

function performOnMessage(
  cluster: SimulatedCluster,
  kind: "deliver" | "drop" | "duplicate",
  message: MessageInFlight | undefined,
) {
  if (!message) return;
  if (kind === "drop") return cluster.drop(message);
  if (kind === "duplicate") return void cluster.duplicate(message);
  return message.to.status === "up" ? cluster.deliver(message) : undefined;
}

type OnMessage = Extract<Choice, { message: number }>;
type OnNode = Extract<Choice, { node: NodeId }>;

function performOnNode(cluster: SimulatedCluster, choice: OnNode, node: ModelNode): void | Promise<void> {
  if (isNodeEvent(choice)) return canHappen(choice.kind, node.status) ? cluster.befall(node, choice.kind) : undefined;
  if (node.status !== "up") return;
  if (choice.kind === "retransmit") {
    const call = repeatedCall(node, choice.call);
    return call === undefined ? undefined : cluster.retransmit(node, call);
  }
  const timer = timerEndedBy(cluster, choice);
  return timer && cluster.expire(node, timer);
}

/** The timer that a choice ends, if it can: this very one, or else another sleep or timeout. */
export function timerEndedBy({ model }: SimulatedCluster, choice: Choice): PendingTimer | undefined {
  if (choice.kind !== "timer" && choice.kind !== "wake" && choice.kind !== "expire") return undefined;
  const { status, local } = model.node(choice.node);
  if (status !== "up") return undefined;
  const isAlike = ({ input }: PendingTimer) => input.kind === choice.kind && input.kind !== "timer";
  return local.timerOf(timerKey(choice)) ?? local.timers.find(isAlike);
}

/** A pending call without a request or reply in flight: this one, or else any. */
function repeatedCall(node: ModelNode, call: CallId): CallId | undefined {
  const idle = node.local.calls.filter((pending) => pending.retry && !node.isUnderWay(pending.call));
  return (idle.find((pending) => pending.call === call) ?? idle[0])?.call;
}

/** The message of a choice: this very one, or one with the same content, or else one of the same type on the same link. */
function messageLike(
  cluster: SimulatedCluster,
  wanted: Envelope,
  { kind: action, message: number }: OnMessage,
  { fromMs, toMs }: Span,
): MessageInFlight | undefined {
  const near = [...cluster.model.flight.all()].filter((sent) => {
    const { from, to, kind } = sent.envelope;
    const inTime = cluster.now - sent.sentAt >= fromMs - rounding && cluster.ageOf(sent) <= toMs + rounding;
    const timely = action !== "deliver" || inTime;
    return timely && from === wanted.from && to === wanted.to && kind === wanted.kind;
  });
  if (near.length === 0) return undefined;
  const body = canonical(wanted.body);
  const same = near.filter(({ envelope }) => canonical(envelope.body) === body);
  const alike = near.filter(({ envelope }) => typeOf(envelope) === typeOf(wanted));
  return same.find((message) => message.number === number) ?? same[0] ?? alike[0];
}

function typeOf({ body }: Envelope): unknown {
  return body !== null && typeof body === "object" && "type" in body ? body.type : undefined;
}
