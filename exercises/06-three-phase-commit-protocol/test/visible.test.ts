/**
 * The visible requirements, in step order. The hidden ones crash more nodes in one run.
 *
 * `threePhaseCommit({ votes })` runs your coordinator with one of your participants per vote; N is their number.
 * `explore` checks every schedule with up to the given numbers of crashes and restarts, on a reliable network.
 * `stableInTime` requires a node to force its Yes and its decision to the log before it acts on them.
 */
import { type RequirementTools, requirement } from "@workbook/grading";
import { always, type Cluster, eventually, type Monitor, type NodeId, none, sometimes } from "@workbook/harness";
import {
  agreement,
  allYes,
  assignments,
  assignmentsUpTo,
  everybody,
  everybodyDecides,
  everybodyUpDecides,
  everybodyUpDecidesButForTotalFailure,
  finality,
  is,
  messagesAtMost,
  messagesSent,
  nobodyAborts,
  nobodyCommits,
  preCommitSettles,
  preCommitsFirst,
  threeRounds,
  totalFailure,
} from "@workbook/properties";
import { calm, constant } from "@workbook/simulator";
import { expect } from "vitest";
import { follower, oneAfterAnother, scriptedVoters, termination, threePhaseCommit } from "#given/cluster.ts";
import { abortsAtOnce } from "./aborts-at-once.ts";
import { adoptsTheDecision } from "./adopts-the-decision.ts";
import { asksNoMore } from "./asks-no-more.ts";
import { electionRules, lowestNodeLeads } from "./election.ts";
import { noYesAfterAbort } from "./no-yes-after-abort.ts";
import {
  answersEveryQuestion,
  bound,
  commitProperties,
  network,
  situations,
  stillKnows,
  whoeverIsLeft,
  whoIsFreeAborts,
} from "./properties.ts";
import { reportsItsPreCommit } from "./reports-its-pre-commit.ts";
import { stableInTime } from "./stable-in-time.ts";

const names = (votes: readonly unknown[]) => votes.map((_, index) => `p${index + 1}`);

/**
 * Before step 3, a transaction that stalls runs into the `todo` of a participant's timer. This run shows where it
 * stalls, because it ends before the shortest timeout that the lesson allows.
 */
async function checkWithoutTimers({ simulate }: RequirementTools, cluster: Cluster): Promise<void> {
  const beforeAnyTimer = { seeds: 1, latency: constant(1), faults: calm, faultsMs: 0, healingMs: 49 };
  expect(await simulate(cluster, { ...beforeAnyTimer, eventually: [everybodyDecides(eventually)] })).toHold();
}

requirement(
  "when all vote Yes and nothing fails, the transaction commits in three rounds of 2N messages",
  {
    id: "AC4",
    points: 10,
    concept: "three-phase commit",
    mutant: "acknowledges-no-commit",
    hint: "three-rounds",
  },
  async (tools) => {
    const { explore } = tools;
    for (const votes of [1, 2, 3].map(allYes)) {
      const result = await explore(threePhaseCommit({ votes }), {
        network,
        faults: none,
        always: [
          nobodyAborts,
          threeRounds("coordinator", names(votes)),
          messagesAtMost(6 * votes.length),
          stableInTime,
        ],
        sometimes: [everybody(sometimes, "commit")],
        eventually: [everybodyDecides(eventually), messagesSent(eventually, 6 * votes.length)],
      });
      expect(result).toHold();
      if (result.todos.length > 0) await checkWithoutTimers(tools, threePhaseCommit({ votes }));
    }

    // The coordinator decides even if p2's vote or its ack never comes.
    const withCrash = await explore(scriptedVoters({}), {
      network,
      faults: { ...none, crashes: { p2: 1 } },
      always: [agreement, finality, preCommitSettles],
      eventually: [everybodyUpDecides(eventually)],
    });
    expect(withCrash).toHold();
  },
);

requirement(
  "when one participant votes No, the transaction aborts within 4N messages",
  { id: "AC3", points: 10, concept: "CanCommit", mutant: "no-voter-waits-in-silence", hint: "three-rounds" },
  async (tools) => {
    const { explore } = tools;
    for (const votes of assignmentsUpTo(3).filter((assignment) => assignment.includes("no"))) {
      const result = await explore(threePhaseCommit({ votes }), {
        network,
        faults: none,
        always: [
          agreement,
          finality,
          nobodyCommits,
          stableInTime,
          abortsAtOnce,
          noYesAfterAbort,
          messagesAtMost(4 * votes.length),
        ],
        sometimes: [everybody(sometimes, "abort")],
        eventually: [everybodyDecides(eventually)],
      });
      expect(result).toHold();
      if (result.todos.length > 0) await checkWithoutTimers(tools, threePhaseCommit({ votes }));
    }
  },
);

