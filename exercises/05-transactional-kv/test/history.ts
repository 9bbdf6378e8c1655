/** Properties of the history of the transactions. */
import {
  type Always,
  always,
  type Diagnosis,
  type eventually,
  type Goal,
  lasting,
  type Monitor,
} from "@workbook/harness";
import { checkIsolation, fieldOf, fieldsOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import { historyOf, type Seen, seen } from "#given/history.ts";
import type { Commit, Decided, Outcome, Value, Write } from "#given/messages.ts";

/** The most serious anomaly, as a message that starts with its name. */
function diagnoseAnomaly(state: Seen): Diagnosis | undefined {
  const [gravest] = checkIsolation(historyOf(state)).anomalies;
  return gravest && { code: "anomaly", sentence: `${gravest.name}: ${gravest.sentence}`, subjects: [] };
}

/**
 * Strict serializability: transactions behave as if they had run one at a time, in an order that agrees with real time.
 * [Adya99] An anomaly never disappears from a history, so a long run is checked once, at its end.
 */
export const strictlySerializable: Always = lasting(always("strict serializability", seen, diagnoseAnomaly));

/**
 * Transactions that run one after the other read the last value that was written. This holds even if writes have equal
 * values.
 */
export const readsTheLastWrite: Always = lasting(
  always("the last write", seen, (state) => {
    const data = new Map<string, unknown>();
    let endOfLast = -Infinity;
    for (const { id, outcome, operations, beganAt = 0, endedAt = Infinity } of historyOf(state).transactions) {
      if (beganAt < endOfLast) return undefined;
      endOfLast = endedAt;
      for (const operation of outcome === "committed" ? operations : []) {
        if (operation.kind === "list") continue;
        const { kind, key, value } = operation;
        const last = data.get(key) ?? null;
        if (kind === "write") data.set(key, value);
        else if (value !== last)
          return {
            code: "last-write-missed",
            sentence: `${id} read ${JSON.stringify(value)} under ${key}, but the last write left ${JSON.stringify(last)}`,
            subjects: [],
          };
      }
    }
    return undefined;
  }),
);

/**
 * The manager's first answer about each transaction that writes, and the first transaction about which it changed its
 * answer.
 */
interface Answers {
  readonly first: PersistentRecord<string>;
  /** The last transaction that began to write, as long as only its client has forced a record since. */
  readonly unlogged?: { readonly tx: string; readonly client: string };
  readonly changed?: Diagnosis;
}

const answers: Monitor<Answers> = {
  name: "the manager's answers",
  watches: ["send", "force"],
  initial: () => ({ first: noFields }),
  observe: (before, event) => {
    if (before.changed) return before;
    if (event.kind !== "send") return before.unlogged?.client === event.node ? before : { first: before.first };
    const message = event.message as unknown as Write | Outcome | Decided;
    if (message.type !== "write" && message.type !== "outcome" && message.type !== "decision") return before;
    const first = fieldOf(before.first, message.tx);
    const now = message.type === "write" ? "none" : message.decision;
    if (now === "none" ? first !== undefined : first === undefined || first === now) return before;
    if (now === "commit" && before.unlogged?.tx === message.tx)
      return {
        ...before,
        changed: {
          code: "commit-not-forced",
          sentence: `${message.tx} has written and commits, but neither a shard nor the manager has forced a record`,
          subjects: ["manager"],
        },
      };
    if (now === "none")
      return { first: withField(before.first, message.tx, now), unlogged: { tx: message.tx, client: event.node } };
    if (first === "none") return { ...before, first: withField(before.first, message.tx, now) };
    return {
      ...before,
      changed: {
        code: "outcome-changed",
        sentence: `the manager first said ${first} about ${message.tx}, and then ${now}`,
        subjects: ["manager"],
      },
    };
  },
};

/**
 * Rule 6: the manager gives the same answer every time. It may forget only the commit of a transaction that has written
 * nothing.
 */
export const oneAnswer: Always = always("one answer", answers, ({ changed }) => changed);

type MakeGoal = typeof eventually;

/** These transactions have committed. */
export function commits(kind: MakeGoal, ...names: readonly string[]): Goal {
  const open = ({ attempts }: Seen) => names.find((name) => fieldOf(attempts, name)?.decision !== "commit");
  return kind(
    `a commit of ${names.join(" and ")}`,
    seen,
    (state) => !open(state),
    (state) => ({ code: "never-commits", sentence: `${open(state)} never commits`, nodes: [] }),
  );
}

/** A client commits, at the first attempt or later, and its reads have found these values. */
export function finds(kind: MakeGoal, client: string, ...values: readonly Value[]): Goal {
  const list = (some: readonly Value[]) => some.map((value) => value ?? "nothing").join(" and ");
  const committed = ({ attempts }: Seen) =>
    fieldsOf(attempts).find(([, it]) => it.client === client && it.decision === "commit")?.[1];
  return kind(
    `a commit of ${client} after reads of ${list(values)}`,
    seen,
    (state) => {
      const attempt = committed(state);
      return attempt !== undefined && values.every((value, index) => attempt.found?.[index] === value);
    },
    (state) => {
      const attempt = committed(state);
      return attempt
        ? {
            code: "wrong-reads",
            sentence: `${client} has read ${list(attempt.found ?? [])}, and never reads ${list(values)}`,
            nodes: [client],
          }
        : { code: "never-commits", sentence: `${client} never commits`, nodes: [client] };
    },
  );
}

/** `clients` clients have ended all their transactions. */
export function allAreOver(kind: MakeGoal, clients: number): Goal {
  return kind(
    "the end of every client's transactions",
    seen,
    ({ over }) => over.length >= clients,
    diagnoseStuckClient,
  );
}

function diagnoseStuckClient({ attempts, over }: Seen): Diagnosis {
  const unfinished = fieldsOf(attempts).filter(([, { client }]) => !over.includes(client));
  const [oldest] = unfinished.filter(([, { decision }]) => !decision).sort(([, a], [, b]) => a.beganAt - b.beganAt);
  const client = (oldest ?? unfinished[0])?.[1].client ?? "a client";
  const aborts = unfinished.filter(([, it]) => it.client === client && it.decision === "abort").length;
  const stuck = oldest ? `never gets an outcome for its transaction ${oldest[0]}` : "never finishes its transactions";
  return {
    code: "client-stuck",
    sentence: `${client} ${stuck}${aborts > 1 ? `, after ${aborts} aborted attempts` : ""}`,
    nodes: [],
  };
}

/** At least `count` attempts have committed. */
export function manyCommit(kind: MakeGoal, count: number): Goal {
  const committed = ({ attempts }: Seen) =>
    fieldsOf(attempts).filter(([, { decision }]) => decision === "commit").length;
  return kind(
    `${count} commits`,
    seen,
    (state) => committed(state) >= count,
    (state) => ({
      code: "too-few-commits",
      sentence: `the store never gets beyond ${committed(state)} commits, but at least ${Math.ceil(count)} are required`,
      nodes: [],
    }),
  );
}

/**
 * Whether a client is waiting for the outcome of its commit, and the nodes that have forced a write during such a wait.
 */
interface Costs {
  readonly isCommitting: boolean;
  readonly forced: readonly string[];
}

const costs: Monitor<Costs> = {
  name: "forced writes during a commit",
  watches: ["deliver", "force"],
  initial: () => ({ isCommitting: false, forced: [] }),
  observe: (state, event) => {
    if (event.kind !== "deliver")
      return state.isCommitting ? { ...state, forced: withName(state.forced, event.node) } : state;
    const { type } = event.message as unknown as Commit | Outcome;
    return type === "commit" || type === "outcome" ? { ...state, isCommitting: type === "commit" } : state;
  },
};

function withName(names: readonly string[], name: string): readonly string[] {
  return names.includes(name) ? names : [...names, name].sort();
}

/** Rule 8, for a single client that only reads: these nodes force no write between its `commit` and the outcome. */
export function forcesNothing(...nodes: readonly string[]): Always {
  return always("no forced writes", costs, ({ forced }) => {
    const who = forced.find((node) => nodes.includes(node));
    if (!who) return undefined;

    return {
      code: "read-only-forces",
      sentence: `${who} forces a write for a transaction that only reads`,
      subjects: [who],
    };
  });
}
