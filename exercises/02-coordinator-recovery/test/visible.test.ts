/**
 * The visible requirements. The hidden ones add more faults and more properties.
 *
 * `coordinatorRecovery({ votes })` runs your coordinator with one of your participants per vote. `assignmentsUpTo(n)`
 * is every combination of votes for 1 to n participants. `mixtures(n)` has just one list of n votes for each number of
 * No votes, and `oneOrTwo` is those lists for one and two participants.
 *
 * `explore` checks every schedule within a fault budget, which says how many faults of each kind one run may have.
 * `timeouts` counts early timeouts: timers that fire while a message is still in flight. A "multiset" network delivers
 * each message once, in any order, and a "forgetless" one can deliver any message that was ever sent, any number of
 * times or never.
 */

import { type RequirementTools, requirement } from "@workbook/grading";
import { eventually, none, sometimes } from "@workbook/harness";
import {
  agreement,
  allYes,
  assignmentsUpTo,
  commitPoint,
  constantVote,
  effect,
  endsItsDuty,
  everybody,
  everybodyDecides,
  everybodyLearnsIfOneCanAnswer,
  everyInquiryAnswered,
  fallsSilent,
  finality,
  forcedWritesAtMost,
  mixtures,
  nobodyAborts,
  nobodyCommits,
  noDecisionInDoubt,
  promisesAreStable,
  staysForgotten,
  votesCast,
  type YesOrNo,
} from "@workbook/properties";
import { expect } from "vitest";
import { coordinatorRecovery, lateAnswer, lateInquiry, quietParticipant } from "#given/cluster.ts";
import { unloggedAbortStands } from "./empty-log.ts";
import { awaitedAcksAreSent, endOfEveryCommit } from "./end-of-every-commit.ts";
import { acks, anyLosses, commitProperties, crash, crashAndLoss, names, oneOrTwo, restarting } from "./properties.ts";

const crashOfTheCoordinator = { ...none, crashes: { coordinator: 1 }, restarts: { coordinator: 1 } };

/** A participant says No when it is asked, and does not leave the coordinator waiting. */
const someoneVotesNo = sometimes("a No vote", votesCast, ({ no }) => no.length > 0);

requirement(
  "the votes determine the decision, and a missing vote counts as a No",
  { id: "AC4", points: 5, concept: "atomic commit", hint: "what-you-have" },
  async ({ explore }) => {
    for (const votes of assignmentsUpTo(3)) {
      const unanimous = !votes.includes("no");
      const result = await explore(coordinatorRecovery({ votes }), {
        network: "multiset",
        faults: none,
        always: [agreement, finality, unanimous ? nobodyAborts : nobodyCommits],
        sometimes: [everybody(sometimes, unanimous ? "commit" : "abort"), ...(unanimous ? [] : [someoneVotesNo])],
        eventually: [everybodyDecides(eventually)],
      });
      expect(result).toHold();
    }

    // p1 is a provided participant. Its vote never comes, or it may come after your coordinator has timed out.
    for (const votes of ["never", "once"] as const) {
      const result = await explore(quietParticipant({ votes }), {
        network: "multiset",
        faults: { ...none, timeouts: 1 },
        always: [finality, ...(votes === "never" ? [nobodyCommits] : [])],
        eventually: [everybodyDecides(eventually, ["coordinator"])],
      });
      expect(result).toHold();
    }
  },
);

requirement(
  "a commit is on stable storage before another node can learn of it",
  {
    id: "commit-point",
    points: 10,
    concept: "write-ahead log",
    mutant: "writes-where-it-must-force",
    hint: "the-commit-point",
  },
  async ({ explore }) => {
    const withoutFaults = [1, 2, 3].map((participants) => ({ votes: allYes(participants), faults: none }));
    const withCrash = [1, 2].map((participants) => ({ votes: allYes(participants), faults: crashOfTheCoordinator }));
    for (const { votes, faults } of [...withoutFaults, ...withCrash]) {
      const result = await explore(coordinatorRecovery({ votes }), {
        network: "multiset",
        faults,
        always: [commitPoint("coordinator", names(votes)), agreement, finality],
        sometimes: [everybody(sometimes, "commit")],
      });
      expect(result).toHold();
    }
  },
);

