/** The simulator's entry point: it checks a cluster on a random sample of its runs. */

import { type Cluster, describeCluster } from "@workbook/harness";
import { buildCounterexample, reportNondeterminism } from "./counterexample.ts";
import { type FaultCounts, type FaultKind, noFaults } from "./fault-injector.ts";
import { OpenWorkRunner } from "./long-history/open-work-runner.ts";
import { describeEnding } from "./run-ending.ts";
import { type SeedResult, SeedRunner } from "./seed-runner.ts";
import { yieldInterval } from "./simulated-run.ts";
import {
  describeSampling,
  formatCount,
  type SampledCoverage,
  type SampledViolation,
  type SimulateOptions,
  type Simulation,
  seedsOf,
} from "./simulation.ts";
import { checkWitness } from "./witness.ts";

/**
 * Runs a cluster once per seed in virtual time, with random latencies and faults, and checks every run. To detect
 * nondeterminism, the last seed runs a second time with modules that are re-evaluated for every incarnation.
 *
 * @param cluster its factories aren't called, because the executor runs the nodes
 * @param options the executor, the seeds, the latency, the probabilities of faults and the properties
 * @throws Refusal when the executor cannot load the nodes
 */
export async function simulate(cluster: Cluster, options: SimulateOptions): Promise<Simulation> {
  const { openWork } = options;
  const runner = openWork ? new OpenWorkRunner(cluster, options, openWork) : new SeedRunner(cluster, options);
  return simulateWith(runner, cluster, options);
}

/** Like {@link simulate}, with a runner that may give each seed its own options. */
export async function simulateWith(
  runner: SeedRunner,
  cluster: Cluster,
  options: SimulateOptions,
): Promise<Simulation> {
  const batch = new SeedBatch(runner, options);
  await batch.run();

  const violation = await batch.findViolation(cluster);
  const outcomeWithoutViolation = batch.isComplete ? "held" : "bounded";
  const outcome = violation ? "violated" : outcomeWithoutViolation;

  const { samples } = batch;
  return {
    outcome,
    setting: simulationSetting(cluster, options),
    ...(violation && { violation }),
    ...listGaps(batch, options),
    todos: [...new Set(samples.flatMap(({ todo }) => todo ?? []))],
    notes: violation ? describeFinding(violation, options) : [],
    coverage: summarizeCoverage(outcome, describeSampling(options), samples),
    runs: samples.map(({ seed, events, virtualMs, digest }) => ({ seed, events, virtualMs, digest })),
  };
}

function listGaps(
  { samples, skipped }: SeedBatch,
  options: SimulateOptions,
): Pick<Simulation, "unreached" | "unchecked"> {
  // A skipped run might have reached any goal.
  if (skipped > 0) return { unreached: [], unchecked: [{ code: "runs-skipped", skipped }] };

  const reachedGoals = new Set(samples.flatMap((sample) => [...sample.reachedGoals]));
  const sightings = samples.map((sample) => sample.sightings);
  return {
    unreached: (options.sometimes ?? []).map(({ name }) => name).filter((name) => !reachedGoals.has(name)),
    ...(options.witness && { unchecked: checkWitness(options.witness, sightings) }),
  };
}

/** A one-line name for a simulation: its cluster, seeds and configuration. */
export function simulationSetting(cluster: Cluster, options: Omit<SimulateOptions, "executor">): string {
  return `${describeCluster(cluster)}; ${describeSampling(options)}`;
}

/** Runs all seeds, concurrently if the executor supports it. */
class SeedBatch {
  /** The runs that count: all, or those up to the first that failed. */
  samples: readonly SeedResult[] = [];
  /** The runs that the budget has cut short or left out. */
  skipped = 0;
  private failedRun: SeedResult | undefined;
  /** A seed that ran differently with fresh modules. */
  private nondeterministicSeed: number | undefined;
  private wasAborted = false;
  private readonly results: SeedResult[] = [];
  private readonly seeds: readonly number[];
  private readonly runner: SeedRunner;
  private readonly options: SimulateOptions;
  private nextIndex = 0;
  private finishedCount = 0;
  private events = 0;
  private cost = 0;
  private eventsSinceYield = 0;
  private firstFailedIndex = Infinity;

  constructor(runner: SeedRunner, options: SimulateOptions) {
    this.runner = runner;
    this.options = options;
    this.seeds = seedsOf(options.seeds);
  }

  async run(): Promise<void> {
    const concurrency = Math.min(this.options.executor.lanes, this.seeds.length);
    await Promise.all(Array.from({ length: concurrency }, () => this.runWorker()));

    const affordableCount = this.countAffordable();
    this.failedRun = this.firstFailedIndex < affordableCount ? this.results[this.firstFailedIndex] : undefined;
    const expectedCount = Math.min(this.firstFailedIndex + 1, affordableCount);
    this.samples = this.seeds.slice(0, expectedCount).flatMap((_, index) => this.results[index] ?? []);
    this.wasAborted = this.samples.length < expectedCount;
    if (this.failedRun) return;

    this.skipped = this.seeds.length - affordableCount + this.samples.filter((run) => this.isCutShort(run)).length;
    if (this.skipped === 0) await this.audit();
  }

