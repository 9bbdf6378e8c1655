/**
 * The monitor that follows the clients, the stores and the directory. It sees none of the messages or records of a
 * move.
 */
import type { Diagnosis, Monitor, NodeId, Observed } from "@workbook/harness";
import { type Report, rangeOf } from "#given/client.ts";
import type { Routed } from "#given/directory.ts";
import { isProvided } from "#given/log.ts";
import { firstOwners, type Range } from "#given/messages.ts";
import type { Returned } from "#given/operator.ts";
import { applyChange, type Change, type Ranges } from "#given/store.ts";
import { createOpening, type Plan } from "#given/stories.ts";
import { extendOrders, keepOrders, type Order, type Outcome, type Running } from "./serial-orders.ts";

/** The monitor's state. */
export interface World {
  readonly running: Running;
  /** The outcome of each job that has ended. */
  readonly results: Readonly<Record<NodeId, readonly Outcome[]>>;
  /** The serial orders that explain all results so far. */
  readonly orders: readonly Order[];
  /** The first result that no serial order explains. */
  readonly anomaly?: Diagnosis;
  readonly owners: Readonly<Record<Range, NodeId>>;
  readonly stores: Readonly<Record<NodeId, Ranges>>;
  /** For each key, the ids of the requests that got a receipt. They only serve to explain an anomaly. */
  readonly executed: Readonly<Record<string, readonly string[]>>;
  /** For each mover, whether its last move has returned. */
  readonly isFinished: Readonly<Record<NodeId, boolean>>;
  /** For each mover, whether it has crashed and not restarted. */
  readonly isDown: Readonly<Record<NodeId, boolean>>;
}

/** The record of the provided code that an event makes stable. */
export function recordOf(event: Observed): Change | Routed | Returned | undefined {
  return event.kind === "stable" && isProvided(event.record) ? (event.record as Change | Routed | Returned) : undefined;
}

/** A key's balance in a shard's store, by default its owner's. */
export function findBalance({ stores, owners }: World, key: string, shard = owners[rangeOf(key)]): number | null {
  if (shard === undefined) return null;

  const rows = stores[shard]?.[rangeOf(key)]?.rows ?? [];
  const row = rows.find((candidate) => candidate.key === key);
  return row?.balance ?? null;
}

/** A request for this key that has been executed more than once. */
export function findRepeat({ executed }: World, key: string): string | undefined {
  return executed[key]?.find((id, index, ids) => ids.indexOf(id) < index);
}

/** Lists alternatives, as in "110 or no row". */
export function describeOutcomes(outcomes: readonly (Outcome | undefined)[]): string {
  const descriptions = outcomes.map((outcome) => {
    if (typeof outcome === "string") return `"${outcome}"`;
    return outcome ?? "no row";
  });
  return [...new Set(descriptions)].join(" or ");
}

type End = Extract<Report, { type: "ends" }>;

function explainAnomaly(world: World, { key, shard }: End, symptom: string): Diagnosis {
  const repeat = findRepeat(world, key);
  if (repeat) return { code: "executed-twice", sentence: `${symptom}: request ${repeat} ran twice`, subjects: [] };

  if (findBalance(world, key, shard) !== findBalance(world, key)) {
    const sentence = `${symptom}: ${shard} replied, but ${world.owners[rangeOf(key)]} owns the range`;
    return { code: "second-server", sentence, subjects: [] };
  }
  return { code: "wrong-result", sentence: symptom, subjects: [] };
}

function observeReport(world: World, client: NodeId, report: Report): World {
  if (report.type === "begins") return { ...world, running: { ...world.running, [client]: report.job } };

  const outcome = report.result.type === "balance" ? report.result.balance : report.result.type;
  const { [client]: job, ...running } = world.running;
  const earlier = world.results[client] ?? [];
  const next = { ...world, running, results: { ...world.results, [client]: [...earlier, outcome] } };
  const fail = (expected: readonly (Outcome | undefined)[]) => {
    const symptom = `${client} gets ${describeOutcomes([outcome])} for ${report.key} instead of ${describeOutcomes(expected)}`;
    return { ...next, anomaly: world.anomaly ?? explainAnomaly(world, report, symptom) };
  };

  if (job?.repeats) {
    const original = earlier[job.repeats - 1];
    return outcome === original ? next : fail([original]);
  }

  const candidates = extendOrders(world.orders, world.running, client);
  const orders = keepOrders(candidates, client, outcome);
  return orders.length > 0 ? { ...next, orders } : fail(candidates.map(({ outcomes }) => outcomes[client]));
}

function observeChange(world: World, shard: NodeId, { receipts, request, ...change }: Change): World {
  const stores = { ...world.stores, [shard]: applyChange(world.stores[shard] ?? {}, change) };
  if (!request || !receipts) return { ...world, stores };

  const ids = [...(world.executed[request.key] ?? []), request.id].sort();
  return { ...world, stores, executed: { ...world.executed, [request.key]: ids } };
}

function observe(world: World, event: Observed): World {
  const { kind, node } = event;
  if (kind === "emit") return observeReport(world, node, event.observation as Report);
  if (kind !== "stable") {
    const isMover = node in world.isDown;
    return isMover ? { ...world, isDown: { ...world.isDown, [node]: kind === "crash" } } : world;
  }

  const record = recordOf(event);
  switch (record?.type) {
    case "routed":
      return { ...world, owners: { ...world.owners, [record.range]: record.owner } };
    case "returned":
      return { ...world, isFinished: { ...world.isFinished, [node]: record.isLast } };
    case "executed":
    case "stored":
    case "dropped":
      return observeChange(world, node, record);
    default:
      return world;
  }
}

/** Creates the monitor for a plan. */
export function watchWorld(plan: Plan): Monitor<World> {
  const stores = Object.fromEntries(plan.shards.map((shard) => [shard, createOpening(plan, shard)]));
  const rows = Object.values(stores).flatMap((ranges) => Object.values(ranges).flatMap((contents) => contents.rows));
  const orders = [{ balances: Object.fromEntries(rows.map(({ key, balance }) => [key, balance])), outcomes: {} }];
  const falseForEachMover = Object.fromEntries(Object.keys(plan.movers).map((mover) => [mover, false]));

  return {
    name: "jobs, stores and routes",
    watches: ["emit", "stable", "crash", "restart"],
    initial: () => ({
      running: {},
      results: {},
      orders,
      owners: firstOwners,
      stores,
      executed: {},
      isFinished: falseForEachMover,
      isDown: falseForEachMover,
    }),
    observe,
  };
}
