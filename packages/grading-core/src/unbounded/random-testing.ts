/**
 * Random testing, the fallback for a search that was widened or hit its bound. An uncapped counter or backoff makes the
 * state space infinite, whether the code is correct or gives up at some limit. Only concrete runs that go past every
 * limit in the code can tell the two apart.
 *
 * A stall is a period in which faults block progress, so that some node keeps retrying. Its length is counted in
 * rounds, one per timeout. Many short runs (see `long-run.ts`) first find the distinct ways to stall the cluster. Each
 * is then repeated with more rounds than any constant in the code that could be a retry limit.
 */
import type { Exploration, LongHistory } from "@workbook/explorer";
import { type Cluster, playback, type RunOptions, stepsAfterStarts, type Violation } from "@workbook/harness";
import { followLiveRun, showEnding, showStuckRun } from "@workbook/simulator/internal";
import { isCheckerLimit } from "../limits/checker-limits.ts";
import type { Account, WorkBudget } from "../limits/work-budget.ts";
import { platform, type TargetCode, type TargetExecutor } from "../platform.ts";
import { LongRun, type RunPlan, type SearchSpec } from "./long-run.ts";
import { searchWitness, type WitnessResult } from "./witness-search.ts";

/** The timeouts in the stall of a short run. */
export const shortRounds = 12;
/** A search gets up to `runs` short runs. A requirement's searches share `steps`, but each gets at least `minSteps`. */
const shortRuns = { runs: 150, steps: 24_000, minSteps: 1_500 };
/** Code with a possible limit gets this many times the runs and steps, to find the stall that reaches it. */
const factorWithLimit = 4;
/**
 * The smaller numbers of runs and long stalls for a widened search that ran to completion. They don't apply if the
 * search allows unlimited message loss, or if the code may have a retry limit.
 */
const spotCheck = { runs: 24, stalls: 2 };
/** The further runs that look for a goal that no search has reached, whatever is left of the budget. */
const witnessRuns = 600;
/** The range of a long stall's length, and a requirement's budget of steps for all stalls of one length. */
const longStalls = { minRounds: 150, maxRounds: 250_000, steps: 8_000 };
/**
 * The larger budget of steps for stalls that exceed a possible limit in the code. It pays for a dozen stalls or more,
 * unless they are extremely long.
 */
const limitSteps = { min: 100_000, perRound: 60, max: 1_500_000 };
/**
 * Code that reads the clock may have a deadline, so it gets a stall of up to `rounds` timeouts that lasts longer than
 * `defaultMs` and than any duration in the code. A deadline of `minLimitMs` or more gets the `limitSteps` budget.
 */
const clockStalls = { rounds: 2_500, defaultMs: 60_000, minLimitMs: 10_000 };
/** Starting a run takes as long as this many steps. */
const stepsPerRun = 25;
/** A trace holds the log after each step, so only the end of a very long run is kept. */
const traceLimits = { steps: 4_000, logRecords: 200_000 };
/** How many steps of a failed recovery are shown, unless its repeating part ends elsewhere. */
const recoveryStepsShown = 12;

/** A search that was widened or stopped at its bound, and what is needed to run its code. */
interface UnfinishedSearch {
  readonly cluster: Cluster;
  readonly spec: SearchSpec;
  readonly result: Exploration;
  /** A history of a node that shows what grows. */
  readonly history: LongHistory | undefined;
  readonly executor: TargetExecutor;
  readonly code: TargetCode;
  readonly budget: WorkBudget;
  readonly signal: AbortSignal;
}

export class RandomTester {
  runs = 0;
  readonly todos: string[];
  private readonly reachedGoals = new Set<string>();
  /** One seed for each distinct stall that could be extended. */
  private readonly stalls = new Map<string, number>();
  private readonly search: UnfinishedSearch;

  constructor(search: UnfinishedSearch) {
    this.search = search;
    this.todos = [...search.result.todos];
  }

  /**
   * Looks for a run that reaches one of the `sometimes` goals.
   *
   * @param hasPiledUp true if a node started timers or calls faster than they ended, as it would in another search
   * @param isKnown true if an earlier search has found such a run
   */
  async findWitness({ hasPiledUp, isKnown }: { hasPiledUp: boolean; isKnown: boolean }): Promise<WitnessResult> {
    const { result, spec, code, signal } = this.search;
    const goals = (spec.sometimes ?? []).map(({ name }) => name);
    const hasWitness = () => goals.some((name) => this.reachedGoals.has(name) || !result.unreached.includes(name));
    if (goals.length === 0 || hasWitness() || this.todos.length > 0) return { kind: "found" };
    if (hasPiledUp) return { kind: "unknown" };
    if (isKnown) return { kind: "found" };

    const witness = await searchWitness({ ...this.search, provided: code.labels?.provided ?? [] });
    if (witness.kind !== "none") return witness;

    // Endless retries may have stopped the search before it got to the faults that a goal needs.
    for (let seed = 0; seed < witnessRuns && !witness.missed && !signal.aborted; seed++) {
      await this.run("runs: witness", { seed, rounds: 0 });
      if (hasWitness()) return { kind: "found" };
    }
    return witness;
  }

