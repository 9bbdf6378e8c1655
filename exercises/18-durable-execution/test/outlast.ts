/**
 * Catches code that gives up too soon. `outlast` keeps each fault going for longer than any retry limit or deadline in
 * your code. `exempt` lists the faults to skip, each with the reason.
 */
import type { RequirementTools } from "@workbook/grading";
import { expect } from "vitest";
import { shop } from "#given/cluster.ts";
import { propertiesOf } from "./properties.ts";

const reliable = "The services never crash.";
const exempt = { crashes: { warehouse: reliable, payment: reliable, risk: reliable } };

/** The worker retries each step for you, so an execution only has to wait, for as long as that takes. */
export async function checkLongFaults({ outlast }: RequirementTools): Promise<void> {
  const params = { releases: ["first"], items: ["book"] } as const;
  expect(await outlast(shop(params), { ...propertiesOf(params), exempt })).toHold();
}
