/** Crashes of every node, after every effect; what a node must remember, what it may forget, and when it may wait. */

import { requirement } from "@workbook/grading";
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
  oneOrTwo,
  toldByAPeer,
  twoCrashes,
} from "../test/properties.ts";
import { scenarios } from "./scenarios.ts";

/** Each budget runs with one or two participants, with any votes, on both kinds of network. */
const doubleFaults = {
  "two crashes": twoCrashes,
  "a crash and an early timeout": { ...crash, timeouts: 1 },
};

/** Faults after which a participant may be asked for its vote again. */
const repeatedPrepares = {
  "a crash and an early timeout": { voteLists: oneOrTwo, faults: { ...crash, timeouts: 1 } },
  "a crash loop": { voteLists: [allYes(1)], faults: { ...none, crashes: 4, restarts: 4 } },
};

/** Faults that end, after which every node has to decide. */
const repairedFaults = {
  "a crash and a loss": { voteLists: oneOrTwo, faults: crashAndLoss },
  "two crashes": { voteLists: oneOrTwo, faults: twoCrashes },
  "any number of losses": { voteLists: [allYes(1), allYes(2)], faults: anyLosses },
};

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
    for (const votes of oneOrTwo)
      for (const network of ["multiset", "forgetless"] as const)
        for (const faults of Object.values(doubleFaults))
          expect(
            await explore(coordinatorRecovery({ votes }), { network, faults, ...commitProperties(votes) }),
          ).toHold();

    // p2 may learn the decision from p1 instead of the coordinator, and then crash.
    const options = { network: "multiset", faults: toldByAPeer, ...commitProperties(allYes(2)) } as const;
    expect(await explore(coordinatorRecovery({ votes: allYes(2) }), options)).toHold();
  },
);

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

requirement(
  "a participant waits only if every running node is in doubt",
  {
    id: "blocking",
    points: 10,
    concept: "blocking",
    mutant: "aborts-after-a-restart",
    hint: "whom-to-ask",
  },
  async ({ explore }) => {
    for (const votes of [1, 2].map(allYes)) {
      // On this network, an early timeout can always free a participant that has not voted. So only participants in
      // doubt are blocked.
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
      expect(result).toBlock(names(votes));
    }

    // The coordinator stays down, so a participant has to keep asking, even across its own restarts.
    const faults = { ...none, crashes: { coordinator: 1, p1: 2 }, restarts: { p1: 2 }, drops: 1 };
    const withoutCoordinator = { faults, eventually: [everybodyLearnsIfOneCanAnswer(eventually, ["p1", "p2"])] };
    expect(
      await explore(coordinatorRecovery({ votes: allYes(2) }), { network: "multiset", ...withoutCoordinator }),
    ).toHold();
  },
);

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

    await checkLongFaults(tools);
    expect(await fuzz({ clusters: 18, scenarios })).toHold();
  },
);
