/** The hidden requirements: two crashes during each kind of order, long outages, and fuzzing with many orders. */

import { requirement } from "@workbook/grading";
import { lookalike } from "@workbook/harness";
import { calm, constant, type Rng } from "@workbook/simulator";
import { expect } from "vitest";
import { busyDay, checkout, market } from "#given/cluster.ts";
import { type Market, shopOf } from "#given/market.ts";
import { largeShop, smallShop } from "#given/shop.ts";
import { busyDayProfile, marketProfile } from "../test/faults.ts";
import { allAreSatisfied, allAreTold, allOrNothing, anOrderEnds, begunOrdersEnd } from "../test/orders.ts";
import { checkLongFaults } from "../test/outlast.ts";
import { allInvariants, checkCheckout, kinds } from "../test/properties.ts";

/**
 * A market of a random size, from which `paramsOf` derives its parameters. By default it has `size` orders, and
 * one node places them all and polls until it has every outcome.
 */
function marketScenario(
  rng: Rng,
  paramsOf: (size: number) => Pick<Market, "names" | "supply" | "withinMs"> & Partial<Market>,
) {
  const size = Math.min(rng.size(16, 40), 600);
  const undeliverable = rng.oneOf([0.05, 0.5]);
  const sizes = { orders: size, customers: 1, undeliverable, leave: false, ...paramsOf(size) };

  const customerGoals = sizes.leave
    ? []
    : [allAreTold(sizes.orders, (index) => lookalike("order", index)), allAreSatisfied(sizes.customers)];
  const eventually = [...customerGoals, begunOrdersEnd, allOrNothing];

  return {
    cluster: market(sizes),
    ...marketProfile(sizes.orders),
    always: allInvariants(shopOf(sizes)),
    eventually,
  };
}

function dayInLargeShop(rng: Rng) {
  const orders = Math.min(rng.size(150, 500), 600);
  const undeliverable = rng.oneOf([0.05, 0.5]);
  return {
    cluster: busyDay({ orders, perSecond: 25 + rng.stressSize, undeliverable }),
    always: allInvariants(largeShop()),
    sometimes: kinds.map(({ ends }) => anOrderEnds(ends[0])),
    eventually: [allAreTold(orders, (index) => `web-${index + 1}`), allOrNothing],
  };
}

const scenarios = {
  "one item sells out": (rng: Rng) =>
    marketScenario(rng, (size) => ({ names: 1, supply: size, orders: size + 3, withinMs: 2_000 })),
  "customers order at once, and never ask again": (rng: Rng) =>
    marketScenario(rng, (size) => ({ names: 2, supply: size, withinMs: 0, leave: true })),
  "a busy day in a large shop": dayInLargeShop,
  "many customers compete for scarce items": (rng: Rng) =>
    marketScenario(rng, (size) => ({
      names: size,
      supply: 1,
      orders: 2 * size,
      withinMs: 5_000,
      customers: Math.min(size, 12),
    })),
  // Money and stock come back all the time, while duplicates of rejected requests are in flight.
  "the carrier is on strike": (rng: Rng) =>
    marketScenario(rng, (size) => ({
      names: 1,
      supply: rng.oneOf([2, size]),
      undeliverable: 0.95,
      withinMs: 0,
      leave: rng.happens(0.5),
    })),
  "names that look alike": (rng: Rng) => marketScenario(rng, () => ({ names: 10, supply: 2, withinMs: 200 })),
};

requirement(
  "each order is all or nothing, even with two crashes of any nodes",
  { id: "crashes", points: 15, concept: "failure recovery", mutant: "leaks-a-reservation", hint: "the-saga-log" },
  async (tools) => {
    for (const { orders, ...options } of kinds)
      await checkCheckout(tools, orders, { ...options, faults: { crashes: 2, restarts: 2, timeouts: 1 } });
  },
);

requirement(
  "hundreds of orders on a busy day all finish, each all or nothing, despite crashes and lost messages",
  { id: "busy-day", points: 15, concept: "real-world saga", mutant: "counts-in-memory", hint: "who-counts" },
  async (tools) => {
    const { fuzz, simulate } = tools;
    await checkLongFaults(tools);
    expect(await fuzz({ clusters: 24, ...busyDayProfile, scenarios })).toHold();

    // Binary fractions cannot hold a tenth, so an account in euros comes up one cent short.
    const lastCent = checkout({ orders: "kim pen home, kim pen home, kim pen home", books: 0, pens: 3 });
    const always = allInvariants(smallShop(0, 3));
    expect(await simulate(lastCent, { seeds: 1, latency: constant(1), faults: calm, always })).toHold();
  },
);
