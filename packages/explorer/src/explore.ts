/**
 * The model checker's entry point. It searches every schedule of a cluster within bounds, checks the liveness
 * properties on the resulting state graph, and replays any violation to get a counterexample.
 *
 * To stay small, the search makes two assumptions, and tests them as it goes:
 *
 * - A node whose state looks the same after two lists of inputs will behave the same. *Audits* test this, by running
 *   steps a second time (cluster/audit.ts).
 * - If the caller asks for *symmetry reduction*: nodes such as p1 and p2 are interchangeable, so that "only p1 has
 *   voted" and "only p2 has voted" can count as one state.
 *
 * If an assumption proves wrong, the search starts over without it. So there are three levels here: `explore` may
 * search several times with longer and longer pauses, `exploreWith` starts over after a wrong assumption, and an
 * `Attempt` is one search.
 */

import {
  type Cluster,
  type Conditions,
  describeCluster,
  describeConditions,
  type NodeStatus,
  type Violation,
} from "@workbook/harness";
import { describeCrashLoss, describeUnreached, mayPause } from "@workbook/harness/internal";
import { EffectiveState, hiddenStateNote, retryAfterAudit } from "./cluster/audit.ts";
import type { ClusterSystem, ExecutionCounts } from "./cluster/cluster-system.ts";
import { buildCounterexample, type Evidence } from "./cluster/counterexample.ts";
import { longestHistory } from "./cluster/long-history.ts";
import type { Monitors } from "./cluster/monitors.ts";
import { CountdownSystem, createSystem } from "./countdowns/countdown-system.ts";
import { hasCountdown } from "./countdowns/find-countdown.ts";
import {
  createMonitors,
  defaultStates,
  type Exploration,
  type ExploreOptions,
  goalsOf,
  validateConditions,
} from "./exploration.ts";
import { type BlockedState, checkLiveness, checkNonBlocking } from "./liveness/liveness.ts";
import type { SpentFilter } from "./reductions/spent-filter.ts";
import { searchWithoutSpent } from "./reductions/spent-messages.ts";
import {
  createSymmetry,
  interchangeableNodes,
  midStepCrashPredicate,
  NotSymmetric,
  type SymmetryReduction,
  symmetryObstacles,
} from "./reductions/symmetry.ts";
import { statuses } from "./search/compiled-reactions.ts";
import type { ViolationSite } from "./search/findings.ts";
import { eventsByStatus } from "./search/move.ts";
import { type FinishedSearch, lengthenPauses } from "./search/pause-length.ts";
import { progressReporter, Search } from "./search/search.ts";

/**
 * The number of states at which a search tries dropping *spent* messages: those that their receiver will never react to
 * again (see reductions/spent-messages.ts).
 */
const spentReductionThreshold = 250_000;
/** Finding spent messages runs node code, so we don't try if the caller allows fewer executions than this. */
const minExecutionsToOmitSpent = 10_000;

/** Outcomes of a search without a violation, by the reason why it stopped. */
const outcomes = { finished: "exhausted", bound: "bounded", asked: "stopped" } as const;

/** How a summary qualifies its state count. */
const reductionPhrases = { symmetry: "up to symmetry", "spent messages": "without spent messages" };
type Reduction = keyof typeof reductionPhrases;

/**
 * Checks a cluster against every schedule of messages, crashes, losses and timeouts within the budgets.
 *
 * @param cluster the cluster; its factories are not called, because the executor runs the nodes
 * @param options the executor, the network, the fault budgets and the properties
 * @throws Refusal when the executor cannot load the nodes
 * @throws Error when the conditions contradict themselves
 */
export async function explore(cluster: Cluster, options: ExploreOptions): Promise<Exploration> {
  const searchWith = (maxTimeoutsPerPause: number | undefined) =>
    exploreWith(checkLiveness, cluster, { ...options, maxTimeoutsPerPause });
  const { faults, network, maxTimeoutsPerPause } = options;

  // While a node is paused, the others can time out and retry forever, and a "multiset" network keeps every copy. So we
  // limit the timeouts in one pause, and raise that limit until it makes no difference (see pause-length.ts). The
  // "forgetless" network needs no limit: it stores each distinct message once, and its timers don't wait for messages.
  const hasUnboundedPauses = maxTimeoutsPerPause === undefined && network === "multiset" && mayPause(faults);
  if (hasUnboundedPauses) return lengthenPauses(options, searchWith);

  return (await searchWith(maxTimeoutsPerPause)).exploration;
}

