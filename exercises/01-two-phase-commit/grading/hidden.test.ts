/** The same promises, with every fault of this task. */
import { type RequirementTools, requirement } from "@workbook/grading";
import { type Faults, none } from "@workbook/harness";
import { allYes, assignmentsUpTo, drawVoters, nobodyAborts } from "@workbook/properties";
import { calm, uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { twoPhaseCommit } from "#given/cluster.ts";
import { alike, anyLosses, everyRule, pairsOfFaults, promises } from "../test/promises.ts";

/** Searches all votes of up to `most` participants. */
async function keepsPromises(
  explore: RequirementTools["explore"],
  most: number,
  network: "multiset" | "forgetless",
  some: Partial<Faults>,
) {
  const conditions = { network, faults: { ...none, ...some }, ...alike };
  for (const votes of assignmentsUpTo(most))
    expect(await explore(twoPhaseCommit({ votes }), { ...conditions, ...promises(votes) })).toHold();
}

requirement(
  "no two nodes decide differently, whatever message is late or lost",
  { id: "AC1", points: 15, concept: "atomic commit", mistake: "votes-yes-after-aborting", hint: "the-promise" },
  async ({ explore, storm }) => {
    await keepsPromises(explore, 4, "multiset", { drops: 1 });
    await keepsPromises(explore, 3, "multiset", { timeouts: 1 });
    const faults = { ...calm, drop: 0.3, duplicate: 0.3, partition: 0.01, slow: 0.3 };
    const result = await storm({
      clusters: 40,
      faults,
      draw: (dice) => {
        const kind = dice.inTurn(["calm", "rare losses", "wild"]);
        const { votes, names } = drawVoters(dice, kind === "calm" ? 40 : 12, 70);
        const cluster = twoPhaseCommit({ votes, names, mute: dice.happens(0.4) });
        const { always, eventually } = everyRule(votes, names);
        if (kind === "wild") return { cluster, always, eventually };
        // Many participants commit only if messages are faster than any timer, and few of them are lost.
        const some = kind === "calm" ? { ...calm, sleepMs: 0 } : { ...faults, partition: 0, drop: 1 / votes.length };
        if (kind === "calm" && !votes.includes("no")) always.push(nobodyAborts);
        return { cluster, always, eventually, latency: uniform(0, 0.01), faults: some };
      },
    });
    expect(result).toHold();
  },
);

requirement(
  "two nodes never decide differently, even if messages are lost, repeated and reordered without bound",
  { id: "forgetless", points: 5, concept: "2PC", hint: "voters" },
  ({ explore }) => keepsPromises(explore, 3, "forgetless", { timeouts: 2 }),
);

requirement(
  "participants acknowledge every decision message, and then the coordinator sends no more",
  { id: "silent", points: 5, concept: "2PC", mistake: "never-falls-silent", hint: "until-they-have-heard" },
  async ({ explore }) => {
    const searches = [
      ...assignmentsUpTo(3).flatMap((votes) => [[votes, none] as const, [votes, { ...none, drops: 1 }] as const]),
      ...assignmentsUpTo(2).flatMap((votes) => pairsOfFaults.map((faults) => [votes, faults] as const)),
      [allYes(1), anyLosses] as const,
    ];
    for (const [votes, faults] of searches) {
      const asked = { network: "multiset", faults, ...promises(votes), ...everyRule(votes) } as const;
      expect(await explore(twoPhaseCommit({ votes }), asked)).toHold();
    }
  },
);
