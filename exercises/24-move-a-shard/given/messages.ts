/** What the clients and the directory say, and what your two classes can call. The messages of a move are up to you. */
import type { Context, NodeId, Plain } from "@workbook/harness";

/** The name of a group of keys that move together. The range x has the keys x1, x2 and so on. */
export type Range = string;

/** Where clients send a range's requests. Each successful swap raises the epoch by one. */
export type Route = { readonly owner: NodeId; readonly epoch: number };

/** Where the ranges start, at epoch 0. */
export const firstOwners: Readonly<Record<Range, NodeId>> = { x: "a", y: "a", z: "b" };

/** If nothing fails, a move takes less time than this. */
export const moveTimeoutMs = 3_000;

/** One attempt to move a range. A mover that's called again after a crash gets the same `id`. */
export type Move = { readonly id: number; readonly range: Range; readonly to: NodeId };

/** What a client asks of a shard. */
export type Request = {
  readonly type: "request";
  readonly kind: "read" | "add" | "delete" | "prepare" | "commit" | "abort";
  /** The same in every retry, and in all requests of one transfer. */
  readonly id: string;
  readonly range: Range;
  readonly key: string;
  /** What an `add` or a transfer adds to the balance. */
  readonly amount: number;
  /** The epoch of the route that led the client to this shard. */
  readonly epoch: number;
};

/** The outcome of a request. A missing row has the balance `null`, and an `add` that would overdraw is declined. */
export type Result =
  | { readonly type: "balance"; readonly balance: number | null }
  | { readonly type: "declined" | "prepared" | "ok" };

/** The receiver can't serve the message yet, so a client or `ask` sends it again later. */
export type Busy = { readonly type: "busy" };

/** This shard doesn't serve the range, so the client looks up its route and retries. */
export type Rejected = { readonly type: "rejected" };

/** What a client accepts as a reply. */
export type Reply = Result | Busy | Rejected;

/** Asks the directory for a range's route. */
export type Lookup = { readonly type: "lookup"; readonly range: Range };

/** Compare-and-set: if the range is still at `epoch`, it gets this owner and the next epoch. */
export type Swap = { readonly type: "swap"; readonly range: Range; readonly epoch: number; readonly owner: NodeId };

/**
 * The route after a lookup or a swap. `swapped` is true if this very delivery changed it, and so false for a
 * retransmission.
 */
export type RouteReply = Route & { readonly type: "route"; readonly range: Range; readonly swapped: boolean };

/** Any message. One of type `copy` or `catchUp` goes to the receiver's `onCopy` or `onCatchUp`. */
export type AnyMessage = { readonly type: string; readonly [field: string]: unknown };

/**
 * The usual context of a node, with `ask`.
 *
 * @typeParam R the records of your log, which doesn't show those of the provided code
 */
export interface NodeContext<R = Plain> extends Omit<Context<AnyMessage, R>, "emit" | "decide"> {
  /** All shards of the cluster. */
  readonly shards: readonly NodeId[];
  ask(to: "directory", message: Lookup | Swap): Promise<RouteReply>;
  /** Retransmits the message until its handler returns something other than `busy`, so that may run more than once. */
  ask<Returned = unknown>(to: NodeId, message: AnyMessage): Promise<Returned>;
}
