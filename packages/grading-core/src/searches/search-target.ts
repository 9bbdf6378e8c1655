/**
 * Implements three of the tools with which a requirement searches for bugs in a *target*, the code being graded:
 *
 * - `explore` model-checks a cluster. If it visits every state (the outcome `exhausted`), the code is *proved* correct
 *   for that cluster and those faults. If it reaches its limit first (`bounded`), the code may still be correct, so
 *   random runs decide the grade. Code that passes those is only *tested*.
 * - `simulate` runs a cluster with random latencies and faults, once per seed.
 * - `survey` explores several clusters, and passes their whole state graph to a function that judges it.
 *
 * A grade's `depth` says how thorough these are. The lowest is a *smoke run*, a quick look at a few states.
 */
import {
  type Exploration,
  type ExploreOptions,
  explore,
  type Survey,
  settingOf,
  survey,
  surveyOf,
} from "@workbook/explorer";
import { type Cluster, none } from "@workbook/harness";
import { describeCrashLoss, firstOf, isAllowed, itemAt } from "@workbook/harness/internal";
import { type SimulateOptions, type Simulation, seedsOf, simulate, simulationSetting } from "@workbook/simulator";
import { noFaults } from "@workbook/simulator/internal";
import { floodsOfExploration, floodsOfSimulation } from "../floods/policies.ts";
import { renamedSuffix } from "../migrations/renamed-nodes.ts";
import { formatCount } from "../numbers.ts";
import { platform, type TargetCode, type TargetExecutor } from "../platform.ts";
import { describeSlip } from "../records/slip-text.ts";
import type { TestCase } from "../requirements/test-case.ts";
import type { Depth } from "../settings.ts";
import { testRandomly, type UnfinishedSearch } from "../unbounded/fallback-testing.ts";
import { searchFewTimeouts } from "../unbounded/few-timeouts-search.ts";
import { findGrowth } from "../unbounded/growth.ts";
import { searchWithoutSleeps } from "../unbounded/sleepless-search.ts";
import { checkerLimits } from "./checker-limits.ts";
import { chooseCountdowns, searchCountdowns, searchDeeper } from "./countdown-search.ts";
import { describeHeldReply } from "./held-reply.ts";
import { runSearch, type SearchContext, smokeLimits } from "./run-search.ts";
import type { SearchOptions, SimulationOptions, SurveyTargetOptions } from "./search-options.ts";
import { scopeOfExploration, scopeOfSimulation } from "./search-scope.ts";

/** Model-checks a cluster, and falls back on random runs if that ends with neither a proof nor a bug. */
export async function exploreTarget(
  context: SearchContext,
  cluster: Cluster,
  statedOptions: SearchOptions,
): Promise<Exploration> {
  const { testCase } = context;
  const options = withExerciseDefaults(testCase, statedOptions);

  // A setting is the one-line name of a search, such as "two-phase-commit votes=yes,no; multiset, 1 drop". A grade can
  // select one search by that name, and an old `mutants.diff` may still spell it with a suffix.
  const plainSetting = settingOf(cluster, options);
  const renamedSetting = plainSetting + renamedSuffix;
  const setting = testCase.graded.setting === renamedSetting ? renamedSetting : plainSetting;

  const search = async (executors: readonly TargetExecutor[], searched: readonly Cluster[]) => {
    const request = { cluster: firstOf(searched), statedCluster: cluster, spec: options, executor: firstOf(executors) };
    return noteHeldReply(await exploreOrTest(context, request), await platform().load(testCase));
  };

  const scope = scopeOfExploration(options, describeCrashLoss(options));
  const ifSkipped = emptyExploration(setting);
  const floods = floodsOfExploration(options);
  const plan = { clusters: [cluster], setting, conditions: options, scope, ifSkipped, floods, search };
  const result = await runSearch(context, plan);
  return hitSmokeLimit(testCase, result) ? ifSkipped : result;
}

/**
 * Adds a note to a counterexample in which a long timeout fires during a short pause, which looks like a lost reply.
 */
function noteHeldReply(result: Exploration, { labels }: TargetCode): Exploration {
  const note = result.violation && describeHeldReply({ ...(labels && { labels }), ...result.violation.trace });
  return note ? { ...result, notes: [note, ...result.notes] } : result;
}