requirement(
  "a restarted coordinator finishes the transaction without contradicting any node",
  {
    id: "recovers",
    points: 10,
    concept: "coordinator recovery",
    mutant: "tells-before-it-remembers",
    hint: "what-the-log-tells",
  },
  async ({ explore }) => {
    for (const votes of assignmentsUpTo(2)) {
      const unanimous = !votes.includes("no");
      const result = await explore(coordinatorRecovery({ votes }), {
        network: "multiset",
        faults: crashOfTheCoordinator,
        always: [agreement, finality, ...(unanimous ? [] : [nobodyCommits])],
        sometimes: [afterACrash(unanimous ? "commit" : "abort")],
        eventually: [everybodyDecides(eventually)],
      });
      expect(result).toHold();
    }

    // This participant doesn't vote a second time, so only the log can tell a restarted coordinator that it committed.
    const withoutSecondVote = await explore(quietParticipant({ votes: "once" }), {
      network: "multiset",
      faults: crashOfTheCoordinator,
      always: [finality],
    });
    expect(withoutSecondVote).toHold();
  },
);

/** The coordinator crashed, and every node has made this decision even so. */
function afterACrash(wanted: "commit" | "abort") {
  return sometimes(`every node's ${wanted} after a crash of the coordinator`, ({ nodes }) =>
    nodes.every(({ id, decision, crashes }) => decision === wanted && (id !== "coordinator" || crashes > 0)),
  );
}

requirement(
  "a participant that voted Yes remembers its vote and never decides on its own",
  {
    id: "promise",
    points: 10,
    concept: "participant uncertainty",
    mutant: "votes-before-it-forces",
    hint: "the-promise",
  },
  async ({ explore }) => {
    const crashOfAParticipant = { ...none, crashes: { p1: 1 }, restarts: { p1: 1 } };
    const searches = [
      { network: "multiset", faults: crashOfAParticipant },
      { network: "forgetless", faults: crashOfAParticipant },
      { network: "forgetless", faults: { ...none, timeouts: 1 } },
    ] as const;

    for (const { network, faults } of searches) {
      for (const votes of [1, 2].map(allYes)) {
        const result = await explore(coordinatorRecovery({ votes }), {
          network,
          faults,
          always: [promisesAreStable, noDecisionInDoubt, agreement, finality],
          sometimes: [everybody(sometimes, "commit")],
        });
        expect(result).toHold();
      }
    }

    // A duplicate `prepare` asks the participant to vote again, before or after its crash.
    const askedAgain = await explore(coordinatorRecovery({ votes: allYes(1) }), {
      network: "multiset",
      faults: { ...crashOfAParticipant, duplicates: 1 },
      always: [constantVote],
    });
    expect(askedAgain).toHold();

    // A Yes doesn't always end in a commit. Here p1 can crash before or after it learns of the abort.
    const besideANo = await explore(coordinatorRecovery({ votes: ["yes", "no"] }), {
      network: "multiset",
      faults: crashOfAParticipant,
      always: [noDecisionInDoubt, agreement, finality],
    });
    expect(besideANo).toHold();
  },
);

