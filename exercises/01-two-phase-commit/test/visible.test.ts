/**
 * The visible requirements, in the order of the lesson's steps. The hidden ones add more faults.
 *
 * `twoPhaseCommit({ votes })` runs your coordinator with one of your participants per vote. `allYes(3)` is three Yes
 * votes, and `assignmentsUpTo(3)` is every combination of votes for one to three participants.
 *
 * `explore` checks every schedule within a fault budget, which says how many faults of each kind one run may have.
 * `timeouts` counts early timeouts: timers that fire while a message is still in flight. A "multiset" network delivers
 * each message once, in any order. `always` must hold in every state, `sometimes` must be reached in at least one run,
 * and `eventually` in every run.
 */
import { requirement } from "@workbook/grading";
import { eventually, none, sometimes } from "@workbook/harness";
import {
  aFirstNoStands,
  agreement,
  allYes,
  assignmentsUpTo,
  commitNeedsEveryYes,
  everybody,
  everybodyDecides,
  everyDecisionAcknowledged,
  finality,
  nobodyAborts,
  nobodyCommits,
  noDecisionInDoubt,
  silentOnceAcknowledged,
  somebody,
  tellsOneStory,
  votesCast,
} from "@workbook/properties";
import { expect } from "vitest";
import { eagerParticipant, fickleParticipant, twoFacedCoordinator, twoPhaseCommit } from "#given/cluster.ts";
import { keepsItsPromise } from "./kept-promise.ts";
import { ignoresLateVotes } from "./late-votes.ts";
import { anyLosses, commitProperties, everyRule, pairsOfFaults, withALoss } from "./properties.ts";

requirement(
  "if all participants vote Yes and nothing fails, every node commits",
  { id: "AC4", points: 10, concept: "atomic commit", hint: "the-first-phase" },
  async ({ explore }) => {
    for (const participants of [1, 2, 3, 4]) {
      const result = await explore(twoPhaseCommit({ votes: allYes(participants) }), {
        network: "multiset",
        faults: none,
        always: [agreement, finality, nobodyAborts],
        sometimes: [everybody(sometimes, "commit")],
        eventually: [everybodyDecides(eventually)],
      });
      expect(result).toHold();
    }
  },
);

/** A participant says No when it is asked, and does not leave the coordinator waiting. */
const someoneVotesNo = sometimes("a No vote", votesCast, ({ no }) => no.length > 0);

requirement(
  "after a single No, every node aborts",
  { id: "AC3", points: 10, concept: "atomic commit", mutant: "commits-on-a-majority", hint: "the-first-phase" },
  async ({ explore }) => {
    for (const votes of assignmentsUpTo(3).filter((cast) => cast.includes("no"))) {
      const result = await explore(twoPhaseCommit({ votes }), {
        network: "multiset",
        faults: none,
        always: [agreement, finality, nobodyCommits],
        sometimes: [everybody(sometimes, "abort"), someoneVotesNo],
        eventually: [everybodyDecides(eventually)],
      });
      expect(result).toHold();
    }
  },
);

requirement(
  "a vote that arrives after the decision cannot change it",
  { id: "late-vote", points: 5, concept: "timeout handling", mutant: "late-yes-reopens", hint: "the-first-decision" },
  async ({ explore }) => {
    for (const votes of [1, 2, 3].map(allYes)) {
      const result = await explore(twoPhaseCommit({ votes }), {
        network: "multiset",
        faults: { ...none, timeouts: 1 },
        ...commitProperties(votes),
      });
      expect(result).toHold();
    }

    // p1 is a provided participant here. A duplicate of its Yes can arrive after it has acknowledged the decision.
    const withDuplicate = await explore(twoPhaseCommit({ votes: allYes(1), stubborn: true }), {
      network: "multiset",
      faults: { ...none, duplicates: 1 },
      always: [ignoresLateVotes],
    });
    expect(withDuplicate).toHold();
  },
);

requirement(
  "a participant that voted Yes never decides on its own; one that hasn't voted may",
  {
    id: "in-doubt",
    points: 10,
    concept: "participant uncertainty",
    mutant: "aborts-while-in-doubt",
    hint: "the-promise",
  },
  async ({ explore }) => {
    for (const votes of [1, 2].map(allYes)) {
      for (const timeouts of [1, 2]) {
        const result = await explore(twoPhaseCommit({ votes }), {
          network: "multiset",
          faults: { ...none, timeouts },
          always: [noDecisionInDoubt, ...commitProperties(votes).always],
          sometimes: commitProperties(votes).sometimes,
        });
        expect(result).toHold();
      }
    }
  },
);

