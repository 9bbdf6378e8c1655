/** The hidden requirements: sagas that are given up, and many sagas at once. */
import { type RequirementTools, requirement } from "@workbook/grading";
import { eventually, none, sometimes } from "@workbook/harness";
import { calm, uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { orders, rush } from "#given/cluster.ts";
import { fates } from "#given/fate.ts";
import { maxAttempts } from "#given/retry.ts";
import { capped, everyChance, triesAll } from "../test/chances.ts";
import { deadLetters, everyPoisonedSagaIsLeft } from "../test/dead-letters.ts";
import { crashes, early, healingMs, poisoned } from "../test/demands.ts";
import { safety } from "../test/safety.ts";
import { allEndAsFated, completes, endsAsFated } from "../test/saga-effects.ts";
import { allAreTold, isSaid } from "../test/statuses.ts";

/** The orchestrator gives a saga up while the replies are on their way. They arrive after the dead letter has left. */
async function giveUpEarly({ explore }: Pick<RequirementTools, "explore">): Promise<void> {
  // (A refused `ship` shows no more here than a refused `charge`, and takes many states.)
  const hasty = { ...none, ...early(maxAttempts) };
  for (const [fate, asked] of [
    ...fates.filter((fate) => fate !== "ship refused").map((fate) => [fate, { inquiries: 0 }] as const),
    // All attempts may be over before the client sends its second `begin`, or asks.
    ["reserve poisoned", { inquiries: 1, by: "begin" }],
    ["charge refused", { inquiries: 2 }],
  ] as const) {
    const result = await explore(orders({ fates: [fate], ...asked }), {
      network: "multiset",
      faults: hasty,
      always: safety([fate], hasty),
      sometimes: [triesAll],
    });
    expect(result).toHold();
  }
}

requirement(
  "a command without a definite reply is retried up to the limit, and then the operator receives the saga with its history",
  { id: "dead-letter", points: 15, concept: "saga orchestrator", mistake: "retries-for-ever", hint: "giving-up" },
  async ({ explore }) => {
    for (const fate of poisoned) {
      const cluster = orders({ fates: [fate], inquiries: 0 });
      const eventually = [endsAsFated([fate]), everyPoisonedSagaIsLeft([fate])];
      for (const faults of [none, crashes(2), { ...none, ...early(1), duplicates: 2 }]) {
        const always = safety([fate], faults);
        const result = await explore(cluster, {
          network: "multiset",
          faults,
          always,
          sometimes: always.includes(everyChance) ? [triesAll] : [],
          eventually,
        });
        expect(result).toHold();
      }
    }
    await giveUpEarly({ explore });
    // Here a service answers a step only once. An outcome that was not stored before the crash is then missing from the history.
    const once = orders({ fates: ["well once"], inquiries: 0 });
    // An orchestrator may turn back for want of an answer, and crash when everything is undone.
    const lost = await explore(once, {
      network: "multiset",
      faults: crashes(2),
      always: safety(["well once"], crashes(2)),
      sometimes: [completes(sometimes), deadLetters(sometimes, 1)],
    });
    expect(lost).toHold();
  },
);

requirement(
  "fifty sagas at once all end while nodes crash, and the client learns how each has ended",
  { id: "rush", points: 10, concept: "saga orchestration", mistake: "shares-a-counter", hint: "many-sagas" },
  async ({ storm }) => {
    const crash = { orchestrator: 0.01, inventory: 0.01, payment: 0.01, shipping: 0.01 };
    const result = await storm({
      clusters: 40,
      healingMs,
      draw: (dice) => {
        const dealt = dice.list(dice.size(8), () => dice.oneOf(fates));
        const sagas = Math.min(dice.size(50, 40), 300);
        // On a slow network, a saga can be given up while the replies are on their way.
        const isSlow = dice.happens(0.5);
        const faults = { ...calm, crash, duplicate: 0.05, outage: uniform(50, 150), slow: isSlow ? 1 : 0 };
        const excuses = { ...crashes(1), ...early(isSlow ? maxAttempts : 0) };
        const ends = [allEndAsFated(dealt, sagas), everyPoisonedSagaIsLeft(dealt)];
        return {
          cluster: rush({ sagas, fates: dealt }),
          latency: uniform(1, isSlow ? 400 : 40),
          // Crashes are so few and so short that one attempt at each command succeeds, unless the saga is poisoned.
          faults: { ...faults, atMost: { crashes: 3 }, ...(isSlow ? {} : { sleepMs: 0 }) },
          always: [...safety(dealt, excuses), capped, everyChance],
          sometimes: (["completed", "compensated", "dead"] as const).map(isSaid),
          eventually: [allAreTold(eventually, sagas), ...(isSlow ? [] : ends)],
        };
      },
    });
    expect(result).toHold();
  },
);
