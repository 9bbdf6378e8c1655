/** Crashes of every node; no node waits for ever; and the reason for that, found by comparing the states of many runs. */

import { requirement } from "@workbook/grading";
import { eventually, none } from "@workbook/harness";
import {
  allYes,
  assignmentsUpTo,
  commitNeedsEveryYes,
  drawVotes,
  everybodyUpDecides,
  fallsSilent,
  mixtures,
  preCommitSettles,
  threeRounds,
  type YesOrNo,
} from "@workbook/properties";
import { calm, constant, uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { threePhaseCommit } from "#given/cluster.ts";
import { names, outcomes, synchronous, withoutFailure } from "../test/demands.ts";
import { toldByTheCoordinator } from "../test/told-by-the-coordinator.ts";

/** Crashes all nodes, but only one in the largest cluster. */
const withCrashes = (votes: YesOrNo[]) => ({ votes, crashes: votes.length < 4 ? votes.length + 1 : 1 });

/** Every mixture of votes, with its crashes. */
const settings = [1, 2, 3, 4].flatMap(mixtures).map(withCrashes);

requirement(
  "no two nodes decide differently, whichever nodes crash",
  {
    id: "agreement",
    points: 15,
    concept: "safety vs liveness",
    mistake: "uncertain-commits-on-a-timeout",
    hint: "what-silence-means",
  },
  async ({ explore, storm }) => {
    // Every order of the votes, because a coordinator may treat its first participant like no other.
    for (const { votes, crashes } of [...assignmentsUpTo(3), ...mixtures(4)].map(withCrashes)) {
      const result = await explore(threePhaseCommit({ votes }), {
        ...synchronous,
        faults: { ...none, crashes },
        ...outcomes(votes),
      });
      expect(result).toHold();
    }
    // Messages are faster than any timer.
    const faults = { ...calm, crash: 0.5, slow: 0.3, outage: constant(Infinity), sleepMs: 0 };
    const result = await storm({
      clusters: 60,
      latency: uniform(0, 0.01),
      crashCuts: "handlers",
      faults,
      draw: (dice) => {
        // In a wave, all vote Yes, and many participants crash from then on.
        const isWave = dice.inTurn([true, false, false]);
        const votes = isWave ? allYes(dice.size(12, 70)) : drawVotes(dice, 12, 70);
        const crash = isWave ? Object.fromEntries(names(votes).map((id) => [id, 1])) : dice.oneOf([0, 0, 0.1, 0.5]);
        const inTime = [threeRounds("coordinator", names(votes)), ...withoutFailure(votes)];
        return {
          cluster: threePhaseCommit({ votes }),
          faults: { ...faults, crash, sparesStarts: isWave },
          always: [
            ...outcomes(votes).always,
            commitNeedsEveryYes("coordinator", names(votes)),
            ...(crash ? [preCommitSettles] : inTime),
          ],
          eventually: [everybodyUpDecides(eventually), toldByTheCoordinator],
        };
      },
    });
    expect(result).toHold();
  },
);

requirement(
  "every node that is up decides, whichever nodes are down",
  {
    id: "non-blocking",
    points: 15,
    concept: "non-blocking commit",
    mistake: "waits-to-be-asked",
    hint: "from-the-start",
  },
  async ({ explore }) => {
    for (const { votes, crashes } of settings) {
      const { always, sometimes: seen } = outcomes(votes);
      const result = await explore(threePhaseCommit({ votes }), {
        ...synchronous,
        faults: { ...none, crashes },
        always: [...always, fallsSilent()],
        sometimes: seen,
        nonBlocking: "all",
        eventually: [everybodyUpDecides(eventually), toldByTheCoordinator],
      });
      expect(result).toHold();
    }
  },
);
