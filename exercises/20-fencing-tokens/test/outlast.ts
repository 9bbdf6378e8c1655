/** Losses and outages that outlast every limit in your code. */
import type { RequirementTools } from "@workbook/grading";
import { calm, constant, uniform, type Witness } from "@workbook/simulator";
import { expect } from "vitest";
import { assignJobs, workers } from "#given/cluster.ts";
import { leaseMs } from "#given/messages.ts";
import { leasesEndOnTime } from "./lease-model.ts";
import { reportOf } from "./monitors.ts";
import { allFinish } from "./properties.ts";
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

const startsOver: Witness = {
  name: "a new attempt at w1's job",
  matches: (event) => event.node === "w1" && reportOf(event)?.type === "work",
};

const rivalries = {
  // An attempt takes few events here, so there's room for very many.
  "two workers that pause after every step": {
    workload: { jobs: [1, 1], workMs: 20_000, lastAtMs: 10_000 },
    pause: { w1: 1, w2: 1 },
    witness: { ...startsOver, times: 6, exceedsCounts: true },
    faultsMs: 100_000_000,
  },
  // Among more workers, a backoff doesn't end the fight so soon.
  "four workers with long jobs": {
    workload: { jobs: [1, 1, 1, 1], workMs: 50_000, lastAtMs: 25_000 },
    pause: { w1: 0.5, w2: 0.5, w3: 0.5, w4: 0.5 },
    witness: { ...startsOver, times: 36 },
    faultsMs: 4_000_000,
  },
};

/** One fault costs a worker only one lease. Here the workers keep pausing, so they fence each other again and again. */
export async function checkRepeatedFencing({ simulate }: RequirementTools): Promise<void> {
  for (const { workload, pause, ...length } of Object.values(rivalries)) {
    const result = await simulate(workers(workload), {
      ...length,
      seeds: 1,
      audits: false,
      shrinkingEvents: 20_000,
      latency: uniform(1, 100),
      faults: { ...calm, pause, outage: constant(1.5 * leaseMs), exact: true },
      // A backoff may have grown very long.
      healingMs: 4_000_000,
      waitsForGoals: true,
      always,
      eventually: [allFinish(assignJobs(workload))],
    });
    expect(result).toHold();
  }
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
