/**
 * The hidden requirements. The learner's inventory, payment and shipping services process orders by publishing events.
 * The bus and the customer are provided, and never crash. An order's "fate" is fixed in advance: it goes "well", or
 * inventory ("out of stock"), payment ("no money") or shipping ("undeliverable") rejects it.
 *
 * `checkShop(tools, orders, faults, goals, ...extraInvariants)` searches every schedule within the fault budget. It
 * always checks that steps run in order and are compensated in reverse, that services send only to the bus, and that
 * every order ends and the customer learns its true outcome. At least one run must reach each of the `goals`, such as
 * `endOf(fate)`, the outcome that this fate calls for.
 */

import { requirement } from "@workbook/grading";
import { none } from "@workbook/harness";
import { uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { fates } from "#given/shop.ts";
import { comesToRest } from "../test/conversations.ts";
import { truthfulNews as storesBeforePublishing } from "../test/news.ts";
import { checkLongFaults } from "../test/outlast.ts";
import { checkShop, oneCrash, withRestarts } from "../test/properties.ts";
import { endOf } from "../test/saga-effects.ts";
import { scenarios } from "./scenarios.ts";

requirement(
  "when a step fails, the earlier steps are compensated in reverse, even if a service crashes",
  { id: "back", points: 15, concept: "compensation", mutant: "forgets-the-refund", hint: "the-way-back" },
  async (tools) => {
    // Catches a missing compensation, such as no refund for an undeliverable order. `oneCrash` has a budget for each
    // service, which lets it crash once, between any two of its writes and sends.
    for (const fate of ["out of stock", "no money", "undeliverable"] as const)
      for (const crashes of oneCrash)
        await checkShop(
          tools,
          { fates: [fate], cancels: false },
          withRestarts(crashes),
          [endOf(fate)],
          storesBeforePublishing,
        );
  },
);

requirement(
  "a service sends messages only to the bus",
  {
    id: "bus-only",
    points: 5,
    concept: "no central orchestrator",
    mutant: "tells-payment-itself",
    hint: "the-chain",
  },
  async (tools) => {
    // Every `checkShop` rejects a message that bypasses the bus, so it's enough to run each fate without faults.
    for (const fate of fates) await checkShop(tools, { fates: [fate], cancels: false }, none, [endOf(fate)]);
  },
);

requirement(
  "two concurrent orders don't affect each other, even if events are late or duplicated and a service crashes",
  { id: "apart", points: 10, concept: "saga_id + step_id", mutant: "ignores-the-saga", hint: "whose-event" },
  async (tools) => {
    // One order must ship while the other is compensated. This catches a service that ignores an event's saga id.
    const pair = ["well", "no money"] as const;
    for (const crashes of oneCrash) {
      const faults = withRestarts(crashes, { duplicates: 1 });
      await checkShop(tools, { fates: pair, cancels: false }, faults, pair.map(endOf), storesBeforePublishing);
    }

    // Catches code that relies on time: a service is down or paused for longer than any duration in the code.
    await checkLongFaults(tools);

    // Random runs have dozens of orders with confusable ids, and add cancellations. Latencies are in milliseconds.
    expect(await tools.fuzz({ clusters: 30, latency: uniform(1, 400), scenarios })).toHold();
  },
);

requirement(
  "when an order has ended, the services stop publishing",
  { id: "rest", points: 5, concept: "service coordination", mutant: "hears-itself", hint: "again-and-late" },
  async (tools) => {
    // These invariants limit how often a service publishes the same event, which catches one that keeps reacting to its
    // own events. The limit is higher with a restart, because the bus then redelivers everything.
    const repeatLimit = comesToRest("calm");
    const repeatLimitWithRestart = comesToRest("restarted");

    for (const fate of fates) {
      const order = { fates: [fate], cancels: false };
      const ends = [endOf(fate)];
      await checkShop(tools, order, none, ends, repeatLimit);
      await checkShop(tools, { ...order, cancels: true }, none, [], repeatLimit);
      for (const crashes of oneCrash)
        await checkShop(tools, order, withRestarts(crashes), ends, repeatLimitWithRestart);
    }
  },
);
