/** Losses and outages that outlast every limit in your code. */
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
    const always = safety([fate], { ...crashes(1), ...early(maxAttempts) });
    const ends = [allAreTold(eventually, 1), everyDeadSagaHasALetter];
    expect(await outlast(cluster, { always, eventually: ends, exempt })).toHold();
  }
}
