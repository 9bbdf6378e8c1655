/** The network model: in-flight messages, and the rules by which they are delivered, lost, or outlive their call. */

import type { NodeId } from "../nodes/plain.ts";
import type { PropertyFailure } from "../spec/property-failure.ts";
import type { Network, TracedMessage } from "../spec/trace.ts";
import { createChoiceError } from "./choice-error.ts";
import { type CallId, type Envelope, envelopeKey, retire } from "./effect.ts";
import { LocalState } from "./local-state.ts";
import type { NodeStatus } from "./node-events.ts";

/** A node of a cluster, as the harness sees it: everything but the node's own fields. */
export class ModelNode {
  readonly id: NodeId;
  /** Its index in the cluster. */
  readonly index: number;
  status: NodeStatus = "waiting";
  /** Its log, its timers and its pending calls. */
  local = new LocalState(0, []);
  /** Its side of a partition. */
  side = false;
  /** The number of its timers that a pause has made overdue, so that firing them isn't an early timeout. */
  overdueTimers = 0;
  /** The number of messages that the run had sent when this node last crashed. */
  sentBeforeCrash = 0;
  /** Its handlers that have started but not finished, as of its last step. */
  suspended: readonly string[] = [];
  /** The requests and replies in flight, for each of its pending calls. */
  readonly exchanges = new Map<CallId, MessageInFlight[]>();

  constructor(id: NodeId, index: number) {
    this.id = id;
    this.index = index;
  }

  /** A key that is equal for nodes in equal states. It excludes the node's own fields, which the model doesn't know. */
  get identity(): string {
    return [this.status, this.side, this.overdueTimers, this.local.identity(false)].join();
  }

  /** Returns whether the request of a call, or a reply to it, is in flight. */
  isUnderWay(call: CallId): boolean {
    return (this.exchanges.get(call)?.length ?? 0) > 0;
  }
}

/** A message in flight. */
export interface MessageInFlight {
  /** Its number in the run, counted from 0 in the order of sending; a duplicate gets its own number. */
  readonly number: number;
  readonly from: ModelNode;
  readonly to: ModelNode;
  envelope: Envelope;
  /** The time of sending, by the clock of the run. A duplicate keeps the time of its original. */
  readonly sentAt: number;
  /** True if it has arrived. A forgetless network may still deliver it again. */
  arrived: boolean;
  /** True if it is no longer in flight. A message in `InFlight.held` may return when its receiver restarts. */
  gone: boolean;
}

/** Options for the messages of a run. */
export interface InFlightOptions {
  /** Keeps all messages of the run, for a trace. */
  readonly keepsMessages: boolean;
  /** Called when a message is lost without ever having been delivered. */
  readonly lost: (message: MessageInFlight) => void;
}

/**
 * The messages in flight in one run. A `multiset` network delivers each of them once; a `forgetless` network keeps them
 * all.
 */
export class InFlight {
  /** The current time, in steps or in milliseconds of virtual time, depending on the run. */
  now = 0;
  /** All messages of the run so far, if they are kept. */
  readonly messages: TracedMessage[] = [];
  /** Messages to nodes that are down. They count as lost, unless their receiver's restart puts them back in flight. */
  readonly held = new Set<MessageInFlight>();
  private readonly byNumber = new Map<number, MessageInFlight>();
  private count = 0;
  private readonly network: Network;
  private readonly nodes: ReadonlyMap<NodeId, ModelNode>;
  private readonly options: InFlightOptions;

  constructor(network: Network, nodes: ReadonlyMap<NodeId, ModelNode>, options: InFlightOptions) {
    this.network = network;
    this.nodes = nodes;
    this.options = options;
  }

  /** The number of messages in flight; on the forgetless network, the number of different ones. */
  get size(): number {
    if (this.network === "multiset") return this.byNumber.size;
    return new Set([...this.all()].map(({ envelope }) => envelopeKey(envelope))).size;
  }

  /** The numbers of the messages in flight, oldest first. */
  get numbers(): number[] {
    return [...this.byNumber.keys()];
  }

  /** The messages in flight, oldest first. */
  all(): IterableIterator<MessageInFlight> {
    return this.byNumber.values();
  }

  /** Returns whether the message with this number is in flight. */
  has(number: number): boolean {
    return this.byNumber.has(number);
  }

  /** The message in flight with this number. */
  get(number: number): MessageInFlight {
    const message = this.byNumber.get(number);
    if (!message) throw createChoiceError("not-in-flight", `message ${number} is not in flight`);
    return message;
  }

  /** The envelope of the message with this number. */
  find(number: number): Envelope {
    return this.get(number).envelope;
  }

  /**
   * Finds a message's number by its content. Prefers the newest undelivered match, and otherwise takes the newest
   * match.
   */
  numberOf(envelope: Envelope): number {
    const key = envelopeKey(envelope);
    const matches = [...this.all()].filter((message) => envelopeKey(message.envelope) === key);
    const match = matches.findLast(({ arrived }) => !arrived) ?? matches.at(-1);
    if (match === undefined) throw createChoiceError("not-in-flight", `not in flight: ${key}`);
    return match.number;
  }

