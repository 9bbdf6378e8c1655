/**
 * Three-phase commit between the learner's coordinator and the learner's participants, one for each entry of `votes`.
 * Nodes crash and stay down, and nothing else fails. The system is `synchronous`: a node crashes only between handlers,
 * and a timer fires only when no message is in flight, so silence always means a crash.
 *
 * `explore` checks every schedule, and `fuzz` samples runs of larger clusters. Both check `outcomes`: all nodes decide
 * the same way, no decision changes, and nobody commits if a vote is No.
 */

import { requirement } from "@workbook/grading";
import { eventually, none } from "@workbook/harness";
import { assignmentsUpTo, everybodyUpDecides, fallsSilent, mixtures, type YesOrNo } from "@workbook/properties";
import { uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { threePhaseCommit } from "#given/cluster.ts";
import { outcomes, synchronous } from "../test/properties.ts";
import { toldByTheCoordinator } from "../test/told-by-the-coordinator.ts";
import { crashStop, scenarios } from "./scenarios.ts";

/**
 * Adds the crash budget: up to three participants may all crash, and the coordinator too. With four, only one node may.
 */
const withCrashes = (votes: YesOrNo[]) => ({ votes, crashes: votes.length < 4 ? votes.length + 1 : 1 });

// Catches a wrong decision on a timeout, such as a participant that commits before it has received the pre-commit.
requirement(
  "no two nodes decide differently, no matter which nodes crash",
  {
    id: "agreement",
    points: 15,
    concept: "safety vs liveness",
    mutant: "uncertain-commits-on-a-timeout",
    hint: "what-silence-means",
  },
  async ({ explore, fuzz }) => {
    // Up to three participants get every combination of votes, because a coordinator may treat its first participant
    // differently from the rest. Four get one combination for each number of No votes (`mixtures`).
    for (const { votes, crashes } of [...assignmentsUpTo(3), ...mixtures(4)].map(withCrashes)) {
      const options = { ...synchronous, faults: { ...none, crashes }, ...outcomes(votes) };
      expect(await explore(threePhaseCommit({ votes }), options)).toHold();
    }

    // The same synchronous system in a simulation: messages are faster than any timer, and no crash interrupts a
    // handler.
    const network = { latency: uniform(0, 0.01), crashCuts: "handlers" } as const;
    const result = await fuzz({ clusters: 60, ...network, faults: crashStop, scenarios });
    expect(result).toHold();
  },
);

// Catches a node that waits without a timer, such as a participant that sets none until it's asked for its vote. A
// coordinator that stays up must also send its decision, and a node that has decided must stop sending.
requirement(
  "every running node decides, no matter which nodes are down",
  {
    id: "non-blocking",
    points: 15,
    concept: "non-blocking commit",
    mutant: "waits-to-be-asked",
    hint: "from-the-start",
  },
  async ({ explore }) => {
    for (const { votes, crashes } of [1, 2, 3, 4].flatMap(mixtures).map(withCrashes)) {
      const { always, sometimes: reachable } = outcomes(votes);
      const result = await explore(threePhaseCommit({ votes }), {
        ...synchronous,
        faults: { ...none, crashes },
        always: [...always, fallsSilent()],
        sometimes: reachable,
        // From every state, each node that is up must still be able to reach a decision.
        nonBlocking: "all",
        eventually: [everybodyUpDecides(eventually), toldByTheCoordinator],
      });
      expect(result).toHold();
    }
  },
);
