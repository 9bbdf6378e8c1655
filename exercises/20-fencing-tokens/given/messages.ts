/** The requests that a worker sends to the lease service and the storage, and their replies. */
import type { Context, Message, ReplyTo, RequestFor } from "@workbook/harness";

/** The number of a lease, which is a positive integer. */
export type Token = number;

/** The list in the storage. Each job adds one entry to it. */
export type Entries = readonly string[];

/** How long a lease lasts after it's granted or renewed. */
export const leaseMs = 3_000;

/** How long to wait before you ask for a busy lease again. */
export const retryMs = 500;

/** How often to renew a lease. One renewal can get lost without harm. */
export const renewMs = 1_000;

/** Asks for the lease. */
export interface Acquire extends RequestFor<Granted | { readonly type: "busy" }> {
  readonly type: "acquire";
}

/** The sender holds the lease, or did when this reply was sent. */
export interface Granted {
  readonly type: "granted";
  readonly token: Token;
}

/** Extends the lease with this token. */
export interface Renew extends RequestFor<{ readonly type: "renewed" | "expired" }> {
  readonly type: "renew";
  readonly token: Token;
}

/** Ends the lease with this token, unless it has ended already. */
export interface Release extends RequestFor<{ readonly type: "released" }> {
  readonly type: "release";
  readonly token: Token;
}

/** Reads the list. */
export interface Read extends RequestFor<{ readonly type: "found"; readonly entries: Entries } | Fenced> {
  readonly type: "read";
  readonly token: Token;
}

/** Replaces the whole list. */
export interface Write extends RequestFor<{ readonly type: "written" } | Fenced> {
  readonly type: "write";
  readonly token: Token;
  readonly entries: Entries;
}

/** The storage has rejected the request, because it has seen a higher token. */
export interface Fenced {
  readonly type: "fenced";
}

/** The requests that the node `leases` receives. */
export type ToLeases = Acquire | Renew | Release;

/** The requests that the node `storage` receives. */
export type ToStorage = Read | Write;

/** The reply to a request. */
export type Reply<R extends Message> = ReplyTo<Extract<ToLeases | ToStorage, { readonly type: R["type"] }>>;

/**
 * Does a job's work, which can take a long time, and returns the list with the job's entry. It never adds an entry
 * twice.
 */
export type Job = (entries: Entries) => Promise<Entries>;

/**
 * The part of a node's context that a worker can use. It has no log, because a worker stores nothing.
 *
 * @typeParam M the requests that it sends
 */
export type WorkerContext<M extends Message = ToLeases | ToStorage> = Pick<
  Context<M>,
  "id" | "call" | "send" | "setTimer" | "cancelTimer" | "sleep" | "now" | "random"
>;
