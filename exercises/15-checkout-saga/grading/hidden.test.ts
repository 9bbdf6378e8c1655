/** The same with this task's faults: crashes, lost and repeated messages, early timeouts. Also races, and a busy day. */
import { requirement } from "@workbook/grading";
import { expect } from "vitest";
import { busyDay, checkout } from "#given/cluster.ts";
import { largeShop, smallShop } from "#given/shop.ts";
import { asOrdered, reasonsAreGiven } from "../test/as-ordered.ts";
import { keeps, kinds, promises } from "../test/demands.ts";
import { allAreTold, allOrNothing, anOrderEnds } from "../test/orders.ts";
import { refusalsAreEarned } from "../test/refusals.ts";
import { weatherOfTheDay } from "../test/weather.ts";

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
  async ({ storm }) => {
    const result = await storm({
      clusters: 24,
      ...weatherOfTheDay,
      draw: (dice) => {
        const sometimes = (["completed", "out of stock", "insufficient funds", "undeliverable"] as const).map(
          anOrderEnds,
        );
        // If the carrier is on strike, money and stock come back all the time, while copies of refused requests are still on their way.
        const undeliverable = dice.oneOf([0.05, 0.5]);
        if (dice.happens(0.5)) {
          const orders = Math.min(dice.size(500, 60), 600);
          const eventually = [allAreTold(orders), allOrNothing];
          const cluster = busyDay({ orders, perSecond: 25 + dice.oversize, undeliverable });
          const earned = orders > 150 ? [] : [refusalsAreEarned(largeShop())]; // It takes the square of their number.
          return { cluster, always: [...promises(largeShop()), ...earned], sometimes, eventually };
        }
        const [books, pens] = [dice.below(3), dice.size(12)];
        const shop = smallShop(books, pens);
        const [accounts, items] = [Object.keys(shop.accounts), Object.keys(shop.catalogue)];
        const orders = dice.list(pens + 3, (index) => {
          const address = dice.happens(undeliverable) ? "nowhere" : "home";
          return index < pens ? `kim pen ${address}` : `${dice.oneOf(accounts)} ${dice.oneOf(items)} ${address}`;
        });
        return {
          cluster: checkout({ orders: orders.join(", "), books, pens }),
          always: [...promises(shop), refusalsAreEarned(shop), asOrdered(shop), reasonsAreGiven],
          sometimes,
          eventually: [allAreTold(orders.length), allOrNothing],
        };
      },
    });
    expect(result).toHold();
  },
);
