/**
 * Checks that your nodes never give up. `outlast` loses messages, and crashes and pauses nodes, for longer than any
 * retry count or duration in your code. `exempt` lists the faults to skip, each with its reason.
 */
import type { RequirementTools } from "@workbook/grading";
import { eventually } from "@workbook/harness";
import { everybodyDecides } from "@workbook/properties";
import { expect } from "vitest";
import { paxosCommit } from "#given/cluster.ts";
import { abortIsChosen } from "./leaders.ts";
import { consistent, namesOf } from "./properties.ts";

/** Each run ends with one leader that nobody interrupts, so every resource manager must decide. */
export async function checkLongFaults({ outlast }: RequirementTools): Promise<void> {
  const votes = ["prepared"] as const;
  const acceptorCount = 1;
  const always = [...consistent(votes, acceptorCount), abortIsChosen(acceptorCount)];
  const properties = { always, eventually: [everybodyDecides(eventually, namesOf(votes))] };
  expect(await outlast(paxosCommit({ votes, f: 0, ballots: ["l0"] }), properties)).toHold();

  const exempt = { crashes: "A leader that restarts needs another ballot, and l1 has only one." };
  const takeover = paxosCommit({ votes, f: 0, ballots: ["l0", "l1"], lost: ["l0"] });
  expect(await outlast(takeover, { ...properties, exempt })).toHold();
}
