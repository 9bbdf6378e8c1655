/** A child process of the benchmark: runs one workload, and prints its row as JSON. */
import type { BenchRow } from "./engine-rows.ts";
import { workloads } from "./workloads.ts";

const name = process.argv[2] ?? "";
const workload = workloads.get(name);
if (!workload) throw new Error(`unknown workload "${name}"`);
const run = await workload();
const cpuAtStart = process.cpuUsage();
const startMs = performance.now();
const counts = await run();
const { user, system } = process.cpuUsage(cpuAtStart);
const row: BenchRow = {
  name,
  ...counts,
  perSecond: Math.round(((counts.distinct || counts.generated) * 1e6) / (user + system)),
  peakMb: Math.round(process.resourceUsage().maxRSS / 1024),
  elapsedMs: Math.round(performance.now() - startMs),
};
process.stdout.write(JSON.stringify(row));
