/** The hidden requirements: crashes at every effect, events that arrive twice or late, and cancelled orders. */
import { requirement } from "@workbook/grading";
import { lookalike, none } from "@workbook/harness";
import { calm, uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { oddShop } from "#given/cluster.ts";
import { fates } from "#given/shop.ts";
import { comesToRest, repeatsForAReason } from "../test/conversations.ts";
import { askOf, oneCrash, safety, weather } from "../test/demands.ts";
import { truthfulNews } from "../test/news.ts";
import { allEnd, endOf } from "../test/saga-effects.ts";

requirement(
  "when a step fails, the steps before it are undone in reverse order, even if a service crashes",
  { id: "back", points: 15, concept: "compensation", mistake: "forgets-the-refund", hint: "the-way-back" },
  async (tools) => {
    for (const fate of ["out of stock", "no money", "undeliverable"] as const)
      for (const crashes of oneCrash)
        await askOf(tools, { fates: [fate], cancels: false }, weather(crashes, 0), [endOf(fate)], truthfulNews);
  },
);

requirement(
  "a service sends messages only to the bus",
  {
    id: "bus-only",
    points: 5,
    concept: "no central orchestrator",
    mistake: "tells-payment-itself",
    hint: "the-chain",
  },
  async (tools) => {
    for (const fate of fates) await askOf(tools, { fates: [fate], cancels: false }, none, [endOf(fate)]);
  },
);

requirement(
  "two orders at once do not affect each other, even if events are late or repeated and a service crashes",
  { id: "apart", points: 10, concept: "saga_id + step_id", mistake: "ignores-the-saga", hint: "whose-event" },
  async (tools) => {
    const pair = ["well", "no money"] as const;
    for (const crashes of oneCrash)
      await askOf(tools, { fates: pair, cancels: false }, weather(crashes, 1), pair.map(endOf), truthfulNews);
    const crash = { inventory: 0.1, payment: 0.1, shipping: 0.1 };
    const result = await tools.storm({
      clusters: 30,
      latency: uniform(1, 400),
      draw: (dice) => {
        const first = dice.below(10);
        const kinds = dice.inTurn([fates, ["well"], ["undeliverable"], fates, ["no money"], ["well"]] as const);
        const names = dice.list(Math.min(dice.size(12, 40), 150), (nth) => lookalike("order", first + nth));
        const [dealt, share] = [names.map(() => dice.oneOf(kinds)), dice.inTurn([0.3, 1, 0, 0.3, 0.3, 0])];
        const cancels = names.filter(() => dice.happens(share));
        const timing = { everyMs: dice.oneOf([0, 200]), cancelsAfterMs: dice.inTurn([0, -8_000, 1_000, 3_000]) };
        const atMost = { crashes: dice.oversize > 0 ? 3 : Infinity }; // A restart repeats all events.
        return {
          cluster: oddShop({ fates: dealt, cancels, names, ...timing }),
          faults: { ...calm, crash, duplicate: 0.2, slow: 0.2, outage: uniform(50, 150), atMost },
          always: [...safety(dealt, cancels, names), truthfulNews, repeatsForAReason],
          eventually: [allEnd(dealt, cancels, names)],
        };
      },
    });
    expect(result).toHold();
  },
);

requirement(
  "when an order has ended, the services stop publishing",
  { id: "rest", points: 5, concept: "service coordination", mistake: "hears-itself", hint: "again-and-late" },
  async (tools) => {
    for (const fate of fates) {
      const [order, ends] = [{ fates: [fate], cancels: false }, [endOf(fate)]];
      await askOf(tools, order, none, ends, comesToRest("calm"));
      await askOf(tools, { ...order, cancels: true }, none, [], comesToRest("calm"));
      for (const crashes of oneCrash) await askOf(tools, order, weather(crashes, 0), ends, comesToRest("restarted"));
    }
  },
);
