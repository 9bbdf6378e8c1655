/** Each kind of story under each fault, long faults, and many people with all kinds of clocks under random faults. */

import { type RequirementTools, requirement } from "@workbook/grading";
import type { Faults } from "@workbook/harness";
import { calm, exponential, logNormal, type Rng, type Swarm } from "@workbook/simulator";
import { expect } from "vitest";
import { bank, listShards, rush, type Setup } from "#given/cluster.ts";
import { planRush, type Rush, stories } from "#given/stories.ts";
import { allFinish } from "../test/properties.ts";
import { restarting, safety, search } from "../test/search.ts";

/** A lost message only causes a retransmission, so a duplicate stands for a loss too. */
const budgets = {
  "no fault": {},
  "x restarts": restarting({ x: 1 }),
  "y restarts": restarting({ y: 1 }),
  "x restarts twice": restarting({ x: 2 }),
  "a duplicate to x": { duplicates: { "ann->x": 1, "bob->x": 1 } },
  "a duplicate to y": { duplicates: { "ann->y": 1, "bob->y": 1 } },
  "x restarts, and ann's request comes again": { ...restarting({ x: 1 }), duplicates: { "ann->x": 1 } },
} satisfies Record<string, Partial<Faults>>;

/** What the visible requirements leave out. Each entry of `under` is one search. GRADER.md says what isn't here. */
const searches: Record<string, Setup & { readonly under: readonly (keyof typeof budgets)[] }> = {
  "a fast reader": {
    story: "race",
    fast: ["bob"],
    under: ["a duplicate to x", "a duplicate to y", "x restarts twice", "x restarts, and ann's request comes again"],
  },
  "a fast payer": { story: "race", fast: ["ann", "y"], under: ["y restarts"] },
  "a reader in the other direction": { story: "race-in-reverse", fast: ["bob", "x"], under: ["y restarts"] },
  "a shard whose clock is set back": { story: "race", fast: ["bob"], setBack: ["x"], under: ["x restarts"] },
  "a second payment": { story: "race-with-a-deposit", fast: ["ann"], under: ["no fault"] },
  "a second audit": { story: "race-with-a-second-audit", setBack: ["bob"], under: ["no fault"] },
  "two payers": { story: "two-deposits", fast: ["ann"], under: ["y restarts"] },
  "a third shard": { story: "transfer-during-a-wide-audit", fast: ["ann"], under: ["no fault"] },
  "a payer's call": { story: "phone-call", fast: ["ann", "y"], under: ["a duplicate to y"] },
  "a payment that a read has pushed up": {
    story: "call-before-payment",
    fast: ["ann"],
    under: ["a duplicate to y", "y restarts"],
  },
  "a reader's call": { story: "gossip", fast: ["ann", "bob", "y"], under: ["a duplicate to y", "y restarts"] },
  "a reader's call about another shard": { story: "gossip-across-shards", fast: ["ann", "bob"], under: ["y restarts"] },
};

async function checkLongFaults({ outlast }: RequirementTools): Promise<void> {
  const clockIsLocal = "A node's clock is part of the node.";
  const staysUp = "Gateways don't crash.";
  const clockLinks = { "*->time": clockIsLocal, "time->*": clockIsLocal };

  const result = await outlast(bank({ story: "race", fast: ["bob"] }), {
    always: safety,
    eventually: [allFinish(stories.race)],
    exempt: {
      drops: clockLinks,
      duplicates: clockLinks,
      crashes: { ann: staysUp, bob: staysUp, time: clockIsLocal },
      pauses: { time: clockIsLocal },
    },
  });
  expect(result).toHold();

  // Above, only a reader waits for a lock. Here a payment does, while the lock's holder is paused.
  const coveredAbove = "The first story covers that.";
  const rivals = await outlast(bank({ story: "pay-and-check", fast: ["ann"] }), {
    always: safety,
    eventually: [allFinish(stories["pay-and-check"])],
    refusals: ["busy"],
    exempt: { drops: coveredAbove, duplicates: clockLinks, crashes: coveredAbove, pauses: { time: clockIsLocal } },
  });
  expect(rivals).toHold();
}

/** A cluster in which each person runs random payments and audits. `crash` is each shard's crash probability. */
function createRush(
  rng: Rng,
  { people, jobs }: Omit<Rush, "seed">,
  { crash = 0, ...faults }: Partial<Swarm> & { crash?: number },
) {
  // Everybody who waits for a lock polls, so larger clusters would take too long.
  const size = { people: Math.min(people, 8), jobs: Math.min(jobs, 40), seed: rng.below(1_000) };
  const plan = planRush(size);
  const crashes = Object.fromEntries(listShards(plan).map((shard) => [shard, crash]));

  return {
    cluster: rush(size),
    faults: { ...calm, outage: exponential(50), crash: crashes, ...faults },
    always: safety,
    eventually: [allFinish(plan)],
  };
}

const scenarios = {
  "many people at once": (rng: Rng) => createRush(rng, { people: 2 + rng.size(2, 3), jobs: 2 }, {}),
  "requests of earlier jobs arrive late": (rng: Rng) =>
    createRush(rng, { people: 2, jobs: 1 + rng.size(3, 6) }, { drop: 0.1, duplicate: 0.4 }),
  "the shards restart many times": (rng: Rng) =>
    createRush(rng, { people: 3, jobs: 1 + rng.size(2, 3) }, { crash: 0.2, pause: 0.03 }),
};

requirement(
  "every job finishes, and every snapshot is whole and fresh, under random faults",
  { id: "everything", points: 10, concept: "clock skew", mutant: "reuses-a-reading", hint: "timestamps" },
  async (tools) => {
    for (const { under, ...setup } of Object.values(searches))
      for (const name of under) await search(tools, setup, safety, budgets[name]);

    await checkLongFaults(tools);
    expect(
      await tools.fuzz({ clusters: 12, latency: logNormal(10, 200), faultsMs: 2_000, healingMs: 200_000, scenarios }),
    ).toHold();
  },
);