requirement(
  "wherever the coordinator crashes, all participants reach the same decision",
  {
    id: "coordinator-crash",
    points: 10,
    concept: "coordinator failure",
    mutant: "decides-from-its-own-state",
    hint: "termination",
  },
  async ({ explore }) => {
    for (const votes of [...assignmentsUpTo(2), allYes(3)]) {
      const unanimous = !votes.includes("no");
      const result = await explore(threePhaseCommit({ votes }), {
        network,
        faults: { ...none, crashes: { coordinator: 1 } },
        always: [
          agreement,
          finality,
          stableInTime,
          asksNoMore,
          reportsItsPreCommit,
          ...(unanimous ? [] : [nobodyCommits]),
        ],
        sometimes: [decidedWithoutCoordinator("abort"), ...(unanimous ? [decidedWithoutCoordinator("commit")] : [])],
        eventually: [everybodyUpDecides(eventually), ...names(votes).map(answersEveryQuestion)],
      });
      expect(result).toHold();
    }

    // p2 may crash too. Then p1 can time out while the coordinator is still up, and get a reply before it crashes.
    const withReplies = await explore(threePhaseCommit({ votes: allYes(2) }), {
      network,
      faults: { ...none, crashes: { coordinator: 1, p2: 1 } },
      always: [agreement, finality, lowestNodeLeads],
      eventually: [everybodyUpDecides(eventually)],
    });
    expect(withReplies).toHold();
  },
);

/** The coordinator is down and has not decided, and all participants have decided this outcome. */
function decidedWithoutCoordinator(outcome: "commit" | "abort") {
  return sometimes(`every participant's ${outcome} without the coordinator`, ({ nodes }) =>
    nodes.every(({ id, up, decision }) =>
      id === "coordinator" ? !up && decision === undefined : decision === outcome,
    ),
  );
}

requirement(
  "the leader follows the four termination rules",
  {
    id: "termination-rules",
    points: 15,
    concept: "recovery procedures",
    mutant: "does-not-count-itself",
    hint: "termination",
  },
  async ({ explore }) => {
    // The coordinator goes silent and leaves your p1 in the state `own`. The provided p2 and p3 are in the states
    // `others`.
    for (const { own, others, outcome } of situations) {
      const uncertain = ["p2", "p3"].filter((_, index) => others[index] === "uncertain");
      // If p1 makes the decision, it must broadcast it. If it adopts the decision of a peer, it doesn't have to.
      const leads = !others.includes("committed") && !others.includes("aborted");
      const deciders = leads ? ["p1", "p2", "p3"] : ["p1"];
      const result = await explore(termination({ own, others }), {
        network,
        faults: none,
        always: outcome === "abort" ? [nobodyCommits] : [nobodyAborts, preCommitsFirst(uncertain)],
        sometimes: [everybody(sometimes, outcome, ["p1"])],
        eventually: [everybodyDecides(eventually, deciders)],
      });
      expect(result).toHold();
    }

    // Now a provided p1 leads, and your p2 has to follow it.
    const asFollower = await explore(follower({}), {
      network,
      faults: none,
      always: [nobodyAborts, acknowledgesTheLeader],
      eventually: [everybodyDecides(eventually, ["p1", "p2"])],
    });
    expect(asFollower).toHold();

    // The coordinator crashes, and so does p1, which leads after it.
    const withNextLeader = await explore(threePhaseCommit({ votes: allYes(2) }), {
      network,
      faults: { ...none, crashes: { coordinator: 1, p1: 1 } },
      always: [agreement, finality, stableInTime, electionRules],
      eventually: [everybodyUpDecides(eventually)],
    });
    expect(withNextLeader).toHold();
  },
);

/** p2 sends its ack to the leader p1, which sent the pre-commit, and not to the coordinator. */
const acknowledgesTheLeader = always(
  "acks of a leader's messages",
  {
    name: "acks of p2",
    watches: ["send"],
    initial: (): readonly NodeId[] => [],
    observe: (receivers, event) => {
      const isAckOfP2 = event.kind === "send" && event.node === "p2" && is(event.message, { type: "ack" });
      // Only the first ack counts.
      return isAckOfP2 ? [...receivers, event.to].slice(0, 1) : receivers;
    },
  } satisfies Monitor<readonly NodeId[]>,
  ([first]) => {
    if (first === undefined || first === "p1") return undefined;
    return {
      code: "ack-to-wrong-node",
      sentence: `p1 sent the preCommit, but p2 sends its ack to ${first}`,
      subjects: ["p2"],
    };
  },
);

