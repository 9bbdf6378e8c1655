/**
 * Two-phase commit with crashes, between the learner's coordinator and the learner's participants p1, p2, …, one for
 * each entry of `votes`. A node can crash in the middle of a handler, such as between a log write and a send, and
 * restarts with only its log. `commitProperties` requires that all nodes decide the same way, that no decision changes,
 * and that nobody commits if a vote is No. A participant is "in doubt" from its Yes until it learns the decision.
 *
 * `explore` checks every schedule within a fault budget, which says how many faults of each kind one run may have.
 * `timeouts` counts early timeouts: timers that fire while a message is still in flight. A "multiset" network delivers
 * each message once, in any order, and a "forgetless" one can deliver any message that was ever sent, any number of
 * times or never.
 */

import { type RequirementTools, requirement } from "@workbook/grading";
import { eventually, none, sometimes } from "@workbook/harness";
import {
  allYes,
  constantVote,
  everybodyDecides,
  everybodyLearnsIfOneCanAnswer,
  nobodyCanAnswer,
  noDecisionInDoubt,
} from "@workbook/properties";
import { expect } from "vitest";
import { coordinatorRecovery } from "#given/cluster.ts";
import { checkLongFaults } from "../test/outlast.ts";
import {
  anyLosses,
  commitProperties,
  crash,
  crashAndLoss,
  names,
  toldByAPeer,
  twoCrashes,
  oneOrTwo as votesOfOneOrTwo,
} from "../test/properties.ts";
import { scenarios } from "./scenarios.ts";

/** Each budget runs with one or two participants, with any votes, on both kinds of network. */
const doubleFaults = {
  "two crashes": twoCrashes,
  "a crash and an early timeout": { ...crash, timeouts: 1 },
};

/** Faults after which a participant may be asked for its vote again. */
const repeatedPrepares = {
  "a crash and an early timeout": { voteLists: votesOfOneOrTwo, faults: { ...crash, timeouts: 1 } },
  "a crash loop": { voteLists: [allYes(1)], faults: { ...none, crashes: 4, restarts: 4 } },
};

/** Faults that end, after which every node has to decide. */
const repairedFaults = {
  "a crash and a loss": { voteLists: votesOfOneOrTwo, faults: crashAndLoss },
  "two crashes": { voteLists: votesOfOneOrTwo, faults: twoCrashes },
  "any number of losses": { voteLists: [allYes(1), allYes(2)], faults: anyLosses },
};

// Catches, for example, a coordinator that aborts without logging it, and accepts votes again after a restart.
requirement(
  "no two nodes decide differently after two crashes, or after a crash and an early timeout",
  {
    id: "two-crashes",
    points: 5,
    concept: "recovery procedures",
    mutant: "asks-again-after-an-abort",
    hint: "what-the-log-tells",
  },
  async ({ explore }) => {
    for (const votes of votesOfOneOrTwo)
      for (const network of ["multiset", "forgetless"] as const)
        for (const faults of Object.values(doubleFaults))
          expect(
            await explore(coordinatorRecovery({ votes }), { network, faults, ...commitProperties(votes) }),
          ).toHold();

    // p2 times out early and asks around, so it may learn the decision from p1 instead of the coordinator. Both p2 and
    // the coordinator may crash and restart once.
    const options = { network: "multiset", faults: toldByAPeer, ...commitProperties(allYes(2)) } as const;
    expect(await explore(coordinatorRecovery({ votes: allYes(2) }), options)).toHold();
  },
);

// Catches a participant that votes Yes, restarts, ignores its log, and answers a duplicate `prepare` with No.
requirement(
  "a participant that is asked again votes the same way",
  { id: "constant-vote", points: 5, concept: "failure recovery", mutant: "ignores-its-log", hint: "the-promise" },
  async ({ explore }) => {
    for (const { voteLists, faults } of Object.values(repeatedPrepares)) {
      for (const votes of voteLists) {
        const properties = { ...commitProperties(votes), always: [constantVote, ...commitProperties(votes).always] };
        expect(
          await explore(coordinatorRecovery({ votes }), { network: "forgetless", faults, ...properties }),
        ).toHold();
      }
    }
  },
);

/**
 * One node may crash, and only p1 can restart. A participant is blocked if no continuation of the run lets it decide.
 * That's allowed only if every running node is in doubt (`mayBlock`).
 */
async function checkBlockedOnlyInDoubt({ explore }: RequirementTools): Promise<void> {
  for (const votes of [1, 2].map(allYes)) {
    // Early timeouts are unlimited, so a participant that hasn't voted can always time out and abort.
    const result = await explore(coordinatorRecovery({ votes }), {
      network: "forgetless",
      faults: { ...none, crashes: 1, restarts: { p1: 1 }, timeouts: Infinity },
      always: [noDecisionInDoubt, ...commitProperties(votes).always],
      sometimes: commitProperties(votes).sometimes,
      nonBlocking: "all",
      deciders: names(votes),
      mayBlock: nobodyCanAnswer(sometimes, names(votes)),
    });
    expect(result).toHold();
    // Correct two-phase commit does block when the coordinator is gone, so the search must find such a state.
    expect(result).toBlock(names(votes));
  }
}

/** The coordinator stays down, so p1 has to keep asking p2 for the decision, even across its own restarts. */
async function checkLearnsFromPeer({ explore }: RequirementTools): Promise<void> {
  const faults = { ...none, crashes: { coordinator: 1, p1: 2 }, restarts: { p1: 2 }, drops: 1 };
  const withoutCoordinator = { faults, eventually: [everybodyLearnsIfOneCanAnswer(eventually, ["p1", "p2"])] };
  expect(
    await explore(coordinatorRecovery({ votes: allYes(2) }), { network: "multiset", ...withoutCoordinator }),
  ).toHold();
}

// Catches a participant that avoids waiting by aborting after its Yes, and one that waits although a peer could tell
// it.
requirement(
  "a participant waits only if every running node is in doubt",
  {
    id: "blocking",
    points: 10,
    concept: "blocking",
    mutant: "aborts-after-a-restart",
    hint: "whom-to-ask",
  },
  async (tools) => {
    await checkBlockedOnlyInDoubt(tools);
    await checkLearnsFromPeer(tools);
  },
);

// Catches a restarted coordinator that finds the decision in its log and assumes that everyone has received it.
requirement(
  "once every node is up again and no more messages are lost, every node decides",
  { id: "AC5", points: 5, concept: "safety vs liveness", mutant: "assumes-it-told-everybody", hint: "whom-to-ask" },
  async (tools) => {
    const { explore, fuzz } = tools;
    for (const { voteLists, faults } of Object.values(repairedFaults)) {
      for (const votes of voteLists) {
        const properties = { ...commitProperties(votes), eventually: [everybodyDecides(eventually)] };
        expect(await explore(coordinatorRecovery({ votes }), { network: "multiset", faults, ...properties })).toHold();
      }
    }

    // Catches a node that gives up: these losses and outages last longer than any retry count or timeout in the code.
    await checkLongFaults(tools);
    expect(await fuzz({ clusters: 18, scenarios })).toHold();
  },
);
