/**
 * Checks that your nodes never give up. `outlast` loses messages, and crashes and pauses nodes, for longer than any
 * retry count or duration in your code. `exempt` lists the faults to skip, each with its reason.
 */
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
    const isFaultless = false;
    const properties = everyRule({ votes, names: ["p1", "p2"] }, quorums, isFaultless);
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
