/**
 * In this exercise the protocols are provided, and the learner writes four functions that analyze them. A node is
 * "blocked" if it's up and undecided, and no continuation of the run lets it decide.
 *
 * - `witness` scripts a run of two-phase commit in which one coordinator crash blocks the participants.
 * - `blockingPoints` finds, in a protocol's state graph, the points at which a coordinator crash can block a node.
 * - `concurrencySet` lists the states that other nodes can be in while one node is in a given state.
 * - `isNonBlocking` applies Skeen's theorem. Its first condition is that no concurrency set has both a commit and an
 *   abort. The second is that a state with a commit in its set occurs only after everyone has voted Yes.
 *
 * `examine(learnerFunctions, test)` calls one of them with the test's inputs, and checks the results against the model
 * checker's own. `theoremOn` tests `isNonBlocking`, and the `generated…` tests use random graphs instead of a
 * protocol's.
 */
import { requirement } from "@workbook/grading";
import {
  cooperativeTwoPhaseCommit,
  decentralisedTwoPhaseCommit,
  fickleThreePhaseCommit,
  twoPhaseCommit,
} from "@workbook/protocols";
import { expect } from "vitest";
import { analysis } from "#given/cluster.ts";
import {
  delegatedThreePhaseCommit,
  forwardingTwoPhaseCommit,
  patientTwoPhaseCommit,
  preAbortingTwoPhaseCommit,
  sequentialTwoPhaseCommit,
} from "#given/small-protocols.ts";
import { blockingPointsOf } from "../test/judge-blocking-points.ts";
import { concurrencySetsOf, theoremOn } from "../test/judge-concurrency.ts";
import { generatedBlockingPoints, generatedConcurrencySets, generatedTheorem } from "../test/judge-drawn-graphs.ts";
import { witnessOf } from "../test/judge-witness.ts";

/** A cluster of one node, which only calls the learner's functions and reports their results. */
const learnerFunctions = analysis({});

// Catches a script that only works for two participants, or that restarts the coordinator.
requirement(
  "one crash without a restart blocks any number of participants",
  {
    id: "minimal",
    points: 10,
    concept: "coordinator failure",
    mutant: "restarts-the-coordinator",
    hint: "all-in-doubt",
  },
  async ({ examine }) => {
    for (const participants of [2, 3, 5, 24]) expect(await examine(learnerFunctions, witnessOf(participants))).toHold();
  },
);

// In the cooperative protocol, a participant can learn the decision from a peer, which takes several steps. That
// catches a `blockingPoints` that looks only one step ahead.
requirement(
  "the blocking points are correct for two and three participants, whether or not they ask each other",
  {
    id: "cooperative-points",
    points: 10,
    concept: "blocking vs non-blocking",
    mutant: "blocked-when-nothing-is-next",
    hint: "backwards",
  },
  async ({ examine }) => {
    for (const participants of [2, 3])
      for (const protocol of [cooperativeTwoPhaseCommit, twoPhaseCommit])
        expect(await examine(learnerFunctions, blockingPointsOf(protocol, participants))).toHold();

    // In these two-participant protocols, what a participant can still decide depends on the order in which timers
    // fire.
    for (const protocol of [patientTwoPhaseCommit, forwardingTwoPhaseCommit])
      expect(await examine(learnerFunctions, blockingPointsOf(protocol, 2))).toHold();

    expect(await examine(learnerFunctions, generatedBlockingPoints)).toHold();
  },
);

// Catches an `isNonBlocking` that checks only the second condition. In the "fickle" protocol, a participant may still
// reject the pre-commit, which violates only the first. The decentralised protocol has no coordinator.
requirement(
  "a protocol that violates the first condition is blocking",
  {
    id: "first-condition",
    points: 10,
    concept: "pre-commit",
    mutant: "second-condition-only",
    hint: "two-conditions",
  },
  async ({ examine }) => {
    for (const protocol of [fickleThreePhaseCommit, decentralisedTwoPhaseCommit]) {
      expect(await examine(learnerFunctions, theoremOn(protocol))).toHold();
      expect(await examine(learnerFunctions, concurrencySetsOf(protocol))).toHold();
    }

    // These made-up protocols catch shortcuts that happen to work on the real ones, such as ignoring the coordinator's
    // states.
    for (const protocol of [sequentialTwoPhaseCommit, delegatedThreePhaseCommit, preAbortingTwoPhaseCommit])
      expect(await examine(learnerFunctions, theoremOn(protocol))).toHold();

    expect(await examine(learnerFunctions, generatedConcurrencySets)).toHold();
    expect(await examine(learnerFunctions, generatedTheorem)).toHold();
  },
);
