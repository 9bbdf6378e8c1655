/**
 * The work that one requirement may spend on searches, and on the random runs that replace them. It's counted and not
 * timed, so a grade is the same on every machine. Running out of it fails nobody: the code is then tested and not
 * proved.
 */
import { type Exploration, type ExploreOptions, explore } from "@workbook/explorer";
import { replayHistory } from "@workbook/explorer/internal";
import type { Cluster, Executor, StepRequest } from "@workbook/harness";
import { type SimulateOptions, seedsOf } from "@workbook/simulator";

/**
 * The unit of work is one visited state. Executing a node's step costs this many units, plus one for each earlier input
 * that must be replayed first.
 */
const workPerStep = 20;
/** That covers printing a state of the usual length. Each further `perUnit` characters cost a unit. */
const stateLength = { usual: 1_000, perUnit: 50 };
/** A node can crash after each effect of a step, so the work for a step with many grows with their square. */
const effectCount = { usual: 30, pairsPerUnit: 10 };

/** The total work for a requirement's searches, unless one of them sets a higher bound on its states. */
const searchWork = 1_200_000;
/** The smaller total that applies once a search has failed to finish, because the next ones probably won't either. */
const unfinishedWork = 200_000;
/** Every search gets this much, because most bugs show in the first few thousand states. */
const minSearchWork = 20_000;
/** The explorer needs this many executions before it tries to prune messages that can no longer have any effect. */
const executionsForReduction = 10_000;

/**
 * The searches that follow up on another one, and the size of their budgets: see `witness-search.ts`,
 * `sleepless-search.ts`, `few-timeouts-search.ts` and `countdown-search.ts`.
 * Each multiplies the budget that it follows up on. A deeper search gets little, because most unfinished code has one,
 * and the search with polls follows that.
 */
const sideScales = { witnesses: 1, sleepless: 1, fewTimeouts: 1, countdowns: 1, deeper: 0.1, polls: 1 };
type SideSearch = keyof typeof sideScales;

/** What work is spent on: searches, the part of those that was `wasted`, or the steps of one kind of random run. */
export type Account = "searches" | "wasted" | `runs: ${string}`;

/** One per requirement, so that the order of requirements doesn't matter. */
export class WorkBudget {
  /** The stalls (see `long-run.ts`) that have already been tested at length, so that later searches can skip them. */
  readonly extendedStalls = new Set<string>();
  /** The nodes whose ticks a search has followed in vain, so that later searches needn't. */
  readonly endlessTickers = new Set<string>();
  /** Multiplies all allowances. A test lowers it, to show that no grade depends on them. */
  readonly scale: number;
  private readonly accounts = new Map<Account, number>();
  private readonly sideBudgets = new Map<SideSearch, WorkBudget>();

  constructor(scale = 1) {
    this.scale = scale;
  }

  /** All work goes through here. */
  charge(account: Account, work: number): void {
    this.accounts.set(account, this.spent(account) + work);
  }

  spent(account: Account): number {
    return this.accounts.get(account) ?? 0;
  }

  get searched(): number {
    return this.spent("searches");
  }

  /** Runs a search. If it gets nowhere, the later ones get less, because they probably won't either. */
  async attempt<R>(search: () => Promise<R>, isWasted: (result: R) => boolean): Promise<R> {
    const startWork = this.searched;
    const result = await search();
    if (isWasted(result)) this.charge("wasted", this.searched - startWork);
    return result;
  }

  /** The separate budget that all of the requirement's searches of this kind share. */
  for(kind: SideSearch): WorkBudget {
    const budget = this.sideBudgets.get(kind) ?? new WorkBudget(this.scale * sideScales[kind]);
    this.sideBudgets.set(kind, budget);
    return budget;
  }

  /** The work that the next search may do. */
  allowSearch(statedStates = 0): number {
    const wasted = this.spent("wasted");
    const left = this.scale * Math.max(searchWork, statedStates) - this.searched;
    const share = wasted > 0 ? Math.min(left, (this.scale * unfinishedWork - wasted) / 2) : left;
    return Math.max(this.scale * minSearchWork, share);
  }

  /**
   * The steps that one search may spend on a kind of run: half of what is left, because nobody knows how many searches
   * will follow.
   */
  allowSteps(account: Account, total: number): number {
    return (this.scale * total - this.spent(account)) / 2;
  }
}

