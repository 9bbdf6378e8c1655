/** The clusters that are checked: your receiver and sender together, and each of them with a provided counterpart. */
import { defineCluster, type NodeFactory } from "@workbook/harness";
import { IdempotentReceiver } from "#submission/receiver.ts";
import { Sender } from "#submission/sender.ts";
import { Bank, type BankManners } from "./bank.ts";
import { BusyReceiver } from "./busy-receiver.ts";
import { Client, LateClient, roundsOf } from "./client.ts";
import { Crowd, type Payments } from "./crowd.ts";
import { type Deafness, DeafReceiver } from "./deaf-receiver.ts";
import { lookalikeOrders, lookalikeRounds, type Passes } from "./lookalikes.ts";
import { identicalPayments, orderOf, type Timing } from "./payments.ts";

/** The kind of bank, and how many debits it declines at first. A `forgetful` bank ignores idempotency keys. */
type Banking = { readonly bank: "idempotent" | "forgetful"; readonly declines: number; readonly varied?: boolean };

/** High enough for large clusters, where a node may scan its whole log for each key. */
const stepLimit = 5_000_000;

const receiver: NodeFactory = (ctx) => new IdempotentReceiver(ctx, "bank", undefined);

function bank({ bank, declines, varied = false }: Banking): NodeFactory {
  const behavior: BankManners = { idempotent: bank === "idempotent", declines, varied };
  return (ctx) => new Bank(ctx, behavior);
}

/** An order of one to three payments: your sender and your receiver. */
export const order = defineCluster("order", ({ payments, ...banking }: Banking & { readonly payments: number }) => ({
  nodes: {
    sender: (ctx) => new Sender(ctx, "receiver", orderOf(payments)),
    receiver,
    bank: bank(banking),
  },
  inFlightCap: 16,
}));

/**
 * Two concurrent orders, each with its own sender. Their three payments differ only in saga or step, and two of them
 * collide if saga and step are concatenated without a separator.
 */
export const twoOrders = defineCluster("two-orders", (banking: Banking) => ({
  nodes: {
    sender: (ctx) => new Sender(ctx, "receiver", identicalPayments("order-1", "2", "12")),
    "other-sender": (ctx) => new Sender(ctx, "receiver", identicalPayments("order-11", "2")),
    receiver,
    bank: bank(banking),
  },
  inFlightCap: 16,
}));

/** An order whose steps are called 1 and 12. */
export const similarSteps = defineCluster("similar-steps", (banking: Banking) => ({
  nodes: {
    sender: (ctx) => new Sender(ctx, "receiver", identicalPayments("order-1", "1", "12")),
    receiver,
    bank: bank(banking),
  },
  inFlightCap: 16,
}));

/** Your receiver, and a client that sends the requests in `says`. `roundsOf` explains how to write them. */
export const conversation = defineCluster(
  "conversation",
  ({ says, ...banking }: Banking & { readonly says: string }) => ({
    nodes: {
      client: (ctx) => new Client(ctx, "receiver", roundsOf(says)),
      receiver,
      bank: bank(banking),
    },
    inFlightCap: 16,
  }),
);

/** Your receiver, and a client that retries its first charge after many others. */
export const manyKeys = defineCluster("many-keys", ({ others, ...banking }: Banking & { readonly others: number }) => {
  const says = [
    "charge k 4200",
    ...Array.from({ length: others }, (_, other) => `charge k${other} 1`),
    "charge k 4200",
  ];

  return {
    nodes: {
      client: (ctx) => new Client(ctx, "receiver", roundsOf(says.join(", "))),
      receiver,
      bank: bank(banking),
    },
    inFlightCap: 16,
  };
});

/** Your sender, and a receiver that responds to the first `busy` requests with `conflict`. */
export const patienceTest = defineCluster("patience", ({ busy }: { readonly busy: number }) => ({
  nodes: {
    sender: (ctx) => new Sender(ctx, "receiver", orderOf(1)),
    receiver: (ctx) => new BusyReceiver(ctx, busy),
  },
  inFlightCap: 8,
}));

/** Your sender with two payments, and a receiver that ignores the first `unheard` requests for each. */
export const silence = defineCluster("silence", ({ unheard }: { readonly unheard: number }) => ({
  nodes: {
    sender: (ctx) => new Sender(ctx, "receiver", orderOf(2)),
    receiver: (ctx) => new DeafReceiver(ctx, unheard),
  },
  inFlightCap: 8,
}));

/** Your sender with two payments, and a receiver that's unreachable for a long time. */
export const longSilence = defineCluster("long-silence", (deafness: { readonly [of in keyof Deafness]: number }) => ({
  nodes: {
    sender: (ctx) => new Sender(ctx, "receiver", orderOf(2)),
    receiver: (ctx) => new DeafReceiver(ctx, deafness),
  },
  inFlightCap: 8,
}));

/** Your receiver over a long period, and senders that retry until the last possible moment. */
export const courseOfTime = defineCluster(
  "course-of-time",
  ({ retryForMs, maxDelayMs, ...params }: Banking & Timing & Payments) => ({
    nodes: {
      crowd: (ctx) => new Crowd(ctx, "receiver", params, retryForMs),
      receiver: (ctx) => new IdempotentReceiver(ctx, "bank", { retryForMs, maxDelayMs }),
      bank: bank(params),
    },
    inFlightCap: 1_000,
    stepLimit,
  }),
);

/** Your receiver, and one of your senders per saga. All names are easily confused. */
export const manyOrders = defineCluster(
  "many-orders",
  ({ sagas, payments }: { readonly sagas: number; readonly payments: number }) => {
    const lists = Object.entries(lookalikeOrders(sagas, payments));
    const senders = lists.map(([id, list]): [string, NodeFactory] => [id, (ctx) => new Sender(ctx, "receiver", list)]);
    const banking = { bank: "idempotent", declines: 0, varied: true } as const;
    return { nodes: { ...Object.fromEntries(senders), receiver, bank: bank(banking) }, inFlightCap: 1_000, stepLimit };
  },
);

type Clients = Passes & {
  /** The retry window that the receiver is given, in years. If it's 0 or omitted, keys must be kept forever. */
  readonly years?: number;
  /** If true, the other client starts a little later and requests only refunds. */
  readonly withdraws?: boolean;
};

/** Your receiver, and two clients that use the same keys. */
export const twoClients = defineCluster("two-clients", (params: Banking & Clients) => {
  const client: NodeFactory = (ctx) => {
    const rounds = lookalikeRounds(params, () => ctx.random());
    return new Client(ctx, "receiver", rounds);
  };
  const refundingClient: NodeFactory = (ctx) => {
    const refunds = lookalikeRounds({ ...params, passes: [] }, () => 0);
    return new LateClient(ctx, "receiver", refunds);
  };

  const retryWindowMs = (params.years ?? 0) * 365 * 86_400_000;
  const timing = retryWindowMs > 0 ? { retryForMs: retryWindowMs, maxDelayMs: retryWindowMs } : undefined;

  return {
    nodes: {
      client,
      "other-client": params.withdraws ? refundingClient : client,
      receiver: (ctx) => new IdempotentReceiver(ctx, "bank", timing),
      bank: bank({ varied: true, ...params }),
    },
    inFlightCap: 1_000,
    stepLimit,
  };
});
