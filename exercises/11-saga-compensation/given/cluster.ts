/** The clusters for this exercise: a client, your coordinator, and the services that handle an order. */
import { type ClusterShape, defineCluster, type NodeFactory, type NodeId } from "@workbook/harness";
import { SagaCoordinator } from "#submission/coordinator.ts";
import { Client, type Purchase, RegularClient } from "./client.ts";
import { type Basket, type PlanName, type Step, stepsOf } from "./plan.ts";
import { DepositService, Service } from "./service.ts";

/** The value of `busy` for a service that never stops being busy. */
export const forEver = -1;

/** The parameters of an order. */
export type Environment = {
  readonly plan: PlanName | Basket;
  /** The name of the step that is rejected, or `none`. */
  readonly refuses: string;
  /** How many times each service replies `busy` to retriable steps and compensations, or {@link forEver}. */
  readonly busy: number;
};

function servicesOf({ plan, refuses, busy }: Environment): Record<NodeId, NodeFactory> {
  const steps = stepsOf(plan);
  const hasDeposit = typeof plan !== "string" && plan.deposit;
  const service = (id: NodeId): NodeFactory => {
    const retriable = steps.some((step) => step.service === id && step.kind === "retriable");
    const ServiceClass = id === "payment" && hasDeposit ? DepositService : Service;
    return (ctx) => new ServiceClass(ctx, { refuses: [refuses], busy, retriable });
  };

  const ids = new Set(steps.map((step) => step.service));
  return Object.fromEntries([...ids].map((id) => [id, service(id)]));
}

const shapeOf = (environment: Environment): ClusterShape => ({
  nodes: {
    client: (ctx) => new Client(ctx, "coordinator", "order-1"),
    coordinator: (ctx) => new SagaCoordinator(ctx, stepsOf(environment.plan)),
    ...servicesOf(environment),
  },
  inFlightCap: 12,
});

/** A single order, which your coordinator runs as a saga. */
export const order = defineCluster("order", shapeOf);

/** The same cluster, for searches in which your coordinator has to retry any number of times. */
export const longOrder = defineCluster("long-order", (environment: Environment) => ({
  ...shapeOf(environment),
  answersAtOnce: true,
}));

/** Two identical orders that share the services. Each has its own client and coordinator. */
export const twoOrders = defineCluster("two-orders", (environment: Environment) => ({
  nodes: {
    client: (ctx) => new Client(ctx, "coordinator", "order-1"),
    coordinator: (ctx) => new SagaCoordinator(ctx, stepsOf(environment.plan)),
    "client-2": (ctx) => new Client(ctx, "coordinator-2", "order-2"),
    "coordinator-2": (ctx) => new SagaCoordinator(ctx, stepsOf(environment.plan)),
    ...servicesOf(environment),
  },
  inFlightCap: 24,
}));

/** Any number of identical orders that share the services. One client may place several of them. */
export const market = defineCluster("market", (params: Environment & { readonly purchases: readonly Purchase[] }) => {
  const nodes: Record<NodeId, NodeFactory> = {};
  for (const [order, { client, coordinator }] of params.purchases.entries()) {
    const withOrder = (step: Step): Step => ({ ...step, action: (key) => ({ ...step.action(key), order }) });
    nodes[client] = (ctx) => new RegularClient(ctx, params.purchases);
    nodes[coordinator] = (ctx) => new SagaCoordinator(ctx, stepsOf(params.plan).map(withOrder));
  }

  return { nodes: { ...nodes, ...servicesOf(params) }, inFlightCap: 12 * params.purchases.length };
});
