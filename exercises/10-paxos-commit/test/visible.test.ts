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
  everyRequestAnswered,
  finality,
  forcesBeforeItTells,
  nobodyAborts,
  nobodyCommits,
  oneAnnouncement,
  oneValueChosen,
  somebody,
} from "@workbook/properties";
import { calm, constant, uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { oneAcceptor, paxosCommit, takeover } from "#given/cluster.ts";
import type { Value } from "#given/messages.ts";
import { acceptorsAreRight, ballotsAreRight } from "./ballots.ts";
import { beforeAnyTimer, fasterPaxosCommitCost, measure, paxosCommitCost, twoPhaseCommitCost } from "./costs.ts";
import { ballotsRise, decidesWhatItAnnounces } from "./leaders.ts";
import { consistent, namesOf, outcomes, twoLeaders, both as twoPrepared } from "./properties.ts";
import { asksInEveryBallot, keepsTimingOut, proposesOnly, startsOwnBallots } from "./takeovers.ts";

/** 2f+1, for the clusters with f = 1. */
const acceptorCount = 3;
const acceptors = ["a1", "a2", "a3"];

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
    const setups = [
      ...voteCombinations.map((votes) => ({ votes, active: 2 })),
      // All three acceptors get the vote, but a majority is enough.
      { votes: ["prepared"] as readonly Value[], active: 3, lost: ["a1"] },
    ];
    for (const { votes, ...acceptorSetup } of setups) {
      const unanimous = !votes.includes("aborted");
      const cluster = paxosCommit({ votes, f: 1, ballots: ["l0"], ...acceptorSetup });
      const result = await explore(cluster, {
        network: "multiset",
        faults: none,
        always: [
          agreement,
          finality,
          unanimous ? nobodyAborts : nobodyCommits,
          commitIsChosen(namesOf(votes), acceptorCount),
          forcesBeforeItTells([...namesOf(votes), ...acceptors]),
        ],
        sometimes: [everybody(sometimes, unanimous ? "commit" : "abort", namesOf(votes))],
        eventually: [everybodyDecides(eventually, namesOf(votes)), decidesWhatItAnnounces("l0")],
      });
      expect(result).toHold();

      // A stalled commit runs into the `todo` of a later step's timer. Without timers, the run shows where it stalls.
      if (result.todos.length > 0) {
        const timerless = { seeds: 1, latency: constant(1), faults: calm, ...beforeAnyTimer };
        const goals = [everybodyDecides(eventually, namesOf(votes))];
        expect(await simulate(cluster, { ...timerless, eventually: goals })).toHold();
      }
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

    await checkSecondTakeover(explore);
  },
);

/** A leader's second ballot needs its own promises, and gets its own proposal. No promises disagree in these runs. */
async function checkSecondTakeover(explore: RequirementTools["explore"]): Promise<void> {
  const votes = ["prepared"] as const;
  const ballots = ["l0", "l0", "l0"];

  const withLatePromises = await explore(paxosCommit({ votes, f: 1, ballots, lost: ["rm1", "a3"] }), {
    network: "forgetless",
    faults: { ...none, timeouts: { l0: 2 } },
    always: [ballotsAreRight(acceptorCount)],
  });
  expect(withLatePromises).toHold();

  const withLostReports = await explore(paxosCommit({ votes, f: 0, ballots }), {
    network: "multiset",
    faults: { ...none, drops: { "a1->l0": 2 } },
    always: consistent(votes, 1),
    eventually: [everybodyDecides(eventually, namesOf(votes))],
  });
  expect(withLostReports).toHold();
}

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
    await checkHighestBallotWins(tools);
  },
);

/** Two scripted acceptors have chosen a value, and the third still has the other one, from a lower ballot. */
async function checkHighestBallotWins({ explore }: RequirementTools): Promise<void> {
  for (const { chosen, values, ballots } of [
    { chosen: "prepared", values: ["prepared", "aborted", "prepared"], ballots: [11, 2, 11] },
    { chosen: "aborted", values: ["aborted", "prepared", "aborted"], ballots: [1, 0, 1] },
  ] as const) {
    const result = await explore(takeover({ values, ballots }), {
      network: "multiset",
      faults: none,
      always: [proposesOnly(chosen)],
    });
    expect(result).toHold();
  }
}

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
  "leaders start new ballots, acceptors keep their promises, and a crash erases neither",
  { id: "forces-first", points: 10, concept: "acceptors", mutant: "answers-before-it-forces", hint: "what-to-force" },
  async ({ explore }) => {
    await checkUnansweredLeader(explore);

    for (const { votes, earlyTimeouts } of [
      { votes: ["prepared"], earlyTimeouts: 1 },
      { votes: ["prepared", "prepared"], earlyTimeouts: 0 },
      { votes: ["aborted"], earlyTimeouts: 0 },
    ] as const) {
      const names = namesOf(votes);
      const result = await explore(paxosCommit({ votes, f: 1, ballots: ["l0", "l1"], active: 2 }), {
        network: "forgetless",
        faults: { ...none, timeouts: { l1: earlyTimeouts } },
        always: [forcesBeforeItTells([...names, ...acceptors])],
        sometimes: [
          everybody(sometimes, votes[0] === "aborted" ? "abort" : "commit", names),
          ...(earlyTimeouts > 0 ? [everybody(sometimes, "abort", names)] : []),
        ],
      });
      expect(result).toHold();
    }

    await checkOneAcceptor(explore);
  },
);

