/**
 * The fuzzing scenarios: random runs with more participants than an exhaustive search can handle.
 *
 * `crash` is the probability of a crash per step. Each run uses a random fraction of it, so 100 means almost always.
 * `outage` is how long a node stays down, and `sparesStarts` rules out a crash during a node's first start.
 */
import { eventually, type NodeId } from "@workbook/harness";
import { allYes, drawVoters, everybody, everybodyUpDecidesButForTotalFailure, type Voters } from "@workbook/properties";
import { calm, constant, type Rng, type Swarm, uniform } from "@workbook/simulator";
import { halfway, termination, threePhaseCommit } from "#given/cluster.ts";
import { electionWithoutCoordinator, uncertainArePreCommitted } from "../test/election.ts";
import { commitProperties, everyRule, situations } from "../test/properties.ts";

/** The size of a large cluster. It stays below 32, because correct code may keep a set of nodes in a bit mask. */
const large = 24;

/** No faults, and no jumps of the clock. */
const steady = { ...calm, sleepMs: 0 };

/** Nodes crash, and restart within a second. */
export const crashRecovery = { ...steady, crash: 0.2, outage: uniform(1, 1_000), atMost: { crashes: 5 } };

/** Picks how long crashed nodes stay down: forever in a third of the clusters, and up to a second in the rest. */
const drawOutage = (rng: Rng) => rng.oneOf([crashRecovery.outage, crashRecovery.outage, constant(Infinity)]);

/** Names that are easy to confuse: p1, p10, p01, p2, p20, p02, … */
function confusableNames(count: number): NodeId[] {
  const names = new Set<NodeId>();
  for (let nth = 1; names.size < count; nth++) names.add(`p${nth}`).add(`p${nth}0`).add(`p0${nth}`);
  return [...names].slice(0, count);
}

/**
 * Generates up to `maxSize` participants, or `largeSize` in a large cluster. A correct election may rank them by name
 * or by position in the list, so we sort the names to make both rankings the same.
 */
function drawSortedVoters(rng: Rng, maxSize: number, largeSize: number): Voters {
  const { votes } = drawVoters(rng, maxSize, largeSize);
  const names = rng.happens(0.5) ? votes.map((_, index) => `p${index + 1}`) : confusableNames(votes.length);
  return { votes, names: names.sort() };
}

/** Your coordinator and your participants, with these faults. */
function setUp(voters: Voters, crashing: "none" | "coordinator" | "any", faults: Partial<Swarm>) {
  return { cluster: threePhaseCommit(voters), ...everyRule(voters, crashing), faults: { ...crashRecovery, ...faults } };
}

/**
 * Your participant p0 applies a termination rule among many scripted peers. A situation names the states of two peers:
 * the last peer gets the second state, and all others get the first.
 */
function amongScripted(rng: Rng) {
  const { names } = drawSortedVoters(rng, 10, large);
  // A large cluster always gets `situations[6]`, in which only the last peer is pre-committed, so that p0 has to send
  // the pre-commit to all the others.
  const { own, others: pair, outcome } = rng.isLargeCluster ? situations[6]! : rng.oneOf(situations);
  const others = names.map((_, index) => pair[index === names.length - 1 ? 1 : 0]!);
  const crash = Object.fromEntries(names.slice(1, -1).map((id) => [id, 0.3]));

  // If p0 makes the decision, it must broadcast it. We check that at the last peer, which never crashes. If a peer has
  // already decided, p0 only adopts that decision, and needn't send it to anyone.
  const adoptsDecision = others.includes("committed") || others.includes("aborted");
  const informedPeers = adoptsDecision ? [] : names.slice(-1);
  return {
    cluster: termination({ own, others, names: ["p0", ...names] }),
    faults: { ...steady, crash, outage: constant(Infinity) },
    always: [uncertainArePreCommitted],
    eventually: [everybody(eventually, outcome, ["p0", ...informedPeers])],
  };
}

/** Each scenario generates a cluster, its faults, and the properties to check. */
export const scenarios = {
  "no crashes": (rng: Rng) => setUp(drawSortedVoters(rng, 10, large), "none", { crash: 0 }),
  "your participant leads scripted ones, some of which crash": amongScripted,
  "every node crashes in its first round": (rng: Rng) => {
    const voters = drawSortedVoters(rng, 6, 12);
    const run = setUp(voters, "any", { crash: 100, sparesStarts: true, atMost: { crashes: voters.names.length + 1 } });
    // Once every node has crashed, all of them may keep asking forever. So we cut the run short, and require no
    // decision.
    return { ...run, healingMs: 2_000, eventually: [] };
  },
  "the coordinator pre-commits one participant and disappears, and participants crash": (rng: Rng) => {
    const { names } = drawSortedVoters(rng, 10, 12);
    const crash = Object.fromEntries(names.map((id) => [id, id === names[0] ? 0.02 : 0.3]));
    return {
      cluster: halfway({ participants: names.length, names }),
      faults: { ...steady, crash, outage: drawOutage(rng), sparesStarts: true },
      always: [...commitProperties(allYes(names.length)).always, electionWithoutCoordinator],
      eventually: [everybodyUpDecidesButForTotalFailure(eventually, names)],
    };
  },
  "the coordinator crashes": (rng: Rng) => {
    const voters = drawSortedVoters(rng, 10, 12);
    return setUp(voters, "coordinator", { crash: { coordinator: 2 / voters.names.length }, outage: drawOutage(rng) });
  },
  "any node crashes": (rng: Rng) =>
    setUp(drawSortedVoters(rng, 6, 12), "any", { crash: rng.oneOf([0.05, 0.2]), outage: drawOutage(rng) }),
};
