/**
 * The fuzzing scenarios: random runs with more participants than an exhaustive search can handle.
 *
 * `drawVoters(rng, 12, 18)` generates up to 12 participants in most clusters, and 18 in a few large ones. With `"none"`
 * as its last argument, none of them votes No.
 */
import { drawVoters, type Voters } from "@workbook/properties";
import type { Rng } from "@workbook/simulator";
import { coordinatorRecovery } from "#given/cluster.ts";
import { everyRule, faultless, goneForGood, rareFaults } from "../test/properties.ts";

/** Each scenario generates a cluster, its faults, and the properties to check. */
export const scenarios = {
  "no faults": (rng: Rng) => ({ ...transaction(drawVoters(rng, 24, 24), "none"), ...faultless }),
  "rare crashes and losses, and every vote is Yes": (rng: Rng) => withRareFaults(drawVoters(rng, 12, 18, "none")),
  "the coordinator and a few participants crash for good": (rng: Rng) => withLastingCrashes(rng, [0, 0, 0, 0.2]),
  "the coordinator and many participants crash for good": (rng: Rng) => withLastingCrashes(rng, [0, 0.2]),
  "frequent faults of every kind": (rng: Rng) => transaction(drawVoters(rng, 12, 18), "repaired"),
  "rare crashes and losses, with any votes": (rng: Rng) => withRareFaults(drawVoters(rng, 12, 18)),
};

/** A cluster and its properties. `failures` doesn't inject faults: it only selects the properties that can hold. */
function transaction(voters: Voters, failures: Parameters<typeof everyRule>[1]) {
  return { cluster: coordinatorRecovery(voters), ...everyRule(voters, failures) };
}

function withRareFaults(voters: Voters) {
  return { ...transaction(voters, "repaired"), ...rareFaults(voters.votes.length) };
}

/**
 * Nodes crash and never restart. Each participant's crash probability is picked at random from `risks`, so with
 * `[0, 0, 0, 0.2]` about a quarter of them can crash.
 */
function withLastingCrashes(rng: Rng, risks: readonly number[]) {
  const voters = drawVoters(rng, 12, 18);
  const crash = Object.fromEntries(voters.names.map((id) => [id, rng.oneOf(risks)]));
  return { ...transaction(voters, "lasting"), ...goneForGood({ ...crash, coordinator: 0.5 }) };
}
