/** Catches code that gives up: the faults here last longer than any retry limit or timeout in your code. */
import type { RequirementTools } from "@workbook/grading";
import { calm, constant, uniform, type Witness } from "@workbook/simulator";
import { expect } from "vitest";
import { assignJobs, workers } from "#given/cluster.ts";
import { leaseMs } from "#given/messages.ts";
import { leasesEndOnTime } from "./lease-model.ts";
import { messageOf } from "./monitors.ts";
import { allFinish, doneMeansWritten } from "./properties.ts";
import { sampledSafety } from "./search.ts";
import { keepsRenewing } from "./worker-model.ts";

const always = [...sampledSafety, leasesEndOnTime];

/** Every job finishes in the end, however long a fault lasts. */
export async function checkLongFaults({ outlast }: RequirementTools): Promise<void> {
  const workload = { jobs: [1, 1], workMs: 2_000 };
  expect(
    await outlast(workers(workload), { always, eventually: [allFinish(assignJobs(workload))], refusals: ["busy"] }),
  ).toHold();
}

const newLease: Witness = {
  name: "a new lease for w1",
  matches: (event) => event.kind === "send" && event.to === "w1" && messageOf(event)?.type === "granted",
};

const oneRun = { seeds: 1, latency: uniform(1, 100), audits: false, shrinkingEvents: 5_000 };
const longPauses = { ...calm, outage: constant(1.5 * leaseMs), exact: true };

/**
 * Catches a worker that gives up after it has been fenced many times. A single fault, however long, costs it only one
 * lease, so here the workers pause again and again.
 */
export async function checkRepeatedFencing({ simulate }: RequirementTools): Promise<void> {
  // Whenever w1 pauses, a provided reader can take the lease and fence it. That's cheap to simulate, so it goes on
  // until w1 has had more leases than any count in your code. The reader never stops, so w1 needn't finish.
  const againstReader = await simulate(workers({ jobs: [1], workMs: 10_000, readsEveryMs: 10_000 }), {
    ...oneRun,
    faults: { ...longPauses, pause: { w1: 1 } },
    witness: { ...newLease, times: 8, exceedsCounts: true },
    faultsMs: 100_000_000,
    healingMs: 0,
    always: [...always, doneMeansWritten],
  });
  expect(againstReader).toHold();

  const workload = { jobs: [1, 1, 1, 1], workMs: 50_000, lastAtMs: 25_000 };
  const faultsMs = 80 * workload.workMs;
  const amongWorkers = await simulate(workers(workload), {
    ...oneRun,
    faults: { ...longPauses, pause: { w1: 0.5, w2: 0.5, w3: 0.5, w4: 0.5 } },
    witness: { ...newLease, times: 40 },
    faultsMs,
    // A backoff may have grown for as long as the faults lasted.
    healingMs: faultsMs,
    always,
    eventually: [allFinish(assignJobs(workload))],
  });
  expect(amongWorkers).toHold();
}

/** A worker keeps its lease through a very long job, in which every other renewal is lost. */
export async function checkScatteredLosses({ outlast }: RequirementTools): Promise<void> {
  const workload = { jobs: [1], workMs: 400_000 };
  const costsLease = "That may cost the lease.";
  const result = await outlast(workers(workload), {
    always: [...always, keepsRenewing(workload.workMs)],
    eventually: [allFinish(assignJobs(workload))],
    exempt: { bursts: costsLease, crashes: costsLease, pauses: costsLease },
  });
  expect(result).toHold();
}
