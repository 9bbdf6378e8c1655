/**
 * The fuzzing scenarios: random runs with more participants than an exhaustive search can handle.
 *
 * `drawVoters(rng, max, large, noes)` generates the participants: up to `max` in most clusters, and `large` in a few.
 * `noes` says how many of them vote No, and is random if it's left out.
 */
import { drawVoters, nobodyAborts, type Voters } from "@workbook/properties";
import { calm, type Rng, uniform } from "@workbook/simulator";
import { twoPhaseCommit } from "#given/cluster.ts";
import { everyRule, hasEveryAck } from "../test/properties.ts";

/** The size of a large cluster. It stays below 32, because correct code may keep a set of nodes in a bit mask. */
const large = 24;

/** The highest probability of each fault. Each run uses a random fraction of it. */
export const unreliable = { ...calm, drop: 0.3, duplicate: 0.3, partition: 0.01, slow: 0.3 };

/** Messages are faster than any timer. Otherwise one of the many votes would be late, and every run would abort. */
const fast = uniform(0, 0.01);

const faultless = { latency: fast, faults: { ...calm, sleepMs: 0 } };

/**
 * A cluster that must satisfy every property on an unreliable network. `stubborn` replaces the learner's participants
 * with provided ones, which keep retransmitting a Yes, and stay silent instead of voting No.
 */
function setUp({ votes, names }: Voters, { stubborn = false } = {}) {
  const { always, eventually } = everyRule(votes, names);
  // Correct code may answer every duplicate, so frequent duplicates would multiply from one participant to the next.
  const faults = { ...unreliable, duplicate: Math.min(unreliable.duplicate, 2 / votes.length) };
  const cluster = twoPhaseCommit({ votes, names, stubborn });
  return { cluster, faults, always, eventually: [...eventually, hasEveryAck] };
}

/** Each scenario generates a cluster, its faults, and the properties to check. */
export const scenarios = {
  "no faults, and all vote Yes": (rng: Rng) => {
    const run = setUp(drawVoters(rng, large, large, "none"));
    return { ...run, ...faultless, always: [...run.always, nobodyAborts] };
  },
  "a few messages are lost or duplicated": (rng: Rng) => {
    const voters = drawVoters(rng, 12, large);
    const run = setUp(voters);
    return { ...run, latency: fast, faults: { ...run.faults, partition: 0, drop: 1 / voters.names.length } };
  },
  "one participant is cut off": (rng: Rng) => {
    const voters = drawVoters(rng, 12, large);
    const run = setUp(voters);
    // A run multiplies this "probability" by a random fraction. With 100, the result is almost always above 1, so the
    // link loses every message.
    const drop = { [`${rng.oneOf(voters.names)}->coordinator`]: 100 };
    return { ...run, latency: fast, faults: { ...run.faults, partition: 0, drop } };
  },
  "no faults, and one participant votes No": (rng: Rng) => ({
    ...setUp(drawVoters(rng, large, large, "one")),
    ...faultless,
  }),
  "messages are lost, duplicated and delayed, and the network is partitioned": (rng: Rng) =>
    setUp(drawVoters(rng, 12, large)),
  "one participant never votes, and the others retransmit their Yes": (rng: Rng) => ({
    ...setUp(drawVoters(rng, 4, 12, "one"), { stubborn: true }),
    ...faultless,
  }),
};
