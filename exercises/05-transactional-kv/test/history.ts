/** Properties of the history of the transactions. */
import { type Always, always, type Goal, lasting, type Monitor } from "@workbook/harness";
import { checkIsolation, fieldOf, fieldsOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import { historyOf, type Seen, seen } from "#given/history.ts";
import type { Decided, Outcome, Value, Write } from "#given/messages.ts";

/** The gravest anomaly, as a sentence that begins with its name. */
function anomalyIn(state: Seen): string | undefined {
  const [gravest] = checkIsolation(historyOf(state)).anomalies;
  return gravest && `${gravest.name}: ${gravest.sentence}`;
}

/**
 * Transactions behave as if they had run one after the other, in an order that agrees with real time. [Adya99] An anomaly never
 * disappears from a history, so a long run is judged once, at its end.
 */
export const strictlySerializable: Always = lasting(always("strict serializability", seen, anomalyIn));

/** Transactions that run one after the other read the last value that was written. This holds also if writes have equal values. */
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
          return `${id} read ${JSON.stringify(value)} under ${key}, but the last write left ${JSON.stringify(last)}`;
      }
    }
    return undefined;
  }),
);

/** The manager's first answer about each transaction that writes, and the first transaction about which it changed its answer. */
interface Answers {
  readonly first: PersistentRecord<string>;
  /** The last transaction that began to write, as long as only its client has forced a record since. */
  readonly unlogged?: { readonly tx: string; readonly client: string };
  readonly changed?: string;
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
    const [first, now] = [fieldOf(before.first, message.tx), message.type === "write" ? "none" : message.decision];
    if (now === "none" ? first !== undefined : first === undefined || first === now) return before;
    if (now === "commit" && before.unlogged?.tx === message.tx)
      return {
        ...before,
        changed: `${message.tx} has written and commits, but neither a shard nor the manager has forced a record`,
      };
    if (now === "none")
      return { first: withField(before.first, message.tx, now), unlogged: { tx: message.tx, client: event.node } };
    if (first === "none") return { ...before, first: withField(before.first, message.tx, now) };
    return { ...before, changed: `the manager first said ${first} about ${message.tx}, and then ${now}` };
  },
};

/** Rule 6: the manager gives the same answer every time. It may forget only the commit of a transaction that has written nothing. */
export const oneAnswer: Always = always("one answer", answers, ({ changed }) => changed);

type MakeGoal = (name: string, monitor: Monitor<Seen>, reached: (state: Seen) => boolean) => Goal;

/** These transactions have committed. */
export function commits(kind: MakeGoal, ...names: readonly string[]): Goal {
  return kind(`a commit of ${names.join(" and ")}`, seen, ({ attempts }) => {
    return names.every((name) => fieldOf(attempts, name)?.decision === "commit");
  });
}

/** A client commits, at the first attempt or later, and its reads have found these values. */
export function finds(kind: MakeGoal, client: string, ...values: readonly Value[]): Goal {
  return kind(
    `a commit of ${client} after reads of ${values.map((value) => value ?? "nothing").join(" and ")}`,
    seen,
    ({ attempts }) => {
      const committed = fieldsOf(attempts).find(([, it]) => it.client === client && it.decision === "commit");
      return committed !== undefined && values.every((value, index) => committed[1].found?.[index] === value);
    },
  );
}

/** `clients` clients have ended all their transactions. */
export function allAreOver(kind: MakeGoal, clients: number): Goal {
  return kind("the end of every client's transactions", seen, ({ over }) => over.length >= clients);
}

/** At least `count` attempts have committed. */
export function manyCommit(kind: MakeGoal, count: number): Goal {
  return kind(`${count} commits`, seen, ({ attempts }) => {
    return fieldsOf(attempts).filter(([, { decision }]) => decision === "commit").length >= count;
  });
}

/** The nodes that have received a message, and the nodes that have forced a write since then. */
interface Costs {
  readonly reached: readonly string[];
  readonly forced: readonly string[];
}

const costs: Monitor<Costs> = {
  name: "forced writes since the first message",
  watches: ["deliver", "force"],
  initial: () => ({ reached: [], forced: [] }),
  observe: ({ reached, forced }, { kind, node }) => {
    if (kind === "deliver") return { reached: withName(reached, node), forced };
    return { reached, forced: reached.includes(node) ? withName(forced, node) : forced };
  },
};

function withName(names: readonly string[], name: string): readonly string[] {
  return names.includes(name) ? names : [...names, name].sort();
}

/** These nodes force no write after the first message that they receive. */
export function forcesNothing(...nodes: readonly string[]): Always {
  return always("no forced writes", costs, ({ forced }) => {
    const who = forced.find((node) => nodes.includes(node));
    return who && `${who} forces a write for a transaction that only reads`;
  });
}
