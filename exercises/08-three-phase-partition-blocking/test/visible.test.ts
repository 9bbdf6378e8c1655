/** The visible requirements, in step order. The hidden ones ask for more sides, quorums and participants. */

import { type RequirementTools, requirement } from "@workbook/grading";
import { type Budget, eventually, type Faults, none, sometimes } from "@workbook/harness";
import {
  agreement,
  allYes,
  assignments,
  everybody,
  everybodyDecides,
  everybodyUpDecides,
  finality,
  nobodyAborts,
  nobodyCommits,
  type YesOrNo,
} from "@workbook/properties";
import { expect } from "vitest";
import { analysis, quorumCommit } from "#given/cluster.ts";
import type { Quorums } from "#given/quorums.ts";
import { abortsAtItsNo } from "./every-rule.ts";
import { classifyOf } from "./judge-classify.ts";
import { blockedOf, splitBrainOf } from "./judge-witnesses.ts";
import { checkLongFaults } from "./outlast.ts";
import { quorumIsReady } from "./quorum-is-ready.ts";

/** The quorums of most searches with three participants. */
const majorities = { commit: 2, abort: 2 };

const outcomes = [everybody(sometimes, "commit"), everybody(sometimes, "abort")];

/**
 * About ten times the reference's largest search. Code that needs more is tested instead, so that a grade stays within
 * a minute or so.
 */
const bound = { states: 2_000_000 };

requirement(
  "one partition, with no early timeout, splits the decision of three-phase commit",
  { id: "split-brain", points: 10, concept: "split brain", mutant: "splits-by-haste", hint: "two-silences" },
  async ({ examine }) => {
    expect(await examine(analysis({}), splitBrainOf(2))).toHold();
  },
);

requirement(
  "after one partition before the pre-commit, no node can ever decide",
  { id: "blocked", points: 10, concept: "network partition", mutant: "parts-too-early", hint: "nobody-knows" },
  async ({ examine }) => {
    for (const participants of [2, 3]) expect(await examine(analysis({}), blockedOf(participants))).toHold();
  },
);

requirement(
  "the quorum rule is correct for every side of three participants",
  { id: "quorum-rule", points: 10, concept: "quorums", mutant: "could-is-enough", hint: "count-the-votes" },
  async ({ examine }) => {
    expect(await examine(analysis({}), classifyOf(3, majorities))).toHold();
  },
);

requirement(
  "when nothing fails, the transaction commits if all vote Yes, and aborts after one No",
  { id: "AC4", points: 5, concept: "three-phase commit", mutant: "takes-a-no-for-an-answer", hint: "ready-first" },
  async ({ explore }) => {
    for (const votes of assignments(2)) {
      const unanimous = !votes.includes("no");
      const result = await explore(quorumCommit({ votes, commit: 2, abort: 1 }), {
        network: "multiset",
        faults: none,
        always: [agreement, finality, unanimous ? nobodyAborts : nobodyCommits, abortsAtItsNo],
        sometimes: [everybody(sometimes, unanimous ? "commit" : "abort")],
        eventually: [everybodyDecides(eventually)],
      });
      expect(result).toHold();
    }

    // With Va = 1, a participant that has heard of only one pre-commit must not begin to abort before its timer fires.
    for (const quorums of [majorities, { commit: 3, abort: 1 }]) {
      for (const votes of assignments(3)) {
        const unanimous = !votes.includes("no");
        const result = await explore(quorumCommit({ votes, ...quorums }), {
          network: "forgetless",
          symmetry: true,
          faults: none,
          always: [agreement, finality, unanimous ? nobodyAborts : nobodyCommits],
          sometimes: [everybody(sometimes, unanimous ? "commit" : "abort")],
        });
        expect(result).toHold();
      }
    }
  },
);

interface EarlyTimeoutSearch extends Quorums {
  readonly participants: number;
  readonly timeouts: Budget;
  /** True if the search ends only when two decisions differ, and not at the incomplete quorum before. */
  readonly skipsQuorumCheck?: boolean;
}

/** The early timers in each search. A leader needs two: one to ask, one to act. */
const earlyTimeoutSearches: readonly EarlyTimeoutSearch[] = [
  // The lesson shows how two nodes decide differently here.
  { participants: 3, ...majorities, timeouts: 2, skipsQuorumCheck: true },
  // One participant asks, makes others ready, and applies the rule again.
  { participants: 3, ...majorities, timeouts: { p1: 3 } },
  // Here an abort quorum is all participants, so a participant that answers twice must not count as two.
  { participants: 3, commit: 1, abort: 3, timeouts: 2 },
  // Two lead at the same time.
  { participants: 2, commit: 1, abort: 2, timeouts: 4 },
  { participants: 2, commit: 2, abort: 1, timeouts: 4 },
  // The quorums are larger than necessary. One participant can rule out an outcome, but that is no quorum for the
  // other.
  { participants: 2, commit: 2, abort: 2, timeouts: 2 },
];

