/** Catches code that gives up: the faults here last longer than any retry limit or timeout in your code. */
import type { RequirementTools } from "@workbook/grading";
import { expect } from "vitest";
import { participantAlone, store } from "#given/cluster.ts";
import { resolvesDoubts } from "./announcements.ts";
import { allFinish, safety } from "./properties.ts";
import { replicatedDecision, replicatedYes } from "./replication.ts";

const always = [...safety, replicatedYes, replicatedDecision];
const announcedOnce = "The log announces an election only once.";
const staysUp = "The log, the client and the last replica of each group stay up.";

/** The first leader takes a transaction, and its successor finishes it. */
export async function checkLongFaultsOfParticipant({ outlast }: RequirementTools): Promise<void> {
  const script = "prepare T1 ann=1; pause 3000; decide T1; get ann";
  const result = await outlast(participantAlone({ script, replicas: 2, after: 1 }), {
    always,
    eventually: [allFinish(["coordinator"])],
    exempt: { crashes: "Leaders die in step 9.", drops: { "logA->A2": announcedOnce } },
  });
  expect(result).toHold();
}

/** Nobody asks again for the abandoned transaction, so only your own retries can finish it. */
export async function checkLongFaults({ outlast }: RequirementTools): Promise<void> {
  const script = "abandon T1 ann=1; pause; get ann";
  const result = await outlast(store({ script, replicas: "C1 C2 A1" }), {
    always,
    eventually: [resolvesDoubts, allFinish(["client"])],
    staysDown: ["C1"],
    exempt: {
      crashes: { client: staysUp, C2: staysUp, A1: staysUp, logA: staysUp, logC: staysUp },
      drops: { "logC->C2": announcedOnce },
    },
  });
  expect(result).toHold();
}
