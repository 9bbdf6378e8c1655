/** The clusters for this exercise: clients that use your `Transaction`, your shards, and the oracle. */
import { defineCluster, lookalike, type NodeFactory, type NodeId } from "@workbook/harness";
import { Shard } from "#submission/shard.ts";
import { Transaction } from "#submission/transaction.ts";
import { BusyClient, planLastClient } from "./busy-client.ts";
import { Client, LogFiller, type OpenTransaction } from "./client.ts";
import { DyingWriters, lastOldTimestamp, yieldToWriters } from "./dying-writers.ts";
import { Oracle } from "./oracle.ts";
import { parsePlans } from "./plan.ts";

/** The keys of each shard. */
type ShardMap = Readonly<Record<NodeId, readonly string[]>>;

/** The values that exist before the first transaction. All other keys start empty. */
export const openingBalances: ReadonlyMap<string, number> = new Map([
  ["ann", 100],
  ["bob", 100],
]);

const twoShards: ShardMap = { A: ["ann", "x", "z"], B: ["bob", "y"] };

function createServers(shards: ShardMap): Record<NodeId, NodeFactory> {
  const nodes = Object.entries(shards).map(([id, keys]): [NodeId, NodeFactory] => {
    const initial = [...openingBalances].filter(([key]) => keys.includes(key));
    return [id, (ctx) => new Shard(ctx, new Map(initial))];
  });
  return { ...Object.fromEntries(nodes), oracle: () => new Oracle() };
}

/** Returns a function that opens one of your transactions on these shards. */
function connect(shards: ShardMap): OpenTransaction {
  const shardOf = (key: string): NodeId => {
    const shard = Object.keys(shards).find((id) => shards[id]?.includes(key));
    if (shard === undefined) throw new Error(`no shard holds the key ${JSON.stringify(key)}; pass a key to shardOf`);
    return shard;
  };
  return (ctx) => new Transaction(ctx, "oracle", shardOf);
}

/**
 * A few clients, each with its name and its plan: `{ T1: "r x, w y 1", T2: "pause, r y" }`. Shard A holds ann, x and z,
 * and shard B holds bob and y.
 */
export const store = defineCluster("store", (plans: Readonly<Record<NodeId, string>>) => {
  const clients = Object.entries(plans).map(([id, plan]): [NodeId, NodeFactory] => [
    id,
    (ctx) => new Client(ctx, connect(twoShards), parsePlans(plan)),
  ]);

  const nodes = { ...Object.fromEntries(clients), ...createServers(twoShards) };
  return { nodes, inFlightCap: 40, answersAtOnce: true };
});

/** T1 retries its plan until it commits. Before each of its requests to the shard, a new writer locks ann and dies. */
export const hotKey = defineCluster("hot-key", ({ T1 }: { readonly T1: string }) => {
  const shards = { A: ["ann"] };
  const plans = parsePlans(T1).map((plan) => ({ ...plan, attempts: Number.MAX_SAFE_INTEGER }));
  const nodes: Record<NodeId, NodeFactory> = {
    T1: (ctx) => new Client(ctx, (restricted) => connect(shards)(yieldToWriters(restricted)), plans),
    writers: (ctx) => new DyingWriters(ctx, connect(shards)),
    ...createServers(shards),
    oracle: () => new Oracle(lastOldTimestamp),
  };
  return { nodes, inFlightCap: 2_000 };
});

/** The size of a busy store. */
export type BusyStore = {
  readonly clients: number;
  /** The number of transactions per client. */
  readonly each: number;
  /** The maximum number of keys in one transaction. */
  readonly width: number;
  readonly shards: number;
  readonly keys: number;
  /** When the client `last` starts to read. */
  readonly lastAtMs: number;
  /** Whether the keys have confusable names. */
  readonly lookalikes?: boolean;
};

/**
 * Clients c1, c2, and so on run random transactions on shards s1, s2, and so on. Then the client `last` uses every key.
 */
export const busyStore = defineCluster("busy-store", (size: BusyStore) => {
  const { each, width, lastAtMs } = size;
  const nameKey = (index: number) => (size.lookalikes ? lookalike("k", index) : `k${index + 1}`);
  const keys = Array.from({ length: size.keys }, (_, index) => nameKey(index));
  const keysOfShard = (shard: number) => keys.filter((_, index) => index % size.shards === shard);
  const shards = Object.fromEntries(
    Array.from({ length: size.shards }, (_, shard) => [`s${shard + 1}`, keysOfShard(shard)]),
  );

  const clients = Array.from({ length: size.clients }, (_, index): [NodeId, NodeFactory] => [
    `c${index + 1}`,
    (ctx) => new BusyClient(ctx, connect(shards), { number: index + 1, keys, each, width }),
  ]);
  const last: NodeFactory = (ctx) => new Client(ctx, connect(shards), planLastClient(keys, lastAtMs));

  const nodes = { ...Object.fromEntries(clients), last, ...createServers(shards) };
  return { nodes, inFlightCap: 2_000, answersAtOnce: true };
});

/** T1 writes `length` keys of one shard, each in its own transaction, and then reads them all back. */
export const longHistory = defineCluster("long-history", ({ length }: { readonly length: number }) => {
  const keys = Array.from({ length }, (_, index) => `k${index + 1}`);
  const shards = { A: keys };
  const writes = keys.map((key, index) => `w ${key} ${index + 1}`);
  const reads = keys.map((key) => `r ${key}`).join(", ");

  const T1: NodeFactory = (ctx) => new Client(ctx, connect(shards), parsePlans([...writes, reads].join("; ")));
  return { nodes: { T1, ...createServers(shards) }, inFlightCap: 2_000, answersAtOnce: true };
});

/** T1 transfers 30 from Ann to Bob. While it's still open, T2 writes `length` other keys, and then T3 reads both accounts. */
export const openTransaction = defineCluster("open-transaction", ({ length }: { readonly length: number }) => {
  const otherKeys = Array.from({ length }, (_, index) => `k${index + 1}`);
  const shards = { A: ["ann", "bob", ...otherKeys] };
  const writes = otherKeys.map((key, index) => `w ${key} ${index + 1}`).join("; ");

  const nodes: Record<NodeId, NodeFactory> = {
    T1: (ctx) => new Client(ctx, connect(shards), parsePlans("w ann 70, w bob 130")),
    T2: (ctx) => new LogFiller(ctx, connect(shards), parsePlans(`pause, ${writes}`)),
    T3: (ctx) => new Client(ctx, connect(shards), parsePlans("pause, r ann, r bob")),
    ...createServers(shards),
  };
  return { nodes, inFlightCap: 2_000, answersAtOnce: true };
});
