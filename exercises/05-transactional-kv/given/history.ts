/** The history of the transactions, as the clients saw it. */
import type { Monitor, Plain } from "@workbook/harness";
import {
  fieldOf,
  fieldsOf,
  type History,
  noFields,
  type Operation,
  type PersistentRecord,
  type Transaction,
  withField,
} from "@workbook/properties";
import type { Shown } from "./client.ts";
import type { Value } from "./messages.ts";
import type { Step } from "./plan.ts";

/** One attempt at a transaction, as its client reported it. */
export interface Attempt {
  readonly client: string;
  readonly steps: readonly Step[];
  readonly beganAt: number;
  readonly decision?: "commit" | "abort";
  readonly found?: readonly Value[];
  readonly endedAt?: number;
}

/** All attempts, and the clients that have finished. */
export interface Seen {
  readonly attempts: PersistentRecord<Attempt>;
  /** The number of attempts that have ended. */
  readonly ended: number;
  /** The clients that have finished, sorted by name. */
  readonly over: readonly string[];
}

/** Collects the reports of the clients. */
export const seen: Monitor<Seen> = {
  name: "the history of the transactions",
  watches: ["emit"],
  initial: () => ({ attempts: noFields, ended: 0, over: [] }),
  observe: (before, event) =>
    event.kind === "emit" ? recordReport(before, event.node, event.observation as Plain as unknown as Shown) : before,
};

function recordReport(before: Seen, client: string, report: Shown): Seen {
  if (report.type === "over")
    return before.over.includes(client) ? before : { ...before, over: [...before.over, client].sort() };
  if (report.type === "rests") return before;

  const known = fieldOf(before.attempts, report.tx);
  if (report.type === "began") {
    const attempt = { client, steps: report.steps, beganAt: report.at };
    return known ? before : { ...before, attempts: withField(before.attempts, report.tx, attempt) };
  }

  // A client that crashed before it reported the beginning has sent nothing. A client that crashed later may report the
  // end twice.
  if (!known || known.decision) return before;

  const { decision, found, at } = report;
  const attempt = { ...known, decision, endedAt: at, ...(found ? { found } : {}) };
  return { ...before, attempts: withField(before.attempts, report.tx, attempt), ended: before.ended + 1 };
}

/** The history so far. A transaction whose client hasn't learned the outcome may have committed. */
export function historyOf({ attempts }: Pick<Seen, "attempts">): History {
  const byStart = fieldsOf(attempts).sort(([, left], [, right]) => left.beganAt - right.beganAt);
  const transactions = byStart.map(([tx, attempt]) => transactionOf(tx, attempt));
  const versions = finalVersions(transactions);
  return { transactions, ...(versions ? { versions } : {}) };
}

const outcomes = { commit: "committed", abort: "aborted" } as const;

function transactionOf(id: string, { client, steps, beganAt, decision, found, endedAt }: Attempt): Transaction {
  const outcome = decision ? outcomes[decision] : "unknown";
  const operations = operationsOf(steps, outcome === "committed" ? found : undefined);
  return { id, session: client, outcome, operations, beganAt, ...(endedAt === undefined ? {} : { endedAt }) };
}

/** Only a committed transaction must have read consistent values, so the reads of all others are left out. */
function operationsOf(steps: readonly Step[], found: readonly Value[] | undefined): Operation[] {
  const values = found?.values();
  return steps.flatMap((step): Operation[] => {
    if (step.kind === "write") return [step];
    const value = values?.next().value;
    return value === undefined ? [] : [{ kind: "read", key: step.key, value }];
  });
}

/**
 * The versions of each key that the last client has read, in their order. The value that it found is the last version,
 * which settles the order of two writers. The order of more than two writers stays open.
 */
function finalVersions(transactions: readonly Transaction[]): History["versions"] {
  const last = transactions.filter(({ id, outcome }) => outcome === "committed" && isOfLastClient(id));
  if (last.length === 0) return undefined;

  const operations = last.flatMap((transaction) => transaction.operations);
  const overwritten = new Set(operations.flatMap((operation) => (operation.kind === "write" ? [operation.key] : [])));
  const finalReads = operations.flatMap((operation) => {
    if (operation.kind !== "read") return [];

    const { key, value } = operation;
    const isFinal = value !== null && !overwritten.has(key);
    return isFinal ? [[key, value] as const] : [];
  });

  return Object.fromEntries(
    finalReads.flatMap(([key, value]) => {
      const before = writtenBefore(transactions, key, value);
      return before.length > 1 ? [] : [[key, [...before, value]] as const];
    }),
  );
}

/** The last client may retry, so its transactions have names such as `T3.1.2` instead of `T3`. */
function isOfLastClient(id: string): boolean {
  return /^T\d+\./.test(id);
}

/** The committed versions of a key, other than its final one. */
function writtenBefore(transactions: readonly Transaction[], key: string, final: string | number): (string | number)[] {
  const committed = transactions.filter(({ outcome }) => outcome === "committed");
  const values = committed.flatMap(({ operations }) => lastWritten(operations, key));
  return values.filter((value) => value !== final);
}

/** The last value that these operations write to a key, or an empty list if they don't write it. */
function lastWritten(operations: readonly Operation[], key: string): (string | number)[] {
  const last = operations.findLast((operation) => operation.kind === "write" && operation.key === key);
  return last?.kind === "write" ? [last.value] : [];
}
