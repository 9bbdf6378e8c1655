/** The same with this task's faults: crashes, lost and repeated messages, early timeouts. Also races, and a busy day. */
import { requirement } from "@workbook/grading";
import { calm, constant } from "@workbook/simulator";
import { expect } from "vitest";
import { busyDay, checkout, market } from "#given/cluster.ts";
import { shopOf } from "#given/market.ts";
import { largeShop, smallShop } from "#given/shop.ts";
import { allPromises, keeps, kinds } from "../test/demands.ts";
import { allAreSatisfied, allAreTold, allOrNothing, anOrderEnds, begunOrdersEnd } from "../test/orders.ts";
import { weatherOfTheDay, weatherOfTheMarket } from "../test/weather.ts";

requirement(
  "each order happens as a whole or not at all, even if any nodes crash twice",
  { id: "crashes", points: 15, concept: "failure recovery", mistake: "leaks-a-reservation", hint: "the-saga-log" },
  async (tools) => {
    for (const { orders, ...asked } of kinds)
      await keeps(tools, orders, { ...asked, faults: { crashes: 2, restarts: 2, timeouts: 1 } });
  },
);

requirement(
  "500 orders on a busy day all end, each as a whole or not at all, despite crashes and lost messages",
  { id: "busy-day", points: 15, concept: "real-world saga", mistake: "counts-in-memory", hint: "who-counts" },
  async ({ storm, simulate }) => {
    const result = await storm({
      clusters: 24,
      ...weatherOfTheDay,
      draw: (dice) => {
        const [many, undeliverable] = [Math.min(dice.size(16, 40), 600), dice.oneOf([0.05, 0.5])];
        const kind = dice.inTurn([
          { names: 1, supply: many, orders: many + 3, withinMs: 2_000 },
          { names: 2, supply: many, withinMs: 0, leave: true },
          "busy day" as const,
          { names: many, supply: 1, orders: 2 * many, withinMs: 5_000, customers: Math.min(many, 12) },
          // If the carrier is on strike, money and stock come back all the time, while copies of refused requests are on their way.
          { names: 1, supply: dice.oneOf([2, many]), undeliverable: 0.95, withinMs: 0, leave: dice.happens(0.5) },
          { names: 10, supply: 2, withinMs: 200 },
        ]);
        if (kind === "busy day") {
          const orders = Math.min(dice.size(150, 500), 600);
          const cluster = busyDay({ orders, perSecond: 25 + dice.oversize, undeliverable });
          const sometimes = kinds.map(({ ends }) => anOrderEnds(ends[0]));
          return {
            cluster,
            always: allPromises(largeShop()),
            sometimes,
            eventually: [allAreTold(orders), allOrNothing],
          };
        }
        const sizes = { orders: many, customers: 1, undeliverable, leave: false, ...kind };
        const heard = sizes.leave ? [] : [allAreTold(sizes.orders), allAreSatisfied(sizes.customers)];
        const eventually = [...heard, begunOrdersEnd, allOrNothing];
        const always = allPromises(shopOf(sizes));
        return { cluster: market(sizes), ...weatherOfTheMarket(sizes.orders), always, eventually };
      },
    });
    expect(result).toHold();
    // Binary fractions cannot hold a tenth, so an account in euros lacks the last cent.
    const lastCent = checkout({ orders: "kim pen home, kim pen home, kim pen home", books: 0, pens: 3 });
    const always = allPromises(smallShop(0, 3));
    expect(await simulate(lastCent, { seeds: 1, latency: constant(1), faults: calm, always })).toHold();
  },
);
