/**
 * The visible requirements. The hidden ones crash more nodes, in larger clusters.
 *
 * `threePhaseCommit({ votes })` runs your coordinator with one of your participants per vote, and `explore` checks
 * every schedule. The "multiset" network delivers each message once, in any order. The only faults are crashes, which
 * happen between handlers (`crashCuts`), and a crashed node stays down.
 */

import { requirement } from "@workbook/grading";
import { type ClusterView, clusterMonitor, eventually, none, sometimes } from "@workbook/harness";
import {
  agreement,
  allYes,
  assignments,
  assignmentsUpTo,
  everybody,
  everybodyDecides,
  everybodyUpDecides,
  fallsSilent,
  finality,
  mixtures,
  nobodyAborts,
  nobodyCommits,
  noStateBesideBothOutcomes,
  preCommitSettles,
  somebody,
  threeRounds,
  votesCast,
} from "@workbook/properties";
import { expect } from "vitest";
import { silentCoordinator, threePhaseCommit } from "#given/cluster.ts";
import { abortsOnce, names, onePreCommitEach, outcomes, synchronous, withoutFailure } from "./properties.ts";
import { toldByTheCoordinator } from "./told-by-the-coordinator.ts";

requirement(
  "if all participants vote Yes and nothing fails, every node commits, in three rounds",
  {
    id: "AC4",
    points: 10,
    concept: "three-phase commit",
    mutant: "commits-on-the-pre-commit",
    hint: "three-rounds",
  },
  async ({ explore }) => {
    for (const votes of [1, 2, 3, 4].map(allYes)) {
      const result = await explore(threePhaseCommit({ votes }), {
        network: "multiset",
        faults: none,
        always: [agreement, finality, nobodyAborts, threeRounds("coordinator", names(votes)), ...withoutFailure(votes)],
        sometimes: [everybody(sometimes, "commit")],
        eventually: [everybodyDecides(eventually), toldByTheCoordinator],
      });
      expect(result).toHold();
    }
  },
);

requirement(
  "after a single No, every node aborts",
  { id: "AC3", points: 10, concept: "CanCommit", mutant: "pre-commits-on-a-majority", hint: "three-rounds" },
  async ({ explore }) => {
    for (const votes of assignmentsUpTo(3).filter((assignment) => assignment.includes("no"))) {
      const result = await explore(threePhaseCommit({ votes }), {
        network: "multiset",
        faults: none,
        always: [agreement, finality, nobodyCommits, ...withoutFailure(votes)],
        sometimes: [everybody(sometimes, "abort")],
        eventually: [everybodyDecides(eventually), toldByTheCoordinator],
      });
      expect(result).toHold();
    }

    // Only the first No ends the transaction. The other two arrive after the decision.
    const allNo = threePhaseCommit({ votes: ["no", "no", "no"] });
    expect(await explore(allNo, { network: "multiset", faults: none, always: [abortsOnce] })).toHold();
  },
);

requirement(
  "if the coordinator crashes, the participants still decide, and agree",
  {
    id: "coordinator-fails",
    points: 15,
    concept: "coordinator failure",
    mutant: "waits-to-be-asked",
    hint: "what-silence-means",
  },
  async ({ explore }) => {
    for (const votes of [1, 2, 3].map(allYes)) {
      const result = await explore(threePhaseCommit({ votes }), {
        network: "multiset",
        crashCuts: "handlers",
        faults: { ...none, crashes: { coordinator: 1 } },
        always: [agreement, finality, preCommitSettles],
        sometimes: [decidedWithoutCoordinator("commit"), decidedWithoutCoordinator("abort")],
        eventually: [everybodyUpDecides(eventually)],
      });
      expect(result).toHold();

      const silent = await explore(silentCoordinator({ votes }), {
        network: "multiset",
        faults: none,
        eventually: [abortsIfNeverAsked],
      });
      expect(silent).toHold();
    }

    // After a No, the coordinator may crash before it sends its abort.
    const withANo = await explore(threePhaseCommit({ votes: ["yes", "no"] }), {
      ...synchronous,
      faults: { ...none, crashes: { coordinator: 1 } },
      always: [agreement, finality, nobodyCommits],
      eventually: [everybodyUpDecides(eventually)],
    });
    expect(withANo).toHold();
  },
);

/** A participant that is never asked for its vote still decides, and it can only abort. */
const abortsIfNeverAsked = eventually(
  "every participant's abort",
  clusterMonitor,
  (view) => findNotAborted(view) === undefined,
  (view) => ({
    code: "never-aborts",
    sentence: `${findNotAborted(view)} is never asked for its vote, and never aborts with ctx.decide`,
    nodes: [findNotAborted(view)!],
  }),
);

function findNotAborted({ nodes }: ClusterView) {
  return nodes.find(({ id, decision }) => id !== "coordinator" && decision !== "abort")?.id;
}

/** The coordinator went down undecided, and all participants have made this decision. */
function decidedWithoutCoordinator(outcome: "commit" | "abort") {
  return sometimes(`every participant's ${outcome} without the coordinator`, ({ nodes }) =>
    nodes.every(({ id, up, decision }) =>
      id === "coordinator" ? !up && decision === undefined : decision === outcome,
    ),
  );
}

requirement(
  "a participant that crashes after the pre-commit does not change the outcome",
  {
    id: "participant-fails",
    points: 15,
    concept: "timeout handling",
    mutant: "coordinator-aborts-on-a-missing-ack",
    hint: "what-silence-means",
  },
  async ({ explore }) => {
    for (const votes of [...mixtures(2), ...mixtures(3)]) {
      const { always, sometimes: reachable } = outcomes(votes);
      const result = await explore(threePhaseCommit({ votes }), {
        ...synchronous,
        faults: { ...none, crashes: votes.length + 1 },
        always: [...always, preCommitSettles],
        sometimes: reachable,
        // As long as the coordinator is up, it must be able to reach a decision.
        nonBlocking: "all",
        deciders: ["coordinator"],
      });
      expect(result).toHold();
    }

    // After a timeout, the coordinator still has to send its decision to the participant that's left.
    const withSurvivor = await explore(threePhaseCommit({ votes: allYes(2) }), {
      ...synchronous,
      faults: { ...none, crashes: { p2: 1 } },
      always: [onePreCommitEach, fallsSilent()],
      eventually: [toldByTheCoordinator],
    });
    expect(withSurvivor).toHold();
  },
);

// The concurrency set of a node's state holds the states that other nodes can be in at the same time. To compute it,
// `survey` collects the states of all fault-free runs, for every combination of votes.
requirement(
  "no local state has both a commit and an abort in its concurrency set",
  {
    id: "concurrency-sets",
    points: 20,
    concept: "participant uncertainty",
    mutant: "commits-straight-after-the-votes",
    hint: "no-state-between",
  },
  async ({ explore, survey }) => {
    // Code that never commits fails the survey too, but only this search has a run to show for it.
    const unanimous = await explore(threePhaseCommit({ votes: ["yes", "yes"] }), {
      network: "multiset",
      faults: none,
      eventually: [somebody(eventually, "commit")],
    });
    expect(unanimous).toHold();

    for (const participants of [2, 3]) {
      const clusters = assignments(participants).map((votes) => threePhaseCommit({ votes }));
      const result = await survey(clusters, {
        network: "multiset",
        watch: votesCast,
        judge: noStateBesideBothOutcomes,
        sometimes: [somebody(sometimes, "commit"), somebody(sometimes, "abort")],
      });
      expect(result).toHold();
    }
  },
);