/** Fills in `freeResends` and `deliverAfterRestart` from the exercise's defaults, unless the search sets them. */
export function withExerciseDefaults(testCase: TestCase, options: SearchOptions): SearchOptions {
  const defaults = platform().searchDefaults?.(testCase) ?? {};
  // `freeResends` lets a whole series of resends count as one fault. A learner's own test doesn't inherit that, because
  // its properties may depend on the number of resends.
  const freeResends = options.freeResends ?? (!isOwnTest(testCase) && defaults.freeResends);

  // Whether a message can arrive after its receiver restarts only matters if nodes can restart.
  const leavesDeliveryOpen = options.deliverAfterRestart === undefined && isAllowed(options.faults.restarts);
  if (!leavesDeliveryOpen) return { ...options, freeResends };
  return { ...options, freeResends, deliverAfterRestart: defaults.deliverAfterRestart };
}

/** Whether the learner wrote this test. Such tests are recognized by being worth no points. */
export function isOwnTest({ options }: TestCase): boolean {
  return options.points === 0;
}

/** What to explore. */
interface ExploreRequest {
  /** The cluster to search. `runSearch` may have raised its cap on messages in flight. */
  readonly cluster: Cluster;
  /** The same cluster with the cap that the requirement gave it, which keeps the fallback's runs small. */
  readonly statedCluster: Cluster;
  /** The requirement's options: the network, the faults and the properties to check. */
  readonly spec: SearchOptions;
  /** Runs the target's nodes. */
  readonly executor: TargetExecutor;
}

/** A request with the target's loaded code, and with everything that the model checker needs. */
interface PreparedSearch extends ExploreRequest {
  readonly code: TargetCode;
  /** The `spec`, plus the executor, the bound, progress reports and cancellation. */
  readonly options: ExploreOptions;
  readonly showProgress: (text: string) => void;
}

/** Explores a cluster, and then decides whether the result can stand or needs a follow-up. */
async function exploreOrTest(context: SearchContext, request: ExploreRequest): Promise<Exploration> {
  const { testCase, log } = context;
  const search = await prepareSearch(context, request);
  const { cluster, spec, code } = search;
  const { first, isProved } = await exploreFirst(context, search);

  // A *countdown* is a timeout that the code builds from many small steps, such as 30 ticks of a timer. A search that
  // allows one early timeout never gets past the first tick. So if the first search saw a countdown, a second one may
  // follow in the mode "join", in which all 30 ticks are a single move.
  const followUpOptions = { ...search.options, countdowns: chooseCountdowns("join", spec, code) };
  const result = await searchCountdowns(log.budget.for("countdowns"), cluster, followUpOptions, { first, isProved });

  // There's nothing more to learn after a bug, a cancellation, or a `todo` that the learner has yet to fill in.
  const isSettled = result.violation || result.outcome === "stopped" || result.todos.length > 0;
  if (isSettled) return result;

  // A learner's own test reports whether the search that they asked for finished, whatever became of the second one.
  if (isOwnTest(testCase)) return { ...result, outcome: first.outcome };

  // No property is violated, but a goal such as "the transaction commits" may be unreached. Before that fails the
  // code, `searchDeeper` looks for the goal with more faults.
  const isStillProved = isProved && result.outcome === "exhausted";
  if (isStillProved) return searchDeeper(log.budget.for("deeper"), cluster, followUpOptions, result);

  // We have neither a bug nor a proof.
  if (!mayFallBack(testCase)) return result;
  search.showProgress("the search can't finish, so the checker is trying long random runs");
  return testInstead(context, { ...search, options: followUpOptions }, result);
}

async function prepareSearch(context: SearchContext, request: ExploreRequest): Promise<PreparedSearch> {
  const { testCase, log } = context;
  const { spec, executor } = request;
  const showProgress = createProgressLine(testCase);

  const code = await platform().load(testCase);
  // If the code reads the clock only to compute delays, the search freezes the clock, and the report has to say so.
  if (code.stillClock) log.hasFrozenDelays = true;

  const options = { ...spec, ...controlSearch(context, spec, showProgress), executor };
  return { ...request, code, options, showProgress };
}

/**
 * Whether random runs may replace a search that proves nothing. A learner's own test should report that instead, and a
 * smoke run has no time for them.
 */
function mayFallBack(testCase: TestCase): boolean {
  return !isOwnTest(testCase) && testCase.graded.depth !== "smoke";
}

