/**
 * The hidden requirements. The learner's orchestrator runs sagas (reserve, charge, ship) by sending commands to
 * provided services. If `maxAttempts` attempts at a command get neither `done` nor `refused`, it must give up and send
 * the provided operator a dead letter: the saga's name and the history of its commands.
 *
 * A saga's "fate" fixes what the services do. With "well" every command succeeds, with "ship refused" that step is
 * rejected, and with "ship poisoned" every attempt at it fails with a transient error.
 *
 * `crashes(n)` lets the orchestrator crash and restart n times. `early(n)` lets n of its timers fire early, while a
 * message is still in flight.
 */

import { type RequirementTools, requirement } from "@workbook/grading";
import { type Faults, type Goal, none, sometimes } from "@workbook/harness";
import { expect } from "vitest";
import { orders, rush } from "#given/cluster.ts";
import { type Fate, fates } from "#given/fate.ts";
import { maxAttempts } from "#given/retry.ts";
import { everyChance as neverGivesUpEarly, triesAll as usesAllAttempts } from "../test/chances.ts";
import { deadLetters, everyPoisonedSagaIsLeft as poisonedSagasReachOperator } from "../test/dead-letters.ts";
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
  /** Goals that at least one run must reach. */
  readonly sometimes: readonly Goal[];
  /** Goals that every run must reach. */
  readonly eventually?: readonly Goal[];
}

/**
 * Searches every schedule of one saga, with messages arriving in any order ("multiset") and no status inquiries.
 * `safety` requires that steps run in order and are compensated in reverse, that a dead letter's history is true and
 * complete, and, unless the orchestrator crashes, that it gives up after exactly `maxAttempts` attempts.
 */
async function checkSaga({ explore }: RequirementTools, { fate, faults, ...goals }: Search): Promise<void> {
  const cluster = orders({ fates: [fate], inquiries: 0 });
  expect(await explore(cluster, { network: "multiset", faults, always: safety([fate], faults), ...goals })).toHold();
}

requirement(
  "a command without a definite reply is retried up to the limit, and then the operator receives the saga with its history",
  { id: "dead-letter", points: 15, concept: "saga orchestrator", mutant: "retries-for-ever", hint: "giving-up" },
  async (tools) => {
    // Each of the five commands is poisoned in turn. This catches an orchestrator that retries forever.
    for (const fate of [...poisoned, "ship poisoned"] as const) {
      const eventually = [endsAsFated([fate]), poisonedSagasReachOperator([fate])];
      for (const faults of Object.values(otherFaults))
        await checkSaga(tools, { fate, faults, sometimes: [usesAllAttempts], eventually });
    }

    // Every attempt may time out early, so replies can arrive after the dead letter, and mustn't revive the saga. "ship
    // refused" is skipped because its search is large and shows nothing new.
    const lateReplies = { ...none, ...early(maxAttempts) };
    for (const fate of fates)
      if (fate !== "ship refused") await checkSaga(tools, { fate, faults: lateReplies, sometimes: [usesAllAttempts] });

    // With "well once", a step succeeds the first time, but every retry fails. So if a crash makes the orchestrator
    // forget a reply, it can't get it again. Some run must complete, and some run must end in one dead letter.
    const bothEnds = [completes(sometimes), deadLetters(sometimes, 1)];
    await checkSaga(tools, { fate: "well once", faults: crashes(2), sometimes: bothEnds });
  },
);

requirement(
  "fifty concurrent sagas all finish despite crashes, and the client learns each outcome",
  { id: "rush", points: 10, concept: "saga orchestration", mutant: "shares-a-counter", hint: "many-sagas" },
  async (tools) => {
    const { fuzz, simulate } = tools;
    // Random runs of many sagas, while the orchestrator and the services crash. They catch state that sagas share by
    // mistake, such as one attempt counter. Once the faults stop, the sagas have `healingMs`, a day, to finish.
    expect(await fuzz({ clusters: 40, healingMs, scenarios })).toHold();

    // `stuck` is a single saga with a poisoned compensation. It must get every attempt and its dead letter, even if the
    // orchestrator keeps crashing as it starts, or is down for a year (`crashProfiles`).
    const properties = { always: [neverGivesUpEarly], eventually: [poisonedSagasReachOperator(stuck)] };
    for (const profile of crashProfiles)
      expect(await simulate(orders({ fates: stuck }), { ...profile, ...properties })).toHold();

    // The same must hold while a `tireless` client asks for the saga's status every second.
    const constantlyPolled = rush({ sagas: 1, fates: stuck, tireless: true });
    expect(await simulate(constantlyPolled, { ...faultFreeRun, ...properties })).toHold();

    // A saga must still end after losses and outages that last longer than any retry count or duration in the code.
    await checkLongFaults(tools);
  },
);
