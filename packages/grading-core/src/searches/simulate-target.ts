/**
 * A requirement's `simulate` tool, which runs a cluster with random latencies and faults, once per seed. Its workload
 * grows to exceed the numbers in the graded code.
 */
import type { Cluster } from "@workbook/harness";
import { firstOf } from "@workbook/harness/internal";
import { type SimulateOptions, type Simulation, seedsOf, simulate, simulationSetting } from "@workbook/simulator";
import { floodsOfSimulation } from "../floods/policies.ts";
import type { TestCase } from "../graded-case.ts";
import { checkerLimits } from "../limits/checker-limits.ts";
import { formatCount } from "../numbers.ts";
import { platform, type TargetExecutor } from "../platform.ts";
import type { Depth } from "../settings.ts";
import { runSearch, type SearchContext, smokeLimits } from "./run-search.ts";
import { createProgressLine, emptySimulation } from "./search-controls.ts";
import type { SimulationOptions } from "./search-options.ts";
import { scopeOfSimulation } from "./search-scope.ts";

/** Whether a grade takes the time to shrink a failing random run to a shorter one that fails too. */
export function shrinksFailures({ graded: { depth = "full" } }: TestCase): boolean {
  return depth === "full" || depth === "sampled";
}

/** Simulates a cluster once per seed. A grade that isn't full uses fewer seeds, or doesn't shrink a failing run. */
export async function simulateTarget(
  context: SearchContext,
  cluster: Cluster,
  options: SimulationOptions,
): Promise<Simulation> {
  const { testCase, signal } = context;
  const setting = simulationSetting(cluster, options);
  const showProgress = createProgressLine(testCase);

  const { depth = "full" } = testCase.graded;
  const samplingOptions = { shrinks: shrinksFailures(testCase), seeds: sampleSeeds(options.seeds, depth) };
  const onProgress: SimulateOptions["onProgress"] = ({ runs, of, events }) =>
    showProgress(`${runs} of ${of} runs, ${formatCount(events)} events`);
  const controls = { onProgress, pause: platform().turn, signal };
  const fullOptions = { ...options, ...samplingOptions, ...controls };
  const search = (executors: readonly TargetExecutor[], searched: readonly Cluster[]) =>
    simulateAtScale(testCase, firstOf(searched), { ...fullOptions, executor: firstOf(executors) });

  const conditions = { ...options, network: "multiset" } as const;
  const scope = scopeOfSimulation(options);
  const ifSkipped = emptySimulation(setting);
  const floods = floodsOfSimulation(options);
  const plan = { clusters: [cluster], setting, conditions, scope, ifSkipped, floods, search };
  const result = await runSearch(context, plan);
  if (result.violation) return result;

  // With fewer seeds, an unreached goal proves nothing: a skipped run might reach it.
  if (depth === "smoke") return ifSkipped;
  return depth === "sampled" ? { ...result, unreached: [] } : result;
}

/**
 * Simulates a cluster, with a larger workload if the code's own constants call for one. The checker limits the work of
 * a step, the size of a value and the messages in flight, and correct code may reach those limits in a very large
 * workload. In that case, we report the workload as `unchecked` instead of failing the code.
 */
async function simulateAtScale(
  testCase: TestCase,
  cluster: Cluster,
  options: SimulateOptions & SimulationOptions,
): Promise<Simulation> {
  const witness = await scaleWitness(testCase, options);
  const isScaled = (witness?.times ?? 1) > (options.witness?.times ?? 1);
  const isLargeWorkload = isScaled || options.isStressTest;
  if (!isLargeWorkload) return simulate(cluster, options);

  // With these `excuses`, reaching one of the checker's limits gives the outcome "bounded" instead of a violation.
  const result = await simulate(cluster, { ...options, witness, excuses: checkerLimits });
  const hasReachedLimit = result.outcome === "bounded" && !options.signal?.aborted;
  if (!hasReachedLimit) return result;

  // A stress test is large by design, so there's no smaller size to go back to.
  const unchecked = [{ code: "limit-reached" } as const];
  if (options.isStressTest) return { ...result, outcome: "held", unreached: [], unchecked };

  // Let the original size decide. A node that really never stops will reach the limit there too, and fail.
  const originalResult = await simulate(cluster, options);
  return { ...originalResult, unchecked };
}

/** We assume that a larger number in the code, such as 2 ** 32, means "no limit". */
const maxRetryCount = 1_000_000;
/** How far a workload goes past a retry limit. It needs a margin, because code may not count its first attempt. */
const retryMargin = 3;

/** The numbers in a target's code that may limit its retries or a size, optionally only those below a limit. */
export async function listRetryCounts(testCase: TestCase, limit = Infinity): Promise<number[]> {
  const { capacities = [] } = await platform().load(testCase);
  return capacities.filter((count) => count <= maxRetryCount && count < limit);
}

/**
 * The possible limits in the code that a workload of at most `limit` can exceed. The others are logged, so that the
 * report can say that they weren't checked.
 */
export async function listCountsBelow({ testCase, log }: SearchContext, limit = Infinity): Promise<number[]> {
  const counts = await listRetryCounts(testCase);
  log.unexceededCounts.push(...counts.filter((count) => count >= limit));
  return counts.filter((count) => count < limit);
}

/**
 * A simulation's *witness* is an event that must occur a given number of `times` for a run to be meaningful, such as a
 * rejected request. With `exceedsCounts`, this raises that number above every possible retry limit in the code: if the
 * code says `attempts < 50`, the event must occur at least 53 times.
 */
async function scaleWitness(testCase: TestCase, { witness }: SimulationOptions): Promise<SimulationOptions["witness"]> {
  if (!witness?.exceedsCounts) return witness;

  const counts = await listRetryCounts(testCase);
  return { ...witness, times: Math.max(witness.times ?? 1, ...counts.map((count) => count + retryMargin)) };
}

function sampleSeeds(seeds: SimulationOptions["seeds"], depth: Depth): SimulationOptions["seeds"] {
  const allSeeds = seedsOf(seeds);
  if (depth === "smoke") return allSeeds.slice(0, smokeLimits.runs);
  return depth === "sampled" ? allSeeds.slice(0, Math.ceil(allSeeds.length / 4)) : seeds;
}
