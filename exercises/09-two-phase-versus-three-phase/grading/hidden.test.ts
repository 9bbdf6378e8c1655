/**
 * The hidden requirements. The learner writes no protocol here, but four functions that compare the course's own:
 *
 * - `measure` counts the messages, forced writes and message delays in a recorded run.
 * - `blockingWindow` counts the positions at which a crash of the coordinator can block a participant. A position is
 *   the number of effects (sends, forced writes, its decision) that the coordinator has performed so far.
 * - `summarise` computes statistics from latencies.
 * - `recommend` picks a protocol from six yes-or-no facts about a situation.
 *
 * `examine(analysis({}), test)` calls one of them with the test's inputs, and compares its results with the correct
 * ones. `analysis` is a one-node cluster that wraps the learner's code. `measureOf`, `windowOf` and so on build tests.
 */

import { requirement } from "@workbook/grading";
import {
  cooperativeTwoPhaseCommit,
  presumedAbortTwoPhaseCommit,
  threePhaseCommit,
  twoPhaseCommit,
} from "@workbook/protocols";
import { Rng } from "@workbook/simulator";
import { expect } from "vitest";
import { analysis } from "#given/cluster.ts";
import type { Samples } from "#given/samples.ts";
import { madeUpWindow, windowOf } from "../test/judge-blocking-window.ts";
import { abortingVotes, measureOf } from "../test/judge-measure.ts";
import { recommendationsFor } from "../test/judge-recommendations.ts";
import { summaryOf } from "../test/judge-sample.ts";
import { latenciesOf } from "../test/sampled.ts";
import { generateSample, sampleReductions } from "./generated-samples.ts";
import { allSituations, rightRecommendations } from "./right-recommendation.ts";
import { rightSummary } from "./right-summary.ts";

requirement(
  "the costs of an abort are correct, with and without presumed abort",
  { id: "abort-paths", points: 15, concept: "message complexity", mutant: "only-the-commit-path", hint: "chains" },
  async ({ examine }) => {
    // Catches a `measure` that assumes that every message gets a reply. In an abort, some may not.
    for (const participants of [2, 3, 5])
      for (const votes of abortingVotes(participants))
        for (const protocol of [twoPhaseCommit, presumedAbortTwoPhaseCommit, threePhaseCommit])
          expect(await examine(analysis({}), measureOf(protocol, votes))).toHold();
  },
);

requirement(
  "the blocking window is smaller if participants ask each other, and empty in three-phase commit",
  { id: "other-windows", points: 5, concept: "blocking", mutant: "leaves-out-the-beginning", hint: "positions" },
  async ({ examine }) => {
    // Each row has a protocol, its number of participants, and the window that the learner must compute.
    const windows = [
      windowOf(cooperativeTwoPhaseCommit, 2, { blocking: 3, positions: 8 }),
      windowOf(threePhaseCommit, 2, { blocking: 0, positions: 9 }),
      windowOf(twoPhaseCommit, 3, { blocking: 7, positions: 10 }),
    ];
    for (const window of windows) expect(await examine(analysis({}), window)).toHold();

    // In those protocols the blocking positions are contiguous, but the code mustn't rely on that. So make up
    // coordinators with this many effects. A crash after each effect leads to some states, which block at random.
    for (const effects of [1, 2, 3, 4, 7, 12, 40, 300]) {
      const seed = effects;
      const ordinaryClusters = 1; // Required by `Rng`, but it has no effect on the draws below.
      const rng = new Rng(seed, ordinaryClusters);
      const isBlocked = () => rng.happens(0.3);
      const stateCounts = [1, 2, 3, 20];
      const generateStates = () => rng.list(rng.oneOf(stateCounts), isBlocked);
      expect(await examine(analysis({}), madeUpWindow(rng.list(effects, generateStates)))).toHold();
    }
  },
);

requirement(
  "the median, the tail, the throughput and the spread of a simulated sample are correct",
  { id: "latency", points: 10, concept: "latency", mutant: "averages-without-the-tail", hint: "ranks" },
  async ({ examine }) => {
    // `rightSummary` computes the expected result, and `sampleReductions` shrink a failing sample for the report.
    const checkSummary = (about: string, createSample: () => Promise<Samples>) =>
      examine(analysis({}), summaryOf(about, createSample, rightSummary, sampleReductions));

    // Two-phase commit without faults: 10 seeds with 100 transactions each.
    const simulate = async () => ({ latenciesMs: await latenciesOf(twoPhaseCommit, 10, 100), concurrency: 16 });
    expect(await checkSummary("two-phase-commit", simulate)).toHold();

    // Random samples add edge cases, such as ties, zeros and latencies of hours. After the ordinary samples, every
    // second one is large.
    const ordinarySamples = 12;
    for (let seed = 1; seed <= 16; seed++) {
      const generate = async () => generateSample(new Rng(seed, ordinarySamples));
      expect(await checkSummary(`drawn latencies, number ${seed}`, generate)).toHold();
    }
  },
);

requirement(
  "every combination of facts gets the correct recommendation",
  {
    id: "any-situation",
    points: 5,
    concept: "protocol selection",
    mutant: "a-saga-for-everything",
    hint: "in-which-order",
  },
  async ({ examine }) => {
    // Catches code that weighs the facts in the wrong order, such as choosing a saga although locks could be held.
    const situations = allSituations();
    const accepted = situations.map(rightRecommendations);
    expect(await examine(analysis({}), recommendationsFor("every combination", situations, accepted))).toHold();
  },
);
