/** The clusters for this exercise: runners that use your `Worker`, your lease service, and your storage. */
import { defineCluster, type NodeFactory, type NodeId } from "@workbook/harness";
import { LeaseService } from "#submission/lease-service.ts";
import { Storage } from "#submission/storage.ts";
import { Worker } from "#submission/worker.ts";
import { Prober } from "./prober.ts";
import { Reader } from "./reader.ts";
import { Runner } from "./runner.ts";
import { type Script, Zombie } from "./zombie.ts";

/** Who runs how many jobs. */
export type Workload = {
  /** The number of jobs of w1, w2, and so on. */
  readonly jobs: readonly number[];
  /** How long each job takes. By default, it takes no time. */
  readonly workMs?: number;
  /** When the last worker starts. By default, all start at once. */
  readonly lastAtMs?: number;
  /** Adds the node `zombie`, with this script. */
  readonly zombie?: Script;
  /** Adds the node `reader`, which takes the lease and reads the list at this interval. */
  readonly readsEveryMs?: number;
};

/** The jobs are named a to z, and then a2 to z2, and so on. */
function nameJob(index: number): string {
  const round = 1 + Math.floor(index / 26);
  const letter = "abcdefghijklmnopqrstuvwxyz".charAt(index % 26);
  return round > 1 ? `${letter}${round}` : letter;
}

/** Each worker's name, with the names of its jobs. */
export function assignJobs({ jobs }: Workload): [NodeId, string[]][] {
  let next = 0;
  return jobs.map((length, index) => [`w${index + 1}`, Array.from({ length }, () => nameJob(next++))]);
}

/** Some workers, the lease service `leases`, and the storage `storage`. */
export const workers = defineCluster("workers", (workload: Workload) => {
  const { workMs = 0, lastAtMs = 0, zombie, readsEveryMs } = workload;

  const clients = assignJobs(workload).map(([id, jobs], index, all): [NodeId, NodeFactory] => {
    const isLast = index === all.length - 1;
    const plan = { jobs, workMs, startMs: isLast ? lastAtMs : 0 };
    return [id, (ctx) => new Runner(ctx, (restricted) => new Worker(restricted), plan)];
  });
  if (zombie) clients.unshift(["zombie", (ctx) => new Zombie(ctx, zombie)]);
  if (readsEveryMs) clients.push(["reader", (ctx) => new Reader(ctx, readsEveryMs)]);

  const servers: [NodeId, NodeFactory][] = [
    ["leases", (ctx) => new LeaseService(ctx)],
    ["storage", (ctx) => new Storage(ctx)],
  ];

  // Diagrams are easiest to read with the servers between the first two clients.
  const nodes = Object.fromEntries(clients.toSpliced(1, 0, ...servers));
  return { nodes, inFlightCap: 200, answersAtOnce: true };
});

/** The lease service alone, with the probers c1, c2, and so on. */
export const probers = defineCluster("probers", ({ clients }: { readonly clients: number }) => {
  const nodes = Array.from({ length: clients }, (_, index): [NodeId, NodeFactory] => [
    `c${index + 1}`,
    (ctx) => new Prober(ctx),
  ]);
  nodes.splice(1, 0, ["leases", (ctx) => new LeaseService(ctx)]);
  return { nodes: Object.fromEntries(nodes), inFlightCap: 200, answersAtOnce: true };
});