  /** Goes by the order of the seeds, so that it doesn't matter how many ran at once. */
  private countAffordable(): number {
    let eventsLeft = this.options.eventBudget ?? Infinity;
    let count = 0;
    for (; count < this.seeds.length && eventsLeft > 0; count++) eventsLeft -= this.results[count]?.cost ?? 0;
    return count;
  }

  private isCutShort({ ending }: SeedResult): boolean {
    const hasBudget = this.options.eventBudget !== undefined;
    return hasBudget && ending === "events";
  }

  /** True if every seed within the budget ran to its end without a failure. */
  get isComplete(): boolean {
    const judgedRuns = this.samples.filter((run) => !this.isCutShort(run));
    const hasUnfinishedRun = judgedRuns.some(({ ending }) => ending === "events" || ending === "stopped");
    return !this.wasAborted && !this.failedRun && !hasUnfinishedRun;
  }

  /** Builds the counterexample for the failed run, or for a failed audit. */
  async findViolation(cluster: Cluster): Promise<SampledViolation | undefined> {
    const { failedRun, nondeterministicSeed, options, runner } = this;
    const isExcused = options.excuses?.includes(failedRun?.violation?.property ?? "");
    if (failedRun && !isExcused)
      return buildCounterexample(cluster, failedRun.options ?? options, runner.forResult(failedRun), failedRun);

    if (nondeterministicSeed === undefined) return undefined;
    return reportNondeterminism(cluster, options, nondeterministicSeed);
  }

  private get hasSeedsToRun(): boolean {
    const { eventBudget = Infinity, signal } = this.options;
    const isStopped = this.cost >= eventBudget || signal?.aborted;
    return this.nextIndex < Math.min(this.seeds.length, this.firstFailedIndex) && !isStopped;
  }

  private async runWorker(): Promise<void> {
    while (this.hasSeedsToRun) {
      const index = this.nextIndex++;
      const { observe, audits = true } = this.options;
      const hashesEffects = audits && index === this.seeds.length - 1;
      const sample = await this.runner.run(this.seeds[index]!, { observe, hashesEffects });

      this.results[index] = sample;
      if (sample.violation) this.firstFailedIndex = Math.min(this.firstFailedIndex, index);
      this.events += sample.events;
      this.cost += sample.cost;
      this.finishedCount++;

      this.options.onProgress?.({ runs: this.finishedCount, of: this.seeds.length, events: this.events });
      await this.yieldIfDue(sample.events % yieldInterval);
    }
  }

  /** Yields to the event loop, so that an abort signal can arrive. Only long runs yield by themselves. */
  private async yieldIfDue(events: number): Promise<void> {
    this.eventsSinceYield += events;
    if (this.eventsSinceYield < yieldInterval) return;

    this.eventsSinceYield = 0;
    await this.options.pause?.();
  }

  /**
   * Repeats the last seed with fresh modules. It must take the same path, since no module state may outlive a crash or
   * a run.
   */
  private async audit(): Promise<void> {
    const last = this.results[this.seeds.length - 1];
    if (!last || this.options.audits === false || this.options.signal?.aborted) return;

    const rerun = await this.runner.forResult(last).run(last.seed, { fresh: true, hashesEffects: true });
    if (rerun.ending === "stopped") return;

    const isReproduced = rerun.digest === last.digest && rerun.effectDigest === last.effectDigest;
    if (!isReproduced) this.nondeterministicSeed = last.seed;
  }
}

/** @param description what was sampled, for the summary */
export function summarizeCoverage(
  outcome: Simulation["outcome"],
  description: string,
  samples: readonly SeedResult[],
): SampledCoverage {
  const sum = (count: (sample: SeedResult) => number) => samples.reduce((total, sample) => total + count(sample), 0);
  const events = sum((sample) => sample.events);

  const faults: FaultCounts = { ...noFaults };
  const kinds = new Set(samples.flatMap((sample) => Object.keys(sample.faults) as FaultKind[]));
  for (const kind of kinds) faults[kind] = sum((sample) => sample.faults[kind] ?? 0);
  const faultTexts = Object.entries(faults).flatMap(([kind, times]) =>
    times > 0 ? [`${formatCount(times)} ${kind}`] : [],
  );

  const label = outcome === "held" ? "sampled" : outcome;
  const totals = [`${formatCount(events)} events`, ...faultTexts].join(", ");
  return {
    states: 0,
    transitions: events,
    executions: sum(({ executions }) => executions),
    runs: samples.length,
    events,
    virtualMs: sum(({ virtualMs }) => virtualMs),
    faults,
    summary: `${label}: ${description}; ${totals}`,
  };
}

/** A run that holds work open is neither random nor shrunk. */
function describeFinding(violation: SampledViolation, { openWork }: SimulateOptions): string[] {
  if (!openWork) return describeShrinking(violation);

  const setup = `the network loses the messages of ${openWork.name} on purpose, to keep it open while ${openWork.writer} fills the logs`;
  return violation.trace.omittedEvents ? [setup, describeEnding(violation)] : [setup];
}

function describeShrinking(violation: SampledViolation): string[] {
  const { seed, foundSteps, steps, trace } = violation;
  if (foundSteps === 0) return [];

  const found = `found with seed ${seed} after ${formatCount(foundSteps)} events`;
  const needed = `${found}, of which ${formatCount(steps)} are needed`;
  return [trace.omittedEvents ? `${needed}; ${describeEnding(violation)}` : needed];
}