requirement(
  "a vote that arrives early or twice counts once",
  { id: "repeated-vote", points: 10, concept: "deduplication", mutant: "counts-votes-not-voters", hint: "voters" },
  async ({ explore }) => {
    for (const votes of assignmentsUpTo(3)) {
      const result = await explore(twoPhaseCommit({ votes }), {
        network: "multiset",
        faults: { ...none, duplicates: 1 },
        always: [...commitProperties(votes).always, ...(votes.includes("no") ? [] : [nobodyAborts])],
        sometimes: commitProperties(votes).sometimes,
      });
      expect(result).toHold();
    }

    // p1 is a provided participant that votes Yes before it's asked, and again afterwards. Its two votes must not make
    // up for the vote of your p2.
    for (const vote of ["yes", "no"] as const) {
      for (const faults of [none, ...withALoss]) {
        const result = await explore(eagerParticipant({ vote }), {
          network: "multiset",
          faults,
          ...commitProperties(["yes", vote]),
        });
        expect(result).toHold();
      }
    }
  },
);

requirement(
  "silence is a No: if a vote doesn't arrive, the coordinator aborts",
  { id: "silence", points: 10, concept: "timeout handling", mutant: "commits-on-a-timeout", hint: "silence" },
  async ({ explore }) => {
    for (const votes of [1, 2, 3].map(allYes)) {
      const result = await explore(twoPhaseCommit({ votes }), {
        network: "multiset",
        faults: { ...none, drops: 1 },
        ...commitProperties(votes),
        // From every state, the coordinator must still be able to reach a decision.
        nonBlocking: "all",
        deciders: ["coordinator"],
      });
      expect(result).toHold();
    }

    // The coordinator may ask again before it aborts, but not forever.
    const withLostVotes = await explore(twoPhaseCommit({ votes: allYes(1) }), {
      network: "multiset",
      faults: anyLosses,
      always: commitProperties(allYes(1)).always,
      sometimes: [everybody(sometimes, "commit"), everybody(sometimes, "abort")],
    });
    expect(withLostVotes).toHold();

    // A participant whose Yes was merely slow is in doubt, so the coordinator has to tell it about the abort.
    const withSlowVote = await explore(twoPhaseCommit({ votes: allYes(1) }), {
      network: "multiset",
      faults: { ...none, timeouts: 1 },
      eventually: [everybodyDecides(eventually)],
    });
    expect(withSlowVote).toHold();
  },
);

requirement(
  "once no more messages are lost, every node decides",
  { id: "AC5", points: 10, concept: "2PC", mutant: "never-retransmits", hint: "until-they-have-heard" },
  async ({ explore }) => {
    const searches = [
      ...assignmentsUpTo(3).map((votes) => ({ votes, faults: { ...none, drops: 1 } })),
      ...assignmentsUpTo(2).flatMap((votes) => pairsOfFaults.map((faults) => ({ votes, faults }))),
      ...[1, 2].map((participants) => ({ votes: allYes(participants), faults: anyLosses })),
    ];
    for (const { votes, faults } of searches) {
      const result = await explore(twoPhaseCommit({ votes }), {
        network: "multiset",
        faults,
        ...commitProperties(votes),
        eventually: [everybodyDecides(eventually)],
      });
      expect(result).toHold();
    }

    // `everyRule` adds that participants acknowledge every decision, and that the coordinator stops after the last ack.
    for (const votes of assignmentsUpTo(2)) {
      const faults = { ...none, drops: 1 };
      expect(await explore(twoPhaseCommit({ votes }), { network: "multiset", faults, ...everyRule(votes) })).toHold();
    }
  },
);

requirement(
  "the first decision is final, even if another node violates the protocol",
  { id: "AC2", points: 10, concept: "atomic commit", mutant: "changes-its-story", hint: "the-first-decision" },
  async ({ explore }) => {
    for (const faults of [none, ...withALoss]) {
      const fickle = await explore(fickleParticipant({}), {
        network: "multiset",
        faults,
        // p1 is a provided participant that votes Yes and then No, and never decides. Your coordinator may go either
        // way, but it must send everyone the same decision, and must not commit if the No arrives first.
        always: [
          agreement,
          finality,
          tellsOneStory("coordinator"),
          commitNeedsEveryYes("coordinator", ["p1", "p2"]),
          aFirstNoStands("coordinator"),
          silentOnceAcknowledged("coordinator"),
        ],
        sometimes: [somebody(sometimes, "commit"), somebody(sometimes, "abort")],
        eventually: [everybodyDecides(eventually, ["coordinator", "p2"])],
      });
      expect(fickle).toHold();

      for (const vote of ["yes", "no"] as const) {
        const twoFaced = await explore(twoFacedCoordinator({ vote }), {
          network: "multiset",
          faults,
          // The provided coordinator sends both commit and abort. Your participant must keep its first decision, and if
          // it voted No, it must not commit even when it's told to.
          always: [finality, keepsItsPromise, ...(vote === "no" ? [nobodyCommits] : [])],
          sometimes: [somebody(sometimes, "abort"), ...(vote === "yes" ? [somebody(sometimes, "commit")] : [])],
          eventually: [everyDecisionAcknowledged("coordinator")],
        });
        expect(twoFaced).toHold();
      }
    }
  },
);
