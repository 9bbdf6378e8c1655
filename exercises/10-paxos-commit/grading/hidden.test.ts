/** The hidden requirements: crashes of every node, permanent failures, and fuzzing with all faults. */

import { requirement } from "@workbook/grading";
import { always, eventually, type Faults, none, sometimes } from "@workbook/harness";
import { everybody, everybodyDecides } from "@workbook/properties";
import { logNormal } from "@workbook/simulator";
import { expect } from "vitest";
import { gone, paxosCommit, takeover } from "#given/cluster.ts";
import type { Value } from "#given/messages.ts";
import { checkLongFaults } from "../test/outlast.ts";
import { both, consistent, namesOf, outcomes, twoLeaders } from "../test/properties.ts";
import { faults, scenarios } from "./scenarios.ts";

/** By default, one resource manager votes `prepared`, F is 1, and F+1 acceptors are active. */
interface Search {
  readonly votes?: readonly Value[];
  readonly f?: number;
  readonly active?: number;
  /** The leader of each ballot. */
  readonly ballots: readonly string[];
  readonly faults: Partial<Faults>;
}

const onePrepared: readonly Value[] = ["prepared"];

/** This node crashes and restarts while l1 takes over from l0, which is still running. */
function crashInDuel(id: string, { timeouts = 1 } = {}): Search {
  return { ballots: twoLeaders, faults: { crashes: { [id]: 1 }, restarts: { [id]: 1 }, timeouts: { l1: timeouts } } };
}

/**
 * Two leaders compete, and must still agree. At a second timeout, l1 also proposes to an acceptor that hasn't
 * promised.
 */
const duels: Record<string, Search> = {
  "the resource manager crashes": crashInDuel("rm1"),
  "an active acceptor crashes": crashInDuel("a2"),
  "the spare acceptor crashes": crashInDuel("a3"),
  "the old leader crashes": crashInDuel("l0"),
  // A second instance multiplies the states, so the other crashes in such a duel are left to fuzzing.
  "an acceptor crashes with one of two votes in its memory": { ...crashInDuel("a1"), votes: both },
  "any node crashes while both resource managers time out": {
    votes: both,
    ballots: ["l0"],
    faults: { crashes: 1, restarts: 1, timeouts: { rm1: 1, rm2: 1 } },
  },
  "the new leader crashes, and times out twice": crashInDuel("l1", { timeouts: 2 }),
  "an acceptor crashes, and the new leader times out twice": crashInDuel("a1", { timeouts: 2 }),
  "one leader has ballots 1 and 10, which look alike as text": {
    ballots: ["l0", "l0", ...Array<string>(8).fill(gone), "l0"],
    faults: { timeouts: { l0: 2 } },
  },
};

function withoutLeaderAnd(acceptor: string): Search {
  return { votes: both, ballots: twoLeaders, faults: { crashes: { [acceptor]: 1, l0: 1 } } };
}

/** Nodes that stay down, and messages that are lost. The `deciders`, by default all resource managers, still decide. */
const losses: Record<string, Search & { readonly deciders?: readonly string[] }> = {
  "l0 and a1 are down": withoutLeaderAnd("a1"),
  "l0 and a1 are down, and all acceptors get the votes": { ...withoutLeaderAnd("a1"), active: 3 },
  "l0 and a3 are down": withoutLeaderAnd("a3"),
  "l0 and a3 are down, and all acceptors get the votes": { ...withoutLeaderAnd("a3"), active: 3 },
  "l0 is down, and l1's decision is lost": {
    votes: both,
    ballots: ["l0", "l1", "l0"],
    faults: { crashes: { l0: 1 }, drops: { "l1->rm2": 1 } },
  },
  "l1 is down, and l0's decision is lost": {
    votes: both,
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
    votes: both,
    f: 0,
    ballots: ["l0", "l0"],
    faults: { crashes: { rm1: 1 }, drops: 1 },
    deciders: ["rm2"],
  },
  "rm1 is down, and rm2 restarts": {
    votes: both,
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
        network: "forgetless",
        faults: { ...none, ...faults },
        always: consistent(votes),
        sometimes: outcomes(votes, ballots),
        // Leaves room for acceptors that report to every leader, not just the ballot's.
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
      const result = await explore(paxosCommit({ votes, f, ballots, active }), {
        network: "multiset",
        faults: { ...none, ...faults },
        always: consistent(votes, 2 * f + 1),
        sometimes: [everybody(sometimes, "commit", namesOf(votes))],
        eventually: [everybodyDecides(eventually, deciders)],
      });
      expect(result).toHold();
    }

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
    expect(await fuzz({ clusters: 45, latency: logNormal(40, 4000), faults, healingMs: 1_000, scenarios })).toHold();

    // Ballot 10 has chosen `prepared`. As text, it comes before ballot 9.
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
