/**
 * The visible requirements, in step order. The hidden ones ask for more sides, quorums and participants.
 *
 * The first three test your two scripts and `classify`: `examine` calls them through the one-node cluster `analysis`,
 * and checks the results. The rest run your coordinator and participants (`quorumCommit`). `commit` (Vc) and `abort`
 * (Va) are the quorums: how many participants must be ready, that is pre-committed or pre-aborted, for each outcome.
 * The invariant `quorumIsReady` rejects a decision without its quorum.
 *
 * `explore` checks every schedule within a fault budget: `always` must hold in every state, `sometimes` in at least one
 * run, and `eventually` by the end of every run. A "multiset" network delivers each message once, in any order, unless
 * a fault interferes. A "forgetless" one may deliver it any number of times, or never. `timeouts` counts early
 * timeouts: timers that fire while a message is still in flight.
 */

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
import { calm, constant } from "@workbook/simulator";
import { expect } from "vitest";
import { analysis, contested, quorumCommit, side } from "#given/cluster.ts";
import type { Quorums } from "#given/quorums.ts";
import { abortsAtItsNo, nobodyPreCommits } from "./every-rule.ts";
import { classifyOf } from "./judge-classify.ts";
import { blockedOf, splitBrainOf } from "./judge-witnesses.ts";
import { checkLongFaults } from "./outlast.ts";
import { quorumIsReady } from "./quorum-is-ready.ts";
import { smallSides } from "./sides.ts";

/** The quorums of most searches with three participants. */
const majorities = { commit: 2, abort: 2 };

const outcomes = [everybody(sometimes, "commit"), everybody(sometimes, "abort")];

/**
 * About ten times as many states as the reference solution needs. Code that needs more gets random tests instead, so
 * that grading takes only a minute or so.
 */
const bound = { states: 2_000_000 };

/** One failure-free run, which ends before the shortest timeout that the lesson allows. */
const beforeAnyTimer = { seeds: 1, latency: constant(1), faults: calm, faultsMs: 0, healingMs: 149 };

requirement(
  "one partition, with no early timeout, splits the decision of three-phase commit",
  { id: "split-brain", points: 10, concept: "split brain", mutant: "splits-by-haste", hint: "two-silences" },
  async ({ examine }) => {
    for (const participants of [2, 1, 3]) expect(await examine(analysis({}), splitBrainOf(participants))).toHold();
  },
);

requirement(
  "after one partition before the pre-commit, no node can ever decide",
  { id: "blocked", points: 10, concept: "network partition", mutant: "parts-too-early", hint: "nobody-knows" },
  async ({ examine }) => {
    for (const participants of [2, 3, 1]) expect(await examine(analysis({}), blockedOf(participants))).toHold();
  },
);

requirement(
  "the quorum rule is correct for every side of three participants",
  { id: "quorum-rule", points: 10, concept: "quorums", mutant: "could-is-enough", hint: "count-the-votes" },
  async ({ examine }) => {
    expect(await examine(analysis({}), classifyOf(3, majorities))).toHold();

    for (const quorums of [
      { commit: 1, abort: 3 },
      { commit: 3, abort: 1 },
      { commit: 3, abort: 3 },
    ])
      expect(await examine(analysis({}), classifyOf(3, quorums))).toHold();
  },
);

/** p1 votes Yes, and is then asked to back both outcomes, in either order. Neither can get its quorum. */
async function checkAskedForBoth({ play }: RequirementTools): Promise<void> {
  const everyone = { commit: 3, abort: 3 };
  const voting = [
    { do: "deliver", from: "coordinator", to: "p1" },
    { do: "deliver", from: "p1", to: "coordinator", type: "vote" },
  ] as const;

  for (const senders of [
    ["coordinator", "p2"],
    ["p2", "coordinator"],
  ]) {
    const requests = senders.map((from) => ({ do: "deliver", from, to: "p1" }) as const);
    expect(await play(contested(everyone), [...voting, ...requests], { always: [quorumIsReady(everyone)] })).toHold();
  }
}

