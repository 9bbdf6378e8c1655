/** Losses and outages that outlast every limit in your code. */
import type { RequirementTools } from "@workbook/grading";
import { eventually } from "@workbook/harness";
import { allYes, everybodyUpDecides } from "@workbook/properties";
import { expect } from "vitest";
import { quorumCommit } from "#given/cluster.ts";
import { everyRule } from "./every-rule.ts";

export async function checkLongFaults({ outlast }: RequirementTools): Promise<void> {
  const votes = allYes(2);
  const minimalQuorums = [
    { commit: 2, abort: 1 },
    { commit: 1, abort: 2 },
  ];

  for (const quorums of minimalQuorums) {
    const properties = everyRule({ votes, names: ["p1", "p2"] }, quorums, false);
    expect(await outlast(quorumCommit({ votes, ...quorums }), properties)).toHold();

    // A coordinator that keeps retrying could make up for participants that have given up.
    const above = "Checked above.";
    const result = await outlast(quorumCommit({ votes, ...quorums }), {
      always: properties.always,
      eventually: [everybodyUpDecides(eventually)],
      staysDown: ["coordinator"],
      exempt: { crashes: { p1: above, p2: above }, pauses: above },
    });
    expect(result).toHold();
  }
}