  /** Returns the shortest run that fails. */
  async runShort(): Promise<LongRun | undefined> {
    const failedRuns: LongRun[] = [];
    for (const seed of this.listSeeds("short")) {
      const skipsStall = seed % 4 === 3;
      const run = await this.run("runs: short", { seed, rounds: skipsStall ? 0 : shortRounds });

      const stall = [...run.stallSignature].sort().join();
      if (run.walk.checker.violation) failedRuns.push(run);
      else if (run.rounds === shortRounds && !this.stalls.has(stall)) this.stalls.set(stall, seed);
      if (failedRuns.length === 5) break;
    }

    return failedRuns.sort((left, right) => countFailureSteps(left) - countFailureSteps(right))[0];
  }

  /**
   * Tests messages that arrive after their receiver has restarted, and returns the first run that fails. These runs are
   * separate because such a message often ends a stall, and the other runs are looking for stalls.
   */
  async runLate(): Promise<LongRun | undefined> {
    for (const seed of this.listSeeds("late")) {
      const run = await this.run("runs: late", { seed, rounds: 0, hasLateMessages: true });
      if (run.walk.checker.violation) return run;
    }
    return undefined;
  }

  /** Yields seeds until there have been enough runs, or they have used up this search's share of the budget. */
  private *listSeeds(kind: "short" | "late"): Generator<number> {
    const { budget, result, signal } = this.search;
    const factor = kind === "short" && findRetryLimits(this.search).length > 0 ? factorWithLimit : 1;
    const account = `runs: ${kind}` as const;
    const steps = (kind === "short" ? factor : 0.5) * shortRuns.steps;
    const share = Math.max(factor * budget.scale * shortRuns.minSteps, budget.allowSteps(account, steps));
    const startSteps = budget.spent(account);
    // Higher seeds make longer runs. Later searches get few runs, so they skip some.
    const stride = startSteps === 0 || factor > 1 ? 1 : 5;

    const countRuns = () => {
      if (isSpotCheck(this.search)) return spotCheck.runs;
      // If the search finished, it can only have missed a retry limit if some node keeps retrying, that is, in a stall.
      const mayHideLimit = result.outcome === "bounded" || this.stalls.size > 0;
      return (mayHideLimit ? factor : 1) * shortRuns.runs;
    };
    const hasStepsLeft = () => budget.spent(account) - startSteps < share;
    for (let index = 0; index < countRuns() && hasStepsLeft() && !signal.aborted; index++) yield index * stride;
  }

  /** Extends the stalls past each number in the code, smallest first. Returns the first run that fails. */
  async runLong(): Promise<LongRun | undefined> {
    const { budget, spec, signal } = this.search;
    const goals = [...(spec.always ?? []), ...(spec.eventually ?? []), ...(spec.possible ?? [])].map(
      ({ name }) => name,
    );
    const stalls = [...this.stalls].slice(0, isSpotCheck(this.search) ? spotCheck.stalls : undefined);

    for (const { steps, ...plan } of planLongStalls(this.search)) {
      const account = `runs: ${plan.rounds} ${plan.untilMs}` as const;
      const lastStep = budget.spent(account) + budget.allowSteps(account, steps);

      for (const [stall, seed] of stalls) {
        if (signal.aborted || budget.spent(account) >= lastStep) break;

        // The searches of a requirement share most of their stalls.
        const key = `${account} ${goals} ${spec.nonBlocking} ${spec.network} ${stall}`;
        if (budget.extendedStalls.has(key)) continue;
        budget.extendedStalls.add(key);

        const run = await this.run(account, { ...plan, seed });
        const { violation } = run.walk.checker;
        if (violation && !isCheckerLimit(violation)) return run;
      }
    }
    return undefined;
  }