/**
 * Like {@link explore}, without `eventually`, `possible` and the cutoff for long pauses. A page that only calls this
 * one doesn't download their algorithms.
 */
export async function exploreWithoutGoals(
  cluster: Cluster,
  options: Omit<ExploreOptions, "eventually" | "possible">,
): Promise<Exploration> {
  return (await exploreWith(checkNonBlocking, cluster, options)).exploration;
}

/** The checks that need the complete state graph. They're passed in, so that a bundler can leave out unused ones. */
type GraphCheck = typeof checkNonBlocking;

/** What all attempts of one exploration share, including what the abandoned ones have found out. */
interface SharedByAttempts {
  readonly cluster: Cluster;
  readonly options: ExploreOptions;
  readonly checkGraph: GraphCheck;
  /**
   * Runs the nodes, and omits the parts of their state that static analysis found irrelevant, until an audit objects.
   */
  readonly executor: EffectiveState;
  readonly effort: ExecutionCounts;
  /** The nodes that an audit has caught hiding state. Their states are told apart by the inputs that led to them. */
  readonly unmergeable: Set<number>;
  /** Why symmetry reduction doesn't apply; empty if it does, or if nobody asked for it. */
  readonly asymmetryNotes: string[];
}

/** Makes attempts until one finishes without a wrong assumption. */
async function exploreWith(checkGraph: GraphCheck, cluster: Cluster, options: ExploreOptions): Promise<FinishedSearch> {
  validateConditions(options);
  const shared: SharedByAttempts = {
    cluster,
    options,
    checkGraph,
    executor: new EffectiveState(cluster, options.executor, options.onFailedAudit),
    effort: { executions: 0, audits: 0 },
    unmergeable: new Set(),
    asymmetryNotes: asksForSymmetry(cluster, options) ? symmetryObstacles(options) : [],
  };

  const createAttempt = () => new Attempt(shared);
  const runAttempt = (attempt: Attempt) => attempt.run();
  const search = () => retryAfterAudit(shared.unmergeable, createAttempt, runAttempt, shared.executor);

  try {
    return await search();
  } catch (error) {
    if (!(error instanceof NotSymmetric)) throw error;
    // Any such note turns the symmetry reduction off.
    shared.asymmetryNotes.push(error.message);
    return search();
  }
}

/**
 * Describes a cluster and its conditions in one line, which names a search:
 * `two-phase-commit votes=yes,no; multiset, 1 drop`.
 */
export function settingOf(cluster: Cluster, conditions: Conditions): string {
  return `${describeCluster(cluster)}; ${describeConditions(conditions)}`;
}

function asksForSymmetry(cluster: Cluster, options: ExploreOptions): boolean {
  if (options.symmetry !== true || joinsCountdowns(options)) return false;
  return interchangeableNodes(cluster, options).length > 0;
}

/**
 * A *countdown* is a series of timer firings that amounts to one timeout, such as "resend three times, then give up".
 * In the mode "join", the search takes the whole series as one move, and uses neither symmetry nor spent messages. In
 * the mode "find", it only reports whether a node has a countdown, so that the caller knows if joining is worth a try.
 */
function joinsCountdowns({ countdowns }: ExploreOptions): boolean {
  return countdowns?.mode === "join";
}

interface SearchReductions {
  readonly symmetry?: SymmetryReduction | undefined;
  readonly spentFilter?: SpentFilter | undefined;
}

interface CheckResult {
  /** The run that violates a property. */
  readonly evidence?: Evidence | undefined;
  /** A run in which a node can no longer decide, but which `mayBlock` excuses. It's shown, but isn't a violation. */
  readonly blocked?: Evidence | undefined;
}

/** One complete search. It's abandoned, by an exception, if one of its assumptions proves wrong. */
class Attempt {
  private readonly shared: SharedByAttempts;
  private readonly cluster: Cluster;
  private readonly options: ExploreOptions;
  /** The state machines that follow a run's events, and on which the properties are checked. */
  private readonly monitors: Monitors;
  private readonly system: ClusterSystem;

  constructor(shared: SharedByAttempts) {
    const { cluster, options, executor, unmergeable, effort } = shared;
    const { zone, bound, countdowns } = options;
    const monitors = createMonitors(options);
    const systemOptions = { monitors, executor, unmergeable, effort, maxExecutions: bound?.executions, zone };

    this.shared = shared;
    this.cluster = cluster;
    this.options = options;
    this.monitors = monitors;
    this.system = createSystem(cluster, systemOptions, countdowns);
  }

