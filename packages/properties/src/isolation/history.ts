/** Histories: the operations of transactions, as their clients saw them. [Adya99, Elle20] */

/** Each value is written to a key at most once in a history, so it identifies its version. */
export type Value = string | number;

/** One operation of a transaction. */
export type Operation<V = Value> =
  /** Adds a value to the end of the key's list. */
  | {
      readonly kind: "append";
      /** The list or register that an operation accesses. */
      readonly key: string;
      /** What was appended, written or read. No value may be written to the same key twice. */
      readonly value: V;
    }
  /** Reads the key's list. */
  | {
      readonly kind: "list";
      readonly key: string;
      /** The whole list that was read, oldest value first. */
      readonly values: readonly V[];
    }
  /** Replaces the key's value. */
  | { readonly kind: "write"; readonly key: string; readonly value: V }
  /** Reads the key's value, which is `null` before the first write. */
  | { readonly kind: "read"; readonly key: string; readonly value: V | null };

/** One transaction. */
export interface Transaction<V = Value> {
  /** How anomalies refer to the transaction, such as `T1`. */
  readonly id: string;
  /** The session that ran it. In a session, each transaction ends before the next begins. */
  readonly session?: string;
  /** `unknown`: the client got no response, and the transaction may have committed. */
  readonly outcome: "committed" | "aborted" | "unknown";
  /** In program order. */
  readonly operations: readonly Operation<V>[];
  /** When the client began it, in any unit that all transactions share. Only needed for real-time edges. */
  readonly beganAt?: number;
  /** When the client learned its outcome, in the unit of `beganAt`. Only needed for real-time edges. */
  readonly endedAt?: number;
}

/** A history. The transactions of each session must be in session order. */
export interface History<V = Value> {
  /** All transactions, including those that aborted or whose outcome is unknown. */
  readonly transactions: readonly Transaction<V>[];
  /**
   * The version order of each register, if the store reports it. Otherwise it is inferred from what transactions read
   * before they wrote.
   */
  readonly versions?: Readonly<Record<string, readonly V[]>>;
}