export function isBounded({ outcome }: Exploration): boolean {
  return outcome === "bounded";
}

/** The events of a simulation. An author's own `bound` may raise them. */
const simulationEvents = { min: 300_000, perSeed: 5_000 };

export function withEventBudget<O extends Pick<SimulateOptions, "seeds" | "bound">>(options: O): O {
  const forSeeds = simulationEvents.perSeed * seedsOf(options.seeds).length;
  return { ...options, eventBudget: Math.max(simulationEvents.min, forSeeds, options.bound?.events ?? 0) };
}

/** Lowers a bound that would raise the budget. */
export function withoutExtraStates(bound: ExploreOptions["bound"]): NonNullable<ExploreOptions["bound"]> {
  return { ...bound, states: Math.min(bound?.states ?? Infinity, searchWork) };
}

/**
 * Runs a search on a budget. One that uses up its share has the outcome `bounded`.
 *
 * @param minWork the work that the search may do even if the budget is used up
 * @param maxWork the work that it may do however much is left
 * @param isObsolete stops the search by returning true
 * @param isEndless cuts its share to the minimum by returning true
 */
export async function exploreWithin(
  budget: WorkBudget,
  cluster: Cluster,
  options: ExploreOptions,
  { minWork = 0, maxWork = Infinity, isObsolete = (): boolean => false, isEndless = (): boolean => false },
): Promise<Exploration> {
  const { bound, signal } = options;
  const share = Math.max(minWork, Math.min(budget.scale * maxWork, budget.allowSearch(bound?.states)));
  const startWork = budget.searched;
  const isSpent = () => budget.searched - startWork > (isEndless() ? budget.scale * minSearchWork : share);
  const isStopped = () => isObsolete() || signal?.aborted === true;
  // Bound the executions too: the signal is only polled between batches of steps, and one batch can be larger than all
  // before it. Each execution is charged as two steps.
  const minExecutions = budget.spent("wasted") > 0 ? 0 : executionsForReduction;
  const executions = Math.max(Math.ceil(share / (2 * workPerStep)), minExecutions);

  const executor = new MeteredExecutor(options.executor, budget);
  let chargedStates = 0;
  const chargeStates = (states: number) => {
    // A search that has started over counts from zero again.
    budget.charge("searches", states < chargedStates ? states : states - chargedStates);
    chargedStates = states;
  };

  const result = await explore(cluster, {
    ...options,
    executor,
    bound: { ...bound, executions: Math.min(executions, bound?.executions ?? Infinity) },
    signal: {
      get aborted() {
        return isStopped() || isSpent();
      },
    },
    onProgress: (progress) => {
      chargeStates(progress.states);
      options.onProgress?.(progress);
    },
  });
  chargeStates(result.coverage.states);
  if (result.outcome !== "stopped" || isStopped()) return result;

  const step = executor.longest;
  const longest = step && (await replayHistory(step.node, [...step.history, step.input], options.executor));
  const coverage = { ...result.coverage, summary: `bounded: ${result.coverage.extent}` };
  return { ...result, outcome: "bounded", coverage, ...(longest && { longest }) };
}

/** An executor that charges its steps to a budget, whether or not they are cached. */
export class MeteredExecutor implements Executor {
  /** The step with the longest history. */
  longest: StepRequest | undefined;
  private readonly executor: Executor;
  private readonly budget: WorkBudget;

  constructor(executor: Executor, budget: WorkBudget) {
    this.executor = executor;
    this.budget = budget;
  }

  async execute(requests: readonly StepRequest[]): ReturnType<Executor["execute"]> {
    for (const request of requests) {
      this.budget.charge("searches", workPerStep + request.history.length);
      if (request.history.length > (this.longest?.history.length ?? 0)) this.longest = request;
    }

    const results = await this.executor.execute(requests);
    for (const { effects, fields, waiting, identity = waiting ?? "" } of results) {
      const excess = Math.max(0, fields.length + identity.length - stateLength.usual);
      const excessEffects = Math.max(0, effects.length - effectCount.usual);
      this.budget.charge(
        "searches",
        Math.floor(excess / stateLength.perUnit + excessEffects ** 2 / effectCount.pairsPerUnit),
      );
    }
    return results;
  }
}
