/** Many workers and jobs under random faults. */

import { requirement } from "@workbook/grading";
import { calm, exponential, logNormal, type Rng, type Swarm } from "@workbook/simulator";
import { expect } from "vitest";
import { assignJobs, workers } from "#given/cluster.ts";
import { leasesEndOnTime } from "../test/lease-model.ts";
import { checkLongFaults, checkRepeatedFencing } from "../test/outlast.ts";
import { allFinish } from "../test/properties.ts";
import { outage, sampledSafety } from "../test/search.ts";

const faultsMs = 20_000;
const healingMs = 200_000;

/**
 * Delayed duplicates arrive in the middle of the healing phase. One more worker starts after that, and must find every
 * entry.
 */
const lastAtMs = faultsMs + 0.6 * healingMs;

type Size = { readonly workerCount: number; readonly jobsPerWorker: number; readonly workMs: number };

function createScenario({ workerCount, jobsPerWorker, workMs }: Size, faults: Partial<Swarm>) {
  // Each job reads and writes the whole list, and each waiting worker polls, so larger clusters would take too long.
  const jobs = Array.from({ length: Math.min(workerCount, 12) }, () => Math.min(jobsPerWorker, 40));
  const workload = { jobs: [...jobs, 1], workMs, lastAtMs };
  return {
    cluster: workers(workload),
    faults: { ...calm, outage, ...faults },
    always: [...sampledSafety, leasesEndOnTime],
    eventually: [allFinish(assignJobs(workload))],
  };
}

const lossy = { drop: 0.1, duplicate: 0.2, partition: 0.005 };

const scenarios = {
  "many workers pause and crash": (rng: Rng) =>
    createScenario(
      { workerCount: 1 + rng.size(4, 8), jobsPerWorker: 1, workMs: 500 },
      { ...lossy, pause: 0.1, crash: { w1: 0.1, w2: 0.1 } },
    ),
  "requests of earlier jobs arrive late": (rng: Rng) =>
    createScenario({ workerCount: 2, jobsPerWorker: 1 + rng.size(4, 12), workMs: 0 }, { drop: 0.2, duplicate: 0.6 }),
  "the servers restart many times": (rng: Rng) =>
    createScenario(
      { workerCount: 3, jobsPerWorker: rng.size(3, 6), workMs: 500 },
      { ...lossy, crash: { leases: 0.1, storage: 0.3 }, outage: exponential(200) },
    ),
  "long jobs meet every fault": (rng: Rng) =>
    createScenario(
      { workerCount: 2, jobsPerWorker: rng.size(2), workMs: 4_000 },
      { ...lossy, pause: 0.05, crash: 0.03 },
    ),
};

requirement(
  "every job finishes and no entry is lost, under random faults",
  {
    id: "everything",
    points: 8,
    concept: "fencing token",
    mutant: "reuses-a-token-for-the-same-worker",
    hint: "fence",
  },
  async (tools) => {
    await checkLongFaults(tools);
    expect(await tools.fuzz({ clusters: 8, latency: logNormal(10, 200), faultsMs, healingMs, scenarios })).toHold();
    await checkRepeatedFencing(tools);
  },
);