/** All acceptors are down, so l0 times out again and again. It may start ballots 2 and 4. */
async function checkUnansweredLeader(explore: RequirementTools["explore"]): Promise<void> {
  const ballots = ["l0", "l1", "l0", "l1", "l0"];
  const ownBallots = [2, 4];
  const cluster = paxosCommit({ votes: ["prepared"], f: 1, ballots, active: 2, lost: [...acceptors, "l1"] });

  const withoutCrash = await explore(cluster, {
    network: "multiset",
    faults: none,
    always: [startsOwnBallots(ballots)],
    // It times out once for each ballot, once with no ballot left, and then again.
    eventually: [asksInEveryBallot("l0", ownBallots, acceptors), keepsTimingOut("l0", ownBallots.length + 2)],
  });
  expect(withoutCrash).toHold();

  const withCrash = await explore(cluster, {
    network: "forgetless",
    faults: { ...none, crashes: { l0: 1 }, restarts: { l0: 1 }, timeouts: { l0: 3 } },
    always: [startsOwnBallots(ballots), ballotsRise],
  });
  expect(withCrash).toHold();
}

/** Your acceptor gets a vote, a proposal in ballot 2, and requests to promise ballots 1 and 3, in any order. */
async function checkOneAcceptor(explore: RequirementTools["explore"]): Promise<void> {
  const inAnyOrder = await explore(oneAcceptor({ senders: ["rm1", "l1", "l2", "l3"] }), {
    network: "forgetless",
    faults: { ...none, crashes: { a1: 1 }, restarts: { a1: 1 } },
    always: [acceptorsAreRight],
  });
  expect(inAnyOrder).toHold();

  // It repeats a promise, and it accepts in a ballot that it hasn't promised.
  for (const { sender, request, answer, duplicates } of [
    { sender: "l1", request: "phase1a", answer: "phase1b", duplicates: 1 },
    { sender: "l2", request: "phase2a", answer: "phase2b", duplicates: 0 },
  ] as const) {
    const result = await explore(oneAcceptor({ senders: [sender] }), {
      network: "multiset",
      faults: { ...none, duplicates },
      eventually: [everyRequestAnswered({ node: "a1", request, answer })],
    });
    expect(result).toHold();
  }
}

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
    await checkWhoIsRetried(explore);
    await checkRestartAfterAborted(explore);
  },
);

/** A resource manager that has voted `aborted` has to decide too, even if it crashes and misses the outcome. */
async function checkRestartAfterAborted(explore: RequirementTools["explore"]): Promise<void> {
  for (const { votes, crashes } of [
    { votes: ["aborted", "prepared"], crashes: { rm1: 1 } },
    { votes: ["prepared", "aborted"], crashes: { rm2: 1 } },
  ] as const) {
    const result = await explore(paxosCommit({ votes, f: 0, ballots: ["l0", "l0"], active: 1 }), {
      network: "multiset",
      faults: { ...none, crashes, restarts: crashes, drops: 1 },
      always: [...consistent(votes, 1), nobodyCommits],
      eventually: [everybodyDecides(eventually, namesOf(votes))],
    });
    expect(result).toHold();
  }
}

/** Every waiting node retries, and its retries go to the spare acceptor too. */
async function checkWhoIsRetried(explore: RequirementTools["explore"]): Promise<void> {
  for (const { faults, ...setup } of [
    // No leader can take over, so only the resource manager can get its vote to a3.
    { votes: ["prepared"], f: 1, ballots: ["l0"], lost: ["a1"], faults: {} },
    // An acceptor may promise l1's last ballot and then crash.
    { votes: ["prepared"], f: 1, ballots: twoLeaders, lost: ["l0"], faults: { crashes: { a2: 1 } } },
    // rm2 may miss both `prepare` and the outcome.
    { votes: twoPrepared, f: 0, ballots: ["l0", "l0"], faults: { drops: { "l0->rm2": 2 } } },
  ] as const) {
    const { votes, f } = setup;
    const result = await explore(paxosCommit({ ...setup, active: f + 1 }), {
      network: "multiset",
      faults: { ...none, ...faults },
      always: consistent(votes, 2 * f + 1),
      eventually: [everybodyDecides(eventually, namesOf(votes))],
    });
    expect(result).toHold();
  }
}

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
