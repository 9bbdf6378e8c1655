/** The clusters of this task: clients, your orchestrator, three services, and an operator. */
import { defineCluster, type NodeFactory, type NodeId } from "@workbook/harness";
import { Orchestrator } from "#submission/orchestrator.ts";
import { Client, Crowd, RestlessCrowd, type Wishes } from "./client.ts";
import { type Deal, type Fate, sagasOf } from "./fate.ts";
import { Operator } from "./operator.ts";
import { ClumsyService, CommandedService } from "./service.ts";
import { timed } from "./stopwatch.ts";

/** Your orchestrator, and the nodes to which it sends messages. */
function company(fates: readonly Fate[], watched: boolean): Record<NodeId, NodeFactory> {
  const service: NodeFactory = (ctx) => new CommandedService(ctx, fates, watched);
  return {
    orchestrator: (ctx) => new Orchestrator(ctx, "operator"),
    inventory: service,
    payment: service,
    shipping: service,
    operator: (ctx) => new Operator(ctx, watched),
  };
}

/** One saga for each fate. The client asks `inquiries` times for the status of the first saga, `by` this request. */
export const orders = defineCluster(
  "orders",
  ({ fates, ...asked }: { readonly fates: readonly Fate[] } & Pick<Wishes, "inquiries" | "by">) => ({
    nodes: {
      client: (ctx) => new Client(ctx, "orchestrator", { sagas: fates.length, ...asked }),
      ...company(fates, false),
    },
    inFlightCap: 16,
  }),
);

/** Two poisoned sagas, the second a little later. The services emit when they stumble, and the operator emits when a dead letter arrives. */
export const patience = defineCluster("patience", ({ fate }: { readonly fate: Fate }) => ({
  nodes: {
    client: (ctx) => new Client(ctx, "orchestrator", { sagas: 2, everyMs: 800 }),
    ...company([fate], true),
  },
  inFlightCap: 16,
}));

/** Many sagas at once. They take the fates in turn. A `tireless` client asks for each status every second, however long it takes. */
export const rush = defineCluster(
  "rush",
  ({ sagas, fates, tireless }: { sagas: number; fates: readonly Fate[]; tireless?: boolean }) => ({
    nodes: {
      crowd: (ctx) => new Crowd(ctx, "orchestrator", sagas, tireless),
      ...company(fates, false),
    },
    inFlightCap: 2_000,
  }),
);

/** A rush in which a saga begins `everyMs`, and the services stumble over the first `stumbles` attempts at every command. */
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
