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

  // Only a later reader can tell whether the shards kept their promises while the manager was down.
  const above = "Checked above.";
  const crashes = { T1: above, T2: "The last client hears only once that it may begin.", A: above, B: above };
  const withReader = await outlast(store({ transactions: "w x 1, w y 1", last: "r x, r y" }), {
    always: [strictlySerializable, oneAnswer],
    eventually: [allAreOver(eventually, 2)],
    exempt: { crashes, drops: above, pauses: above },
  });
  expect(withReader).toHold();
}
