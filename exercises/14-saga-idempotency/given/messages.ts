/** The messages between sender, receiver and bank. Money is in integer cents. */

/** Identifies one payment, which is one step of one saga. The receiver charges at most once per key. [IETF-idem] */
export type IdempotencyKey = string;

/** Requests a charge. */
export interface Charge {
  readonly type: "charge";
  readonly key: IdempotencyKey;
  readonly account: string;
  readonly cents: number;
}

/** Requests that the charge with this key be undone, or rejected if it hasn't arrived yet. */
export interface Refund {
  readonly type: "refund";
  readonly key: IdempotencyKey;
}

/** A request from the sender to the receiver. */
export type Request = Charge | Refund;

/** The charge went through. `receipt` is the bank's number for it. */
export interface Charged {
  readonly type: "charged";
  readonly key: IdempotencyKey;
  readonly receipt: number;
}

/** The charge wasn't made, and never will be with this key. */
export interface Refused {
  readonly type: "refused";
  readonly key: IdempotencyKey;
  readonly reason: string;
}

/** The charge isn't in effect, and never will be. */
export interface Refunded {
  readonly type: "refunded";
  readonly key: IdempotencyKey;
}

/** A bank call for this key's charge or refund is in flight. Retry later. */
export interface Conflict {
  readonly type: "conflict";
  readonly key: IdempotencyKey;
}

/** The key belongs to a different request: a charge with a different amount or account. */
export interface Mismatch {
  readonly type: "mismatch";
  readonly key: IdempotencyKey;
}

/** A response from the receiver. Every response except `conflict` is definite. */
export type Answer = Charged | Refused | Refunded | Conflict | Mismatch;

/** The receiver asks the bank to take money from an account. */
export interface Debit {
  readonly type: "debit";
  readonly key: IdempotencyKey;
  readonly account: string;
  readonly cents: number;
}

/** The receiver asks the bank to give money back. */
export interface Credit {
  readonly type: "credit";
  readonly key: IdempotencyKey;
  readonly account: string;
  readonly cents: number;
}

/** The bank's reply to a call. The bank declines debits only. */
export type BankReply =
  | { readonly type: "moved"; readonly receipt: number }
  | { readonly type: "declined"; readonly reason: string };

/**
 * An entry in the receiver's ledger, stored as a log record; you may add fields. The entry is the charge or refund
 * itself: it takes effect when it's forced, and every such record counts as another effect.
 */
export interface Entry {
  readonly type: "entry";
  readonly kind: Request["type"];
  readonly key: IdempotencyKey;
  readonly account: string;
  readonly cents: number;
}

/** A record that summarizes entries removed from the receiver's log: their charges minus their refunds. */
export interface Balance {
  readonly type: "balance";
  readonly cents: number;
}

/** A payment's outcome: it was made, it was refused, or the sender gave up and had it refunded. */
export type Outcome = {
  readonly type: "outcome";
  readonly step: string;
  readonly outcome: "paid" | "refused" | "withdrawn";
};
