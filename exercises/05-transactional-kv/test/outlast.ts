/** Losses and outages that outlast every limit in your code. */
import type { RequirementTools } from "@workbook/grading";
import { eventually } from "@workbook/harness";
import { expect } from "vitest";
import { store } from "#given/cluster.ts";
import { learnsTheDecision } from "./decisions.ts";
import { allAreOver, oneAnswer, strictlySerializable } from "./history.ts";

export async function checkLongFaults({ outlast }: RequirementTools): Promise<void> {
  const result = await outlast(store({ transactions: "r x, w x 1, w y 1" }), {
    always: [strictlySerializable, oneAnswer],
    eventually: [learnsTheDecision("A"), learnsTheDecision("B"), allAreOver(eventually, 1)],
  });
  expect(result).toHold();
}
