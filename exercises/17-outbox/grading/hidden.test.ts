/**
 * The hidden requirements: unlimited losses, very late duplicates, and all faults together.
 *
 * A provided database runs a shop's transactions, which insert rows into the outbox. Your relay reads the rows and
 * publishes them to your consumer, which applies and acknowledges them. A row's key is the customer order that it's
 * about. Each committed row must take effect exactly once, after the earlier rows with its key, and the outbox must be
 * cleaned up. Your two nodes and the two `links` between them can fail, but the database can't.
 *
 * `check(tools, shop, faults)` checks all that in every schedule. Among the faults, `timeouts` counts timers that fire
 * early, while a message could still be delivered. The shop's `scenario` is a script from `given/scripts.ts`:
 *
 * - "one": a single row.
 * - "pair": two rows with the same key, in one transaction.
 * - "twins": two rows that differ only in their ids, in two transactions.
 * - "late": two rows with different keys, where the lower id commits last.
 * - "late-pair": like "late", followed by a second row for the late key.
 *
 * With a `firstId` of 8 or 9, the ids reach 10, which catches code that compares them as strings.
 */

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

/**
 * The cases for `checkLateDuplicates`: how many rows the consumer gets before the duplicates start, and how likely it
 * is to crash each time it handles an event.
 */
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
 * A shop with random transactions, and the properties to check. `firstIds` and `orders` are the choices for the first
 * row id and for the number of keys. A large cluster always has 40 keys: rows with the same key are published one at a
 * time, so with few keys they'd take too long to drain.
 */
function randomShop(rng: Rng, { firstIds, orders }: Record<"firstIds" | "orders", readonly number[]>) {
  const shop = {
    transactions: rng.size(20, 45), // Up to 20, or at least 45 in a large cluster.
    firstId: rng.oneOf(firstIds),
    orders: rng.isLargeCluster ? 40 : rng.oneOf(orders),
    seed: rng.below(10_000),
  };
  return { cluster: outbox(shop), ...outboxProperties(shop) };
}

/**
 * Catches a consumer that forgets old rows, whether by count, by age or in a crash. A provided relay publishes `rows`
 * rows, the lowest id last, and then publishes every 25th again. Each row must take effect once, and each duplicate
 * must be acknowledged.
 */
async function checkLateDuplicates({ simulate }: RequirementTools, { rows, crashProbability }: History): Promise<void> {
  const properties = allTakeEffect(historyOf(rows));
  const consumerWithRepeatingRelay = replay({ rows });
  const result = await simulate(consumerWithRepeatingRelay, {
    seeds: 1,
    latency: constant(1),
    // Allow a second per row with faults, and as long again without.
    faultsMs: 1_000 * rows,
    healingMs: 1_000 * rows,
    // `sleepMs` makes the clock jump by over a year now and then, so that duplicates are very late. Really delaying
    // them that long would mean simulating millions of ticks for a consumer with a periodic timer. `exact` uses the
    // full crash probability, instead of a random fraction of it.
    faults: { ...calm, crash: { consumer: crashProbability }, exact: true, outage: constant(10), sleepMs: 400 * dayMs },
    shrinkingEvents: 20_000, // Limits the work spent on shortening a failing run.
    waitsForGoals: true, // A slow but correct consumer gets extra time.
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
    // Each exhaustive search has only a few faults, because all of them together can take millions of states. The
    // fuzzing below combines them.
    for (const node of ["relay", "consumer"]) {
      const crashes = { [node]: 1 };
      await check(tools, { scenario: "late-pair", firstId: 8 }, { crashes });
      await check(tools, { scenario: "twins", firstId: 9 }, { crashes, timeouts: { relay: 1 } });
      await check(tools, { scenario: "one" }, { crashes: { [node]: 2 }, drops: { "consumer->relay": 1 } });
    }

    // Keeps a link or a node down for longer than any retry limit or deadline in your code.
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
