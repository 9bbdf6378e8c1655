/** The same guarantees under unlimited losses, very late duplicates, and all faults together. */

import { type RequirementTools, requirement } from "@workbook/grading";
import { eventually, type Monitor, sometimes } from "@workbook/harness";
import { calm, constant, exponential, type Rng } from "@workbook/simulator";
import { expect } from "vitest";
import { dayMs, outbox, replay } from "#given/cluster.ts";
import type { Publish } from "#given/messages.ts";
import { historyOf } from "#given/scripts.ts";
import { checkLongFaults } from "../test/outlast.ts";
import { allTakeEffect, outboxProperties } from "../test/properties.ts";
import { check, links } from "../test/search.ts";

const onBothLinks = (amount: number) => Object.fromEntries(links.map((link) => [link, amount]));

/** How many rows the consumer gets before their duplicates, and how likely a step is to crash. */
const histories = {
  "a short history": { rows: 12, crashProbability: 0 },
  "a short history with crashes": { rows: 12, crashProbability: 0.5 },
  "a crash every few rows": { rows: 20, crashProbability: 0.3 },
  "many keys": { rows: 300, crashProbability: 0 },
  "crashes with a long log": { rows: 2_500, crashProbability: 0.003 },
};

type History = (typeof histories)[keyof typeof histories];

const aCrash = sometimes("a crash", ({ nodes }) => nodes.some(({ crashes }) => crashes > 0));

/** The row that the given relay published last, and whether the relay has all its acks. */
const progress: Monitor<{ readonly id?: number; readonly isDone?: true }> = {
  name: "progress of the relay",
  watches: ["send", "emit"],
  initial: () => ({}),
  observe: (before, event) => {
    if (event.node !== "relay" || before.isDone) return before;
    return event.kind === "send" ? { id: (event.message as Publish).id } : { isDone: true };
  },
};

const allAreAcknowledged = eventually(
  "each row and each copy has its ack",
  progress,
  ({ isDone }) => isDone === true,
  ({ id }) => ({ code: "ack-missing", sentence: `the consumer never acknowledges row ${id}`, nodes: ["consumer"] }),
);

/**
 * Random transactions, with the properties to check. A large cluster always has 40 orders, so that no key's queue takes
 * long to drain.
 */
function randomShop(rng: Rng, { firstIds, orders }: Record<"firstIds" | "orders", readonly number[]>) {
  const shop = {
    transactions: rng.size(20, 45),
    firstId: rng.oneOf(firstIds),
    orders: rng.isLargeCluster ? 40 : rng.oneOf(orders),
    seed: rng.below(10_000),
  };
  return { cluster: outbox(shop), ...outboxProperties(shop) };
}

/**
 * Simulates the consumer with a provided relay, which publishes a history and then duplicates some of its rows. Each
 * row must take effect once, and each duplicate must be acknowledged.
 */
async function checkLateDuplicates({ simulate }: RequirementTools, { rows, crashProbability }: History): Promise<void> {
  const properties = allTakeEffect(historyOf(rows));
  const result = await simulate(replay({ rows }), {
    seeds: 1,
    latency: constant(1),
    faultsMs: 1_000 * rows,
    healingMs: 1_000 * rows,
    // The clock jumps by years. A long latency instead would take a consumer with a periodic timer millions of ticks.
    faults: { ...calm, crash: { consumer: crashProbability }, exact: true, outage: constant(10), sleepMs: 400 * dayMs },
    shrinkingEvents: 20_000,
    waitsForGoals: true,
    ...properties,
    sometimes: crashProbability > 0 ? [aCrash] : properties.sometimes,
    eventually: [...properties.eventually, allAreAcknowledged],
  });
  expect(result).toHold();
}

requirement(
  "the relay republishes a row until its ack arrives, however many messages are lost",
  { id: "never-gives-up", points: 4, concept: "message retries", mutant: "gives-a-row-up", hint: "copies" },
  (tools) => check(tools, { scenario: "late" }, { drops: onBothLinks(Infinity) }),
);

requirement(
  "the consumer tells a duplicate from a new row, however late either arrives",
  { id: "late-copy", points: 4, concept: "deduplication", mutant: "knows-only-the-last-row", hint: "copies" },
  async (tools) => {
    for (const link of links)
      await check(tools, { scenario: "pair", firstId: 9 }, { duplicates: { [link]: 1 }, timeouts: { relay: 1 } });

    // Row 2 of order-11 and row 12 of order-1 look the same to a consumer that concatenates key and id.
    await check(tools, { scenario: "similar-keys", firstId: 2, idStep: 10 }, {});

    for (const history of Object.values(histories)) await checkLateDuplicates(tools, history);
  },
);

requirement(
  "each row takes effect once and in order, despite late commits, crashes, and lost and duplicated messages",
  { id: "everything", points: 10, concept: "exactly-once semantics", mutant: "restores-one-key", hint: "crashes" },
  async (tools) => {
    for (const node of ["relay", "consumer"]) {
      const crashes = { [node]: 1 };
      await check(tools, { scenario: "late-pair", firstId: 8 }, { crashes });
      await check(tools, { scenario: "twins", firstId: 9 }, { crashes, timeouts: { relay: 1 } });
      await check(tools, { scenario: "one" }, { crashes: { [node]: 2 }, drops: { "consumer->relay": 1 } });
    }

    await checkLongFaults(tools);

    const result = await tools.fuzz({
      clusters: 9,
      faultsMs: 4_000,
      healingMs: 30_000,
      faults: {
        ...calm,
        crash: { relay: 0.05, consumer: 0.2 },
        drop: onBothLinks(0.4),
        duplicate: onBothLinks(0.3),
        slow: 0.2,
        outage: exponential(200),
      },
      scenarios: {
        "long queues for a few keys": (rng) => randomShop(rng, { firstIds: [1], orders: [3] }),
        "ids that grow past 99 or past 32 bits": (rng) =>
          randomShop(rng, { firstIds: [95, 2 ** 32 - 5], orders: [3, 12] }),
        "many keys at once": (rng) => randomShop(rng, { firstIds: [1], orders: [12] }),
      },
    });
    expect(result).toHold();
  },
);
