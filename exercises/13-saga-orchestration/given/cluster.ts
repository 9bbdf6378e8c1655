/** The clusters for this exercise: clients, your orchestrator, three services, and an operator. */
import { defineCluster, type NodeFactory, type NodeId } from "@workbook/harness";
import { Orchestrator } from "#submission/orchestrator.ts";
import { Client, Crowd, RestlessCrowd, type Wishes } from "./client.ts";
import { type Deal, type Fate, sagasOf } from "./fate.ts";
import { Operator } from "./operator.ts";
import { ClumsyService, CommandedService } from "./service.ts";
import { timed } from "./stopwatch.ts";

/** Your orchestrator, and the nodes that it sends messages to. If `watched`, they emit timestamped observations. */
function createBackend(fates: readonly Fate[], { watched = false } = {}): Record<NodeId, NodeFactory> {
  const service: NodeFactory = (ctx) => new CommandedService(ctx, fates, watched);
  return {
    orchestrator: (ctx) => new Orchestrator(ctx, "operator"),
    inventory: service,
    payment: service,
    shipping: service,
    operator: (ctx) => new Operator(ctx, watched),
  };
}

/** One saga per fate. The client polls the first saga's status `inquiries` times, using the request named in `by`. */
export const orders = defineCluster(
  "orders",
  ({ fates, ...polling }: { readonly fates: readonly Fate[] } & Pick<Wishes, "inquiries" | "by">) => ({
    nodes: {
      client: (ctx) => new Client(ctx, "orchestrator", { sagas: fates.length, ...polling }),
      ...createBackend(fates),
    },
    inFlightCap: 16,
  }),
);

/**
 * Two poisoned sagas, started a moment apart. The services emit each transient failure, and the operator emits each
 * dead letter.
 */
export const patience = defineCluster("patience", ({ fate, everyMs = 800 }: { fate: Fate; everyMs?: number }) => ({
  nodes: {
    client: (ctx) => new Client(ctx, "orchestrator", { sagas: 2, everyMs }),
    ...createBackend([fate], { watched: true }),
  },
  inFlightCap: 16,
}));

/**
 * Many concurrent sagas, with fates assigned round-robin. A `tireless` client polls every second, however long a saga
 * takes.
 */
export const rush = defineCluster(
  "rush",
  ({ sagas, fates, tireless }: { sagas: number; fates: readonly Fate[]; tireless?: boolean }) => ({
    nodes: {
      crowd: (ctx) => new Crowd(ctx, "orchestrator", sagas, tireless),
      ...createBackend(fates),
    },
    inFlightCap: 2_000,
  }),
);

/**
 * Like `rush`, but a saga starts every `everyMs`, and the first `stumbles` attempts at every command fail transiently.
 */
export const restlessRush = defineCluster(
  "restless-rush",
  ({ fates, everyMs, stumbles }: { readonly fates: Deal; readonly everyMs: number; readonly stumbles: number }) => {
    const service: NodeFactory = (ctx) => new ClumsyService(ctx, fates, stumbles);
    return {
      nodes: {
        crowd: (ctx) => new RestlessCrowd(ctx, sagasOf(fates), everyMs),
        orchestrator: (ctx) => new Orchestrator(timed(ctx), "operator"),
        inventory: service,
        payment: service,
        shipping: service,
        operator: (ctx) => new Operator(ctx, false),
      },
      inFlightCap: 2_000,
    };
  },
);