requirement(
  "all decisions agree despite early timeouts and delayed, duplicated or lost messages",
  { id: "AC1", points: 15, concept: "split brain", mutant: "no-pre-abort", hint: "ready-first" },
  async ({ explore }) => {
    for (const { participants, timeouts, skipsQuorumCheck, ...quorums } of earlyTimeoutSearches) {
      const result = await explore(quorumCommit({ votes: allYes(participants), ...quorums }), {
        network: "forgetless",
        symmetry: true,
        faults: { ...none, timeouts },
        always: [agreement, finality, ...(skipsQuorumCheck ? [] : [quorumIsReady(quorums)])],
        sometimes: outcomes,
        bound,
      });
      expect(result).toHold();
    }

    for (const votes of assignments(2).filter((assignment) => assignment.includes("no"))) {
      const result = await explore(quorumCommit({ votes, commit: 2, abort: 1 }), {
        network: "forgetless",
        faults: { ...none, timeouts: 2 },
        always: [agreement, finality, nobodyCommits],
        sometimes: [everybody(sometimes, "abort")],
      });
      expect(result).toHold();
    }
  },
);

/** A participant whose vote is No crashes, before or after it is asked. */
async function checkCrashOfNoVoter({ explore }: RequirementTools): Promise<void> {
  const result = await explore(quorumCommit({ votes: ["yes", "no"], commit: 2, abort: 1 }), {
    network: "forgetless",
    faults: { ...none, crashes: { p2: 1 }, restarts: { p2: 1 } },
    always: [agreement, finality, nobodyCommits],
    sometimes: [everybody(sometimes, "abort")],
  });
  expect(result).toHold();
}

requirement(
  "all decisions agree after any one node crashes and restarts",
  {
    id: "one-crash",
    points: 15,
    concept: "failure recovery",
    mutant: "forgets-that-it-was-ready",
    hint: "what-to-force",
  },
  async (tools) => {
    const { explore } = tools;
    // One of two participants can be a quorum. If it forgets its state in a crash, no other node remembers it.
    for (const { commit, abort } of [
      { commit: 1, abort: 2 },
      { commit: 2, abort: 1 },
    ]) {
      const result = await explore(quorumCommit({ votes: allYes(2), commit, abort }), {
        network: "forgetless",
        faults: { ...none, crashes: 1, restarts: 1, timeouts: 2 },
        always: [agreement, finality, quorumIsReady({ commit, abort })],
        sometimes: outcomes,
        bound,
      });
      expect(result).toHold();
    }

    await checkCrashOfNoVoter(tools);

    // With three participants, any node may crash, including one that leads because of its name. A message may be
    // delayed forever, so a crash between two sends adds no new runs. The searches above cover a crash between a record
    // and a send.
    const withThree = await explore(quorumCommit({ votes: allYes(3), ...majorities }), {
      network: "forgetless",
      symmetry: true,
      crashCuts: "handlers",
      faults: { ...none, crashes: 1, restarts: 1 },
      always: [agreement, finality, quorumIsReady(majorities)],
      sometimes: outcomes,
      bound,
    });
    expect(withThree).toHold();
  },
);

requirement(
  "once all participants are up and connected, every running node decides",
  { id: "AC5", points: 5, concept: "safety vs liveness", mutant: "gives-up", hint: "ask-again" },
  async (tools) => {
    const { explore } = tools;
    // The smallest cluster comes first: code that counts its retries and eventually gives up has the fewest states
    // here.
    for (const { participants, commit, abort } of [
      { participants: 1, commit: 1, abort: 1 },
      { participants: 2, commit: 2, abort: 1 },
      { participants: 2, commit: 1, abort: 2 },
    ]) {
      const result = await explore(quorumCommit({ votes: allYes(participants), commit, abort }), {
        network: "multiset",
        faults: { ...none, partitions: 1, crashes: 1, restarts: 1 },
        always: [agreement, finality, quorumIsReady({ commit, abort })],
        sometimes: outcomes,
        eventually: [everybodyDecides(eventually)],
        bound,
      });
      expect(result).toHold();
    }

    await checkWithoutCoordinator(explore);
    await checkLongFaults(tools);
  },
);

const duringPartition = { ...none, partitions: 1, crashes: { coordinator: 1 } };
const duringRestart = { ...none, crashes: { coordinator: 1, p1: 1 }, restarts: { p1: 1 } };

/** A coordinator that restarts can make up for participants that don't help each other. Here it stays down. */
const withoutCoordinator: Record<string, Quorums & { votes: YesOrNo[]; faults: Faults }> = {
  "a partition, and an abort needs both": { votes: allYes(2), commit: 1, abort: 2, faults: duringPartition },
  "a partition, and a commit needs both": { votes: allYes(2), commit: 2, abort: 1, faults: duringPartition },
  "a partition after a No": { votes: ["no", "yes"], commit: 1, abort: 2, faults: duringPartition },
  "the only participant restarts": { votes: allYes(1), commit: 1, abort: 1, faults: duringRestart },
  "a restart, and an abort needs both": { votes: allYes(2), commit: 1, abort: 2, faults: duringRestart },
  "a restart, and a commit needs both": { votes: allYes(2), commit: 2, abort: 1, faults: duringRestart },
  "a restart after a No": { votes: ["no", "yes"], commit: 1, abort: 2, faults: duringRestart },
};

async function checkWithoutCoordinator(explore: RequirementTools["explore"]): Promise<void> {
  for (const { votes, faults, ...quorums } of Object.values(withoutCoordinator)) {
    const unanimous = !votes.includes("no");
    const result = await explore(quorumCommit({ votes, ...quorums }), {
      network: "multiset",
      faults,
      always: [agreement, finality, unanimous ? quorumIsReady(quorums) : nobodyCommits],
      sometimes: unanimous ? outcomes : [everybody(sometimes, "abort")],
      eventually: [everybodyUpDecides(eventually)],
      bound,
    });
    expect(result).toHold();
  }
}