  /** Replays a failed run to get its trace. */
  async buildViolation(run: LongRun): Promise<Violation> {
    const { cluster, spec, executor } = this.search;
    const { choices, checker } = run.walk;
    const options = { cluster, network: "multiset", crashCuts: spec.crashCuts, executor } as const;
    if (isTooLongToKeep(run)) return showEnding(options, choices.slice(0, countFailureSteps(run)), checker.violation!);

    const liveRun = executor.begin();
    return showRun({ ...options, executor: followLiveRun(executor, liveRun) }, run).finally(() => liveRun.close());
  }

  private async run(account: Account, plan: RunPlan): Promise<LongRun> {
    const { cluster, spec, executor, budget } = this.search;
    const liveRun = executor.begin();
    const run = new LongRun(cluster, spec, plan, liveRun);
    await run.run().finally(() => liveRun.close());

    const { checker, todo, work } = run.walk;
    budget.charge(account, stepsPerRun + work);
    this.runs++;
    for (const name of checker.reached) this.reachedGoals.add(name);
    if (todo !== undefined && !this.todos.includes(todo)) this.todos.push(todo);

    if (this.runs % 25 === 0 || plan.rounds > shortRounds) await platform().turn();
    return run;
  }
}

async function showRun(options: RunOptions, run: LongRun): Promise<Violation> {
  const { walk, stuckAt } = run;
  const failure = walk.checker.violation!;
  const usualLength = countFailureSteps(run);
  if (stuckAt !== undefined)
    return showStuckRun(options, { choices: walk.choices, calmFrom: stuckAt, usualLength, failure });

  const choices = walk.choices.slice(0, usualLength);
  const trace = await playback(options, choices, { ...failure, step: choices.length - 1 });
  return { property: failure.property, sentence: failure.sentence, choices, steps: stepsAfterStarts(choices), trace };
}

/**
 * For each count in the code that may limit retries, the timeouts needed to exceed it. A retry may need two: call and
 * backoff.
 */
function findRetryLimits({ code: { capacities = [] } }: UnfinishedSearch): number[] {
  return capacities.map((limit) => Math.ceil(2.3 * limit)).filter((rounds) => rounds <= longStalls.maxRounds);
}

function isSpotCheck(search: UnfinishedSearch): boolean {
  const { result, spec } = search;
  const losesForever = spec.faults.drops === Infinity;
  return result.outcome === "exhausted" && !losesForever && findRetryLimits(search).length === 0;
}

/** The lengths of the long stalls, each with the steps that a requirement may spend on it. */
function planLongStalls(search: UnfinishedSearch): (Omit<RunPlan, "seed"> & { steps: number })[] {
  const { result, history, code } = search;
  const retryLimits = findRetryLimits(search);
  const lengths = [longStalls.minRounds, ...retryLimits].sort((left, right) => left - right);
  const isFarBelowNext = (rounds: number, index: number) => (lengths[index + 1] ?? Infinity) >= 1.5 * rounds;
  // A stall goes past all smaller limits too.
  const plans = lengths.filter(isFarBelowNext).map((rounds) => {
    const passesLimit = retryLimits.some((limit) => limit <= rounds);
    return { rounds, ...(passesLimit ? budgetForLimit(rounds) : { steps: longStalls.steps }) };
  });

  const timeChecks = code.limitChecks?.filter(({ isTime }) => isTime) ?? [];
  const readsClock = [result.longest, history].some((candidate) => candidate?.steps.some((step) => step.readsClock));
  if (!readsClock && timeChecks.length === 0) return plans;

  const untilMs = 1.15 * Math.max(clockStalls.defaultMs, ...(code.durations ?? []));
  const hasLongLimit = timeChecks.some(({ limit = 0 }) => limit >= clockStalls.minLimitMs);
  const budget = hasLongLimit ? budgetForLimit(0) : { steps: longStalls.steps };
  return [...plans, { rounds: clockStalls.rounds, untilMs, ...budget }];
}

/** The ticks of one stall may use up a search's whole share, which is half of the requirement's steps. */
function budgetForLimit(rounds: number): { steps: number; extraTicks: number } {
  const steps = Math.min(limitSteps.min + limitSteps.perRound * rounds, limitSteps.max);
  return { steps, extraTicks: steps / 2 };
}

function isTooLongToKeep(run: LongRun): boolean {
  const length = countFailureSteps(run);
  const logRecords = length * Math.max(...run.walk.model.nodes.map(({ local }) => local.log.length));
  return length > traceLimits.steps || logRecords > traceLimits.logRecords;
}

/** The number of steps that make up a failure. */
function countFailureSteps({ walk, stuckAt = Infinity }: LongRun): number {
  return Math.min(walk.choices.length, stuckAt + recoveryStepsShown);
}
