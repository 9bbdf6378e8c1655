/**
 * The scenarios that fuzzing tries. `drawVoters(rng, 7, 12)` generates the names and votes of up to 7 participants, or
 * of 12 if the fuzzer asks for a large cluster. With `"none"`, nobody votes No.
 */
import { eventually, type NodeId, sometimes } from "@workbook/harness";
import { drawVoters, everybody, type Voters } from "@workbook/properties";
import { calm, type Rng, type Swarm, uniform } from "@workbook/simulator";
import { quorumCommit, side } from "#given/cluster.ts";
import { asksAll, everyRule } from "../test/every-rule.ts";
import { quorumIsReady } from "../test/quorum-is-ready.ts";
import { drawSide } from "../test/sides.ts";

/** The size of a large cluster. It stays below 32, because correct code may keep a set of nodes in a bit mask. */
const large = 24;

/** Every fault of this exercise. */
export const frequent = { ...calm, crash: 0.05, partition: 0.2, drop: 0.05, duplicate: 0.05, outage: uniform(1, 500) };

const faultless = { latency: uniform(0, 0.01), faults: { ...calm, sleepMs: 0 } };

/** Quorums that intersect. One pair in five is larger than it has to be. */
function drawQuorums(rng: Rng, participants: number) {
  const commit = rng.oneOf([1, participants, 1 + rng.below(participants), 1 + rng.below(participants)]);
  const minAbort = participants + 1 - commit;
  const surplus = rng.happens(0.2) ? rng.below(commit) : 0;
  return { commit, abort: minAbort + surplus };
}

/** Your coordinator and your participants, with these faults. */
function withFaults(rng: Rng, voters: Voters, faults: Swarm) {
  const quorums = drawQuorums(rng, voters.names.length);
  const outcomes = [everybody(sometimes, "commit"), everybody(sometimes, "abort")];
  const cluster = quorumCommit({ ...voters, ...quorums });
  return { cluster, faults, ...everyRule(voters, quorums, false), sometimes: outcomes };
}

/** Many participants reach the later rounds only if faults are rare. */
function withRareFaults(rng: Rng, voters: Voters) {
  const rare = 0.3 / voters.names.length;
  return withFaults(rng, voters, { ...frequent, crash: rare, partition: rare, drop: 0, crashLoop: 0.6 });
}

/** Your participant among scripted ones, on one side of a partition. */
function onOneSide(rng: Rng, names: NodeId[], wanted: "commit" | "abort" | "wait") {
  const { outcome, ...partition } = drawSide(rng, names, wanted);
  return {
    cluster: side({ ...partition, names }),
    ...faultless,
    always: [quorumIsReady(partition), asksAll(names)],
    eventually: outcome === "wait" ? [] : [everybody(eventually, outcome, [partition.yours])],
  };
}

/** Each scenario generates a cluster, its faults, and the properties to check. */
export const scenarios = {
  "no faults": (rng: Rng) => {
    const voters = drawVoters(rng, 7, large);
    const quorums = drawQuorums(rng, voters.names.length);
    return { cluster: quorumCommit({ ...voters, ...quorums }), ...faultless, ...everyRule(voters, quorums, true) };
  },
  "rare crashes and partitions, and all vote Yes": (rng: Rng) => withRareFaults(rng, drawVoters(rng, 7, 12, "none")),
  "a side of a partition has just enough participants for a quorum": (rng: Rng) =>
    onOneSide(rng, drawVoters(rng, 7, large).names, rng.oneOf(["commit", "abort"] as const)),
  "frequent crashes, partitions, losses and duplicates": (rng: Rng) =>
    withFaults(rng, drawVoters(rng, 7, 12), frequent),
  "a side of a partition is one participant short of a quorum": (rng: Rng) => ({
    ...onOneSide(rng, drawVoters(rng, 7, large).names, "wait"),
    // Without a quorum your participant keeps asking forever, so cut the run short.
    healingMs: 4_000,
  }),
  "rare crashes and partitions, with any votes": (rng: Rng) => withRareFaults(rng, drawVoters(rng, 7, 12)),
};
