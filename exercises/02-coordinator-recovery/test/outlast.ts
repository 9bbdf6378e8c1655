/** Catches a node that gives up: losses and outages last longer than any retry count or timeout in your code. */
import type { RequirementTools } from "@workbook/grading";
import { allYes } from "@workbook/properties";
import { expect } from "vitest";
import { coordinatorRecovery } from "#given/cluster.ts";
import { everyRule, names } from "./properties.ts";

export async function checkLongFaults({ outlast }: RequirementTools): Promise<void> {
  const votes = allYes(2);
  const voters = { votes, names: names(votes) };
  const cluster = coordinatorRecovery({ votes });
  expect(await outlast(cluster, everyRule(voters, "repaired"))).toHold();

  // Now a crashed coordinator stays down, so a participant can only learn the decision by asking its peer. `exempt`
  // names the faults to skip, each with the reason.
  const exempt = { crashes: { p1: "Checked above.", p2: "Checked above." }, pauses: "Checked above." };
  expect(await outlast(cluster, { ...everyRule(voters, "lasting"), staysDown: ["coordinator"], exempt })).toHold();
}
