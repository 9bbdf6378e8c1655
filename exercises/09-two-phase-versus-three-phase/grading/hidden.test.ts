/** Aborts, other blocking windows, simulated samples, and every combination of facts. */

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
    const windows = [
      windowOf(cooperativeTwoPhaseCommit, 2, { blocking: 3, positions: 8 }),
      windowOf(threePhaseCommit, 2, { blocking: 0, positions: 9 }),
      windowOf(twoPhaseCommit, 3, { blocking: 7, positions: 10 }),
    ];
    for (const window of windows) expect(await examine(analysis({}), window)).toHold();

    // In those protocols the blocking positions are contiguous, but they don't have to be.
    for (const effects of [1, 2, 3, 4, 7, 12, 40, 300]) {
      const rng = new Rng(effects, 1);
      const isBlocked = () => rng.happens(0.3);
      const generateStates = () => rng.list(rng.oneOf([1, 2, 3, 20]), isBlocked);
      expect(await examine(analysis({}), madeUpWindow(rng.list(effects, generateStates)))).toHold();
    }
  },
);

requirement(
  "the median, the tail, the throughput and the spread of a simulated sample are correct",
  { id: "latency", points: 10, concept: "latency", mutant: "averages-without-the-tail", hint: "ranks" },
  async ({ examine }) => {
    const checkSummary = (about: string, createSample: () => Promise<Samples>) =>
      examine(analysis({}), summaryOf(about, createSample, rightSummary, sampleReductions));

    // Two-phase commit without faults: 10 seeds with 100 transactions each.
    const simulate = async () => ({ latenciesMs: await latenciesOf(twoPhaseCommit, 10, 100), concurrency: 16 });
    expect(await checkSummary("two-phase-commit", simulate)).toHold();

    // After the first 12 samples, every second one is large.
    for (let seed = 1; seed <= 16; seed++) {
      const generate = async () => generateSample(new Rng(seed, 12));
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
    const situations = allSituations();
    const accepted = situations.map(rightRecommendations);
    expect(await examine(analysis({}), recommendationsFor("every combination", situations, accepted))).toHold();
  },
);
