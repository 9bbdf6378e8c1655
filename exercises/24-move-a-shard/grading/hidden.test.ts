/** Later moves, pairs of faults, long faults, and many clients and moves under random faults. */

import { type RequirementTools, requirement } from "@workbook/grading";
import { calm, constant, exponential, logNormal, type Rng, type Swarm, type Witness } from "@workbook/simulator";
import { expect } from "vitest";
import { bank, rush } from "#given/cluster.ts";
import { moveTimeoutMs } from "#given/messages.ts";
import { planRush, planStory, type Rush, type Setup } from "#given/stories.ts";
import { copiesOnlineAgain, servesOtherRanges } from "../test/availability.ts";
import type { Fault } from "../test/faults.ts";
import { listRules } from "../test/properties.ts";
import { checkArrival, search, searchEach, searchOnly, slowMove } from "../test/search.ts";
import { recordOf } from "../test/world.ts";

requirement(
  "a range can move back, while messages of its first move are still in flight",
  { id: "move-back", points: 6, concept: "fencing token", mutant: "obeys-an-old-drop", hint: "duplicates" },
  async (tools) => {
    await search(tools, { story: "deposit-afterwards", stops: ["b", "a"] }, { duplicates: 1 });
    await searchEach(tools, { story: "deposit", stops: ["b", "a"] }, [["a duplicate"], ["a restarts"], ["b restarts"]]);
    await searchOnly(tools, { story: "deposit-and-read", stops: ["b", "c"] }, copiesOnlineAgain);

    // Each letter is the shard that the range moves to next.
    await checkArrival(tools, { story: "transfers", stops: [..."bbacabcbacab"] });

    // The client works through all moves, and afterwards at the first epoch that has two digits.
    await checkArrival(tools, { story: "steady-deposits", stops: [..."bcabacbcab"] });
  },
);

/** What the other requirements leave out. Each row of `faults` is one search. GRADER.md says what isn't here. */
const searches: Record<string, Setup & { readonly faults: Fault[][] }> = {
  "a first move": {
    story: "deposit",
    faults: [
      ["b restarts"],
      ["b times out", "the mover times out"],
      ["the mover dies", "b restarts"],
      ["the mover dies", "a times out"],
      ["the mover dies", "a loss"],
      ["the mover dies", "a duplicate"],
      ["a times out", "a restarts"],
      ["a times out", "b restarts"],
      ["a times out", "a loss"],
      ["a times out", "a duplicate"],
      ["a times out", "the mover restarts"],
      ["a restarts", "b restarts"],
      ["a restarts", "a loss"],
      ["a restarts", "a duplicate"],
      ["b restarts", "a loss"],
      ["b restarts", "a duplicate"],
      ["the mover restarts", "a restarts"],
      ["the mover restarts", "b restarts"],
    ],
  },
  "a transfer in doubt": {
    story: "transfer",
    faults: [["a loss"], ["b restarts"], ["the mover restarts"], ["the mover dies", "a restarts"]],
  },
  // The second attempt has work to do only if the first was cancelled.
  "a second attempt": {
    story: "deposit",
    stops: ["b", "b"],
    faults: [["a times out"], ["a times out", "the mover dies"]],
  },
  "a late message of a cancelled attempt": {
    story: "deposit-afterwards",
    stops: ["b", "b"],
    faults: [["a times out", "a duplicate"]],
  },
  "a delete between two attempts": { story: "delete", stops: ["b", "b"], faults: [["a times out"]] },
  "a move back": {
    story: "deposit-afterwards",
    stops: ["b", "a"],
    faults: [
      ["the mover restarts"],
      ["the mover dies", "b restarts"],
      ["the mover dies", "a duplicate"],
      ["a restarts", "a duplicate"],
      ["b restarts", "a duplicate"],
    ],
  },
  "a third shard": {
    story: "deposit-afterwards",
    stops: ["b", "c"],
    faults: [["the mover dies"], ["a times out", "a duplicate"]],
  },
};

const retriesAreProvided = "The client's retries are provided.";
const sameAsLinkFaults = "It keeps all of its state, so an outage looks like the faults of its links.";
const coveredByFirstStory = "The first story covers that.";

/** The stories that run under long faults. `exempt` lists the faults that each one skips, with the reason. */
const longFaults = {
  "any link or node of a move": {
    setup: { story: "deposit-afterwards" },
    staysDown: ["mover"],
    exempt: {
      crashes: { ann: "Clients don't crash.", directory: sameAsLinkFaults },
      pauses: { ann: retriesAreProvided, directory: sameAsLinkFaults },
      drops: { "ann->*": retriesAreProvided, "*->ann": retriesAreProvided },
    },
  },
  "a mover that comes back much later": {
    setup: { story: "deposit-afterwards" },
    exempt: {
      crashes: {
        ann: "Clients don't crash.",
        directory: sameAsLinkFaults,
        a: coveredByFirstStory,
        b: coveredByFirstStory,
      },
      pauses: coveredByFirstStory,
      drops: coveredByFirstStory,
    },
  },
  "a transfer that stays in doubt": {
    setup: { story: "transfer" },
    refusals: ["busy"],
    exempt: {
      crashes: coveredByFirstStory,
      pauses: {
        a: coveredByFirstStory,
        b: coveredByFirstStory,
        mover: coveredByFirstStory,
        directory: sameAsLinkFaults,
      },
      drops: {
        "mover->*": coveredByFirstStory,
        "*->mover": coveredByFirstStory,
        "directory->*": coveredByFirstStory,
        "*->directory": coveredByFirstStory,
      },
    },
  },
} as const;

