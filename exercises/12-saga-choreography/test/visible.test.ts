/**
 * The requirements that you can read while you work. The hidden ones add crashes, late events and cancellations.
 *
 * `shop` runs your three services with the provided bus and customer. Each order has a "fate": it goes "well", or a
 * service rejects it, and `endOf(fate)` is the outcome to expect. Steps must run in order and be compensated in reverse
 * (`guarantee`), the customer must be told the truth (`truthful`), and a service must store a change before it
 * publishes it (`truthfulNews`).
 *
 * `explore` checks every schedule within a fault budget: `always` must hold in every state, `sometimes` in at least one
 * run, and `eventually` by the end of every run. A "multiset" network delivers each message once, in any order, unless
 * a fault interferes. `checkShop(tools, orders, faults, sometimes, ...extraInvariants)` explores with the usual
 * invariants, and requires that every order ends.
 */

import { requirement } from "@workbook/grading";
import { eventually, none } from "@workbook/harness";
import { expect } from "vitest";
import { shop } from "#given/cluster.ts";
import { fates } from "#given/shop.ts";
import { comesToRest, onlyThroughTheBus } from "./conversations.ts";
import { orderIsUnchanged, shippingHearsCancellation } from "./forwarding.ts";
import { truthfulNews } from "./news.ts";
import {
  checkCrashAfterRush,
  checkShop,
  checkTwoOrders,
  isToldCancelled,
  oneCrash,
  twoCrashes,
  withRestarts,
} from "./properties.ts";
import { allEnd, endOf, guarantee, isTold, truthful } from "./saga-effects.ts";

requirement(
  "an order that no service rejects is reserved, paid for and shipped, and the customer is notified",
  { id: "forward", points: 10, concept: "event publishing", mutant: "ships-what-is-reserved", hint: "the-chain" },
  async ({ explore }) => {
    const result = await explore(shop({ fates: ["well"], cancels: false }), {
      network: "multiset",
      faults: none,
      always: [guarantee, truthful, truthfulNews, orderIsUnchanged, onlyThroughTheBus],
      sometimes: [endOf("well")],
      eventually: [allEnd(["well"], false), isTold(eventually, "completed")],
    });
    expect(result).toHold();
  },
);

requirement(
  "when the customer can't pay, or another service rejects the order, the earlier steps are compensated",
  { id: "no-money", points: 10, concept: "compensation", mutant: "keeps-the-reservation", hint: "the-way-back" },
  async ({ explore }) => {
    for (const fate of ["no money", "undeliverable", "out of stock"] as const) {
      const result = await explore(shop({ fates: [fate], cancels: false }), {
        network: "multiset",
        faults: none,
        always: [guarantee, truthful, truthfulNews, onlyThroughTheBus],
        sometimes: [endOf(fate)],
        eventually: [allEnd([fate], false)],
      });
      expect(result).toHold();
    }
  },
);

requirement(
  "a service both changes its state and publishes, or does neither, despite two crashes and a duplicate message",
  {
    // `truthfulNews` would stop a run as soon as an unstored change is published. Without it, the counterexample goes
    // on to show the damage.
    id: "atomic",
    points: 20,
    concept: "event-driven architecture",
    mutant: "stores-then-publishes",
    hint: "the-outbox",
  },
  async (tools) => {
    for (const fate of ["well", "undeliverable"] as const)
      for (const crashes of twoCrashes) {
        const faults = withRestarts(crashes, { duplicates: 1 });
        await checkShop(tools, { fates: [fate], cancels: false }, faults, [endOf(fate)]);
      }

    // The other two rejections have to get out too, and so does the release that follows one of them.
    const inventoryCrashes = withRestarts({ inventory: 1 });
    await checkShop(tools, { fates: ["out of stock"], cancels: false }, inventoryCrashes, []);
    await checkShop(tools, { fates: ["no money"], cancels: false }, withRestarts({ inventory: 1, payment: 1 }), []);

    // A service that publishes on a timer can have the events of many orders waiting when it crashes.
    for (const orders of [2, 12]) await checkCrashAfterRush(tools, orders);

    // A restarted service publishes the whole event, and then stops.
    const republishing = [orderIsUnchanged, comesToRest("restarted")];
    await checkShop(tools, { fates: ["well"], cancels: false }, inventoryCrashes, [], ...republishing);

    // It also stops if that event is a rejection.
    for (const { fate, service } of [
      { fate: "out of stock", service: "inventory" },
      { fate: "no money", service: "payment" },
      { fate: "undeliverable", service: "shipping" },
    ] as const) {
      const faults = withRestarts({ [service]: 1 });
      await checkShop(tools, { fates: [fate], cancels: false }, faults, [], comesToRest("restarted"));
    }
  },
);

requirement(
  "a duplicate or late event changes nothing",
  { id: "once", points: 10, concept: "idempotency", mutant: "reserves-twice", hint: "again-and-late" },
  async (tools) => {
    for (const fate of fates)
      await checkShop(tools, { fates: [fate], cancels: false }, { ...none, duplicates: 2 }, [endOf(fate)]);

    // An event of a second order is no duplicate, and doesn't make a service forget the first order.
    await checkTwoOrders(tools, "undeliverable", false);
    await checkShop(tools, { fates: ["well", "well"], cancels: false }, { ...none, duplicates: 1 }, []);
  },
);

requirement(
  "a canceled order is either shipped or fully compensated, even if the cancellation arrives before the order",
  { id: "cancelled", points: 15, concept: "choreography", mutant: "forgets-an-early-cancellation", hint: "too-early" },
  async (tools) => {
    // Some run must ship the order before the cancellation arrives. If your services publish on a timer, that's only
    // possible when their timers may fire early, while the cancellation is still in flight.
    const timeouts = { inventory: 1, payment: 1 };
    for (const crashes of oneCrash) {
      const faults = withRestarts(crashes, { duplicates: 1, timeouts });
      const reachable = [endOf("well"), isToldCancelled];
      await checkShop(tools, { fates: ["well"], cancels: true }, faults, reachable, truthfulNews);
    }

    for (const fate of ["out of stock", "no money", "undeliverable"] as const)
      for (const crashes of oneCrash) {
        const faults = withRestarts(crashes, { duplicates: 1 });
        await checkShop(tools, { fates: [fate], cancels: true }, faults, [isToldCancelled], truthfulNews);
      }

    const result = await tools.explore(shop({ fates: ["well"], cancels: true }), {
      network: "multiset",
      faults: none,
      eventually: [shippingHearsCancellation],
    });
    expect(result).toHold();

    // A cancellation is about its own order, whether or not the other one is canceled too.
    for (const cancels of ["order-1", true]) await checkTwoOrders(tools, "well", cancels);
  },
);
