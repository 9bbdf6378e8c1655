/** Histories: the operations of transactions and the database's responses. A history is plain, immutable data. */
import type { Rows, TxId } from "./store.ts";

/** The isolation levels, weakest first, named as in PostgreSQL. */
export const levels = ["read committed", "repeatable read", "serializable"] as const;
/** An isolation level. */
export type Level = (typeof levels)[number];

/** An operation that returns rows. */
export type Query =
  | { readonly type: "read"; readonly key: string }
  | { readonly type: "scan"; readonly prefix: string };

/** An operation of a transaction. */
export type Operation =
  | Query
  | { readonly type: "write"; readonly key: string; readonly value: number }
  | { readonly type: "commit" }
  | { readonly type: "abort" };

/**
 * How a transaction ended: `aborted` means that its client rolled it back, and `refused` that the database rejected it.
 */
export type End = "committed" | "refused" | "aborted";

/** The database's response to an operation. */
export type Answer = { readonly type: "found"; readonly rows: Rows } | { readonly type: "written" | End };

/** A query and the rows it returned. */
export type Look = {
  readonly query: Query;
  readonly found: Rows;
  /** The keys that the transaction itself had written by then. */
  readonly own: readonly string[];
  /** How many of the ended transactions this query can see at its isolation level. */
  readonly horizon: number;
};

/** A transaction's progress so far. */
export type Transaction = {
  readonly tx: TxId;
  /** The number of transactions that had ended when this one began. */
  readonly began: number;
  readonly looks: readonly Look[];
  readonly writes: Rows;
  readonly end?: End;
};

/** Everything that has happened in one database. */
export type History = {
  readonly level: Level;
  /** The rows before the first transaction. */
  readonly rows: Rows;
  /** In the order in which they ended. */
  readonly ended: readonly Transaction[];
  /** Sorted by name, to keep the state space small. */
  readonly open: readonly Transaction[];
};

/** The history of a database that hasn't handled any operation yet. */
export function emptyHistory(level: Level, rows: Rows): History {
  return { level, rows, ended: [], open: [] };
}

/** The open transaction with this id. A transaction begins with its first operation. */
export function transactionOf({ open, ended }: History, tx: TxId): Transaction {
  return open.find((other) => other.tx === tx) ?? { tx, began: ended.length, looks: [], writes: {} };
}

/** How many of the ended transactions a query by this transaction can see now. */
export function horizonOf({ level, ended }: History, { began }: Transaction): number {
  return level === "read committed" ? ended.length : began;
}

/** The history after one more operation. */
export function recorded(history: History, tx: TxId, operation: Operation, answer: Answer): History {
  const before = transactionOf(history, tx);
  const others = history.open.filter((other) => other !== before);

  const hasEnded = answer.type !== "found" && answer.type !== "written";
  if (hasEnded) return { ...history, open: others, ended: [...history.ended, { ...before, end: answer.type }] };

  let after = before;
  if (operation.type === "write") {
    after = { ...before, writes: { ...before.writes, [operation.key]: operation.value } };
  } else if (isQuery(operation) && answer.type === "found") {
    const own = Object.keys(before.writes);
    const look = { query: operation, found: answer.rows, own, horizon: horizonOf(history, before) };
    after = { ...before, looks: [...before.looks, look] };
  }

  return { ...history, open: [...others, after].sort((left, right) => (left.tx < right.tx ? -1 : 1)) };
}

/** True for a read and for a scan. */
export function isQuery(operation: Operation): operation is Query {
  return operation.type === "read" || operation.type === "scan";
}

/** True if the query covers this key, whether or not the key exists. */
export function covers(query: Query, key: string): boolean {
  return query.type === "read" ? key === query.key : key.startsWith(query.prefix);
}

/** True if the transaction has committed. */
export function isCommitted({ end }: Transaction): boolean {
  return end === "committed";
}

/** A key that both transactions have written. */
export function writtenByBoth(left: Transaction, right: Transaction): string | undefined {
  return Object.keys(left.writes).find((key) => Object.hasOwn(right.writes, key));
}

/** A key that the reader read or scanned for and the writer wrote. */
export function readAndWritten(reader: Transaction, writer: Transaction): string | undefined {
  return Object.keys(writer.writes).find((key) => reader.looks.some(({ query }) => covers(query, key)));
}

/**
 * The keys that a query depends on. For a scan, that includes keys that were inserted only later. Keys that its own
 * transaction had already written don't count, because their values didn't come from the database.
 */
export function keysOf({ rows, ended }: History, { query, own }: Look): string[] {
  const all = query.type === "read" ? [query.key] : [rows, ...ended.map(({ writes }) => writes)].flatMap(Object.keys);
  return [...new Set(all)].filter((key) => covers(query, key) && !own.includes(key));
}

/**
 * The index in `ended` of the transaction whose write a query saw, or -1 for the initial rows. If several transactions
 * wrote the same value, the latest one within the horizon counts.
 */
export function sourceOf({ rows, ended }: History, { found, horizon }: Look, key: string): number {
  if (!Object.hasOwn(found, key)) return -1;

  const wrote = (writer: Transaction) => isCommitted(writer) && writer.writes[key] === found[key];
  const latestVisible = ended.slice(0, horizon).findLastIndex(wrote);
  if (latestVisible >= 0) return latestVisible;

  const isInitialValue = rows[key] === found[key];
  return isInitialValue ? -1 : ended.findIndex(wrote);
}

/**
 * Parses an operation: `r ann` reads, `s doctor/` scans, `w ann 70` writes, and `commit` or `abort` ends the
 * transaction.
 *
 * @returns `undefined` if the text isn't an operation
 */
export function operationOf(text: string): Operation | undefined {
  if (text === "commit" || text === "abort") return { type: text };

  // A one-letter verb, an optional key or prefix, and an optional integer of up to nine digits.
  const [, verb, key = "", value] = /^([rsw])(?: ([a-zA-Z\d/-]*))?(?: (-?\d{1,9}))?$/.exec(text) ?? [];
  const hasKey = key !== "";
  const hasValue = value !== undefined;

  if (verb === "w" && hasKey && hasValue) return { type: "write", key, value: Number(value) };
  if (verb === "r" && hasKey && !hasValue) return { type: "read", key };
  if (verb === "s" && !hasValue) return { type: "scan", prefix: key };
  return undefined;
}