  async run(): Promise<FinishedSearch> {
    const { system } = this;
    const search = await this.search(this.createSymmetryReduction());
    // A countdown that never ends, such as a heartbeat, can't be one move. The search skips it, and so is incomplete.
    if (system instanceof CountdownSystem && system.hasSkippedTicks) search.stopReason ??= "bound";

    const exploration = await this.buildExploration(search, await this.check(search));

    const { countdowns } = this.options;
    const looksForCountdowns = countdowns?.mode === "find" && !exploration.violation;
    const hasCountdowns = looksForCountdowns && (await hasCountdown(system, countdowns));
    return { exploration: hasCountdowns ? { ...exploration, hasCountdowns } : exploration, search, system };
  }

  /** Builds the result, and replays each run that it shows. */
  private async buildExploration(search: Search, checked: CheckResult): Promise<Exploration> {
    const { system } = this;
    const { executor, unmergeable, asymmetryNotes } = this.shared;
    const violation = checked.evidence && (await this.replay(checked.evidence));
    const outcome = violation ? "violated" : outcomes[search.stopReason ?? "finished"];

    // A `sometimes` goal has to be reached in at least one run. Only a complete search can show that it never is.
    const unreached = this.monitors.unreached("sometimes");
    const runWithoutGoals = outcome === "exhausted" && findRunWithoutGoals(search, unreached);
    const blocked = !violation && checked.blocked && (await this.replay(checked.blocked));
    const missed = runWithoutGoals && (await this.replay(runWithoutGoals));
    const hiddenStateNotes = [...unmergeable].map((node) => hiddenStateNote(system.name(node)));

    return {
      outcome,
      setting: settingOf(this.cluster, this.options),
      ...(violation && { violation }),
      ...(blocked && { blocked }),
      unreached,
      ...(missed && { missed }),
      // The longest list of inputs to one node shows what kept making new states.
      ...(outcome === "bounded" && { longest: await longestHistory(system, executor) }),
      ...(outcome !== "exhausted" && !search.hasBeenQuiet && { wasNeverQuiet: true }),
      todos: [...search.findings.todos],
      notes: [...hiddenStateNotes, ...asymmetryNotes],
      coverage: this.summarizeCoverage(search, outcome),
    };
  }

  /**
   * Runs the search. Once it gets large, it pauses, and we try a smaller one without spent messages. If that one finds
   * a problem, the original resumes, so that the reduction never changes the counterexample.
   */
  private async search(symmetry: SymmetryReduction | undefined): Promise<Search> {
    const { system, maxStates } = this;
    const search = this.createSearch({ symmetry });
    if (symmetry || !this.mayOmitSpent) {
      await search.run(maxStates);
      return search;
    }

    await search.run(Math.min(spentReductionThreshold, maxStates / 2));
    const canGoOn = !system.endless && !system.hasHugeStep;
    const stoppedAtThreshold = search.stopReason === "bound" && canGoOn && search.table.size <= maxStates;
    if (!stoppedAtThreshold) return search;

    const reducedSearch = await this.searchWithoutSpent(search);
    if (reducedSearch && this.foundNoProblem(reducedSearch)) return reducedSearch;

    // Probing for spent messages gives a node more inputs than any real run does, which can make it look as if it had
    // infinitely many states. That mustn't stop the original search.
    system.endless = false;
    await search.run(maxStates);
    return search;
  }

  /** Returns `undefined` unless it can prove that all the messages that it left out were spent. */
  private searchWithoutSpent(pausedSearch: Search): Promise<Search | undefined> {
    const events = eventsByStatus(pausedSearch.budgets);
    const spentOptions = {
      system: this.system,
      eventsAt: (status: NodeStatus) => events[statuses[status]]!,
      maxMessages: this.cluster.inFlightCap,
    };
    return searchWithoutSpent(pausedSearch, spentOptions, (spentFilter) => this.createSearch({ spentFilter }));
  }

  private foundNoProblem({ findings }: Search): boolean {
    return !findings.violation && findings.todos.size === 0 && this.monitors.unreached("sometimes").length === 0;
  }

  /**
   * Returns whether the spent-message reduction applies. It costs executions, so it's off if the caller allows only
   * few, or wants an exact count of states.
   */
  private get mayOmitSpent(): boolean {
    const { network, bound, faults } = this.options;
    const isSound = network === "forgetless" && !this.checksLiveness && !mayPause(faults);
    const isAffordable = (bound?.executions ?? Infinity) >= minExecutionsToOmitSpent;
    const canResume = !bound?.stopsMidLayer;
    return isSound && isAffordable && canResume && !joinsCountdowns(this.options);
  }

