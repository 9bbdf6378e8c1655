/**
 * The visible requirements, in step order. The hidden ones ask for more participants and more protocols.
 *
 * `examine(yourFunctions, test)` calls one of your functions with the test's inputs, and checks the results against the
 * model checker's own. The number in `witnessOf` and `blockingPointsOf` is the number of participants.
 *
 * `theoremOn` tests your `isNonBlocking`. By Skeen's theorem, a protocol is non-blocking if and only if:
 * 1. no local state has both a commit and an abort in its concurrency set, and
 * 2. a local state with a commit in its concurrency set occurs only after every participant has voted Yes.
 */
import { requirement } from "@workbook/grading";
import {
  cooperativeTwoPhaseCommit,
  fickleThreePhaseCommit,
  hastyThreePhaseCommit,
  preAbortTwoPhaseCommit,
  threePhaseCommit,
  twoPhaseCommit,
} from "@workbook/protocols";
import { expect } from "vitest";
import { analysis } from "#given/cluster.ts";
import {
  delegatedThreePhaseCommit,
  forwardingTwoPhaseCommit,
  patientTwoPhaseCommit,
  sequentialTwoPhaseCommit,
  twiceAskedThreePhaseCommit,
} from "#given/small-protocols.ts";
import { blockingPointsOf } from "./judge-blocking-points.ts";
import { concurrencySetsOf, theoremOn } from "./judge-concurrency.ts";
import { witnessOf } from "./judge-witness.ts";

/** A cluster of one node, which only calls your functions and reports their results. */
const yourFunctions = analysis({});

requirement(
  "one coordinator crash blocks all participants in two-phase commit, and none in three-phase commit",
  {
    id: "witness",
    points: 20,
    concept: "blocking scenarios",
    mutant: "a-participant-has-not-voted",
    hint: "all-in-doubt",
  },
  async ({ examine }) => {
    for (const participants of [2, 5]) expect(await examine(yourFunctions, witnessOf(participants))).toHold();
  },
);

requirement(
  "the blocking points match those that the model checker finds",
  {
    id: "blocking-points",
    points: 15,
    concept: "blocking vs non-blocking",
    mutant: "undecided-is-blocked",
    hint: "backwards",
  },
  async ({ examine }) => {
    expect(await examine(yourFunctions, blockingPointsOf(twoPhaseCommit, 2))).toHold();

    // Here a decision can be several steps away, or lie on only one of the ways to continue.
    for (const protocol of [cooperativeTwoPhaseCommit, patientTwoPhaseCommit, forwardingTwoPhaseCommit])
      expect(await examine(yourFunctions, blockingPointsOf(protocol, 2))).toHold();
  },
);

requirement(
  "a concurrency set contains exactly the local states that can occur at the same time",
  {
    id: "concurrency-sets",
    points: 15,
    concept: "participant uncertainty",
    mutant: "reachable-not-concurrent",
    hint: "at-the-same-time",
  },
  async ({ examine }) => {
    for (const protocol of [twoPhaseCommit, threePhaseCommit])
      expect(await examine(yourFunctions, concurrencySetsOf(protocol))).toHold();
  },
);

requirement(
  "two-phase commit is blocking, even if participants help each other, and three-phase commit is not",
  {
    id: "theorem",
    points: 10,
    concept: "non-blocking commit",
    mutant: "calls-everything-non-blocking",
    hint: "two-conditions",
  },
  async ({ examine }) => {
    // In the last protocol, the coordinator asks p2 for its vote twice, and the second request replaces p2's
    // pre-commit.
    const protocols = [twoPhaseCommit, cooperativeTwoPhaseCommit, threePhaseCommit, twiceAskedThreePhaseCommit];
    for (const protocol of protocols) expect(await examine(yourFunctions, theoremOn(protocol))).toHold();

    // A participant may still reject the pre-commit here, which violates the first condition alone.
    expect(await examine(yourFunctions, theoremOn(fickleThreePhaseCommit))).toHold();
  },
);

requirement(
  "a protocol that violates the second condition is blocking",
  {
    id: "second-condition",
    points: 10,
    concept: "non-blocking",
    mutant: "first-condition-only",
    hint: "two-conditions",
  },
  async ({ examine }) => {
    // The first protocol has its extra round before an abort instead of a commit. The second commits right after the
    // votes.
    for (const protocol of [preAbortTwoPhaseCommit, hastyThreePhaseCommit])
      expect(await examine(yourFunctions, theoremOn(protocol))).toHold();

    // The coordinator's local states and decisions count too.
    for (const protocol of [sequentialTwoPhaseCommit, delegatedThreePhaseCommit])
      expect(await examine(yourFunctions, theoremOn(protocol))).toHold();
  },
);
