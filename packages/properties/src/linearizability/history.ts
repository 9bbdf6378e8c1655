/** Histories of registers: the operations of clients, each on one key, and their results. [HW90] */

/**
 * The value of a register; `null` if it is empty. Unlike in histories of transactions, a value may be written more than
 * once.
 */
export type RegisterValue = string | number | null;

/** The outcome of an operation. */
export type OperationOutcome =
  /** The operation took effect between its invocation and its return. */
  | "ok"
  /** The operation had no effect and never will: a definite error. */
  | "failed"
  /** The client got no response: the operation may take effect at any time after its invocation, or never. */
  | "unknown";

/** The fields that all operations have. */
export interface OperationCall {
  /** The client's session. Within it, each operation ends before the next begins, even if the timestamps are equal. */
  readonly session: string;
  /** The register that the operation accesses. Each key is checked on its own. */
  readonly key: string;
  /**
   * The invocation time, in any unit that all operations share. A return at `t` is concurrent with an invocation at
   * `t`.
   */
  readonly invokedAt: number;
  /** When the client got a response or gave up. Required if the outcome is `ok`. */
  readonly returnedAt?: number;
  /** Whether the operation took effect (`ok`), definitely didn't (`failed`), or may have (`unknown`). */
  readonly outcome: OperationOutcome;
}

/** One operation on one key. */
export type RegisterOperation<V = RegisterValue> =
  /** Reads the value. */
  | (OperationCall & {
      readonly kind: "read";
      /** For a read, the value that it returned. Required if the outcome is `ok`. */
      readonly result?: V;
    })
  /** Replaces the value. */
  | (OperationCall & {
      readonly kind: "write";
      /** What a write or a successful compare-and-set stores. */
      readonly value: V;
    })
  /** Compare-and-set: replaces the value if it is `expected`. */
  | (OperationCall & {
      readonly kind: "cas";
      /** The value that the register must hold for a compare-and-set to succeed. */
      readonly expected: V;
      readonly value: V;
      /** For a compare-and-set, whether it replaced the value. Required if the outcome is `ok`. */
      readonly result?: boolean;
    });

/** A history: its operations, in any order. */
export type RegisterHistory = readonly RegisterOperation[];

/** Describes an operation: its session, its request and its interval. */
export function describeOperation(operation: RegisterOperation): string {
  const { session, invokedAt, returnedAt, outcome } = operation;
  const endTime = outcome === "unknown" ? "unknown" : (returnedAt ?? "failed");
  return `${session}'s ${describeRequest(operation)} [${invokedAt}, ${endTime}]`;
}

function describeRequest(operation: RegisterOperation): string {
  switch (operation.kind) {
    case "read":
      return operation.outcome === "ok" ? `read of ${formatValue(operation.result!)}` : "read";
    case "write":
      return `write of ${formatValue(operation.value)}`;
    case "cas": {
      const prefix = operation.outcome === "ok" && !operation.result ? "refused " : "";
      return `${prefix}cas from ${formatValue(operation.expected)} to ${formatValue(operation.value)}`;
    }
  }
}

export function formatValue(value: RegisterValue): string {
  if (value === null) return "nothing";
  return typeof value === "string" ? JSON.stringify(value) : String(value);
}

/**
 * Checks that a history is well-formed.
 *
 * @throws Error naming the first malformed operation
 */
export function validate(history: RegisterHistory): void {
  for (const [at, operation] of history.entries()) {
    const defect = findDefect(operation);
    if (defect === undefined) continue;

    // `describeOperation` needs fields that a malformed operation may lack.
    const { session, kind, key } = operation;
    throw new Error(`operation ${at} of the history, ${session}'s ${kind} of ${key}, ${defect}`);
  }
  validateSessions(history);
}

/**
 * Orders a session's operations by invocation, and then by return. One that never returned counts as ending
 * immediately.
 */
export function sessionOrder(left: RegisterOperation, right: RegisterOperation): number {
  return (
    left.invokedAt - right.invokedAt || (left.returnedAt ?? left.invokedAt) - (right.returnedAt ?? right.invokedAt)
  );
}

function findDefect(operation: RegisterOperation): string | undefined {
  const { kind, outcome, invokedAt, returnedAt } = operation;
  if (!["read", "write", "cas"].includes(kind)) return `has the kind "${kind}", but it must be read, write or cas`;
  if (!["ok", "failed", "unknown"].includes(outcome))
    return `has the outcome "${outcome}", but it must be ok, failed or unknown`;

  if (!Number.isFinite(invokedAt)) return "has no invocation time";
  if (returnedAt !== undefined && !Number.isFinite(returnedAt)) return "has a return time that isn't a number";
  if (returnedAt !== undefined && returnedAt < invokedAt) return "returned before it was invoked";

  if (kind === "write" && operation.value === undefined) return "has no value to write";
  if (kind === "cas" && (operation.expected === undefined || operation.value === undefined))
    return "needs both an expected value and a new value";

  if (outcome !== "ok") return undefined;
  if (returnedAt === undefined) return "is ok, but has no return time";
  if (kind === "read" && operation.result === undefined) return "is ok, but has no result";
  if (kind === "cas" && typeof operation.result !== "boolean")
    return "is ok, but doesn't say whether it replaced the value";
  return undefined;
}

function validateSessions(history: RegisterHistory): void {
  const lastBySession = new Map<string, RegisterOperation>();
  for (const operation of [...history].sort(sessionOrder)) {
    const before = lastBySession.get(operation.session);
    if (before?.returnedAt !== undefined && before.returnedAt > operation.invokedAt)
      throw new Error(
        `${describeOperation(operation)} begins before ${describeOperation(before)} of the same session has ended`,
      );

    // Without a return time, we don't know when the client gave up.
    if (operation.returnedAt !== undefined) lastBySession.set(operation.session, operation);
  }
}
