/**
 * The visible requirements, whose scenarios are in `given/scripts.ts`. The hidden ones add faults.
 *
 * `check(tools, shop, faults)` runs the database, your relay and your consumer. In every schedule, each committed row
 * must take effect once, after the earlier rows with its key, and the outbox must be cleaned up. `timeouts` lets a
 * node's timer fire while messages are still in flight. For the database, that means a commit at any moment.
 */
import { requirement } from "@workbook/grading";
import { none } from "@workbook/harness";
import { calm, constant } from "@workbook/simulator";
import { expect } from "vitest";
import { outbox, stuck } from "#given/cluster.ts";
import { acksFollowEffects, deletesOnlyAcknowledged } from "./acks.ts";
import { calmsDownAfter, outboxProperties, pausesBetweenPolls, pollsCalmly } from "./properties.ts";
import { check, checkOneRow, checkStuck, links, othersGoOn } from "./search.ts";

/** A single fault-free run that lasts the given number of seconds. */
const oneRun = (seconds: number) => ({
  seeds: 1,
  latency: constant(1),
  faults: calm,
  faultsMs: 0,
  healingMs: seconds * 1_000,
});

requirement(
  "the relay pauses between polls",
  { id: "pause", points: 4, concept: "polling publisher", mutant: "polls-without-a-pause", hint: "pausing" },
  async ({ explore, simulate }) => {
    const shop = { scenario: "one" } as const;
    const { always, sometimes } = outboxProperties(shop);
    const properties = { always: [...always, pausesBetweenPolls], sometimes };
    expect(await explore(outbox(shop), { network: "multiset", faults: none, ...properties })).toHold();
    expect(await simulate(outbox(shop), { ...oneRun(1), always: [pollsCalmly(1)] })).toHold();

    const busy = outbox({ scenario: "twenty-orders" });
    expect(await simulate(busy, { ...oneRun(1), shrinkingEvents: 2_000, always: [calmsDownAfter(20)] })).toHold();
  },
);

requirement(
  "a row is published even if a row with a higher id has committed before it",
  { id: "late-commit", points: 14, concept: "commit order", mutant: "remembers-the-last-id", hint: "polling" },
  async (tools) => {
    await check(tools, { scenario: "late" }, {});
    await check(tools, { scenario: "late", idStep: 1_000_000_000 }, {});
    await checkOneRow(tools, acksFollowEffects);
  },
);

requirement(
  "a transaction that rolls back or stays open does not hold up later rows",
  { id: "gaps", points: 8, concept: "commit order", mutant: "waits-for-the-next-id", hint: "polling" },
  (tools) => check(tools, { scenario: "gaps" }, {}),
);

requirement(
  "no row is lost if its transaction commits between two of the relay's statements",
  { id: "between", points: 10, concept: "commit order", mutant: "deletes-up-to-an-id", hint: "deleting" },
  async (tools) => {
    await check(tools, { scenario: "late" }, { timeouts: { database: 1 } });
    await checkOneRow(tools, deletesOnlyAcknowledged);
  },
);

requirement(
  "a row takes effect once, even if a message is lost or duplicated",
  { id: "once", points: 12, concept: "deduplication", mutant: "skips-lower-ids", hint: "copies" },
  async (tools) => {
    for (const link of links) {
      await check(tools, { scenario: "late" }, { duplicates: { [link]: 1 } });
      await check(tools, { scenario: "late" }, { drops: { [link]: 1 }, timeouts: { database: 1 } });
    }

    await check(tools, { scenario: "one" }, { timeouts: { relay: 2 } });
    for (const link of links) await check(tools, { scenario: "one" }, { drops: { [link]: Infinity } });
  },
);

requirement(
  "rows with the same key take effect in id order",
  { id: "order", points: 12, concept: "message ordering", mutant: "publishes-all-at-once", hint: "order" },
  async (tools) => {
    await check(tools, { scenario: "pair" }, {});
    await check(tools, { scenario: "twins" }, { timeouts: { database: 1, relay: 1 } });
    for (const node of ["database", "relay"])
      await check(tools, { scenario: "late-pair" }, { timeouts: { [node]: 1 } });

    // The second row has to wait however often the first is republished.
    await check(tools, { scenario: "pair" }, { drops: { "relay->consumer": Infinity } });
  },
);

requirement(
  "an unacknowledged key doesn't hold up other keys",
  { id: "stuck-key", points: 10, concept: "message ordering", mutant: "one-row-at-a-time", hint: "other-keys" },
  async (tools) => {
    // Your relay runs with a provided consumer that never acknowledges the rows of one customer `order`. All other rows
    // must still take effect.
    const stuckShops = [
      { scenario: "two-orders", order: 1 },
      { scenario: "late-pair", order: 2 },
      { scenario: "similar-keys", order: 1 },
      { scenario: "similar-keys", order: 11 },
    ] as const;
    for (const shop of stuckShops) await checkStuck(tools, shop, {});
    for (const link of links) await checkStuck(tools, { scenario: "two-orders", order: 1 }, { drops: { [link]: 1 } });

    // The row of order 2 is behind more than a thousand rows of the stuck order.
    const backlog = { scenario: "backlog", order: 1 } as const;
    const result = await tools.simulate(stuck(backlog), { ...oneRun(4), waitsForGoals: true, ...othersGoOn(backlog) });
    expect(result).toHold();
  },
);

requirement(
  "no row is lost or applied twice when the relay or the consumer crashes",
  { id: "crashes", points: 12, concept: "failure recovery", mutant: "acks-before-it-forces", hint: "crashes" },
  async (tools) => {
    for (const scenario of ["one", "pair", "late"] as const) {
      for (const node of ["relay", "consumer"]) await check(tools, { scenario }, { crashes: { [node]: 1 } });
    }

    // A duplicate of the first row arrives after the second row, and after a restart.
    const lateDuplicate = { duplicates: { "relay->consumer": 1 }, timeouts: { relay: 1 } };
    await check(tools, { scenario: "pair" }, { ...lateDuplicate, crashes: { consumer: 1 } });

    await checkStuck(tools, { scenario: "late-pair", order: 2 }, { crashes: { relay: 1 } });
  },
);
