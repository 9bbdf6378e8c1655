/**
 * The requirements that you can see while you work. The hidden ones allow more faults, and require more.
 *
 * `paxosCommit` runs your resource managers (rm1, …, one per vote), your 2f+1 acceptors (a1, …) and your leaders (l0,
 * …). `ballots` lists the leader of each ballot, and `active` is how many acceptors get the votes while nothing fails.
 * `consistent` lists the safety properties, such as agreement and the rules of Paxos.
 *
 * `explore` checks every schedule within a fault budget: `always` must hold in every state, `sometimes` in at least one
 * run, and `eventually` by the end of every run. A "multiset" network delivers each message once, in any order, unless
 * a fault interferes. A "forgetless" one may deliver it any number of times, or never. `timeouts` counts early
 * timeouts: timers that fire while a message is still in flight.
 */
import { type RequirementTools, requirement } from "@workbook/grading";
import { eventually, none, sometimes } from "@workbook/harness";
import {
  agreement,
  commitIsChosen,
  everybody,
  everybodyDecides,
  finality,
  forcesBeforeItTells,
  nobodyAborts,
  nobodyCommits,
  oneAnnouncement,
  oneValueChosen,
  somebody,
} from "@workbook/properties";
import { calm, uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { paxosCommit, takeover } from "#given/cluster.ts";
import type { Value } from "#given/messages.ts";
import { fasterPaxosCommitCost, measure, paxosCommitCost, twoPhaseCommitCost } from "./costs.ts";
import { decidesWhatItAnnounces } from "./leaders.ts";
import { consistent, namesOf, outcomes, twoLeaders, both as twoPrepared } from "./properties.ts";

/** 2f+1, for the clusters with f = 1. */
const acceptorCount = 3;

const voteCombinations: readonly (readonly Value[])[] = [
  ["prepared"],
  ["aborted"],
  ["prepared", "prepared"],
  ["prepared", "aborted"],
  ["aborted", "prepared"],
  ["aborted", "aborted"],
];

/** With several `aborted` votes, each active acceptor may receive a different one first. */
const severalAborted: readonly (readonly Value[])[] = [
  ["prepared", "aborted", "aborted"],
  ["prepared", "aborted", "aborted", "aborted"],
];

requirement(
  "without a failure, the transaction commits if all resource managers are prepared, and aborts otherwise",
  { id: "AC4", points: 5, concept: "atomic commit", mutant: "free-leader-proposes-prepared", hint: "the-happy-path" },
  async ({ explore, simulate }) => {
    for (const votes of voteCombinations) {
      const unanimous = !votes.includes("aborted");
      const result = await explore(paxosCommit({ votes, f: 1, ballots: ["l0"], active: 2 }), {
        network: "multiset",
        faults: none,
        always: [
          agreement,
          finality,
          unanimous ? nobodyAborts : nobodyCommits,
          commitIsChosen(namesOf(votes), acceptorCount),
        ],
        sometimes: [everybody(sometimes, unanimous ? "commit" : "abort", namesOf(votes))],
        eventually: [everybodyDecides(eventually, namesOf(votes)), decidesWhatItAnnounces("l0")],
      });
      expect(result).toHold();
    }

    for (const votes of severalAborted) {
      const result = await simulate(paxosCommit({ votes, f: 1, ballots: ["l0"], active: votes.length - 1 }), {
        seeds: 50,
        latency: uniform(1, 100),
        faults: calm,
        faultsMs: 0,
        healingMs: 20_000,
        always: [agreement, finality, nobodyCommits],
        eventually: [everybodyDecides(eventually, namesOf(votes))],
      });
      expect(result).toHold();
    }
  },
);

requirement(
  "with one acceptor, a commit costs the same as in two-phase commit",
  { id: "no-dearer", points: 5, concept: "message complexity", mutant: "logs-each-instance", hint: "one-record" },
  async (tools) => {
    // Commits once with n resource managers and f = 0. "co-located" puts acceptors on the managers' machines.
    for (const placement of ["apart", "co-located"] as const)
      for (const n of [2, 3, 4, 5, 6]) await measure(tools, n, 0, placement, [twoPhaseCommitCost(n, placement)]);
  },
);

requirement(
  "a commit costs as many messages, delays and forced writes as the paper says",
  { id: "costs", points: 10, concept: "message complexity", mutant: "proposes-to-every-acceptor", hint: "one-record" },
  async (tools) => {
    for (const placement of ["apart", "co-located"] as const)
      for (const f of [0, 1, 2])
        for (const n of [2, 3, 4, 5, 6])
          if (n >= f + 1) {
            const costs = [paxosCommitCost(n, f, placement), fasterPaxosCommitCost(n, f, placement)];
            await measure(tools, n, f, placement, costs);
          }
  },
);

requirement(
  "when one resource manager is down, the others still decide",
  {
    id: "dead-manager",
    points: 5,
    concept: "non-blocking commit",
    mutant: "waits-for-every-manager",
    hint: "every-instance",
  },
  async ({ explore }) => {
    for (const { crashed, survivor } of [
      { crashed: "rm1", survivor: "rm2" },
      { crashed: "rm2", survivor: "rm1" },
    ] as const) {
      const result = await explore(paxosCommit({ votes: twoPrepared, f: 1, ballots: twoLeaders, active: 2 }), {
        network: "multiset",
        faults: { ...none, crashes: { [crashed]: 1 } },
        always: consistent(twoPrepared),
        sometimes: [everybody(sometimes, "abort", [survivor]), everybody(sometimes, "commit", [survivor])],
        eventually: [everybodyDecides(eventually, [survivor])],
      });
      expect(result).toHold();
    }
  },
);

requirement(
  "two concurrent leaders announce the same outcome",
  {
    id: "dueling",
    points: 15,
    concept: "consensus-based commit",
    mutant: "aborts-what-was-prepared",
    hint: "what-is-free",
  },
  async ({ explore }) => {
    for (const { votes, active } of [
      { votes: twoPrepared, active: 3 },
      { votes: ["prepared", "aborted"], active: 2 },
      { votes: ["aborted", "prepared"], active: 2 },
      { votes: ["aborted", "aborted"], active: 2 },
    ] as const) {
      const result = await explore(paxosCommit({ votes, f: 1, ballots: twoLeaders, active }), {
        network: "forgetless",
        faults: { ...none, timeouts: { l1: 1 } },
        always: [...consistent(votes), ...(votes === twoPrepared ? [] : [nobodyCommits])],
        sometimes: outcomes(votes),
      });
      expect(result).toHold();
    }
  },
);

requirement(
  "a chosen value stays chosen in later ballots, whether one leader starts them or two take turns",
  {
    id: "three-ballots",
    points: 10,
    concept: "proposers",
    mutant: "picks-the-lowest-ballot",
    hint: "what-is-free",
  },
  async (tools) => {
    const { explore } = tools;
    for (const { votes, ballots, active, timeouts } of [
      { votes: ["prepared"], ballots: ["l0", "l0", "l0"], active: 2, timeouts: { l0: 2 } },
      { votes: ["prepared"], ballots: ["l0", "l1", "l0"], active: 2, timeouts: { l0: 1, l1: 2 } },
      { votes: twoPrepared, ballots: ["l0", "l0"], active: 3, timeouts: { l0: 1 } },
    ] as const) {
      const result = await explore(paxosCommit({ votes, f: 1, ballots, active }), {
        network: "forgetless",
        faults: { ...none, timeouts },
        always: consistent(votes),
        sometimes: outcomes(votes),
      });
      expect(result).toHold();
    }

    await checkMajorityPerBallot(tools);
  },
);

/**
 * Your leaders take over with three scripted acceptors, two of which accepted the same value, but in different ballots.
 * That value isn't chosen, so this catches a leader that adds up a majority across ballots.
 */
async function checkMajorityPerBallot({ explore }: RequirementTools): Promise<void> {
  for (const { twice, once } of [
    { twice: "aborted", once: "prepared" },
    { twice: "prepared", once: "aborted" },
  ] as const) {
    const result = await explore(takeover({ values: [twice, twice, once], ballots: [1, 3, 2] }), {
      network: "multiset",
      faults: none,
      always: [agreement, finality, oneAnnouncement, oneValueChosen(acceptorCount)],
      sometimes: [somebody(sometimes, "commit"), somebody(sometimes, "abort")],
      eventually: [everybodyDecides(eventually, ["l2"])],
    });
    expect(result).toHold();
  }
}

requirement(
  "resource managers and acceptors force their logs before they send",
  { id: "forces-first", points: 10, concept: "acceptors", mutant: "answers-before-it-forces", hint: "what-to-force" },
  async ({ explore }) => {
    for (const { votes, earlyTimeouts } of [
      { votes: ["prepared"], earlyTimeouts: 1 },
      { votes: ["prepared", "prepared"], earlyTimeouts: 0 },
      { votes: ["aborted"], earlyTimeouts: 0 },
    ] as const) {
      const names = namesOf(votes);
      const result = await explore(paxosCommit({ votes, f: 1, ballots: ["l0", "l1"], active: 2 }), {
        network: "forgetless",
        faults: { ...none, timeouts: { l1: earlyTimeouts } },
        always: [forcesBeforeItTells([...names, "a1", "a2", "a3"])],
        sometimes: [
          everybody(sometimes, votes[0] === "aborted" ? "abort" : "commit", names),
          ...(earlyTimeouts > 0 ? [everybody(sometimes, "abort", names)] : []),
        ],
      });
      expect(result).toHold();
    }
  },
);

requirement(
  "once crashed nodes are back and no more messages are lost, every resource manager decides",
  { id: "AC5", points: 5, concept: "safety vs liveness", mutant: "asks-once", hint: "who-repeats" },
  async ({ explore }) => {
    for (const { votes, ballots, faults } of [
      { votes: ["prepared"], ballots: ["l0", "l1", "l1"], faults: { crashes: 1, restarts: 1 } },
      { votes: ["prepared"], ballots: ["l0", "l1", "l1"], faults: { drops: 1 } },
      { votes: twoPrepared, ballots: ["l0", "l0", "l0"], faults: { drops: 1 } },
    ] as const) {
      const result = await explore(paxosCommit({ votes, f: 1, ballots, active: 2 }), {
        network: "multiset",
        faults: { ...none, ...faults },
        always: consistent(votes),
        sometimes: outcomes(votes),
        eventually: [everybodyDecides(eventually, namesOf(votes))],
      });
      expect(result).toHold();
    }

    await checkRepeatedLosses(explore);
  },
);

/** A retry can be lost too, any number of times. Catches a resource manager or a leader that retries only once. */
async function checkRepeatedLosses(explore: RequirementTools["explore"]): Promise<void> {
  const votes = ["prepared"] as const;
  for (const { ballots, crashes } of [
    { ballots: ["l0"], crashes: 0 },
    { ballots: twoLeaders, crashes: { l0: 1 } },
  ]) {
    const result = await explore(paxosCommit({ votes, f: 0, ballots, active: 1 }), {
      network: "multiset",
      faults: { ...none, crashes, drops: Infinity },
      always: consistent(votes, 1),
      sometimes: [everybody(sometimes, "commit", namesOf(votes))],
      eventually: [everybodyDecides(eventually, namesOf(votes))],
    });
    expect(result).toHold();
  }
}
