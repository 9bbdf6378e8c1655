/** The scripts and the quorum rule with more participants, and the protocol under partitions, crashes and losses. */
import { requirement } from "@workbook/grading";
import { type Always, always, type Decision, eventually, type NodeId, none } from "@workbook/harness";
import { agreement, everybody } from "@workbook/properties";
import { uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { analysis, quorumCommit, side } from "#given/cluster.ts";
import { crashLoop, waitsBeforeItAborts } from "../test/every-rule.ts";
import { classifyOf } from "../test/judge-classify.ts";
import { blockedOf, splitBrainOf } from "../test/judge-witnesses.ts";
import { quorumIsReady } from "../test/quorum-is-ready.ts";
import { besideAReadyOne, sides } from "../test/sides.ts";
import { frequent, scenarios } from "./scenarios.ts";

function neverDecides(participant: NodeId): Always {
  return always("a side without a quorum waits", ({ nodes }) => {
    const hasDecided = nodes.some(({ id, decision }) => id === participant && decision !== undefined);
    const sentence = `${participant} decides without a quorum`;
    return hasDecided && { code: "decided-without-quorum", sentence, subjects: [participant] };
  });
}

requirement(
  "the script that splits three-phase commit is as short as possible, for two and three participants",
  { id: "shortest-split", points: 5, concept: "split brain", mutant: "waits-for-an-ack", hint: "two-silences" },
  async ({ examine }) => {
    for (const participants of [2, 3])
      expect(await examine(analysis({}), splitBrainOf(participants, { shortest: true }))).toHold();

    for (const scriptOf of [splitBrainOf, blockedOf]) expect(await examine(analysis({}), scriptOf(10))).toHold();
  },
);

requirement(
  "the quorum rule is correct for any quorums",
  { id: "any-quorums", points: 10, concept: "quorums", mutant: "half-is-a-quorum", hint: "count-the-votes" },
  async ({ examine }) => {
    // Every pair of quorums that intersect: Vc + Va > N.
    for (const participants of [3, 4, 5])
      for (let commit = 1; commit <= participants; commit++)
        for (let abort = participants + 1 - commit; abort <= participants; abort++)
          expect(await examine(analysis({}), classifyOf(participants, { commit, abort }))).toHold();

    const largeSize = 70;
    for (const commit of [12, 36]) {
      const abort = largeSize + 1 - commit;
      expect(await examine(analysis({}), classifyOf(largeSize, { commit, abort }))).toHold();
    }
  },
);

requirement(
  "a side decides if it has enough votes, and waits if not, even with a majority",
  { id: "sides", points: 10, concept: "quorums", mutant: "waits-for-everybody", hint: "count-the-votes" },
  async ({ explore }) => {
    for (const { outcome, ...partition } of sides) {
      const { yours = "p1" } = partition;
      const waits = { always: [neverDecides(yours), quorumIsReady(partition)] };
      const decides = (decision: Decision) => ({
        always: [agreement],
        eventually: [everybody(eventually, decision, [yours])],
      });

      const properties = outcome === "wait" ? waits : decides(outcome);
      expect(await explore(side(partition), { network: "multiset", faults: none, ...properties })).toHold();
    }
  },
);

requirement(
  "under fuzzing, all nodes of a large cluster reach the same decision",
  { id: "sample", points: 5, concept: "network partition", mutant: "gives-up", hint: "ask-again" },
  async ({ explore, fuzz }) => {
    // A node that crashes repeatedly reads what it wrote while it recovered.
    const single = { votes: ["yes" as const], commit: 1, abort: 1 };
    const safety = [agreement, quorumIsReady(single), waitsBeforeItAborts];
    for (const cluster of [quorumCommit(single), side(besideAReadyOne)])
      expect(await explore(cluster, { network: "forgetless", faults: crashLoop, always: safety })).toHold();

    const times = { latency: uniform(0, 40), faultsMs: 2_000, healingMs: 20_000 };
    const result = await fuzz({ clusters: 30, ...times, faults: frequent, scenarios });
    expect(result).toHold();
  },
);
