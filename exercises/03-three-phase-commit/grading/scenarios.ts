/**
 * The fuzzing scenarios: random runs with more participants than an exhaustive search can handle.
 *
 * `drawVoters(rng, 16, large, noes)` generates up to 16 participants in most clusters, and `large` in a few. `noes`
 * says how many of them vote No, and is random if it's left out. `crash` is the highest probability of a crash per
 * step.
 */
import { eventually } from "@workbook/harness";
import {
  commitNeedsEveryYes,
  drawVoters,
  everybodyUpDecides,
  fallsSilent,
  nobodyAborts,
  preCommitSettles,
  threeRounds,
  type Voters,
} from "@workbook/properties";
import { calm, constant, type Rng, type Swarm } from "@workbook/simulator";
import { threePhaseCommit } from "#given/cluster.ts";
import { onePreCommitEach, outcomes, withoutFailure } from "../test/properties.ts";
import { toldByTheCoordinator } from "../test/told-by-the-coordinator.ts";

/** The size of a large cluster. It stays below 32, because correct code may keep a set of nodes in a bit mask. */
const large = 24;

/** Nodes crash, and stay down. */
export const crashStop = { ...calm, crash: 0.5, slow: 0.3, outage: constant(Infinity), sleepMs: 0 };

/** A cluster with these faults, and the rules that hold whichever nodes crash. */
function withFaults({ votes, names }: Voters, faults: Partial<Swarm>) {
  const rounds = [commitNeedsEveryYes("coordinator", names), preCommitSettles, onePreCommitEach];
  return {
    cluster: threePhaseCommit({ votes, names }),
    faults: { ...crashStop, ...faults },
    always: [...outcomes(votes).always, ...rounds, fallsSilent()],
    eventually: [everybodyUpDecides(eventually), toldByTheCoordinator],
  };
}

/** Without a crash, messages alone lead to the decision, in three rounds. */
function withoutCrashes(voters: Voters) {
  const { votes, names } = voters;
  const run = withFaults(voters, { crash: 0 });
  const always = [...run.always, threeRounds("coordinator", names), ...withoutFailure(votes)];
  return { ...run, always: votes.includes("no") ? always : [...always, nobodyAborts] };
}

/** The coordinator stays up, and many participants crash after they have started. */
function withManyCrashes(voters: Voters) {
  return withFaults(voters, { crash: Object.fromEntries(voters.names.map((id) => [id, 1])), sparesStarts: true });
}

/** Each scenario generates a cluster, its faults, and the properties to check. */
export const scenarios = {
  "no crashes, and all vote Yes": (rng: Rng) => withoutCrashes(drawVoters(rng, 16, large, "none")),
  "many participants crash, and all vote Yes": (rng: Rng) => withManyCrashes(drawVoters(rng, 16, large, "none")),
  "one participant crashes, and perhaps the coordinator": (rng: Rng) => {
    const voters = drawVoters(rng, 16, large);
    return withFaults(voters, { crash: { [rng.oneOf(voters.names)]: 0.7, coordinator: 1 / voters.names.length } });
  },
  "no crashes, and some vote No": (rng: Rng) =>
    withoutCrashes(drawVoters(rng, 16, large, rng.oneOf(["one", "many"] as const))),
  "many participants crash, with any votes": (rng: Rng) => withManyCrashes(drawVoters(rng, 16, large)),
  "any node crashes": (rng: Rng) => withFaults(drawVoters(rng, 16, large), { crash: rng.oneOf([0.1, 0.5]) }),
};
