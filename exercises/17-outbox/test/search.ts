/** The searches that most requirements make. */
import type { RequirementTools } from "@workbook/grading";
import { type Always, type Faults, none } from "@workbook/harness";
import { expect } from "vitest";
import { outbox, stuck } from "#given/cluster.ts";
import { committedIn, type Shop, scriptOf } from "#given/scripts.ts";
import { allTakeEffect, type OutboxProperties, outboxProperties } from "./properties.ts";

/**
 * Checks all guarantees in every schedule of a shop, with these faults. The database runs its transactions on a timer,
 * so `timeouts: { database: 1 }` lets one commit at any moment, even between two of the relay's statements.
 */
export async function check({ explore }: RequirementTools, shop: Shop, faults: Partial<Faults>): Promise<void> {
  expect(await explore(outbox(shop), { ...conditionsOf(faults), ...outboxProperties(shop) })).toHold();
}

/** Checks one more invariant, in every schedule of a single row without faults. */
export async function checkOneRow({ explore }: RequirementTools, invariant: Always): Promise<void> {
  // A hunt is judged by every search of its cluster. With another id, this invariant can't win one without a fault.
  const shop = { scenario: "one", firstId: 7 } as const;
  const { always, sometimes } = outboxProperties(shop);
  expect(await explore(outbox(shop), { ...conditionsOf({}), always: [...always, invariant], sometimes })).toHold();
}

/** A shop whose consumer never acknowledges the rows of one order. */
type StuckShop = Shop & { readonly order: number };

/** The guarantees for the rows of all other orders. */
export function othersGoOn(shop: StuckShop): OutboxProperties {
  return allTakeEffect(committedIn(scriptOf(shop)).filter(({ key }) => key !== `order-${shop.order}`));
}

/** Checks in every schedule with these faults that the stuck order holds up no other. */
export async function checkStuck(
  { explore }: RequirementTools,
  shop: StuckShop,
  faults: Partial<Faults>,
): Promise<void> {
  expect(await explore(stuck(shop), { ...conditionsOf(faults), ...othersGoOn(shop) })).toHold();
}

function conditionsOf(faults: Partial<Faults>) {
  return { network: "multiset", faults: { ...none, restarts: faults.crashes ?? 0, ...faults } } as const;
}

/** The two links that can drop and duplicate messages. */
export const links = ["relay->consumer", "consumer->relay"] as const;