/**
 * Runs the main search. If it gets expensive, it may be *widened*: it then ignores values that only grow, such as a
 * retry counter, so that it can finish. That those values don't matter is a guess, so a widened search is no proof, and
 * we only allow one if random runs can follow it.
 */
async function exploreFirst({ testCase, log }: SearchContext, search: PreparedSearch) {
  const { cluster, spec, code } = search;
  const { budget, widening } = log;
  // The mode "find" only reports whether the code has a countdown.
  const options = { ...search.options, countdowns: chooseCountdowns("find", spec, code) };

  const startWork = budget.searched;
  const { exploration: first, isWidened } = mayFallBack(testCase)
    ? await widening.explore(cluster, options, code.labels?.provided ?? [])
    : { exploration: await explore(cluster, options), isWidened: false };
  // Once work is wasted, the requirement's later searches get less, because they probably won't finish either.
  if (first.outcome === "bounded") budget.wasted += budget.searched - startWork;

  return { first, isProved: first.outcome === "exhausted" && !isWidened };
}

/** Why a search couldn't finish, as far as we can tell. */
interface Diagnosis {
  /** A sequence of one node's steps, in which to look for a value that keeps growing. */
  readonly history: UnfinishedSearch["history"];
  /** The value that grows in that history, with a sentence for the learner. */
  readonly growth: UnfinishedSearch["growth"];
  /** True if the search reached its bound, and a node calls `ctx.sleep` faster than its sleeps end. */
  readonly hasPiledSleeps: boolean;
}

/** Tests the code with random runs, after a search has ended with neither a bug nor a proof. */
async function testInstead(context: SearchContext, search: PreparedSearch, result: Exploration): Promise<Exploration> {
  const { testCase, log, signal } = context;
  const { statedCluster, spec, executor, code } = search;

  const diagnosis = diagnose(context, code, result);
  const { history, growth } = diagnosis;
  if (growth) platform().reportSlowness?.(testCase, growth.text, code.slips?.map(describeSlip));

  const randomResult = await testRandomly({
    cluster: statedCluster,
    spec,
    executor,
    result,
    code,
    history,
    growth,
    hasPiledUp: log.widening.hasPiledUp,
    earlierSearches: log.searches,
    budget: log.budget,
    signal,
  });

  // Random runs rarely hit a bug that needs many events in one order, and a search that was cut off may have missed it.
  const mayHaveMissedBug = randomResult.tested && result.outcome === "bounded";
  if (!mayHaveMissedBug) return randomResult;
  return (await searchRestricted(context, search, result, diagnosis)) ?? randomResult;
}

function diagnose({ log: { widening } }: SearchContext, code: TargetCode, result: Exploration): Diagnosis {
  // Prefer a history that is known to show the problem. The search's longest one is the last resort.
  const [sleepHistory] = result.outcome === "bounded" ? widening.piledSleeps.values() : [];
  const history = sleepHistory ?? widening.history ?? result.longest;

  // Widening finds growing values by *pumping*, which is feeding a node the same input over and over.
  const growth = history && findGrowth(history, code, widening.isEndless ? "pumped" : "searched");
  return { history, growth, hasPiledSleeps: sleepHistory !== undefined };
}

/**
 * Searches again without the moves that made the states multiply: first without the sleeps that pile up, and then with
 * only a few timeouts per run. Such a search can find a bug but proves nothing, so without one this returns
 * `undefined`.
 */
async function searchRestricted(
  { log: { budget, widening } }: SearchContext,
  { statedCluster, options, executor }: PreparedSearch,
  { hasCountdowns }: Exploration,
  { history, growth, hasPiledSleeps }: Diagnosis,
): Promise<Exploration | undefined> {
  if (hasPiledSleeps) {
    const sleepingClasses = new Set(widening.piledSleeps.keys());
    const plainOptions = { ...options, countdowns: undefined };
    const failure = await searchWithoutSleeps(budget.for("sleepless"), statedCluster, plainOptions, sleepingClasses);
    if (failure) return failure;
  }
  if (!history || !growth) return undefined;

  // Code *sweeps* if it counts down by comparing its deadlines with the clock at every tick.
  const sweeps = hasCountdowns === true && history.steps.some(({ readsClock }) => readsClock);
  return searchFewTimeouts(budget.for("fewTimeouts"), statedCluster, { ...options, executor }, { sweeps });
}

