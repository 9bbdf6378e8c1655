/**
 * The visible requirements. The hidden ones measure aborts and simulated samples, and ask about more situations.
 *
 * `examine(analysis({}), test)` calls one of your four functions with the test's inputs, and compares its results with
 * the correct ones. `analysis` is a one-node cluster that wraps your code. `measureOf`, `windowOf` and so on build the
 * tests, mostly from runs of the course's own protocols.
 */
import { requirement } from "@workbook/grading";
import { allYes } from "@workbook/properties";
import { presumedAbortTwoPhaseCommit, threePhaseCommit, twoPhaseCommit } from "@workbook/protocols";
import { expect } from "vitest";
import { analysis, chain, twoCalls } from "#given/cluster.ts";
import { situations } from "#given/situations.ts";
import { madeUpWindow, windowOf } from "./judge-blocking-window.ts";
import { abortingVotes, costsOf, generatedCosts, measureOf } from "./judge-measure.ts";
import { recommendationsFor } from "./judge-recommendations.ts";
import { summaryOf } from "./judge-sample.ts";
import { closeCalls, smallSample, smallSummary, twelveAnswers, unevenSample, unevenSummary } from "./known-answers.ts";

requirement(
  "a commit with N participants takes 4N messages in two-phase commit and 6N in three-phase commit",
  { id: "commit-path", points: 20, concept: "message complexity", mutant: "forgets-acks", hint: "chains" },
  async ({ examine }) => {
    for (const participants of [1, 2, 3, 4, 5, 6, 7, 8, 9, 10])
      for (const protocol of [twoPhaseCommit, threePhaseCommit])
        expect(await examine(analysis({}), measureOf(protocol, allYes(participants)))).toHold();

    // In an abort, some messages get no reply.
    expect(await examine(analysis({}), measureOf(threePhaseCommit, ["no", "yes"]))).toHold();
  },
);

requirement(
  "messages between two nodes on one machine are free",
  { id: "co-located", points: 10, concept: "message complexity", mutant: "counts-self-sends", hint: "machines" },
  async ({ examine }) => {
    for (const participants of [1, 2, 4])
      for (const protocol of [twoPhaseCommit, threePhaseCommit])
        expect(await examine(analysis({}), measureOf(protocol, allYes(participants), "co-located"))).toHold();

    for (const votes of abortingVotes(2))
      for (const protocol of [twoPhaseCommit, presumedAbortTwoPhaseCommit, threePhaseCommit])
        expect(await examine(analysis({}), measureOf(protocol, votes, "co-located"))).toHold();

    // The coordinator shares a machine with the last participant. That participant's vote takes no time, but it's
    // recorded after the vote from the other machine, so the last message in a recording isn't always the latest.
    expect(await examine(analysis({}), measureOf(twoPhaseCommit, allYes(2), "co-located with the last"))).toHold();

    // The decision is passed along four nodes, and each forces its log twice in a row.
    const chainHosts = { first: "here", second: "there", third: "there", fourth: "there, next door" };
    const relay = chain({ links: Object.keys(chainHosts) });
    expect(await examine(analysis({}), costsOf(relay, chainHosts, "two neighbours on one machine"))).toHold();

    const separateHosts = { first: "here", second: "there", third: "elsewhere" };
    expect(await examine(analysis({}), costsOf(twoCalls({}), separateHosts, "two messages on one link"))).toHold();

    expect(await examine(analysis({}), generatedCosts())).toHold();
  },
);

requirement(
  "the blocking window of two-phase commit is 3 of 6 positions with one participant, and 5 of 8 with two",
  { id: "window", points: 15, concept: "blocking", mutant: "counts-states", hint: "positions" },
  async ({ examine }) => {
    // A position is a point at which the coordinator may crash, counted in the sends, writes and decisions before it.
    expect(await examine(analysis({}), windowOf(twoPhaseCommit, 1, { blocking: 3, positions: 6 }))).toHold();
    expect(await examine(analysis({}), windowOf(twoPhaseCommit, 2, { blocking: 5, positions: 8 }))).toHold();

    // The blocking positions needn't be next to each other, and there may be none.
    expect(await examine(analysis({}), madeUpWindow([[true], [false], [false, true], [false], [false]]))).toHold();
    expect(await examine(analysis({}), madeUpWindow([[false], [false], [false], [false], [false], [false]]))).toHold();
  },
);

requirement(
  "the summaries of two small samples are correct",
  { id: "small-sample", points: 5, concept: "latency", mutant: "a-median-in-between", hint: "ranks" },
  async ({ examine }) => {
    const summary = summaryOf(
      "twelve latencies",
      async () => smallSample,
      () => smallSummary,
    );
    expect(await examine(analysis({}), summary)).toHold();

    const uneven = summaryOf(
      "seeds of different sizes",
      async () => unevenSample,
      () => unevenSummary,
    );
    expect(await examine(analysis({}), uneven)).toHold();
  },
);

requirement(
  "each of the twelve situations gets the correct recommendation and reason",
  {
    id: "twelve",
    points: 15,
    concept: "protocol selection",
    mutant: "three-phases-under-partitions",
    hint: "in-which-order",
  },
  async ({ examine }) => {
    expect(await examine(analysis({}), recommendationsFor("twelve situations", situations, twelveAnswers))).toHold();

    const questions = closeCalls.map(({ situation }) => situation);
    const answers = closeCalls.map(({ answer }) => [answer]);
    expect(await examine(analysis({}), recommendationsFor("close calls", questions, answers))).toHold();
  },
);
