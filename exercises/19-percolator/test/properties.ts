/** The guarantees of a Percolator store, stated in terms of what its clients see. */
import {
  type Always,
  always,
  type Diagnosis,
  eventually,
  type Goal,
  lasting,
  type NodeId,
  sometimes,
} from "@workbook/harness";
import { fieldOf, fieldsOf } from "@workbook/properties";
import { openingBalances } from "#given/cluster.ts";
import { diagnoseAnomaly } from "./anomaly.ts";
import { listForeignReads, nameAttempt, nameVersion, type Seen, seen } from "./history.ts";

/** The bank's two accounts hold 200 together, whenever the auditor looks. */
export function diagnoseTotal(state: Seen): Diagnosis | undefined {
  const audits = fieldsOf(state.attempts, ({ client, accesses }) => client === "auditor" && accesses.length === 2);
  const totals = audits.map(([, { accesses }]) => accesses.reduce((sum, { value }) => sum + (value ?? 0), 0));
  const wrongTotal = totals.find((total) => total !== 200);
  if (wrongTotal === undefined) return undefined;

  const sentence = `the auditor finds ${wrongTotal} instead of 200`;
  const cause = diagnoseAnomaly(state);
  const anomaly = cause?.anomaly && { ...cause.anomaly, title: cause.sentence };
  return { code: "wrong-total", sentence, subjects: ["auditor"], anomaly };
}

/**
 * Finds a fractured read: T wrote x and y, and a reader sees T's x but an older y. That's certain in two cases. Either
 * y still has its initial value, or it comes from another transaction that also wrote both keys. In the second case,
 * the reader has missed half of whichever writer committed later.
 */
function diagnoseFracturedRead(state: Seen): Diagnosis | undefined {
  const all = fieldsOf(state.attempts);
  const writers = new Map<string, { readonly name: string; readonly keys: ReadonlySet<string> }>();
  for (const [name, { accesses }] of all.filter(([, { decision }]) => decision !== "abort")) {
    const writes = accesses.filter(({ type }) => type === "write");
    const writer = { name, keys: new Set(writes.map(({ key }) => key)) };
    for (const write of writes) writers.set(nameVersion(write), writer);
  }

  for (const [reader, { accesses }] of all) {
    const reads = listForeignReads(accesses).map((read) => ({ ...read, writer: writers.get(nameVersion(read)) }));
    for (const { key, writer } of reads) {
      if (!writer) continue;

      const missed = reads.find((other) => {
        if (other.key === key || other.writer === writer || !writer.keys.has(other.key)) return false;

        const isInitialValue = other.value === (openingBalances.get(other.key) ?? null);
        return isInitialValue || other.writer?.keys.has(key);
      });
      if (!missed) continue;

      const sentence = `${reader} sees ${writer.name}'s write to ${key}, but not its write to ${missed.key}`;
      const named = diagnoseAnomaly(state);
      return { code: "fractured-read", sentence: named?.sentence ?? sentence, subjects: [], anomaly: named?.anomaly };
    }
  }
  return undefined;
}

/** The safety properties. A history never loses an anomaly, so a long run is checked once, at its end. */
export const safety: readonly Always[] = [
  lasting(always("a right total", seen, diagnoseTotal)),
  lasting(always("atomicity", seen, diagnoseFracturedRead)),
  lasting(always("snapshot isolation", seen, diagnoseAnomaly)),
];

/** Every client that's up gets to the end of its transactions. */
export function allFinish(clients: readonly NodeId[]): Goal {
  const findStuck = ({ stopped }: Seen) => clients.find((client) => !fieldOf(stopped, client));
  return eventually(
    "every client finishes",
    seen,
    (state) => findStuck(state) === undefined,
    (state) => diagnoseStuck(state, findStuck(state)!),
  );
}

function diagnoseStuck({ attempts, begun }: Seen, client: NodeId): Diagnosis {
  const name = nameAttempt(client, fieldOf(begun, client) ?? 0);
  const aborts = fieldsOf(attempts, (attempt) => attempt.client === client && attempt.decision === "abort").length;
  return aborts > 3
    ? { code: "keeps-aborting", sentence: `${client} aborts ${aborts} times, and never gets through`, nodes: [client] }
    : { code: "never-finishes", sentence: `${name} never finishes`, nodes: [client] };
}

function hasCommitted({ attempts }: Seen, client: NodeId): boolean {
  return fieldsOf(attempts, (attempt) => attempt.client === client && attempt.decision === "commit").length > 0;
}

/** In some run, a transaction of this client commits. */
export function canCommit(client: NodeId): Goal {
  return sometimes(`a commit by ${client}`, seen, (state) => hasCommitted(state, client));
}

/** In every run, one of this client's attempts commits. */
export function commitsInTheEnd(client: NodeId): Goal {
  return eventually(
    "a retry commits",
    seen,
    (state) => hasCommitted(state, client),
    (state) => diagnoseStuck(state, client),
  );
}

/** None of these transactions aborts. */
export function neverAborts(names: readonly string[]): Always {
  return always("no needless abort", seen, ({ attempts }) => {
    const aborted = names.find((name) => fieldOf(attempts, name)?.decision === "abort");
    if (!aborted) return undefined;

    return {
      code: "needless-abort",
      sentence: `${aborted} aborts, although no other transaction conflicts with it`,
      subjects: [fieldOf(attempts, aborted)!.client],
    };
  });
}
