/** The hidden requirements: sagas that are given up, and many sagas at once. */
import { requirement } from "@workbook/grading";
import { eventually, type Faults, type Goal, lookalike, none, sometimes } from "@workbook/harness";
import { calm, type Dice, uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { orders, restlessRush, rush } from "#given/cluster.ts";
import { type Fate, fates } from "#given/fate.ts";
import { maxAttempts } from "#given/retry.ts";
import { capped, everyChance, triesAll } from "../test/chances.ts";
import { deadLetters, everyPoisonedSagaIsLeft } from "../test/dead-letters.ts";
import { calmDay, crashes, early, hardTimes, healingMs, poisoned, stuck } from "../test/demands.ts";
import { backsOff } from "../test/pauses.ts";
import { noneIsStopped } from "../test/resumption.ts";
import { safety } from "../test/safety.ts";
import { allEndAsFated, completes, endsAsFated } from "../test/saga-effects.ts";
import { allAreTold, isSaid } from "../test/statuses.ts";

requirement(
  "a command without a definite reply is retried up to the limit, and then the operator receives the saga with its history",
  { id: "dead-letter", points: 15, concept: "saga orchestrator", mistake: "retries-for-ever", hint: "giving-up" },
  async ({ explore }) => {
    const ask = async (fate: Fate, faults: Faults, sometimes: Goal[], eventually: Goal[] = []) => {
      const asked = { network: "multiset", faults, always: safety([fate], faults), sometimes, eventually } as const;
      expect(await explore(orders({ fates: [fate], inquiries: 0 }), asked)).toHold();
    };
    for (const fate of poisoned)
      for (const faults of [none, crashes(2), { ...none, ...early(1), duplicates: 2 }])
        await ask(fate, faults, [triesAll], [endsAsFated([fate]), everyPoisonedSagaIsLeft([fate])]);
    // The replies arrive after the dead letter has left. A refused `ship` shows no more than a refused `charge`, and takes many states.
    for (const fate of fates)
      if (fate !== "ship refused") await ask(fate, { ...none, ...early(maxAttempts) }, [triesAll]);
    // Here a service answers a step only once. An outcome that was not stored before the crash is then missing from the history.
    await ask("well once", crashes(2), [completes(sometimes), deadLetters(sometimes, 1)]);
  },
);

/** In a fair rush, crashes and stumbles leave one attempt at each command. In the others, any saga may be given up. */
function draw(dice: Dice) {
  const [isFair, first] = [dice.inTurn([true, false]), dice.below(10)];
  const all = [...fates, "ship poisoned"] as const;
  const kinds = dice.inTurn<readonly Fate[]>([all, all, poisoned, all, ["well"], [dice.oneOf(all)], [dice.oneOf(all)]]);
  const sagas = Math.min(dice.size(20, 50), 300);
  const dealt = Object.fromEntries(dice.list(sagas, (nth) => [lookalike("order", first + nth), dice.oneOf(kinds)]));
  const stumbles = dice.oneOf([0, dice.below(maxAttempts)]);
  const down = isFair && stumbles > 0 ? 0 : 0.01; // A service that restarts stumbles anew.
  const crash = { orchestrator: 0.01 + 0.2 / sagas, inventory: down, payment: down, shipping: down };
  const drop = Object.fromEntries(["inventory", "payment", "shipping"].map((id) => [`${id}->orchestrator`, 0.7]));
  const fair = { atMost: { crashes: maxAttempts - 1 - stumbles }, sleepMs: 0 };
  const rough = { atMost: { crashes: 3 + 150 / sagas }, slow: 1, drop };
  const excuses = { ...crashes(1), ...early(isFair ? 0 : maxAttempts) };
  const fated = isFair ? [allEndAsFated(dealt), everyPoisonedSagaIsLeft(dealt)] : [];
  return {
    cluster: restlessRush({ fates: dealt, stumbles, everyMs: dice.oneOf([0, 0, 8_000 / sagas]) }),
    latency: uniform(1, isFair ? 40 : 400),
    faults: { ...calm, crash, duplicate: 0.05, outage: uniform(50, 150), ...(isFair ? fair : rough) },
    always: [...safety(dealt, excuses), capped, everyChance, backsOff, noneIsStopped],
    sometimes: (["completed", "compensated", "dead"] as const).map(isSaid),
    eventually: [allAreTold(eventually, sagas), ...fated],
  };
}

requirement(
  "fifty sagas at once all end while nodes crash, and the client learns how each has ended",
  { id: "rush", points: 10, concept: "saga orchestration", mistake: "shares-a-counter", hint: "many-sagas" },
  async ({ storm, simulate }) => {
    expect(await storm({ clusters: 40, healingMs, draw })).toHold();
    const ends = { always: [everyChance], eventually: [everyPoisonedSagaIsLeft(stuck)] };
    for (const times of hardTimes) expect(await simulate(orders({ fates: stuck }), { ...times, ...ends })).toHold();
    expect(await simulate(rush({ sagas: 1, fates: stuck, tireless: true }), { ...calmDay, ...ends })).toHold();
  },
);
