/**
 * A database that takes part in two-phase commit: an X/Open resource manager. It holds one account, which is one side
 * of a transfer.
 */
import type { Decision } from "@workbook/harness";

/** A transaction's name, the same in all databases: the global identifier of `PREPARE TRANSACTION`. */
export type TransactionId = string;

/** The operations that a participant needs of its database. When one resolves, its change is on stable storage. */
export interface Database {
  /**
   * Changes the account in a transaction, and prepares it. From then on, the database can commit or roll back, even
   * after the session or the server has ended.
   *
   * @param change the amount to add to the account
   * @returns true if the transaction is prepared; false if the database rejected the change and rolled back
   */
  prepare(transaction: TransactionId, change: number): Promise<boolean>;
  /** Commits a prepared transaction, and remembers this outcome. */
  commitPrepared(transaction: TransactionId): Promise<void>;
  /** Rolls back a prepared transaction. */
  rollbackPrepared(transaction: TransactionId): Promise<void>;
  /**
   * Remembers that a transaction which is not prepared was aborted, unless it has ended already. It will never be
   * prepared.
   */
  rememberAbort(transaction: TransactionId): Promise<void>;
  /** The outcome of a transaction, if the database remembers one. */
  outcomeOf(transaction: TransactionId): Promise<Decision | undefined>;
  /** The transactions in doubt: prepared and neither committed nor rolled back. They hold their locks. */
  inDoubt(): Promise<readonly TransactionId[]>;
  /** The balance of the account, as a reader sees it without waiting for a lock. */
  balance(): Promise<number>;
  /** Removes all transactions, and sets the balance. */
  reset(balance: number): Promise<void>;
}
