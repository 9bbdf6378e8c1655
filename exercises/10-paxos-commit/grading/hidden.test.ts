/**
 * The hidden requirements: crashes of every node, permanent failures, and fuzzing with all faults.
 *
 * In `paxosCommit`, every role runs the learner's code: resource managers (rm1, …) vote, 2F+1 acceptors (a1, …) store
 * the votes in one Paxos instance per resource manager, and leaders (l0, …) announce the outcome. A leader that times
 * out takes over with its next ballot. Two leaders "duel" when both are running ballots.
 *
 * `explore` checks every schedule within a fault budget: `always` must hold in every state, `sometimes` in at least one
 * run, and `eventually` by the end of every run. `timeouts` counts early timeouts: timers that fire while a message is
 * still in flight. `consistent` lists the invariants: all decisions agree and are final, a commit needs `prepared`
 * chosen in every instance, and each ballot follows the rules of Paxos.
 */

import { requirement } from "@workbook/grading";
import { always, eventually, type Faults, none, sometimes } from "@workbook/harness";
import { everybody, everybodyDecides } from "@workbook/properties";
import { logNormal } from "@workbook/simulator";
import { expect } from "vitest";
import { gone, paxosCommit, takeover } from "#given/cluster.ts";
import type { Value } from "#given/messages.ts";
import { checkLongFaults } from "../test/outlast.ts";
import { consistent, namesOf, outcomes, twoLeaders, both as twoPrepared } from "../test/properties.ts";
import { faults, scenarios } from "./scenarios.ts";

/** By default, one resource manager votes `prepared`, F is 1, and F+1 acceptors are active. */
interface Search {
  readonly votes?: readonly Value[];
  /** F: how many acceptors may fail. */
  readonly f?: number;
  /** How many acceptors get the votes while nothing fails. The others are spares. */
  readonly active?: number;
  /** The leader of each ballot, from ballot 0. There are no further ballots, so a leader can run out of them. */
  readonly ballots: readonly string[];
  readonly faults: Partial<Faults>;
}

const onePrepared: readonly Value[] = ["prepared"];

/** This node crashes and restarts while l1 takes over from l0, which is still running. */
function crashInDuel(id: string, { timeouts = 1 } = {}): Search {
  return { ballots: twoLeaders, faults: { crashes: { [id]: 1 }, restarts: { [id]: 1 }, timeouts: { l1: timeouts } } };
}

/**
 * Leaders compete while a node restarts, which catches state that wasn't logged, such as an acceptor's promise. With a
 * second timeout, l1 retries its proposal, so that it also reaches an acceptor that has promised nothing.
 */
const duels: Record<string, Search> = {
  "the resource manager crashes": crashInDuel("rm1"),
  "an active acceptor crashes": crashInDuel("a2"),
  "the spare acceptor crashes": crashInDuel("a3"),
  "the old leader crashes": crashInDuel("l0"),
  // A second resource manager multiplies the states, so only a1 crashes in this duel. Fuzzing crashes the others.
  "an acceptor crashes with one of two votes in its memory": { ...crashInDuel("a1"), votes: twoPrepared },
  "any node crashes while both resource managers time out": {
    votes: twoPrepared,
    ballots: ["l0"],
    faults: { crashes: 1, restarts: 1, timeouts: { rm1: 1, rm2: 1 } },
  },
  "the new leader crashes, and times out twice": crashInDuel("l1", { timeouts: 2 }),
  "an acceptor crashes, and the new leader times out twice": crashInDuel("a1", { timeouts: 2 }),
  // Catches a late reply from ballot 1 that's counted for ballot 10. The leader `gone` never starts ballots 2 to 9.
  "one leader has ballots 1 and 10, which look alike as text": {
    ballots: ["l0", "l0", ...Array<string>(8).fill(gone), "l0"],
    faults: { timeouts: { l0: 2 } },
  },
};

function withoutLeaderAnd(acceptor: string): Search {
  return { votes: twoPrepared, ballots: twoLeaders, faults: { crashes: { [acceptor]: 1, l0: 1 } } };
}

/**
 * Messages are lost, and a crashed node stays down unless `restarts` says otherwise. The `deciders`, by default all
 * resource managers, must still decide. This catches code that doesn't retry, or that waits for every acceptor.
 */
