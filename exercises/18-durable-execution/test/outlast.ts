/** Losses and outages that outlast every limit in your code. */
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
