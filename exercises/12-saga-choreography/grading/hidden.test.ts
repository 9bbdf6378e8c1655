/** The hidden requirements: crashes at every effect, events that arrive twice or late, and cancelled orders. */
import { requirement } from "@workbook/grading";
import { none } from "@workbook/harness";
import { calm, uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { shop } from "#given/cluster.ts";
import { fates } from "#given/shop.ts";
import { comesToRest } from "../test/conversations.ts";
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
    const faults = { ...calm, crash, duplicate: 0.2, slow: 0.2, outage: uniform(50, 150) };
    const result = await tools.storm({
      clusters: 40,
      latency: uniform(1, 400),
      faults,
      draw: (dice) => {
        const crowd = dice.list(Math.min(dice.size(12, 40), 80), () => dice.oneOf(fates));
        const cancels = dice.oneOf([false, true, "order-1", "order-2"]);
        const always = [...safety(crowd, cancels), truthfulNews];
        const few = dice.oversize > 0 ? { faults: { ...faults, atMost: { crashes: 3 } } } : {}; // A restart repeats all events.
        return { cluster: shop({ fates: crowd, cancels }), always, eventually: [allEnd(crowd, cancels)], ...few };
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