  private createSearch({ symmetry, spentFilter }: SearchReductions): Search {
    const { options, system, monitors } = this;
    return new Search(system, {
      conditions: options,
      monitors,
      symmetry,
      spentFilter,
      inFlightCap: this.cluster.inFlightCap,
      maxStates: this.maxStates,
      stopsMidLayer: options.bound?.stopsMidLayer,
      maxQuietTimeouts: options.bound?.timeouts,
      keepsGraph: this.checksLiveness,
      onMove: options.watchMoves?.(system),
      checkIn: progressReporter(options, system.effort),
    });
  }

  private get maxStates(): number {
    return this.options.bound?.states ?? defaultStates;
  }

  private get checksLiveness(): boolean {
    const { nonBlocking, possible, eventually } = this.options;
    return Boolean(nonBlocking || possible?.length || eventually?.length);
  }

  /** Checks safety first, and liveness only if the search visited every state. */
  private async check(search: Search): Promise<CheckResult> {
    const { violation } = search.findings;
    if (violation) return { evidence: await buildEvidence(search, violation) };
    if (search.stopReason || search.findings.todos.size > 0) return {};

    const { checkGraph } = this.shared;
    const { site, permitted } = checkGraph(search, this.monitors, this.system.nodes, this.options);
    return {
      evidence: site && (await buildEvidence(search, site)),
      blocked: permitted && (await buildEvidence(search, permitted)),
    };
  }

  private replay(evidence: Evidence): Promise<Violation> {
    return buildCounterexample(this.cluster, this.options, this.options.executor, this.system, evidence);
  }

  /** The symmetry reduction, or `undefined` where it does not apply. */
  private createSymmetryReduction(): SymmetryReduction | undefined {
    const { cluster, options, monitors, system } = this;
    if (!asksForSymmetry(cluster, options) || this.shared.asymmetryNotes.length > 0) return undefined;

    const unknownId = cluster.interchangeable?.flat().find((id) => !Object.hasOwn(cluster.nodes, id));
    if (unknownId !== undefined)
      throw new NotSymmetric(`the search cannot treat ${unknownId} as interchangeable: the cluster has no such node`);

    const groups = interchangeableNodes(cluster, options);
    return createSymmetry(system, monitors, goalsOf(options), groups, midStepCrashPredicate(options, system.nodes));
  }

  private summarizeCoverage(search: Search, outcome: Exploration["outcome"]): Exploration["coverage"] {
    const reductions: Reduction[] = [];
    if (search.usesSymmetry) reductions.push("symmetry");
    if (search.omitsSpent) reductions.push("spent messages");

    const states = search.table.size;
    const stateCount = `${states.toLocaleString("en-US")} ${states === 1 ? "state" : "states"}`;
    const size = [stateCount, ...reductions.map((reduction) => reductionPhrases[reduction])].join(" ");
    const conditions = `${describeConditions(this.options)}${describeCrashLoss(this.options)}`;
    const extent = `${conditions}; ${size}`;
    const summary = `${outcome}: ${extent}`;

    return { states, transitions: search.findings.transitions, ...this.system.effort, reductions, extent, summary };
  }
}

/** Finds a complete run to show as an example when no schedule reaches these goals. */
function findRunWithoutGoals(search: Search, [goal, ...others]: readonly string[]): Evidence | undefined {
  const { end, todos } = search.findings;
  if (goal === undefined || !end || todos.size > 0) return undefined;

  const quotedOthers = others.map((other) => `"${other}"`).join(" and of ");
  const otherGoalsText = others.length === 0 ? "" : `; the same is true of ${quotedOthers}`;
  const sentence = `${describeUnreached(goal)}, and this run ends without it${otherGoalsText}`;
  const failure: Evidence["failure"] = { property: goal, sentence, code: "goal-unreached" };
  return { ...search.retrace({ state: end.state, failure }), kind: "unreached" };
}

/** Recovers the moves that lead to a violation and, for a liveness violation, those that show how the run goes on. */
async function buildEvidence(search: Search, violation: ViolationSite & Partial<BlockedState>): Promise<Evidence> {
  const { waits, describe, kind, continueFrom } = violation;
  const { moves, failure, vector: lastState } = search.retrace(violation);
  const continuation = await continueFrom?.(lastState);
  return { moves, failure, describe, kind, continuation, ...(waits && { waits: [...waits] }) };
}
