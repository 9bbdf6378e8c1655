/**
 * Checks strict serializability by just-in-time linearization: it keeps every serial order that explains the results so
 * far, and puts a running job into an order only when some result forces it to. Unlike a whole history, that's little
 * state for a search to carry.
 */
import { canonical, type NodeId } from "@workbook/harness";
import { type Job, listKeys } from "#given/client.ts";

/** A balance, `null` for a missing row, or the type of any other result. */
export type Outcome = number | string | null;

/** The state that a serial order of jobs leads to. */
export type Order = {
  readonly balances: Readonly<Record<string, number | null>>;
  /** By client, the result that a job has to return if it's still running, but already part of this order. */
  readonly outcomes: Readonly<Record<NodeId, Outcome>>;
};

/** Each client's current job. */
export type Running = Readonly<Record<NodeId, Job>>;

/** The specification: what a job does on a single database. */
function append({ balances, outcomes }: Order, client: NodeId, { kind, key, amount = 0, payer, aborts }: Job): Order {
  const finish = (outcome: Outcome, writes = {}) => ({
    balances: { ...balances, ...writes },
    outcomes: { ...outcomes, [client]: outcome },
  });
  const sum = (balances[key] ?? 0) + amount;

  if (kind === "read") return finish(balances[key] ?? null);
  if (kind === "delete") return finish("ok", { [key]: null });
  if (aborts) return finish("ok");
  if (payer) return finish("ok", { [key]: sum, [payer]: (balances[payer] ?? 0) - amount });
  return amount < 0 && sum < 0 ? finish("declined") : finish(sum, { [key]: sum });
}

/** The jobs that share a key with this one, directly or through others. All the rest commute with them. */
function listConflicts(running: Running, job: Job): [NodeId, Job][] {
  const keys = new Set(listKeys(job));
  const keyLists = Object.values(running).map(listKeys);

  // A set's iterator also visits the keys added along the way, so this computes the transitive closure.
  for (const key of keys) {
    const linkedKeys = keyLists.filter((list) => list.includes(key)).flat();
    for (const linked of linkedKeys) keys.add(linked);
  }

  return Object.entries(running).filter(([, { key, repeats }]) => keys.has(key) && !repeats);
}

/** Every way to continue these orders until they include the client's job. */
export function extendOrders(orders: readonly Order[], running: Running, client: NodeId): Order[] {
  const job = running[client];
  if (!job) throw new Error(`${client} has no running job`);

  const conflicts = listConflicts(running, job);
  const reached = new Map(orders.map((order) => [canonical(order), order]));
  for (const order of reached.values()) {
    if (client in order.outcomes) continue;

    for (const [next, nextJob] of conflicts) {
      if (next in order.outcomes) continue;

      const longer = append(order, next, nextJob);
      reached.set(canonical(longer), longer);
    }
  }

  return [...reached.values()].filter(({ outcomes }) => client in outcomes);
}

/** The orders in which the client's job has this outcome, now that it has ended. */
export function keepOrders(orders: readonly Order[], client: NodeId, outcome: Outcome): Order[] {
  return orders.flatMap(({ balances, outcomes: { [client]: expected, ...outcomes } }) =>
    expected === outcome ? [{ balances, outcomes }] : [],
  );
}
