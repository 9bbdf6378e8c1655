/** Randomized simulations of the short workloads, which combine more faults than a search can. */
import type { RequirementTools } from "@workbook/grading";
import type { Always } from "@workbook/harness";
import { calm, constant, logNormal, type Rng, type Swarm, uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { type Workload, workload } from "#given/cluster.ts";
import { resolvesDoubts } from "./announcements.ts";
import { grantsFreeKeys } from "./free-keys.ts";
import { allFinish, safety } from "./properties.ts";
import { confirmedReads, replicatedDecision, replicatedYes } from "./replication.ts";
import { createHandovers, faultsMs, generateForParticipant, generateForStore } from "./workloads.ts";

/** The long tail makes appends time out, and lets whole transactions overtake a message. */
const network = { latency: logNormal(15, 800), faultsMs };

const lossy: Swarm = { ...calm, drop: 0.15, duplicate: 0.3, outage: constant(Infinity) };

/** Turns off long-delayed duplicates and clock jumps, so that nothing arrives in the middle of a workload's audit. */
const noExtremes = { delayedDuplicate: 0, sleepMs: 0 };

/** A workload on a lossy network, with these faults and invariants in addition to the usual ones. */
function createTrial(params: Workload, faults: Partial<Swarm>, invariants: readonly Always[]) {
  // With a scripted coordinator, the readers needn't finish. Your participant doesn't ask for a lost decision until
  // step 9, so a key may stay locked once the coordinator's script has ended.
  const isScripted = "coordinator" in params.scripts;
  const goals = isScripted ? [allFinish(["coordinator"])] : [resolvesDoubts, allFinish(Object.keys(params.scripts))];
  return {
    ...network,
    cluster: workload(params),
    faults: { ...lossy, ...noExtremes, ...faults },
    always: [...safety, replicatedYes, replicatedDecision, grantsFreeKeys, ...invariants],
    eventually: goals,
  };
}

/** Your participant with one leader, whose requests to the log often time out. */
export async function fuzzTimeouts({ fuzz }: RequirementTools): Promise<void> {
  const hasElections = false;
  const scenarios = {
    "a slow log": (rng: Rng) => createTrial(generateForParticipant(rng, hasElections), {}, []),
    "a log that is hard to reach": (rng: Rng) =>
      createTrial(generateForParticipant(rng, hasElections), { drop: { "A1->logA": 1, "logA->A1": 0.5 } }, []),
  };
  expect(await fuzz({ clusters: 4, ...network, faults: lossy, scenarios })).toHold();
}

/** Your participant, whose appends get lost while a key changes hands. A search of that has too many states. */
export async function simulateHandovers({ simulate }: RequirementTools): Promise<void> {
  const { cluster, ...options } = createTrial(createHandovers(), { drop: { "A1->logA": 0.8 }, duplicate: 0 }, []);
  const runs = { seeds: 60, latency: uniform(1, 10), waitsForGoals: true, shrinkingEvents: 20_000 };
  expect(await simulate(cluster, { ...options, ...runs })).toHold();
}

/** Your participant, with elections at any moment. */
export async function fuzzParticipant({ fuzz }: RequirementTools): Promise<void> {
  const hasElections = true;
  const scenarios = {
    "reads, late records and elections": (rng: Rng) =>
      createTrial(generateForParticipant(rng, hasElections), {}, [confirmedReads]),
  };
  expect(await fuzz({ clusters: 28, ...network, faults: lossy, scenarios })).toHold();
}

/** Your coordinator and your participants, with elections at any moment. Any replica that has a successor may crash. */
export async function fuzzStore({ fuzz }: RequirementTools): Promise<void> {
  const generate = (rng: Rng, faults: Partial<Swarm>) => {
    const params = generateForStore(rng);
    const crashable = Object.entries(params.elections).flatMap(([group, times]) =>
      times.map((_, index) => `${group}${index + 1}`),
    );
    const crash = Object.fromEntries(crashable.map((id) => [id, 0.05]));
    return createTrial(params, { crash, ...faults }, [confirmedReads]);
  };
  const scenarios = {
    "leaders die": (rng: Rng) => generate(rng, {}),
    "deposed leaders keep running": (rng: Rng) => generate(rng, { crash: 0 }),
    "logs are hard to reach": (rng: Rng) =>
      generate(rng, { crash: 0, drop: { "C1->logC": 1, "logC->C2": 1, "A2->logA": 1 } }),
  };
  expect(await fuzz({ clusters: 12, ...network, faults: lossy, scenarios })).toHold();
}
