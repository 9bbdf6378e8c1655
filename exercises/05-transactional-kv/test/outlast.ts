/** Catches a node that gives up: losses and outages last longer than any retry count or timeout in your code. */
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

  // Only a later reader can tell whether the shards kept their prepared writes while the manager was down. `exempt`
  // skips every fault but the manager's crash, and gives the reason for each.
  const above = "Checked above.";
  const crashes = { T1: above, T2: "The last client hears only once that it may begin.", A: above, B: above };
  const withReader = await outlast(store({ transactions: "w x 1, w y 1", last: "r x, r y" }), {
    always: [strictlySerializable, oneAnswer],
    eventually: [allAreOver(eventually, 2)],
    exempt: { crashes, drops: above, pauses: above },
  });
  expect(withReader).toHold();
}
