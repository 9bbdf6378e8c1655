/**
 * The reference semantics of a cluster: what the network, a crash, a restart and a partition do. It's written for
 * clarity rather than speed. Runs, simulations and the lists of enabled choices use it, and tests check the explorer's
 * integer encoding against it.
 */

import type { NodeId } from "../nodes/plain.ts";
import type { Network } from "../spec/trace.ts";
import { createChoiceError } from "./choice-error.ts";
import { type CallId, type Effect, type Envelope, envelopeOf, type Input, inputOf } from "./effect.ts";
import { InFlight, type MessageInFlight, ModelNode } from "./in-flight.ts";
import { changeBy, type SilentEvent } from "./node-changes.ts";
import { nodeEvents } from "./node-events.ts";
import { advance, type StepFollower } from "./outcome.ts";

/** A listener for a model: observed events, effects and lost messages. */
export interface ModelFollower extends StepFollower {
  /** Called when a message is lost without ever having been delivered. */
  lost?(message: MessageInFlight): void;
}

/** The options of a model. */
export interface ModelOptions {
  readonly nodes: readonly NodeId[];
  readonly network: Network;
  readonly follower: ModelFollower;
  /** Keeps all messages of the run, for a trace. */
  readonly keepsMessages?: boolean;
}

/** The seed of a start, and its time, in runs that have them. */
type StartOptions = Pick<Extract<Input, { kind: "start" }>, "at" | "seed">;

const noMessages: readonly MessageInFlight[] = [];

/** The state of a cluster, with one method for each kind of transition. */
export class ClusterModel {
  readonly nodes: readonly ModelNode[];
  readonly flight: InFlight;
  /** True while a partition separates the nodes. */
  split = false;
  private readonly byId: ReadonlyMap<NodeId, ModelNode>;
  private readonly follower: ModelFollower;
  private readonly network: Network;

  constructor({ nodes, network, follower, keepsMessages = false }: ModelOptions) {
    this.nodes = nodes.map((id, index) => new ModelNode(id, index));
    this.byId = new Map(this.nodes.map((node) => [node.id, node]));
    this.flight = new InFlight(network, this.byId, { keepsMessages, lost: (message) => follower.lost?.(message) });
    this.follower = follower;
    this.network = network;
  }

  /** The node with this name. */
  node(id: NodeId): ModelNode {
    const node = this.byId.get(id);
    if (!node) throw createChoiceError("unknown-node", `there is no node ${id}`);
    return node;
  }

  /**
   * Starts a node, or restarts it after a crash. Only its log survives from the previous incarnation.
   *
   * @param late the numbers of the held messages to it that are still in flight
   */
  start(node: ModelNode, options: StartOptions = {}, late: readonly number[] = []): Input {
    this.flight.release(node, late);
    const incarnation = node.status === "down" ? node.local.incarnation + 1 : 0;
    node.status = "up";
    return { kind: "start", incarnation, log: node.local.log, ...options };
  }

  /** Delivers a message. A `multiset` network removes it; a `forgetless` network keeps it. */
  deliver(message: MessageInFlight, at?: number): Input {
    this.flight.deliver(message);
    return inputOf(message.envelope, at);
  }

  /**
   * Applies a node's step: its effects happen in order, and its messages are sent. A call that was answered or timed
   * out ends.
   *
   * @param effects the node's effects; if it crashes in this step, only those before the crash
   * @param crash crashes the node after these effects. It gets the number of unforced records, and returns how many
   * survive
   * @returns the messages that were sent
   */
  react(
    node: ModelNode,
    input: Input,
    effects: readonly Effect[],
    crash?: (unforced: number) => number,
  ): readonly MessageInFlight[] {
    const firesOverdueTimer = node.overdueTimers > 0 && isExpiry(input) && !this.isIdle && !this.hasPausedNode;
    if (firesOverdueTimer) node.overdueTimers--;

    advance(node, input, effects, this.follower);
    if (input.kind === "reply" || input.kind === "expire") this.flight.endCall(node, input.call);
    if (!crash) return this.send(node, effects);

    const survivors = crash(node.local.unforced);
    return this.crash(node, survivors, effects);
  }

