/** The history of the transactions, as their clients saw it. No property looks at a message or a log. */
import type { Decision, Monitor, NodeId } from "@workbook/harness";
import {
  fieldOf,
  fieldsOf,
  noFields,
  type Operation,
  type PersistentRecord,
  type Transaction,
  withField,
} from "@workbook/properties";
import type { Report } from "#given/client.ts";
import { openingBalances } from "#given/cluster.ts";

/** A read or a write, as a client reports it. */
export type Access = Extract<Report, { readonly key: string }>;

/**
 * One transaction. `beganAt` and `endedAt` count the commits that clients had seen by then, not milliseconds. That's
 * enough to tell whether one transaction committed before another began.
 */
export interface Attempt {
  readonly client: NodeId;
  readonly accesses: readonly Access[];
  readonly beganAt: number;
  readonly decision?: Decision;
  readonly endedAt?: number;
}

/** The transactions by name, and how far each client has come. */
export interface Seen {
  readonly attempts: PersistentRecord<Attempt>;
  /** The number of transactions that each client has begun. */
  readonly begun: PersistentRecord<number>;
  /** The clients that have finished or are down. */
  readonly stopped: PersistentRecord<"done" | "crashed">;
  readonly commits: number;
}

/** T1's first transaction is called T1, its second T1.2, and so on. */
export function nameAttempt(client: NodeId, nth: number): string {
  return nth <= 1 ? client : `${client}.${nth}`;
}

/** Collects the clients' reports. */
export const seen: Monitor<Seen> = {
  name: "the history of the transactions",
  watches: ["emit", "crash", "restart"],
  initial: () => ({ attempts: noFields, begun: noFields, stopped: noFields, commits: 0 }),
  observe: (before, event) => {
    if (event.kind === "emit") return addReport(before, event.node, Object(event.observation));
    return {
      ...before,
      stopped: withField(before.stopped, event.node, event.kind === "crash" ? "crashed" : undefined),
    };
  },
};

function addReport(before: Seen, client: NodeId, report: Report): Seen {
  const nth = fieldOf(before.begun, client) ?? 0;
  if (report.type === "done") return { ...before, stopped: withField(before.stopped, client, "done") };
  if (report.type === "begin") {
    const attempt = { client, accesses: [], beganAt: before.commits };
    const attempts = withField(before.attempts, nameAttempt(client, nth + 1), attempt);
    return { ...before, attempts, begun: withField(before.begun, client, nth + 1) };
  }

  const name = nameAttempt(client, nth);
  const attempt = fieldOf(before.attempts, name);

  // Not a client's report: your shard may call `ctx.emit` too.
  if (!attempt) return before;

  const update = (change: Partial<Attempt>) => withField(before.attempts, name, { ...attempt, ...change });
  if ("key" in report) return { ...before, attempts: update({ accesses: [...attempt.accesses, report] }) };
  if (report.type === "abort") return { ...before, attempts: update({ decision: "abort" }) };

  // Adding 0.5 orders this commit after every `beganAt` so far, and before every later one.
  const attempts = update({ decision: "commit", endedAt: before.commits + 0.5 });
  return { ...before, attempts, commits: before.commits + 1 };
}

/**
 * The transactions, in the isolation checker's format. If a client never learned an outcome, its transaction counts as
 * committed once another has read one of its writes. Aborted transactions come first: a retry writes the same values
 * again, and a read of those must be attributed to the retry.
 */
export function listTransactions({ attempts }: Seen): Transaction[] {
  const all = fieldsOf(attempts).sort(([, left], [, right]) => rank(left) - rank(right));
  const versionsRead = new Set(all.flatMap(([, { accesses }]) => listForeignReads(accesses).map(nameVersion)));
  return all.map(([id, { accesses, beganAt, decision, endedAt }]): Transaction => {
    const isVisible = accesses.some((access) => access.type === "write" && versionsRead.has(nameVersion(access)));
    const outcome = outcomeOf(decision, isVisible);
    return { id, outcome, operations: accesses.map(toOperation), beganAt, ...(endedAt ? { endedAt } : {}) };
  });
}

function outcomeOf(decision: Decision | undefined, isVisible: boolean): Transaction["outcome"] {
  if (decision === "abort") return "aborted";
  return decision === "commit" || isVisible ? "committed" : "unknown";
}

function rank({ decision, beganAt }: Attempt): number {
  return decision === "abort" ? -1 : beganAt;
}

/** A transaction's reads of keys that it hasn't written itself by then. */
export function listForeignReads(accesses: readonly Access[]): Access[] {
  const written = new Set<string>();
  return accesses.filter(({ type, key }) => {
    if (type === "write") written.add(key);
    return !written.has(key);
  });
}

/** Identifies a version: no two transactions commit the same value to a key. */
export function nameVersion({ key, value }: Access): string {
  return `${value} ${key}`;
}

/** The isolation checker expects every key to start as `null`, so that's what an opening balance becomes. */
function toOperation({ type, key, value }: Access): Operation {
  if (type === "write") return { kind: type, key, value };

  const initialValue = openingBalances.get(key) ?? null;
  if (value === initialValue) return { kind: type, key, value: null };

  // A read that finds an account empty must not pass for a read of its opening balance.
  return { kind: type, key, value: value ?? "nothing" };
}
