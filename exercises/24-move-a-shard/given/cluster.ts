/** The clusters for this exercise: clients, servers that each run your `Shard`, your `Mover`, and the directory. */
import { type ClusterShape, defineCluster, type NodeFactory, type NodeId } from "@workbook/harness";
import { Mover } from "#submission/mover.ts";
import { Shard } from "#submission/shard.ts";
import { Client } from "./client.ts";
import { Directory } from "./directory.ts";
import { Operator } from "./operator.ts";
import { Server } from "./server.ts";
import { openStore } from "./store.ts";
import { createOpening, type Plan, planOpenMove, planRush, planStory, type Rush, type Setup } from "./stories.ts";

function buildCluster(plan: Plan): ClusterShape {
  const { clients, movers, shards } = plan;
  const nodes: Record<NodeId, NodeFactory> = {};

  for (const [id, jobs] of Object.entries(clients)) nodes[id] = (ctx) => new Client(ctx, jobs);
  for (const id of shards) {
    const opening = createOpening(plan, id);
    nodes[id] = (ctx) => new Server(ctx, shards, (nodeContext) => new Shard(nodeContext, openStore(ctx.log, opening)));
  }
  for (const [id, itinerary] of Object.entries(movers))
    nodes[id] = (ctx) => new Operator(ctx, shards, itinerary, (nodeContext) => new Mover(nodeContext));
  nodes.directory = (ctx) => new Directory(ctx);

  return { nodes, inFlightCap: 2_000, stepLimit: 5_000_000 };
}

/** A client or two, and one range that moves. */
export const bank = defineCluster("bank", (setup: Setup) => buildCluster(planStory(setup)));

/** Many clients, rows and moves. */
export const rush = defineCluster("rush", (size: Rush) => buildCluster(planRush(size)));

/** One move, and many moves of another range. */
export const openMove = defineCluster("open-move", ({ moves }: { readonly moves: number }) =>
  buildCluster(planOpenMove(moves)),
);