requirement(
  "when nothing fails, the transaction commits if all vote Yes, and aborts after one No",
  { id: "AC4", points: 5, concept: "three-phase commit", mutant: "takes-a-no-for-an-answer", hint: "ready-first" },
  async (tools) => {
    const { explore, simulate } = tools;
    for (const votes of assignments(2)) {
      const unanimous = !votes.includes("no");
      const cluster = quorumCommit({ votes, commit: 2, abort: 1 });
      const result = await explore(cluster, {
        network: "multiset",
        faults: none,
        always: [agreement, finality, unanimous ? nobodyAborts : nobodyCommits, abortsAtItsNo],
        sometimes: [everybody(sometimes, unanimous ? "commit" : "abort")],
        eventually: [everybodyDecides(eventually)],
      });
      expect(result).toHold();

      // A stalled commit runs into the `todo` of a later step's timer. Without timers, the run shows where it stalls.
      if (result.todos.length > 0)
        expect(await simulate(cluster, { ...beforeAnyTimer, eventually: [everybodyDecides(eventually)] })).toHold();
    }

    // With Va = 1, a participant can abort on its own. It mustn't start to before its timer fires, even if it has heard
    // of only one pre-commit so far.
    for (const { quorums, alsoAfterANo } of [
      { quorums: majorities, alsoAfterANo: [] },
      // No commit can get this quorum after a No, so only the pre-commit itself shows a mistake.
      { quorums: { commit: 3, abort: 1 }, alsoAfterANo: [nobodyPreCommits] },
    ]) {
      for (const votes of assignments(3)) {
        const unanimous = !votes.includes("no");
        const result = await explore(quorumCommit({ votes, ...quorums }), {
          network: "forgetless",
          symmetry: true,
          faults: none,
          always: [
            agreement,
            finality,
            ...(unanimous ? [nobodyAborts, quorumIsReady(quorums)] : [nobodyCommits, ...alsoAfterANo]),
          ],
          sometimes: [everybody(sometimes, unanimous ? "commit" : "abort")],
        });
        expect(result).toHold();
      }
    }

    await checkAskedForBoth(tools);
  },
);

interface EarlyTimeoutSearch extends Quorums {
  readonly participants: number;
  readonly timeouts: Budget;
  /** Leaves out `quorumIsReady`, so that a counterexample goes on until two nodes really decide differently. */
  readonly skipsQuorumCheck?: boolean;
}

/** A participant needs two timeouts to lead the others to a decision: one to ask for their states, one to act. */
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
  // The quorums are larger than necessary. One pre-aborted participant makes a commit impossible, but still isn't
  // enough for an abort, and vice versa.
  { participants: 2, commit: 2, abort: 2, timeouts: 2 },
];

requirement(
  "a side with a quorum decides, and all decisions agree despite early timeouts and an unreliable network",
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

    await checkTermination(explore);
  },
);

/** The coordinator goes silent, and no message between the participants that can reach each other is lost. */
async function checkTermination(explore: RequirementTools["explore"]): Promise<void> {
  for (const { outcome, ...partition } of smallSides) {
    const properties =
      outcome === "wait"
        ? { always: [quorumIsReady(partition)] }
        : { always: [agreement], eventually: [everybody(eventually, outcome, ["p1"])] };
    expect(await explore(side(partition), { network: "multiset", faults: none, ...properties })).toHold();
  }

  for (const { participants, faults, deciders } of [
    // An abort needs both participants, so each depends on the other's replies.
    { participants: 2, faults: { crashes: { coordinator: 1 } }, deciders: ["p1", "p2"] },
    // The only participant may never be asked for its vote.
    { participants: 1, faults: { drops: { "coordinator->p1": 1 } }, deciders: ["p1"] },
  ]) {
    const quorums = { commit: 1, abort: participants };
    const result = await explore(quorumCommit({ votes: allYes(participants), ...quorums }), {
      network: "multiset",
      faults: { ...none, ...faults },
      always: [agreement, finality, quorumIsReady(quorums)],
      eventually: [everybodyDecides(eventually, deciders)],
    });
    expect(result).toHold();
  }
}

/** p1 restarts. It has to decide, even if it crashed between logging a decision and reporting it. */
async function checkRestartedDecides({ explore }: RequirementTools): Promise<void> {
  // The decision is a commit, an abort after its own No, or an abort after its Yes.
  const voteLists: YesOrNo[][] = [["yes"], ["no"], ["yes", "no"]];
  for (const votes of voteLists) {
    const result = await explore(quorumCommit({ votes, commit: votes.length, abort: 1 }), {
      network: "multiset",
      faults: { ...none, crashes: { p1: 1 }, restarts: { p1: 1 } },
      always: [agreement, finality],
      eventually: [everybodyDecides(eventually, ["p1"])],
    });
    expect(result).toHold();
  }
}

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
    await checkRestartedDecides(tools);

    // With three participants, any node may crash, even one that your code picks as the leader by its name. Nodes crash
    // only between handlers here (`crashCuts`). A crash between two sends looks the same as losing the second message,
    // and the searches above cover a crash between a log write and a send.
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
