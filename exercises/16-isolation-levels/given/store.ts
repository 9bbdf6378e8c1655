/** The interface of a store. The database calls its methods one at a time, so they never need to wait or lock. */

/** A transaction's id. Ids are unique, but one can be a prefix of another. */
export type TxId = string;

/**
 * Keys and their values. Keys consist of letters, digits, `/` and `-`, and are never built-in property names such as
 * `constructor`.
 */
export type Rows = Readonly<Record<string, number>>;

/** A transactional key-value store. Its constructor receives the initial rows. */
export interface Store {
  /** Begins a transaction. The database calls this right before the transaction's first operation. */
  begin(tx: TxId): void;
  /** The value of a key, or `undefined` if the transaction sees no such key. */
  read(tx: TxId, key: string): number | undefined;
  /** All rows visible to the transaction whose keys start with the prefix, in any order. */
  scan(tx: TxId, prefix: string): Rows;
  /** Updates or inserts a key. */
  write(tx: TxId, key: string, value: number): void;
  /** Ends a transaction. Returns true if it committed, or false if the store rejected it. */
  commit(tx: TxId): boolean;
  /** Rolls back a transaction at its client's request. */
  abort(tx: TxId): void;
}

/** The initial rows of every schedule: two accounts and two doctors. A doctor with the value 1 is on call. */
export const firstRows: Rows = { ann: 100, bob: 100, "doctor/eve": 1, "doctor/max": 1 };
