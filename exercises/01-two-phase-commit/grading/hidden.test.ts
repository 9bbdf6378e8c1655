/** The same properties, under every fault of this exercise. */
import { type RequirementTools, requirement } from "@workbook/grading";
import { type Conditions, none } from "@workbook/harness";
import { allYes, assignmentsUpTo, mixtures } from "@workbook/properties";
import { expect } from "vitest";
import { twoPhaseCommit } from "#given/cluster.ts";
import { anyLosses, commitProperties, everyRule, hasEveryAck, pairsOfFaults, symmetry } from "../test/properties.ts";
import { scenarios, unreliable } from "./scenarios.ts";

/** Checks the safety of atomic commit for every combination of up to three votes. */
async function checkAtomicCommit({ explore }: RequirementTools, conditions: Conditions): Promise<void> {
  for (const votes of assignmentsUpTo(3)) {
    const options = { ...conditions, ...symmetry, ...commitProperties(votes) };
    expect(await explore(twoPhaseCommit({ votes }), options)).toHold();
  }
}

/** The searches for acks and quiescence. In each row, every list of votes runs under every fault budget. */
const ackSearches = {
  "up to three participants, and at most one loss": {
    voteLists: assignmentsUpTo(3),
    budgets: [none, { ...none, drops: 1 }],
  },
  "up to two participants, and any two kinds of fault": { voteLists: assignmentsUpTo(2), budgets: pairsOfFaults },
  "one participant, and any number of losses": { voteLists: [allYes(1)], budgets: [anyLosses] },
};

requirement(
  "no two nodes decide differently, no matter which messages are delayed or lost",
  { id: "AC1", points: 15, concept: "atomic commit", mutant: "votes-yes-after-aborting", hint: "the-promise" },
  async (tools) => {
    await checkAtomicCommit(tools, { network: "multiset", faults: { ...none, timeouts: 1 } });
    const result = await tools.fuzz({ clusters: 40, faults: unreliable, scenarios });
    expect(result).toHold();
  },
);

requirement(
  "no two nodes decide differently, even if any number of messages are lost, duplicated and reordered",
  { id: "forgetless", points: 5, concept: "2PC", hint: "voters" },
  (tools) => checkAtomicCommit(tools, { network: "forgetless", faults: { ...none, timeouts: 2 } }),
);

requirement(
  "participants acknowledge every decision message, and then the coordinator stops sending",
  { id: "silent", points: 5, concept: "2PC", mutant: "never-falls-silent", hint: "until-they-have-heard" },
  async ({ explore, outlast }) => {
    for (const { voteLists, budgets } of Object.values(ackSearches)) {
      for (const votes of voteLists) {
        const properties = { ...commitProperties(votes), ...everyRule(votes) };
        for (const faults of budgets)
          expect(await explore(twoPhaseCommit({ votes }), { network: "multiset", faults, ...properties })).toHold();
      }
    }

    // Long faults, for two participants of which none, one or both vote No.
    for (const votes of mixtures(2)) {
      const { always, eventually } = everyRule(votes);
      const properties = { always, eventually: [...eventually, hasEveryAck] };
      const exempt = { crashes: "Crashes are the subject of the next exercise." };
      expect(await outlast(twoPhaseCommit({ votes }), { ...properties, exempt })).toHold();
    }
  },
);