  /**
   * Sends a message. It is lost immediately if it cannot arrive.
   *
   * @param original the message that this one duplicates
   */
  send(envelope: Envelope, original?: MessageInFlight): MessageInFlight {
    const from = this.getNode(envelope.from);
    const to = this.getNode(envelope.to);
    const sentAt = original?.sentAt ?? this.now;
    const message = { number: this.count++, from, to, envelope, sentAt, arrived: false, gone: false };

    // In a trace, a duplicate has its own timestamp.
    if (this.options.keepsMessages) this.messages.push(toTracedMessage(message, this.now, original?.number));
    this.byNumber.set(message.number, message);
    this.joinExchange(message);
    this.loseIfUnreachable(message);
    return message;
  }

  /** Delivers a message. */
  deliver(message: MessageInFlight): void {
    message.arrived = true;
    if (this.network === "multiset") this.remove(message);
  }

  /** Loses a message. */
  lose(message: MessageInFlight): void {
    this.remove(message);
    if (!message.arrived) this.options.lost(message);
  }

  /**
   * Loses the messages that cannot arrive because their receiver is down or cut off. A forgetless network keeps them.
   */
  loseUnreachable(): void {
    for (const message of this.held) if (isCutOff(message)) this.held.delete(message);
    for (const message of this.all()) this.loseIfUnreachable(message);
  }

  /** Holds back the messages to a node that has just crashed. */
  holdFor(node: ModelNode): void {
    node.sentBeforeCrash = this.count;
    this.loseUnreachable();
  }

  /** The held messages to a node. */
  heldFor(node: ModelNode): MessageInFlight[] {
    return [...this.held].filter(({ to }) => to === node);
  }

  /** Puts the `late` messages to a restarting node back in flight. Its other held messages stay lost. */
  release(node: ModelNode, late: readonly number[]): void {
    const heldMessages = this.heldFor(node);
    const lateMessages = heldMessages.filter(({ number }) => late.includes(number));
    if (lateMessages.length < late.length)
      throw createChoiceError("not-in-flight", `a message that should outlast ${node.id}'s crash is not in flight`);

    for (const message of heldMessages) this.held.delete(message);
    if (lateMessages.length === 0) return;

    for (const message of lateMessages) {
      message.gone = false;
      this.joinExchange(message);
    }

    const oldestFirst = [...this.all(), ...lateMessages].sort((left, right) => left.number - right.number);
    this.byNumber.clear();
    for (const message of oldestFirst) this.byNumber.set(message.number, message);
  }

  /** Ends a call: its replies are dropped, and its requests no longer get a reply. */
  endCall(caller: ModelNode, call: CallId): void {
    const exchange = caller.exchanges.get(call) ?? [];
    caller.exchanges.delete(call);

    for (const message of exchange) {
      const remainder = retire(message.envelope, caller.id, call);
      if (remainder) message.envelope = remainder;
      else this.lose(message);
    }

    for (const message of this.held) message.envelope = retire(message.envelope, caller.id, call) ?? message.envelope;
  }

  private getNode(id: NodeId): ModelNode {
    const node = this.nodes.get(id);
    if (!node) throw createChoiceError("unknown-node", `there is no node ${id}`);
    return node;
  }

  private loseIfUnreachable(message: MessageInFlight): void {
    const isUnreachable = message.to.status === "down" || isCutOff(message);
    if (this.network !== "multiset" || !isUnreachable) return;

    this.lose(message);
    // A crash ends the node's calls, so no reply outlasts it.
    if (!isCutOff(message) && message.envelope.kind !== "reply") this.held.add(message);
  }

  private remove(message: MessageInFlight): void {
    message.gone = true;
    this.byNumber.delete(message.number);

    const exchange = this.exchangeOf(message);
    exchange?.splice(exchange.indexOf(message), 1);
  }

  private joinExchange(message: MessageInFlight): void {
    const { call } = message.envelope;
    if (call === undefined) return;

    const exchange = this.exchangeOf(message);
    if (exchange) exchange.push(message);
    else callerOf(message).exchanges.set(call, [message]);
  }

  /** The requests and replies in flight of the pending call that a message belongs to. */
  private exchangeOf(message: MessageInFlight): MessageInFlight[] | undefined {
    const { call } = message.envelope;
    return call === undefined ? undefined : callerOf(message).exchanges.get(call);
  }
}

function isCutOff({ from, to }: MessageInFlight): boolean {
  return from.side !== to.side;
}

function callerOf({ from, to, envelope }: MessageInFlight): ModelNode {
  return envelope.kind === "reply" ? to : from;
}

function toTracedMessage(message: MessageInFlight, sentAt: number, original: number | undefined): TracedMessage {
  const { from, to, kind, body } = message.envelope;
  const copyOf = original !== undefined && { copyOf: original };
  return { number: message.number, from, to, kind, body: body as TracedMessage["body"], sentAt, ...copyOf };
}

/** The violation of a cluster with more messages in flight than its cap. */
export function neverStopsSending(inFlight: number, cap: number): PropertyFailure {
  const sentence = `${inFlight} messages are in flight, but this protocol needs at most ${cap}: look for a node that never stops sending`;
  return { property: "never stops sending", sentence, code: "too-many-in-flight", subjects: [] };
}