requirement(
  "after one crash of any node, with or without a restart, all decisions agree",
  {
    id: "one-crash",
    points: 15,
    concept: "failure recovery",
    mutant: "restarted-uncertain-aborts",
    hint: "recovery",
  },
  async ({ explore }) => {
    for (const votes of assignmentsUpTo(3)) {
      const result = await explore(threePhaseCommit({ votes }), {
        network,
        faults: { ...none, crashes: 1, restarts: 1 },
        bound,
        sometimes: commitProperties(votes).sometimes,
        always: [...commitProperties(votes).always, electionRules, asksNoMore],
      });
      expect(result).toHold();
    }

    // p1 may restart before `canCommit` reaches it.
    const late = await explore(oneAfterAnother({}), {
      network,
      faults: { ...none, crashes: { p1: 1 }, restarts: { p1: 1 } },
      ...commitProperties(allYes(2)),
      eventually: [everybodyDecides(eventually)],
    });
    expect(late).toHold();

    // The other node may stay down, so the restarted one has only its log to go on.
    for (const votes of assignments(1)) {
      const fromTheLog = await explore(threePhaseCommit({ votes }), {
        network,
        faults: { ...none, crashes: { coordinator: 1, p1: 1 }, restarts: 1 },
        eventually: [whoIsFreeAborts, stillKnows("coordinator"), stillKnows("p1")],
      });
      expect(fromTheLog).toHold();
    }
  },
);

/**
 * One participant, with three crashes. This search comes first, because a retry counter multiplies the states, so code
 * that gives up after many retries is cheapest to catch in the smallest cluster.
 */
async function checkOneParticipantDecides({ explore }: RequirementTools): Promise<void> {
  const smallest = await explore(threePhaseCommit({ votes: ["yes"] }), {
    network,
    faults: { ...none, crashes: 3, restarts: 2 },
    bound,
    always: [...commitProperties(["yes"]).always, electionRules],
    eventually: [
      everybodyUpDecidesButForTotalFailure(eventually),
      whoIsFreeAborts,
      stillKnows("coordinator"),
      stillKnows("p1"),
      adoptsTheDecision,
    ],
  });
  expect(smallest).toHold();
}

/** Two and three participants. A budget is an upper limit, so each search also covers fewer crashes and restarts. */
async function checkSeveralParticipantsDecide({ explore }: RequirementTools): Promise<void> {
  const searches = [
    ...assignments(2).map((votes) => ({ votes, crashes: 3, restarts: 2 })),
    ...assignments(3).map((votes) => ({ votes, crashes: 2, restarts: 0 })),
    { votes: allYes(3), crashes: 3, restarts: 1 },
  ];
  for (const { votes, crashes, restarts } of searches) {
    const result = await explore(threePhaseCommit({ votes }), {
      network,
      faults: { ...none, crashes, restarts },
      // A message to a crashed node may arrive after its restart. With three participants, that would multiply the
      // states.
      deliverAfterRestart: votes.length < 3,
      bound,
      always: [...commitProperties(votes).always, electionRules],
      sometimes: [whoeverIsLeft("abort"), ...(votes.includes("no") ? [] : [whoeverIsLeft("commit")])],
      nonBlocking: "all",
      mayBlock: totalFailure(sometimes),
      // A recovering participant must adopt a decision that the leader sends it. Two participants are enough to test
      // that.
      eventually: [
        everybodyUpDecidesButForTotalFailure(eventually),
        ...(votes.length === 2 ? [adoptsTheDecision] : []),
      ],
    });
    expect(result).toHold();
  }
}

// In a total failure, every node that is up has crashed before and is in doubt. A node that is down may have decided,
// so they have to wait.
requirement(
  "every node that is up decides, except in a total failure",
  {
    id: "non-blocking",
    points: 15,
    concept: "blocking vs non-blocking",
    mutant: "ignores-an-aborted-participant",
    hint: "recovery",
  },
  async (tools) => {
    await checkOneParticipantDecides(tools);
    await checkSeveralParticipantsDecide(tools);
  },
);