type BoundOptions = Pick<ExploreOptions, "bound">;

/** Lowers the bound in a smoke run. */
function chooseBound({ testCase: { graded }, log }: SearchContext, { bound }: BoundOptions): BoundOptions {
  if (graded.depth !== "smoke") return bound ? { bound } : {};
  const states = Math.min(smokeLimits.states, bound?.states ?? Infinity);
  return { bound: { states, executions: smokeLimits.executions - log.executions } };
}

/** A smoke run treats the states beyond its bound as correct. */
function hitSmokeLimit({ graded }: TestCase, { outcome }: Pick<Exploration, "outcome">): boolean {
  return graded.depth === "smoke" && outcome === "bounded";
}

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

export function createProgressLine({ exercise, options, settings }: TestCase): (text: string) => void {
  return platform().progress(`${exercise} ${options.id}`, settings);
}

/** The options that the grader adds to an exploration or a survey: its bound, progress reports and cancellation. */
function controlSearch(context: SearchContext, options: BoundOptions, showProgress: (line: string) => void) {
  const startMs = performance.now();
  const onProgress: NonNullable<ExploreOptions["onProgress"]> = ({ states, frontier }) => {
    context.log.currentStates = states;
    const rate = Math.round((states / (performance.now() - startMs)) * 1_000);
    showProgress(`${formatCount(states)} states, ${formatCount(rate)} per second, ${formatCount(frontier)} queued`);
  };
  return { ...chooseBound(context, options), onProgress, pause: platform().turn, signal: context.signal };
}

const noFindings = { unreached: [], todos: [], notes: [] };
const noCoverage = { states: 0, transitions: 0, executions: 0, summary: "not asked" };

/** The placeholder result of a skipped search. */
export function emptyExploration(setting: string): Exploration {
  return { outcome: "exhausted", setting, ...noFindings, coverage: { ...noCoverage, audits: 0, reductions: [] } };
}

/** The placeholder result of a skipped simulation. */
export function emptySimulation(setting: string): Simulation {
  const coverage = { ...noCoverage, runs: 0, events: 0, virtualMs: 0, faults: { ...noFaults } };
  return { outcome: "held", setting, ...noFindings, coverage, runs: [] };
}

/** Explores several clusters, and has `options.judge` check their whole state graph. It's logged as one search. */
export async function surveyTarget<S>(
  context: SearchContext,
  clusters: readonly Cluster[],
  options: SurveyTargetOptions<S>,
): Promise<Survey<S>> {
  const setting = surveyOf(clusters, options.network, options.faults);
  const scope = scopeOfExploration({ network: options.network, faults: options.faults ?? none });

  const search = async (executors: readonly TargetExecutor[], searched: readonly Cluster[]) => {
    const subjects = searched.map((cluster, index) => ({ cluster, executor: itemAt(executors, index) }));
    const controls = controlSearch(context, options, createProgressLine(context.testCase));
    const result = await survey(subjects, { ...options, ...controls });
    return passIfTooLarge(context.testCase, result, options);
  };

  const brokenIn = (result: Survey<S>) => result.brokenIn;
  const ifSkipped: Survey<S> = emptyExploration(setting);
  const plan = { clusters, setting, conditions: options, scope, ifSkipped, brokenIn, search };
  const result = await runSearch(context, plan);
  return hitSmokeLimit(context.testCase, result) ? ifSkipped : result;
}

/**
 * A judge needs a state graph, so a survey that reaches its bound can't fall back on random runs. It passes instead,
 * and is reported as `unchecked`. Code that has reached none of the survey's goals doesn't get this benefit of the
 * doubt.
 */
function passIfTooLarge<S>(testCase: TestCase, result: Survey<S>, options: SurveyTargetOptions<S>): Survey<S> {
  const { sometimes = [], judge } = options;
  const isGraded = testCase.options.points > 0 && testCase.graded.depth !== "smoke";
  const hasReachedGoal = sometimes.length === 0 || result.unreached.length < sometimes.length;
  if (result.outcome !== "bounded" || !isGraded || !hasReachedGoal) return result;

  const gap = { code: "limit-reached", survey: judge.acceptsPartialGraph ? "judged-in-part" : "not-judged" } as const;
  const gaps: Pick<Simulation, "unreached" | "unchecked"> = { unreached: [], unchecked: [gap] };
  return { ...result, ...gaps, tested: true };
}
