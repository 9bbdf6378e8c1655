/** More participants, and protocols that resemble the known ones. */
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
    for (const participants of [2, 3, 5, 24]) expect(await examine(analysis({}), witnessOf(participants))).toHold();
  },
);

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
        expect(await examine(analysis({}), blockingPointsOf(protocol, participants))).toHold();

    // In these two, what a participant can still decide depends on the order in which timers fire.
    for (const protocol of [patientTwoPhaseCommit, forwardingTwoPhaseCommit])
      expect(await examine(analysis({}), blockingPointsOf(protocol, 2))).toHold();

    expect(await examine(analysis({}), generatedBlockingPoints)).toHold();
  },
);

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
      expect(await examine(analysis({}), theoremOn(protocol))).toHold();
      expect(await examine(analysis({}), concurrencySetsOf(protocol))).toHold();
    }

    // These catch shortcuts that work on the real protocols, such as ignoring the coordinator.
    for (const protocol of [sequentialTwoPhaseCommit, delegatedThreePhaseCommit, preAbortingTwoPhaseCommit])
      expect(await examine(analysis({}), theoremOn(protocol))).toHold();

    expect(await examine(analysis({}), generatedConcurrencySets)).toHold();
    expect(await examine(analysis({}), generatedTheorem)).toHold();
  },
);
