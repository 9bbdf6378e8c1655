/**
 * How to write a protocol's roles: a class with a handler for each message type, for timers and for startup.
 *
 * @packageDocumentation
 */
import type { Context } from "./context.ts";
import type { Message, ReplyTo } from "./message.ts";
import type { NodeId } from "./plain.ts";

/** The return value of a handler: nothing, a reply to `ctx.call`, or a promise of either. */
export type Handled = unknown;

/** The return value of the handler for a message: the reply that the message declares, or a promise of it. */
export type Answered<M> = ReplyTo<M> | Promise<ReplyTo<M>>;

/**
 * The handlers for events other than messages: starts and timers.
 *
 * @typeParam T the names of the node's timers
 */
export interface Lifecycle<T extends string = string> {
  /**
   * Called when the node first starts, and again on every restart after a crash. Fields are volatile: only `ctx.log`
   * survives.
   */
  onStart?(): Handled;
  /**
   * Called when a timer that was set with `ctx.setTimer` has expired.
   *
   * @param timer the name that was passed to `ctx.setTimer`
   */
  onTimer?(timer: T): Handled;
}

/**
 * A role, with one handler for each message type that it receives, so that a missing handler is a type error. A `vote`
 * message goes to `onVote(from, message)`. If the message was sent with `ctx.call`, the handler's return value is the
 * reply.
 *
 * @typeParam M the messages that this node receives
 * @typeParam T the names of its timers
 * @example This node receives vote and ack messages, so it needs onVote and onAck
 * ```ts
 * import type { Node, NodeId } from "@workbook/harness";
 *
 * type Vote = { type: "vote"; vote: "yes" | "no" };
 * type Ack = { type: "ack" };
 *
 * export class Coordinator implements Node<Vote | Ack> {
 *   readonly voters = new Set<NodeId>();
 *   readonly informed = new Set<NodeId>();
 *
 *   onVote(from: NodeId, { vote }: Vote): void {
 *     if (vote === "yes") this.voters.add(from);
 *   }
 *
 *   onAck(from: NodeId): void {
 *     this.informed.add(from);
 *   }
 * }
 * ```
 */
export type Node<M extends Message, T extends string = string> = Lifecycle<T> & {
  [K in M["type"] as `on${Capitalize<K>}`]: (
    from: NodeId,
    message: Extract<M, { type: K }>,
  ) => Answered<Extract<M, { type: K }>>;
};

/** A role with one handler for all messages. */
export interface SingleHandlerNode<M extends Message, T extends string = string> extends Lifecycle<T> {
  /**
   * Handles a message of any type. For a request, the return value is the reply.
   *
   * @param from the sender, to which a response can be addressed
   * @param message the node's own copy of what was sent
   */
  onMessage(from: NodeId, message: M): Answered<M>;
}

/** Makes one incarnation of a node. Called at the first start and again after each crash. */
// biome-ignore lint/suspicious/noExplicitAny: a factory narrows the context to its own protocol's messages
export type NodeFactory = (ctx: Context<any, any>) => object;
