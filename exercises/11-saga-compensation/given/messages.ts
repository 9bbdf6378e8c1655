/** The messages between the client, the coordinator of the saga and the services. Money is in integer cents. */
import type { RequestFor } from "@workbook/harness";

/** The client asks for a saga. It asks only once. */
export interface Begin {
  readonly type: "begin";
  /** The name of the saga. No other saga has the same name. */
  readonly saga: string;
}

/** The coordinator tells the client how the saga ended. It may say so more than once. */
export interface Ended {
  readonly type: "ended";
  readonly saga: string;
  readonly status: "completed" | "compensated";
}

/** Reserves one item. */
export interface Reserve extends RequestFor<ServiceReply> {
  readonly type: "reserve";
  readonly key: IdempotencyKey;
  readonly item: string;
}

/** Charges the customer. */
export interface Charge extends RequestFor<ServiceReply> {
  readonly type: "charge";
  readonly key: IdempotencyKey;
  readonly cents: number;
}

/** Ships the order. */
export interface Ship extends RequestFor<ServiceReply> {
  readonly type: "ship";
  readonly key: IdempotencyKey;
  /** The item, if each one is shipped by itself. */
  readonly item?: string;
}

/** Undoes the reservation that was made under this key. */
export interface Release extends RequestFor<ServiceReply> {
  readonly type: "release";
  readonly key: IdempotencyKey;
}

/** Undoes the charge that was made under this key. */
export interface Refund extends RequestFor<ServiceReply> {
  readonly type: "refund";
  readonly key: IdempotencyKey;
}

/** The name of one step of one saga. A service does a request at most once for each key, however often the request comes. */
export type IdempotencyKey = string;

/** A request that carries out a step. */
export type Action = (Reserve | Charge | Ship) & {
  /** Tells the checker whose request it is, where several orders share the services. */
  readonly order?: number | undefined;
};
/** A request that undoes a step. It has the key of the action, and no key of its own. */
export type Compensation = Release | Refund;

/** The answer of a service. Every answer is definite; only a missing answer is indefinite. */
export type ServiceReply =
  /** The service has done it, now or earlier. */
  | { readonly type: "done" }
  /** The service has not done it, and never will under this key. */
  | { readonly type: "refused"; readonly reason: string }
  /** The service has not done it yet. Only retriable actions and compensations are put off, and never for ever. */
  | { readonly type: "busy" };
