/** The messages between clients, shards and the transaction manager. */
import type { Decision, NodeId } from "@workbook/harness";

/** The name of one attempt at a transaction. No two attempts have the same name. */
export type TxId = string;

/** The value of a key. `null` if no transaction has written the key. */
export type Value = string | null;

/** The fields of every operation. */
interface OperationRequest {
  readonly tx: TxId;
  /**
   * The operation's index in its transaction: 0, 1, 2, and so on, across all shards. A retransmitted request has the
   * same index.
   */
  readonly op: number;
  /** When the first attempt at this transaction began. It's unique, and a smaller value means an older transaction. */
  readonly age: number;
  /** When this attempt began, in milliseconds. It's unique, so timestamp ordering can use it. */
  readonly began: number;
  readonly key: string;
}

/** A client asks for the value of a key. */
export interface Read extends OperationRequest {
  readonly type: "read";
}

/** A client writes a key. The write takes effect when the transaction commits. */
export interface Write extends OperationRequest {
  readonly type: "write";
  readonly value: string;
}

/** A shard has performed an operation. */
export interface Done {
  readonly type: "done";
  readonly tx: TxId;
  readonly op: number;
  /** The value that a read found. */
  readonly value?: Value;
  /**
   * A number that the shard chooses, and gets back in `prepare`, so it can tell whether it has restarted since the
   * operation. A client that gets two different tickets from one shard aborts.
   */
  readonly ticket: number;
}

/** A shard has aborted the transaction. */
export interface Refused {
  readonly type: "refused";
  readonly tx: TxId;
  readonly op: number;
}

/** A client asks to commit after its last operation. It never asks to both commit and abort the same transaction. */
export interface Commit {
  readonly type: "commit";
  readonly tx: TxId;
  /** The participating shards, each with its ticket. */
  readonly tickets: Readonly<Record<NodeId, number>>;
}

/** A client asks to abort: the transaction must leave no trace. */
export interface Abort {
  readonly type: "abort";
  readonly tx: TxId;
  /** The shards that may know about the transaction. */
  readonly shards: readonly NodeId[];
}

/** The manager tells the client how the transaction ended. */
export interface Outcome {
  readonly type: "outcome";
  readonly tx: TxId;
  readonly decision: Decision;
}

/** The manager asks a shard for its vote. */
export interface Prepare {
  readonly type: "prepare";
  readonly tx: TxId;
  readonly ticket: number;
  /**
   * True if no other shard is involved. In that case you don't need to keep the reads valid until the decision,
   * whatever method you use.
   */
  readonly alone: boolean;
}

/**
 * A shard votes. `yes` is a promise to accept either decision. `read` means that the shard doesn't need the decision.
 */
export interface Vote {
  readonly type: "vote";
  readonly tx: TxId;
  readonly vote: "yes" | "no" | "read";
}

/** The manager sends the decision to a shard. */
export interface Decided {
  readonly type: "decision";
  readonly tx: TxId;
  readonly decision: Decision;
}

/** A shard doesn't need the decision again: either it has applied it durably, or it hadn't promised anything. */
export interface Ack {
  readonly type: "ack";
  readonly tx: TxId;
}

/** An in-doubt shard asks for the decision. */
export interface Inquiry {
  readonly type: "inquiry";
  readonly tx: TxId;
}

/** The messages that a shard receives. */
export type ToShard = Read | Write | Prepare | Decided;
/** The messages that the transaction manager receives. */
export type ToManager = Commit | Abort | Vote | Ack | Inquiry;
/** The messages that a client receives from shards and the manager. */
export type ToClient = Done | Refused | Outcome;