requirement(
  "no two nodes decide differently, no matter when one of them crashes",
  {
    id: "one-crash",
    points: 15,
    concept: "failure recovery",
    mutant: "presumes-commit-without-a-record",
    hint: "what-the-log-tells",
  },
  async ({ explore }) => {
    const faults = { ...none, crashes: 1, restarts: 1 };
    for (const votes of [...assignmentsUpTo(2), ...mixtures(3)]) {
      const network = "multiset";
      expect(await explore(coordinatorRecovery({ votes }), { network, faults, ...commitProperties(votes) })).toHold();
    }

    for (const votes of assignmentsUpTo(2)) {
      const network = "forgetless";
      expect(await explore(coordinatorRecovery({ votes }), { network, faults, ...commitProperties(votes) })).toHold();
    }

    // A node that aborts on an early timeout may crash without a record of that.
    for (const votes of oneOrTwo) {
      const result = await explore(coordinatorRecovery({ votes }), {
        network: "forgetless",
        faults: { ...none, crashes: 1, restarts: 1, timeouts: 1 },
        always: [promisesAreStable, noDecisionInDoubt, ...commitProperties(votes).always],
        sometimes: commitProperties(votes).sometimes,
      });
      expect(result).toHold();
    }

    // The coordinator times out, and its abort overtakes its `prepare`, which arrives after p1 has restarted.
    const withLatePrepare = await explore(coordinatorRecovery({ votes: allYes(1) }), {
      network: "multiset",
      faults: { ...none, crashes: { p1: 1 }, restarts: { p1: 1 }, timeouts: 1 },
      always: [unloggedAbortStands],
    });
    expect(withLatePrepare).toHold();
  },
);

/** A restarted participant asks again if its inquiry is lost, and a restarted coordinator answers with either outcome. */
async function checkRetryAfterRestart({ explore }: RequirementTools): Promise<void> {
  const askerRestarts = await explore(coordinatorRecovery({ votes: ["yes", "no"] }), {
    network: "multiset",
    faults: { ...none, crashes: { coordinator: 1, p1: 1 }, restarts: { p1: 1 }, drops: { "p1->p2": 1 } },
    eventually: [everybodyLearnsIfOneCanAnswer(eventually, ["p1", "p2"])],
  });
  expect(askerRestarts).toHold();

  const coordinatorRestarts = await explore(coordinatorRecovery({ votes: allYes(1) }), {
    network: "multiset",
    faults: { ...crashOfTheCoordinator, drops: { "coordinator->p1": 1 } },
    eventually: [everyInquiryAnswered],
  });
  expect(coordinatorRestarts).toHold();
}

requirement(
  "an in-doubt participant learns the decision from any node that knows it or hasn't voted",
  {
    id: "cooperative",
    points: 10,
    concept: "blocking scenarios",
    mutant: "asks-the-coordinator-alone",
    hint: "whom-to-ask",
  },
  async (tools) => {
    const { explore } = tools;
    const withRestart = { ...none, crashes: { coordinator: 1, p1: 1 }, restarts: { p1: 1 } };
    const withLoss = { ...none, crashes: { coordinator: 1 }, drops: 1 };
    const oneNo: YesOrNo[] = [...allYes(3), "no"];
    const searches = [
      ...oneOrTwo.flatMap((votes) => [withRestart, withLoss].map((faults) => ({ votes, faults }))),
      { votes: allYes(3), faults: withLoss },
      { votes: oneNo, faults: { ...none, crashes: { coordinator: 1 } } },
      { votes: allYes(3), faults: { ...none, crashes: { coordinator: 1, p2: 1 }, drops: { "p1->coordinator": 1 } } },
    ];

    for (const { votes, faults } of searches) {
      const result = await explore(coordinatorRecovery({ votes }), {
        network: "multiset",
        faults,
        always: [noDecisionInDoubt, fallsSilent(acks(votes)), ...commitProperties(votes).always],
        sometimes: commitProperties(votes).sometimes,
        eventually: [everybodyLearnsIfOneCanAnswer(eventually, names(votes)), everyInquiryAnswered],
      });
      expect(result).toHold();
    }

    await checkRetryAfterRestart(tools);
  },
);

