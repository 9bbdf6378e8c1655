/** Losses and outages that outlast every limit in your code. */
import type { RequirementTools } from "@workbook/grading";
import { expect } from "vitest";
import { checkout, refusedBefore } from "#given/cluster.ts";
import { smallShop } from "#given/shop.ts";
import { allAreTold, allOrNothing } from "./orders.ts";
import { allInvariants, invariants } from "./properties.ts";
import { answersStand, everyRequestIsAnswered } from "./refusals.ts";

export async function checkLongFaults(tools: RequirementTools): Promise<void> {
  await checkOrders(tools);
  await checkRejections(tools);
}

/** However late a rejected command arrives again, it stays rejected, although there's enough for it by then. */
async function checkRejections({ outlast }: RequirementTools): Promise<void> {
  const properties = { always: [...invariants(smallShop(1)), answersStand], eventually: [everyRequestIsAnswered] };
  const exempt = { crashes: { orchestrator: "It follows a script, and has no log." } };
  for (const service of ["inventory", "payment"] as const)
    expect(await outlast(refusedBefore({ service, refusals: 1 }), { ...properties, exempt })).toHold();
}

async function checkOrders({ outlast }: RequirementTools): Promise<void> {
  // The second order needs every request and every compensation.
  for (const orders of ["ann book home", "ann book nowhere"]) {
    const always = allInvariants(smallShop(1));
    const properties = { always, eventually: [allAreTold(1), allOrNothing] };
    expect(await outlast(checkout({ orders, books: 1 }), properties)).toHold();

    // A customer who asks again could make up for an orchestrator that has given up.
    const above = "Checked above.";
    const exempt = {
      crashes: { orchestrator: above, inventory: above, payment: above, shipping: above },
      pauses: above,
    };
    const withoutCustomer = { always, eventually: [allOrNothing], staysDown: ["customers"], exempt };
    expect(await outlast(checkout({ orders, books: 1 }), withoutCustomer)).toHold();
  }
}