async function checkLongFaults({ outlast }: RequirementTools): Promise<void> {
  for (const { setup, ...faults } of Object.values(longFaults))
    expect(await outlast(bank(setup), { ...listRules(planStory(setup)), ...faults })).toHold();
}

/** The story's length is fixed, so this can only report a limit that it doesn't reach. */
const moreReceiptsThanAnyLimit: Witness = {
  name: "a write before the move",
  matches: (event) => event.node === "a" && recordOf(event)?.type === "executed",
  exceedsCounts: true,
};

/** Rows change on both sides of a page's cursor, and leave a long catch-up. */
async function checkLargeRange({ simulate }: RequirementTools): Promise<void> {
  const setup = { story: "scattered-writes", extraRows: 250 } as const;

  // Every write is part of the story, so shrinking would take long and remove little.
  const options = { latency: constant(1), faultsMs: 500, healingMs: 200_000, shrinkingEvents: 1_000 };
  expect(await simulate(bank(setup), { ...slowMove, ...options, ...listRules(planStory(setup)) })).toHold();
}

/** Losses and crashes fall between the pages of a copy. */
async function checkInterruptedCopy({ simulate }: RequirementTools): Promise<void> {
  const setup = { story: "deposit", extraRows: 120 } as const;
  const faults = { ...calm, drop: 0.4, crash: { a: 0.2, b: 0.2, mover: 0.2 }, outage: exponential(100) };
  const options = { latency: constant(1), faultsMs: 3_000, healingMs: 200_000, seeds: 12, audits: false };
  expect(await simulate(bank(setup), { ...options, faults, ...listRules(planStory(setup)) })).toHold();
}

/** Random jobs and moves on three shards. The rules must hold, and ranges that don't move must stay available. */
function createRush(rng: Rng, sizes: Partial<Rush>, faults: Partial<Swarm>) {
  const { clients = 2, jobs = 5, rows = 2, moves = 2, movers = 1, pauseMs = 100 } = sizes;

  // The serial orders grow exponentially with the clients, and each move carries all rows and receipts.
  const capped = {
    clients: Math.min(clients, 6),
    jobs: Math.min(jobs, 150),
    rows: Math.min(rows, 300),
    moves: Math.min(moves, 12),
  };
  const size = { ...capped, movers, pauseMs, seed: rng.below(1_000) };
  const plan = planRush(size);
  const { always, eventually } = listRules(plan);

  return {
    cluster: rush(size),
    faults: { ...calm, outage: exponential(100), ...faults },
    always: [...always, servesOtherRanges(plan)],
    eventually,
  };
}

const longOutage = exponential(2 * moveTimeoutMs);

const scenarios = {
  "many clients and rows": (rng: Rng) =>
    createRush(rng, { clients: 1 + rng.size(3, 5), rows: rng.size(12, 40), movers: 2 }, { drop: 0.05 }),
  "messages of earlier moves arrive late": (rng: Rng) =>
    createRush(rng, { moves: 1 + rng.size(2, 4) }, { drop: 0.05, duplicate: 0.6, delayedDuplicate: 0.5 }),
  "the nodes restart many times": (rng: Rng) =>
    createRush(
      rng,
      { jobs: 1 + rng.size(6, 12), movers: 2, pauseMs: 500 },
      { crash: { a: 0.1, b: 0.1, c: 0.1, mover: 0.1, directory: 0.03 } },
    ),
  "slow movers have their moves cancelled": (rng: Rng) =>
    createRush(
      rng,
      { jobs: 1 + rng.size(6, 8), moves: 3, pauseMs: moveTimeoutMs },
      { pause: { mover: 0.2 }, crash: { mover: 0.1 }, duplicate: 0.2, outage: longOutage },
    ),
  "the movers die": (rng: Rng) =>
    createRush(
      rng,
      { jobs: rng.size(2, 3), moves: 1, movers: 2 },
      { crash: { mover: 0.3, mover2: 0.2 }, staysDown: ["mover", "mover2"] },
    ),
};

requirement(
  "every rule holds through crashes, long faults and many moves",
  { id: "everything", points: 10, concept: "resharding", mutant: "freezes-only-once", hint: "trace" },
  async (tools) => {
    for (const { faults, ...setup } of Object.values(searches)) await searchEach(tools, setup, faults);
    await checkLongFaults(tools);

    const network = { latency: logNormal(10, 100), faultsMs: 8_000, healingMs: 200_000 };
    expect(await tools.fuzz({ clusters: 10, ...network, scenarios })).toHold();

    // These come last, because their failing runs are the longest.
    await checkLargeRange(tools);
    await checkInterruptedCopy(tools);
    await checkArrival(tools, { story: "many-retries", moveAtMs: 1_300 }, { witness: moreReceiptsThanAnyLimit });
  },
);
