/**
 * Checks that sagas end after long faults. `outlast` loses messages, and crashes and pauses nodes, for longer than any
 * retry count or duration in your code. `exempt` lists the faults to skip, each with its reason.
 */
import type { RequirementTools } from "@workbook/grading";
import { eventually } from "@workbook/harness";
import { expect } from "vitest";
import { rush } from "#given/cluster.ts";
import { maxAttempts } from "#given/retry.ts";
import { everyDeadSagaHasALetter } from "./dead-letters.ts";
import { crashes, early } from "./faults.ts";
import { safety } from "./safety.ts";
import { allAreTold } from "./statuses.ts";

const reliable = "Only the services' replies get lost.";
const exempt = {
  drops: { "orchestrator->*": reliable, "crowd->*": reliable },
  crashes: { crowd: "The client never crashes.", operator: "The operator never crashes." },
};

const fatesByOutcome = { compensated: "ship refused", completed: "well", dead: "ship poisoned" } as const;

/** The orchestrator has to give up on a command here, so a saga may end as a dead letter. But it must end. */
export async function checkLongFaults({ outlast }: RequirementTools): Promise<void> {
  for (const fate of Object.values(fatesByOutcome)) {
    const cluster = rush({ sagas: 1, fates: [fate], tireless: true });
    // These budgets inject no faults. They tell `safety` to leave out what crashes and timeouts make impossible.
    const always = safety([fate], { ...crashes(1), ...early(maxAttempts) });
    const ends = [allAreTold(eventually, 1), everyDeadSagaHasALetter];
    expect(await outlast(cluster, { always, eventually: ends, exempt })).toHold();
  }
}