const losses: Record<string, Search & { readonly deciders?: readonly string[] }> = {
  "l0 and a1 are down": withoutLeaderAnd("a1"),
  "l0 and a1 are down, and all acceptors get the votes": { ...withoutLeaderAnd("a1"), active: 3 },
  "l0 and a3 are down": withoutLeaderAnd("a3"),
  "l0 and a3 are down, and all acceptors get the votes": { ...withoutLeaderAnd("a3"), active: 3 },
  "l0 is down, and l1's decision is lost": {
    votes: twoPrepared,
    ballots: ["l0", "l1", "l0"],
    faults: { crashes: { l0: 1 }, drops: { "l1->rm2": 1 } },
  },
  "l1 is down, and l0's decision is lost": {
    votes: twoPrepared,
    ballots: ["l0", "l1", "l0"],
    faults: { crashes: { l1: 1 }, drops: { "l0->rm2": 1 } },
  },
  "any number of losses, with no ballot left": { f: 0, ballots: ["l0"], faults: { drops: Infinity } },
  "a restart, with no ballot left": { f: 0, ballots: ["l0"], faults: { crashes: 1, restarts: 1 } },
  "any number of losses during a takeover": {
    f: 0,
    ballots: twoLeaders,
    faults: { crashes: { l0: 1 }, drops: Infinity },
  },
  "l1 fails in its ballot, so a third leader takes over": {
    f: 0,
    ballots: ["l0", "l1", "l2"],
    faults: { crashes: { l1: 1 }, timeouts: { l1: 1 } },
  },
  "l1 overtakes l0 and fails, so l0 starts another ballot": {
    f: 0,
    ballots: ["l0", "l0", "l1", "l0"],
    faults: { crashes: { l1: 1 }, timeouts: { l0: 1, l1: 1 } },
  },
  "a restarted resource manager needs the spare acceptor": {
    ballots: ["l0"],
    faults: { crashes: { a1: 1, rm1: 1 }, restarts: { rm1: 1 } },
  },
  "a3 has promised nothing, and still has to accept": {
    ballots: ["l0", "l0"],
    faults: { crashes: { a2: 1 }, drops: { "l0->a3": 1 }, timeouts: { l0: 1 } },
  },
  "rm1 is down, and a message is lost": {
    votes: twoPrepared,
    f: 0,
    ballots: ["l0", "l0"],
    faults: { crashes: { rm1: 1 }, drops: 1 },
    deciders: ["rm2"],
  },
  "rm1 is down, and rm2 restarts": {
    votes: twoPrepared,
    f: 0,
    ballots: ["l0", "l0"],
    faults: { crashes: { rm1: 1, rm2: 1 }, restarts: { rm2: 1 } },
    deciders: ["rm2"],
  },
};

requirement(
  "while two leaders duel, no crash of a single node leads to two outcomes",
  {
    id: "one-crash",
    points: 15,
    concept: "failure recovery",
    mutant: "forgets-its-promise",
    hint: "what-to-force",
  },
  async ({ explore }) => {
    for (const { votes = onePrepared, ballots, faults } of Object.values(duels)) {
      const result = await explore(paxosCommit({ votes, f: 1, ballots, active: 2 }), {
        network: "forgetless", // Delivers each message any number of times, or never.
        faults: { ...none, ...faults },
        always: consistent(votes),
        sometimes: outcomes(votes, ballots),
        // A correct solution has many more states if its acceptors report to every leader, not just the ballot's.
        bound: { states: 4_000_000 },
      });
      expect(result).toHold();
    }
  },
);

requirement(
  "every resource manager decides, even when F acceptors and a leader are down",
  {
    id: "non-blocking",
    points: 10,
    concept: "no single point of failure",
    mutant: "waits-for-every-acceptor",
    hint: "a-new-leader",
  },
  async (tools) => {
    const { explore } = tools;
    for (const search of Object.values(losses)) {
      const { votes = onePrepared, f = 1, active = f + 1, ballots, faults, deciders = namesOf(votes) } = search;
      const acceptorCount = 2 * f + 1;
      // A "multiset" network delivers each message once, in any order, unless it's one of the `drops`.
      const result = await explore(paxosCommit({ votes, f, ballots, active }), {
        network: "multiset",
        faults: { ...none, ...faults },
        always: consistent(votes, acceptorCount),
        sometimes: [everybody(sometimes, "commit", namesOf(votes))],
        eventually: [everybodyDecides(eventually, deciders)],
      });
      expect(result).toHold();
    }

    // Catches a node that gives up: losses and outages last longer than any retry count or duration in the code.
    await checkLongFaults(tools);
  },
);

requirement(
  "in a random sample of larger runs with all faults, no two nodes decide differently, and an uninterrupted leader finishes",
  {
    id: "storm",
    points: 10,
    concept: "consensus-based commit",
    mutant: "leads-a-ballot-again",
    hint: "what-to-force",
  },
  async ({ fuzz, explore }) => {
    // Random clusters run with crashes, losses, duplicates and partitions, and then for `healingMs` without faults.
    // The scenarios in which a leader has to finish set a longer time.
    const medianMs = 40;
    const p99Ms = 4_000;
    const latency = logNormal(medianMs, p99Ms);
    expect(await fuzz({ clusters: 45, latency, faults, healingMs: 1_000, scenarios })).toHold();

    // The learner's leaders l1 and l2 take over with three stub acceptors. One accepted `aborted` in ballot 9, and two
    // accepted `prepared` in ballot 10, so `prepared` is chosen. A leader that compares ballots as strings takes "9"
    // for the highest, and aborts.
    const cluster = takeover({ values: ["aborted", "prepared", "prepared"], ballots: [9, 10, 10] });
    const chosenValueStands = always("a chosen value stands", ({ nodes }) => {
      const hasAborted = nodes.some(({ decision }) => decision === "abort");
      const sentence = "a leader aborts, but ballot 10 has chosen prepared";
      return hasAborted && { code: "chosen-value-ignored", sentence, subjects: [] };
    });
    const result = await explore(cluster, {
      network: "multiset",
      faults: none,
      always: [chosenValueStands],
      sometimes: [everybody(sometimes, "commit", ["l2"])],
    });
    expect(result).toHold();
  },
);