/** After a commit, the coordinator writes an `end` record (`endsItsDuty`), and from then on only answers inquiries. */
async function checkEndRecord({ explore }: RequirementTools): Promise<void> {
  const searches = [
    ...oneOrTwo.flatMap((votes) => [crash, crashAndLoss].map((faults) => ({ votes, faults }))),
    // An inquiry can arrive after the coordinator has forgotten the transaction. The reply is then the presumed
    // outcome, which may differ from the real decision.
    ...mixtures(1).map((votes) => ({ votes, faults: { ...crash, timeouts: 1 } })),
    { votes: allYes(1), faults: anyLosses },
  ];
  for (const { votes, faults } of searches) {
    const { always, sometimes: outcomes } = commitProperties(votes);
    const result = await explore(coordinatorRecovery({ votes }), {
      network: "multiset",
      faults,
      always: [...always, staysForgotten("coordinator"), fallsSilent(acks(votes))],
      sometimes: [...outcomes, ...(votes.includes("no") ? [] : [endsItsDuty(sometimes, "coordinator")])],
      eventually: [awaitedAcksAreSent, endOfEveryCommit],
    });
    expect(result).toHold();
  }
}

/** Duplicate votes and acks that arrive after the `end` record must not reopen the transaction. */
async function checkDuplicatesAfterEnd({ explore }: RequirementTools): Promise<void> {
  for (const votes of oneOrTwo) {
    const { always, sometimes: outcomes } = commitProperties(votes);
    const result = await explore(coordinatorRecovery({ votes }), {
      network: "forgetless",
      faults: crash,
      always: [...always, staysForgotten("coordinator")],
      sometimes: outcomes,
    });
    expect(result).toHold();
  }
}

/** A participant that restarts after its ack must still know the decision, because the coordinator may not. */
async function checkBothRestart({ explore }: RequirementTools): Promise<void> {
  const both = { coordinator: 1, p1: 1 };
  const result = await explore(coordinatorRecovery({ votes: allYes(1) }), {
    network: "multiset",
    faults: { ...none, crashes: both, restarts: both },
    always: [agreement, finality],
  });
  expect(result).toHold();
}

/** A provided participant asks for the decision after it has acknowledged it. Your coordinator must still reply. */
async function checkLateInquiry({ explore }: RequirementTools): Promise<void> {
  for (const faults of [restarting, { ...restarting, drops: 1, duplicates: 1 }]) {
    const late = await explore(lateInquiry({}), {
      network: "multiset",
      faults,
      always: [finality, staysForgotten("coordinator")],
      sometimes: [endsItsDuty(sometimes, "coordinator")],
      eventually: [
        effect(
          eventually,
          "an answer to a late inquiry",
          "p1",
          "answered",
          "p1 never gets an answer to its late inquiry",
        ),
      ],
    });
    expect(late).toHold();
  }
}

/** A provided coordinator commits, forgets, and then sends a presumed abort. Your participant must stay committed. */
async function checkLateAnswer({ explore }: RequirementTools): Promise<void> {
  expect(await explore(lateAnswer({}), { network: "multiset", faults: none, always: [finality] })).toHold();
}

requirement(
  "the coordinator forgets only after the last ack, and still answers inquiries",
  {
    id: "forgets",
    points: 10,
    concept: "recovery procedures",
    mutant: "forgets-before-every-ack",
    hint: "the-end",
  },
  async (tools) => {
    await checkEndRecord(tools);
    await checkDuplicatesAfterEnd(tools);
    await checkBothRestart(tools);
    await checkLateInquiry(tools);
    await checkLateAnswer(tools);
  },
);

requirement(
  "a commit takes at most two forced writes per participant and one at the coordinator",
  { id: "forced-writes", points: 5, concept: "write-ahead log", mutant: "forces-every-vote", hint: "what-to-force" },
  async ({ explore }) => {
    for (const votes of [1, 2, 3].map(allYes)) {
      const result = await explore(coordinatorRecovery({ votes }), {
        network: "multiset",
        faults: none,
        always: [forcedWritesAtMost("coordinator", { coordinator: 1, participant: 2 })],
        sometimes: [everybody(sometimes, "commit")],
      });
      expect(result).toHold();
    }
  },
);
