/** Losses and outages that outlast every limit in your code. */
import type { RequirementTools } from "@workbook/grading";
import { expect } from "vitest";
import { assignJobs, workers } from "#given/cluster.ts";
import { leasesEndOnTime } from "./lease-model.ts";
import { allFinish } from "./properties.ts";
import { sampledSafety } from "./search.ts";
import { keepsRenewing } from "./worker-model.ts";

const always = [...sampledSafety, leasesEndOnTime];

/** Every job finishes in the end, although its worker may lose any number of leases. */
export async function checkLongFaults({ outlast }: RequirementTools): Promise<void> {
  const workload = { jobs: [1, 1], workMs: 2_000 };
  expect(await outlast(workers(workload), { always, eventually: [allFinish(assignJobs(workload))] })).toHold();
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
