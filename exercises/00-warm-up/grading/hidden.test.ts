/** The same shop, with a customer that retries too early. */
import { requirement } from "@workbook/grading";
import { none } from "@workbook/harness";
import { calm, logNormal } from "@workbook/simulator";
import { expect } from "vitest";
import { warmUp } from "#given/cluster.ts";
import { rules } from "../test/rules.ts";

const earlyRetries = {
  "one order is retried twice": { orders: 1, faults: { timeouts: 2 } },
  "a retry overlaps the next order": { orders: 2, faults: { timeouts: 2 } },
  "an early retry meets a lost message": { orders: 2, faults: { timeouts: 1, drops: 1 } },
};

requirement(
  "an order that the customer retries too early is shipped once",
  {
    id: "hasty",
    points: 10,
    concept: "deduplication",
    mutant: "forgets-what-it-shipped",
    hint: "the-missing-line",
  },
  async ({ explore, fuzz }) => {
    for (const { orders, faults } of Object.values(earlyRetries))
      expect(await explore(warmUp({ orders }), rules(orders, { ...none, ...faults }))).toHold();

    const result = await fuzz({
      clusters: 10,
      // A message can take longer than many orders.
      latency: logNormal(5, 2_000),
      faults: { ...calm, drop: 0.1, duplicate: 0.3, slow: 0.2 },
      scenarios: {
        "many orders, with lost, duplicated and late messages": (rng) => {
          const orders = Math.min(rng.size(30, 100), 300); // The properties take too long for more.
          const { always, eventually } = rules(orders, none);
          return { cluster: warmUp({ orders }), always, eventually };
        },
      },
    });
    expect(result).toHold();
  },
);
