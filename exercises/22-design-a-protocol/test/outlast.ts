/** Catches code that gives up: the faults here last longer than any retry limit or timeout in your code. */
import type { RequirementTools } from "@workbook/grading";
import { expect } from "vitest";
import { travel } from "#given/cluster.ts";
import { createProperties } from "./properties.ts";
import { single } from "./search.ts";

const exempt = { crashes: { ann: "Customers never crash." } };

/** Checks one customer's trip under long faults. If the agency crashes, it stays down. */
export async function checkLongFaults({ outlast }: RequirementTools): Promise<void> {
  const { safety, liveness } = createProperties(single);
  const properties = { always: safety, eventually: liveness };
  expect(await outlast(travel(single), { ...properties, staysDown: ["agency"], exempt })).toHold();
}
