/** The hidden requirements: dead letters, and many concurrent sagas. */

import { type RequirementTools, requirement } from "@workbook/grading";
import { type Faults, type Goal, none, sometimes } from "@workbook/harness";
import { expect } from "vitest";
import { orders, rush } from "#given/cluster.ts";
import { type Fate, fates } from "#given/fate.ts";
import { maxAttempts } from "#given/retry.ts";
import { everyChance, triesAll } from "../test/chances.ts";
import { deadLetters, everyPoisonedSagaIsLeft } from "../test/dead-letters.ts";
import { crashes, crashProfiles, early, faultFreeRun, healingMs, poisoned, stuck } from "../test/faults.ts";
import { checkLongFaults } from "../test/outlast.ts";
import { safety } from "../test/safety.ts";
import { completes, endsAsFated } from "../test/saga-effects.ts";
import { scenarios } from "./scenarios.ts";

/** The faults that are added while every attempt at a poisoned command fails. */
const otherFaults = {
  nothing: none,
  "two crashes": crashes(2),
  "an early timeout and two duplicates": { ...none, ...early(1), duplicates: 2 },
};

interface Search {
  readonly fate: Fate;
  readonly faults: Faults;
  readonly sometimes: readonly Goal[];
  readonly eventually?: readonly Goal[];
}

/** Checks one saga for safety, and for the goals of the search. */
async function checkSaga({ explore }: RequirementTools, { fate, faults, ...goals }: Search): Promise<void> {
  const cluster = orders({ fates: [fate], inquiries: 0 });
  expect(await explore(cluster, { network: "multiset", faults, always: safety([fate], faults), ...goals })).toHold();
}

requirement(
  "a command without a definite reply is retried up to the limit, and then the operator receives the saga with its history",
  { id: "dead-letter", points: 15, concept: "saga orchestrator", mutant: "retries-for-ever", hint: "giving-up" },
  async (tools) => {
    for (const fate of [...poisoned, "ship poisoned"] as const) {
      const eventually = [endsAsFated([fate]), everyPoisonedSagaIsLeft([fate])];
      for (const faults of Object.values(otherFaults))
        await checkSaga(tools, { fate, faults, sometimes: [triesAll], eventually });
    }

    // The replies arrive after the dead letter. A rejected `ship` takes many states, and shows nothing new.
    const lateReplies = { ...none, ...early(maxAttempts) };
    for (const fate of fates)
      if (fate !== "ship refused") await checkSaga(tools, { fate, faults: lateReplies, sometimes: [triesAll] });

    // Here a service answers a step only once, so an outcome that a crash erases is missing from the history.
    const bothEnds = [completes(sometimes), deadLetters(sometimes, 1)];
    await checkSaga(tools, { fate: "well once", faults: crashes(2), sometimes: bothEnds });
  },
);

requirement(
  "fifty concurrent sagas all finish despite crashes, and the client learns each outcome",
  { id: "rush", points: 10, concept: "saga orchestration", mutant: "shares-a-counter", hint: "many-sagas" },
  async (tools) => {
    const { fuzz, simulate } = tools;
    expect(await fuzz({ clusters: 40, healingMs, scenarios })).toHold();

    // A stuck saga gets every attempt and its dead letter, despite crash loops, long outages or constant polling.
    const properties = { always: [everyChance], eventually: [everyPoisonedSagaIsLeft(stuck)] };
    for (const profile of crashProfiles)
      expect(await simulate(orders({ fates: stuck }), { ...profile, ...properties })).toHold();
    expect(
      await simulate(rush({ sagas: 1, fates: stuck, tireless: true }), { ...faultFreeRun, ...properties }),
    ).toHold();

    await checkLongFaults(tools);
  },
);
