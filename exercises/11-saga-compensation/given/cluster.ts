/** The cluster of this task: a client, your coordinator, and the services of one order. */
import { type ClusterShape, defineCluster, type NodeFactory, type NodeId } from "@workbook/harness";
import { SagaCoordinator } from "#submission/coordinator.ts";
import { Client, type Purchase, RegularClient } from "./client.ts";
import { type Basket, type PlanName, type Step, stepsOf } from "./plan.ts";
import { DepositService, Service } from "./service.ts";

/** The number of `busy` answers of a service that is always busy. */
export const forEver = -1;

/** The parameters of an order. */
export type Environment = {
  readonly plan: PlanName | Basket;
  /** The name of the step that is refused, or `none`. */
  readonly refuses: string;
  /** Each service's number of `busy` answers to retriable steps and compensations; {@link forEver} has no end. */
  readonly busy: number;
};

function servicesOf({ plan, refuses, busy }: Environment): Record<NodeId, NodeFactory> {
  const steps = stepsOf(plan);
  const service = (id: NodeId): NodeFactory => {
    const retriable = steps.some((step) => step.service === id && step.kind === "retriable");
    const Kind = id === "payment" && typeof plan !== "string" && plan.deposit ? DepositService : Service;
    return (ctx) => new Kind(ctx, { refuses: [refuses], busy, retriable });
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

/** One order, which your coordinator carries out as one saga. */
export const order = defineCluster("order", shapeOf);

/** The same for searches in which your coordinator has to ask any number of times. */
export const longOrder = defineCluster("long-order", (environment: Environment) => ({
  ...shapeOf(environment),
  answersAtOnce: true,
}));

/** Two equal orders at the same services. Each order has a client and a coordinator of its own. */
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

/** Any number of equal orders at the same services. A client may begin several of them. */
export const market = defineCluster("market", (asked: Environment & { readonly purchases: readonly Purchase[] }) => {
  const nodes: Record<NodeId, NodeFactory> = {};
  for (const [order, { client, coordinator }] of asked.purchases.entries()) {
    const marked = (step: Step): Step => ({ ...step, action: (key) => ({ ...step.action(key), order }) });
    nodes[client] = (ctx) => new RegularClient(ctx, asked.purchases);
    nodes[coordinator] = (ctx) => new SagaCoordinator(ctx, stepsOf(asked.plan).map(marked));
  }
  return { nodes: { ...nodes, ...servicesOf(asked) }, inFlightCap: 12 * asked.purchases.length };
});
