/**
 * The clusters for this exercise: people who each use your `Gateway`, servers that each run your `Shard`, and the time.
 */
import { type ClusterShape, defineCluster, type NodeFactory, type NodeId } from "@workbook/harness";
import { Gateway } from "#submission/gateway.ts";
import { Shard } from "#submission/shard.ts";
import { Client } from "./client.ts";
import { epsilonMs } from "./messages.ts";
import { Server } from "./server.ts";
import { type Plan, planLongHistory, planRush, type Rush, type Story, stories } from "./stories.ts";
import { type Offset, Time } from "./time.ts";

/** A workload from `stories.ts`, and the skew of each node's clock. */
export type Setup = {
  readonly story: Story;
  /** The nodes whose clocks are ε ahead. All others are ε behind. */
  readonly fast?: readonly NodeId[];
  /** The nodes whose clocks are ε ahead at their first use, and ε behind from then on. */
  readonly setBack?: readonly NodeId[];
  /** Makes Ann's clock jump: its offset at each use. */
  readonly annsClock?: readonly number[];
};

/** The shards that a plan uses. */
export function listShards(plan: Plan): NodeId[] {
  const jobs = Object.values(plan).flat();
  return [...new Set(jobs.flatMap(({ shards }) => shards))].sort();
}

function buildCluster(plan: Plan, offsetOf: (node: NodeId, index: number) => Offset): ClusterShape {
  const clients = Object.entries(plan).map(([id, jobs]): [NodeId, NodeFactory] => [
    id,
    (ctx) => new Client(ctx, (restricted) => new Gateway(restricted), jobs),
  ]);
  const servers = listShards(plan).map((id): [NodeId, NodeFactory] => [
    id,
    (ctx) => new Server(ctx, (restricted, account) => new Shard(restricted, account)),
  ]);

  const offsets = Object.fromEntries([...clients, ...servers].map(([id], index) => [id, offsetOf(id, index)]));
  const time: [NodeId, NodeFactory] = ["time", (ctx) => new Time(ctx, offsets)];

  // Diagrams are easiest to read with the servers between the first two clients.
  const nodes = Object.fromEntries(clients.toSpliced(1, 0, ...servers, time));
  return { nodes, inFlightCap: 2_000, answersAtOnce: true };
}

/** A few people, with the maximum clock skew that ε allows. */
export const bank = defineCluster("bank", ({ story, fast = [], setBack = [], annsClock }: Setup) =>
  buildCluster(stories[story], (node) => {
    if (node === "ann" && annsClock) return annsClock;
    if (setBack.includes(node)) return [epsilonMs, -epsilonMs];
    return fast.includes(node) ? epsilonMs : -epsilonMs;
  }),
);

/** The nodes of a large cluster get these offsets in turn, starting at a position that depends on the seed. */
const mixedOffsets: readonly Offset[] = [epsilonMs, -epsilonMs, "erratic", epsilonMs, -epsilonMs, 1, "erratic"];

/** Many people and jobs, with all kinds of clocks. */
export const rush = defineCluster("rush", (size: Rush) =>
  buildCluster(planRush(size), (_, index) => mixedOffsets[(size.seed + index) % mixedOffsets.length] ?? 0),
);

/** Many payments. Ann's clock is fast, so a shard can serve some of Bob's reads while she holds its lock. */
export const longHistory = defineCluster("long-history", ({ payments }: { readonly payments: number }) =>
  buildCluster(planLongHistory(payments), (node) => (node === "ann" ? epsilonMs : -epsilonMs)),
);
