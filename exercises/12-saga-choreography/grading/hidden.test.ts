/**
 * The hidden requirements: crashes at every effect, events that arrive twice or late, and canceled orders. Each
 * `checkShop` also checks the safety properties, and that every order ends.
 */

import { requirement } from "@workbook/grading";
import { none } from "@workbook/harness";
import { uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { fates } from "#given/shop.ts";
import { comesToRest } from "../test/conversations.ts";
import { truthfulNews } from "../test/news.ts";
import { checkLongFaults } from "../test/outlast.ts";
import { checkShop, oneCrash, withRestarts } from "../test/properties.ts";
import { endOf } from "../test/saga-effects.ts";
import { scenarios } from "./scenarios.ts";

requirement(
  "when a step fails, the earlier steps are compensated in reverse, even if a service crashes",
  { id: "back", points: 15, concept: "compensation", mutant: "forgets-the-refund", hint: "the-way-back" },
  async (tools) => {
    for (const fate of ["out of stock", "no money", "undeliverable"] as const)
      for (const crashes of oneCrash)
        await checkShop(tools, { fates: [fate], cancels: false }, withRestarts(crashes), [endOf(fate)], truthfulNews);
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
    for (const fate of fates) await checkShop(tools, { fates: [fate], cancels: false }, none, [endOf(fate)]);
  },
);

requirement(
  "two concurrent orders don't affect each other, even if events are late or duplicated and a service crashes",
  { id: "apart", points: 10, concept: "saga_id + step_id", mutant: "ignores-the-saga", hint: "whose-event" },
  async (tools) => {
    const pair = ["well", "no money"] as const;
    for (const crashes of oneCrash) {
      const faults = withRestarts(crashes, { duplicates: 1 });
      await checkShop(tools, { fates: pair, cancels: false }, faults, pair.map(endOf), truthfulNews);
    }

    await checkLongFaults(tools);
    expect(await tools.fuzz({ clusters: 30, latency: uniform(1, 400), scenarios })).toHold();
  },
);

requirement(
  "when an order has ended, the services stop publishing",
  { id: "rest", points: 5, concept: "service coordination", mutant: "hears-itself", hint: "again-and-late" },
  async (tools) => {
    for (const fate of fates) {
      const order = { fates: [fate], cancels: false };
      const ends = [endOf(fate)];
      await checkShop(tools, order, none, ends, comesToRest("calm"));
      await checkShop(tools, { ...order, cancels: true }, none, [], comesToRest("calm"));
      for (const crashes of oneCrash)
        await checkShop(tools, order, withRestarts(crashes), ends, comesToRest("restarted"));
    }
  },
);
