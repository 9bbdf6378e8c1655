/** Any participant ends the transaction at any time, with partitions, crashes and early timers. */
import { requirement } from "@workbook/grading";
import { always, eventually, type Monitor, none, sometimes } from "@workbook/harness";
import { agreement, drawVotes, everybody, everybodyDecides, finality, nobodyCommits } from "@workbook/properties";
import { calm, uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { analysis, quorumCommit, side } from "#given/cluster.ts";
import { classifyOf } from "../test/judge-classify.ts";
import { blockedOf, splitBrainOf } from "../test/judge-witnesses.ts";
import { quorumIsReady } from "../test/quorum-is-ready.ts";
import { sides } from "../test/sides.ts";

const outcomes = [everybody(sometimes, "commit"), everybody(sometimes, "abort")];

requirement(
  "the script that splits three-phase commit is a shortest one, for two and three participants",
  { id: "shortest-split", points: 5, concept: "split brain", mistake: "waits-for-an-ack", hint: "two-silences" },
  async ({ examine }) => {
    for (const participants of [2, 3])
      expect(await examine(analysis({}), splitBrainOf(participants, { shortest: true }))).toHold();
    for (const scriptOf of [splitBrainOf, blockedOf]) expect(await examine(analysis({}), scriptOf(10))).toHold();
  },
);

requirement(
  "the quorum rule is right for any quorums",
  { id: "any-quorums", points: 10, concept: "quorums", mistake: "half-is-a-quorum", hint: "count-the-votes" },
  async ({ examine }) => {
    for (const participants of [3, 4, 5])
      for (let commit = 1; commit <= participants; commit++)
        for (let abort = participants + 1 - commit; abort <= participants; abort++)
          expect(await examine(analysis({}), classifyOf(participants, { commit, abort }))).toHold();
  },
);

/** True if p1 has waited in vain: a timer has fired, or a sleep has ended. */
const patience: Monitor<boolean> = {
  name: "timer of p1",
  watches: ["timer", "wake"],
  initial: () => false,
  observe: (lost, { node }) => lost || node === "p1",
};

requirement(
  "a side decides if it has enough votes, and waits if not, even with a majority",
  { id: "sides", points: 10, concept: "quorums", mistake: "waits-for-everybody", hint: "count-the-votes" },
  async ({ explore }) => {
    for (const { outcome, ...asked } of sides) {
      const { yours = "p1" } = asked;
      const waits = always("a side without a quorum waits", ({ nodes }) => {
        return (
          nodes.some(({ id, decision }) => id === yours && decision) && "p1 decides, though its side has no quorum"
        );
      });
      const result = await explore(side(asked), {
        network: "multiset",
        faults: none,
        always: outcome === "wait" ? [waits, quorumIsReady(asked)] : [agreement],
        sometimes: [
          outcome === "wait"
            ? sometimes("the end of a wait of p1", patience, (lost) => lost)
            : everybody(sometimes, outcome, [yours]),
        ],
        eventually: outcome === "wait" ? [] : [everybodyDecides(eventually, [yours])],
      });
      expect(result).toHold();
    }
  },
);

requirement(
  "in a random sample of runs, up to seven participants all decide, and decide alike",
  { id: "sample", points: 5, concept: "network partition", mistake: "gives-up", hint: "ask-again" },
  async ({ explore, storm }) => {
    // In this search, the name of one participant is the beginning of the other's.
    const pair = quorumCommit({ votes: ["yes", "no"], commit: 1, abort: 2 });
    expect(await explore(pair, { network: "multiset", faults: none, always: [agreement, nobodyCommits] })).toHold();
    const result = await storm({
      clusters: 60,
      latency: uniform(0, 40),
      faults: { ...calm, crash: 0.05, partition: 0.2, drop: 0.05, duplicate: 0.05, outage: uniform(1, 500) },
      stormMs: 2_000,
      healingMs: 20_000,
      draw: (dice) => {
        const votes = drawVotes(dice, 7);
        const commit = 1 + dice.below(votes.length);
        const quorums = { commit, abort: votes.length + 1 - commit };
        return {
          cluster: quorumCommit({ votes, ...quorums }),
          always: [agreement, finality, quorumIsReady(quorums), ...(votes.includes("no") ? [nobodyCommits] : [])],
          sometimes: outcomes,
          eventually: [everybodyDecides(eventually)],
        };
      },
    });
    expect(result).toHold();
  },
);
