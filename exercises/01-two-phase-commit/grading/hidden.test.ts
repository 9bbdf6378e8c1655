/**
 * Two-phase commit between the learner's coordinator and the learner's participants, one for each entry of `votes`.
 * Messages are lost, duplicated and delayed, but no node crashes. Every search checks that all nodes decide the same
 * way, that no decision changes, and that a commit needs a Yes from everyone.
 *
 * `explore` checks every schedule within a fault budget, which says how many faults of each kind one run may have.
 * `timeouts` counts early timeouts: timers that fire while a message is still in flight. A "multiset" network delivers
 * each message once, in any order, and a "forgetless" one can deliver any message that was ever sent, any number of
 * times or never.
 */
import { type RequirementTools, requirement } from "@workbook/grading";
import { type Conditions, none } from "@workbook/harness";
import { allYes, assignmentsUpTo, mixtures } from "@workbook/properties";
import { expect } from "vitest";
import { twoPhaseCommit } from "#given/cluster.ts";
import { anyLosses, commitProperties, everyRule, hasEveryAck, pairsOfFaults, symmetry } from "../test/properties.ts";
import { scenarios, unreliable } from "./scenarios.ts";

/**
 * Checks those guarantees for one to three participants, with every combination of votes. To save states, `symmetry`
 * treats participants with the same vote as interchangeable.
 */
async function checkAtomicCommit({ explore }: RequirementTools, conditions: Conditions): Promise<void> {
  for (const votes of assignmentsUpTo(3)) {
    const options = { ...conditions, ...symmetry, ...commitProperties(votes) };
    expect(await explore(twoPhaseCommit({ votes }), options)).toHold();
  }
}

/** The searches of the last requirement. In each row, every list of votes runs under every fault budget. */
const ackSearches = {
  "up to three participants, and at most one loss": {
    voteLists: assignmentsUpTo(3),
    budgets: [none, { ...none, drops: 1 }],
  },
  "up to two participants, and any two kinds of fault": { voteLists: assignmentsUpTo(2), budgets: pairsOfFaults },
  "one participant, and any number of losses": { voteLists: [allYes(1)], budgets: [anyLosses] },
};

// Catches, for example, a participant that times out and aborts, but still votes Yes when `prepare` arrives late.
requirement(
  "no two nodes decide differently, no matter which messages are delayed or lost",
  { id: "AC1", points: 15, concept: "atomic commit", mutant: "votes-yes-after-aborting", hint: "the-promise" },
  async (tools) => {
    await checkAtomicCommit(tools, { network: "multiset", faults: { ...none, timeouts: 1 } });
    const result = await tools.fuzz({ clusters: 40, faults: unreliable, scenarios });
    expect(result).toHold();
  },
);

// Catches code that a duplicate can fool, such as a coordinator that counts votes instead of voters.
requirement(
  "no two nodes decide differently, even if any number of messages are lost, duplicated and reordered",
  { id: "forgetless", points: 5, concept: "2PC", hint: "voters" },
  (tools) => checkAtomicCommit(tools, { network: "forgetless", faults: { ...none, timeouts: 2 } }),
);

// `everyRule` adds that every node decides, that every decision message is acknowledged, and that the nodes then go
// quiet. This catches a coordinator that keeps retransmitting after the last ack.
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

    // `outlast` catches a node that gives up: it makes each fault last longer than any retry count or timeout in the
    // code, and skips the faults in `exempt`. It runs two participants, of which none, one or both vote No.
    for (const votes of mixtures(2)) {
      const { always, eventually } = everyRule(votes);
      const properties = { always, eventually: [...eventually, hasEveryAck] };
      const exempt = { crashes: "Crashes are the subject of the next exercise." };
      expect(await outlast(twoPhaseCommit({ votes }), { ...properties, exempt })).toHold();
    }
  },
);