  /**
   * Crashes a node. It loses its memory, timers and calls, and its unforced records except for the first `survivors`. A
   * `multiset` network holds back the messages in flight to the node. Messages that the node has already sent still
   * arrive.
   *
   * @param effects the node's effects in this step: their messages were sent before the crash
   */
  crash(node: ModelNode, survivors: number, effects: readonly Effect[] = []): readonly MessageInFlight[] {
    this.applyEvent(node, { kind: "crash", node: node.id, survivors });
    this.flight.holdFor(node);

    const sentMessages = this.send(node, effects);
    for (const call of [...node.exchanges.keys()]) this.flight.endCall(node, call);
    return sentMessages;
  }

  /** Applies a fault or recovery from the `nodeEvents` table to a node. No node code runs. */
  applyEvent(node: ModelNode, event: SilentEvent): void {
    const { observed, local } = changeBy(event, node.id, node.local);
    for (const observation of observed) this.follower.see(observation);

    node.local = local;
    node.status = nodeEvents[event.kind].to;
    this.updateOverdueTimers(node);
  }

  /** The network loses a message. */
  drop(message: MessageInFlight): void {
    this.flight.lose(message);
  }

  /** The network duplicates a message. */
  duplicate(message: MessageInFlight): MessageInFlight {
    return this.flight.send(message.envelope, message);
  }

  /** Retransmits the request of a pending call. */
  retransmit(node: ModelNode, call: CallId): MessageInFlight {
    const pending = node.local.callOf(call);
    if (!pending) throw createChoiceError("no-call", `${node.id} has no pending call ${call}`);
    return this.flight.send({ from: node.id, to: pending.to, kind: "request", body: pending.message, call });
  }

  /**
   * A partition separates some nodes from the others. A `multiset` network loses the messages between the two sides.
   */
  partition(side: readonly NodeId[]): void {
    for (const node of this.nodes) node.side = side.includes(node.id);
    this.split = true;
    this.flight.loseUnreachable();
  }

  /** The partition ends. */
  heal(): void {
    for (const node of this.nodes) node.side = false;
    this.split = false;
  }

  /** Returns whether a message can arrive now: its receiver is up, and no partition separates it from the sender. */
  canArrive({ from, to }: MessageInFlight): boolean {
    return to.status === "up" && from.side === to.side;
  }

  /**
   * Returns whether a timer that expires now at a node is early: a message is in flight or work has been put off, and
   * no pause accounts for the delay.
   */
  isEarly(node: ModelNode, isQuiet = this.isQuiet): boolean {
    if (this.hasPausedNode) return !isQuiet;
    return node.overdueTimers === 0 && !(isQuiet && this.isIdle);
  }

  private get hasPausedNode(): boolean {
    return this.nodes.some(({ status }) => status === "paused");
  }

  /** True if no message can arrive, and no running node has put work off. */
  get isQuiet(): boolean {
    for (const message of this.flight.all()) if (this.canArrive(message)) return false;
    return !this.hasDeferredWork;
  }

  private get hasDeferredWork(): boolean {
    return this.nodes.some(({ status, local }) => status === "up" && local.hasDeferredWork);
  }

  /** Sends the messages among these effects. A reply to a call that has ended is dropped. */
  private send(node: ModelNode, effects: readonly Effect[]): readonly MessageInFlight[] {
    let sentMessages: MessageInFlight[] | undefined;
    for (const effect of effects) {
      const envelope = envelopeOf(node.id, effect);
      if (!envelope || !this.isWanted(envelope)) continue;

      sentMessages ??= [];
      sentMessages.push(this.flight.send(envelope));
    }
    return sentMessages ?? noMessages;
  }

  /**
   * A paused node takes no input, so its messages and timers wait. Meanwhile, the other nodes' timers expire any number
   * of times. When the node resumes, its own timers are overdue, and they interleave in any order with the messages
   * that waited.
   */
  private updateOverdueTimers(node: ModelNode): void {
    if (node.status === "down") return;

    for (const other of this.nodes) {
      if (other !== node && other.status !== "paused") other.overdueTimers = 0;
    }
    if (node.status === "paused") node.overdueTimers = node.local.expirable().length;
  }

  /**
   * True if nothing is under way, not even a message to a paused node. A forgetless network keeps all messages, so
   * they don't count.
   */
  private get isIdle(): boolean {
    return (this.network === "forgetless" || this.flight.size === 0) && !this.hasDeferredWork;
  }

  /** Returns false for a reply whose call is no longer pending. */
  private isWanted({ kind, to, call }: Envelope): boolean {
    if (kind !== "reply") return true;
    return call !== undefined && this.byId.get(to)?.local.callOf(call) !== undefined;
  }
}

function isExpiry({ kind }: Input): boolean {
  return kind === "timer" || kind === "wake" || kind === "expire";
}
