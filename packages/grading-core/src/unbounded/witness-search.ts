/**
 * Looks for a witness, a run that reaches a `sometimes` goal, when neither an unfinished search nor its random runs
 * have found one. Failing the code would be unfair, since they may just have missed it, but passing it would accept
 * code that does nothing. So one more search runs on a separate budget, and stops at the first witness.
 */
import type { Exploration, ExploreOptions } from "@workbook/explorer";
import { always, type Budget, type Cluster, type Executor, isSame, none } from "@workbook/harness";
import { readClassName } from "@workbook/harness/internal";
import { exploreWithin, type WorkBudget } from "../limits/work-budget.ts";
import { platform } from "../platform.ts";
import { timeoutsPerRun } from "./few-timeouts-search.ts";
import type { SearchSpec } from "./long-run.ts";

interface WitnessQuery {
  readonly cluster: Cluster;
  readonly spec: SearchSpec;
  readonly executor: Executor;
  readonly budget: WorkBudget;
  /** The classes and names of the nodes that run only the course's code. */
  readonly provided: readonly string[];
  readonly signal: AbortSignal;
}

export type WitnessResult =
  | { readonly kind: "found" }
  /** No run reaches a goal, as far as a node's history can be followed. An exhausted search also has a run to show. */
  | { readonly kind: "none"; readonly missed?: Exploration["missed"] }
  /** There are too many states to tell. */
  | { readonly kind: "unknown" };

/** A deeper search has this many times the lost messages and early timeouts, or else this many early timeouts. */
const deepening = 8;

const timerEffects = new Set(["setTimer", "cancelTimer", "sleep"]);

export async function searchWitness(query: WitnessQuery): Promise<WitnessResult> {
  const { spec } = query;

  // Every network and every budget of faults allows the runs without a fault, and most goals need none.
  const withoutFaults = await search(query, { ...spec, network: "multiset", faults: none });
  const hasFaults = spec.network !== "multiset" || !isSame({ ...spec.faults }, { ...none });
  const result = withoutFaults.kind === "found" || !hasFaults ? withoutFaults : await search(query, spec);
  if (result.kind !== "none") return result;

  const { cluster, executor, budget, signal } = query;
  const options = { ...spec, executor, pause: platform().turn, signal };
  return (await hasDeeperWitness(budget.for("deeper"), cluster, options)) ? { kind: "found" } : result;
}

async function search(query: WitnessQuery, spec: SearchSpec): Promise<WitnessResult> {
  const { cluster, executor, provided, signal } = query;
  let hasActed = false;
  const execute: Executor["execute"] = async (requests) => {
    const results = await executor.execute(requests);
    hasActed ||= results.some(({ effects, fields }, index) => {
      const isProvided = provided.includes(requests[index]?.node ?? "") || provided.includes(readClassName(fields));
      return !isProvided && effects.some(({ kind }) => !timerEffects.has(kind));
    });
    return results;
  };

  const budget = query.budget.for("witnesses");
  const options = { ...spec, executor: { execute }, pause: platform().turn, signal };
  const { isFound, hasSpentBudget, missed } = await searchForWitness(budget, cluster, options);

  if (isFound) return { kind: "found" };
  return hasSpentBudget && hasActed ? { kind: "unknown" } : { kind: "none", missed };
}

/** Returns whether each of these goals is reached by some run with more faults. */
export async function hasDeeperWitnesses(
  budget: WorkBudget,
  cluster: Cluster,
  options: ExploreOptions,
  goals: readonly string[],
): Promise<boolean> {
  for (const goal of options.sometimes?.filter(({ name }) => goals.includes(name)) ?? []) {
    const isFound = await hasDeeperWitness(budget, cluster, { ...options, sometimes: [goal] });
    if (!isFound) return false;
  }
  return true;
}

/**
 * Returns whether a run with more faults reaches one of the `sometimes` goals. It first multiplies those that the
 * search has. Then it lets every node's timers fire early, because code that reacts at its next poll otherwise never
 * does so while a message is in flight.
 */
async function hasDeeperWitness(budget: WorkBudget, cluster: Cluster, options: ExploreOptions): Promise<boolean> {
  const { faults } = options;
  const multiplied = { ...faults, drops: deepen(faults.drops), timeouts: deepen(faults.timeouts) };
  const isDeeper = !isSame({ ...multiplied }, { ...faults });
  if (isDeeper && (await searchForWitness(budget, cluster, { ...options, faults: multiplied })).isFound) return true;

  const hasTimeoutsEverywhere = typeof faults.timeouts === "number" && faults.timeouts > 0;
  if (hasTimeoutsEverywhere) return false;

  // An endless wait keeps a search from ever getting to its faults, so the second attempt cuts it short.
  for (const timeouts of [Infinity, timeoutsPerRun]) {
    const polling = { ...options, faults: { ...faults, timeouts: deepening }, bound: { timeouts } };
    if ((await searchForWitness(budget.for("polls"), cluster, polling)).isFound) return true;
  }
  return false;
}

function deepen(budget: Budget): Budget {
  if (typeof budget === "number") return deepening * budget;
  return Object.fromEntries(Object.entries(budget).map(([location, count]) => [location, deepening * count]));
}

/** Searches until a run reaches one of the `sometimes` goals. It checks nothing else. */
async function searchForWitness(budget: WorkBudget, cluster: Cluster, options: ExploreOptions) {
  // Watch the goals as invariants: the explorer checks those in each state, but goals only when the search ends.
  let isFound = false;
  const watchers = (options.sometimes ?? []).map(({ name, monitor, reached }) =>
    always(name, monitor, (state) => {
      isFound ||= reached(state);
      return undefined;
    }),
  );

  const startWork = budget.searched;
  const share = budget.allowSearch();
  const { nonBlocking: _nonBlocking, ...conditions } = options;
  const bound = { states: share, timeouts: options.bound?.timeouts ?? Infinity };
  const witnessOptions = { ...conditions, always: watchers, eventually: [], possible: [], bound };
  const { outcome, missed } = await exploreWithin(budget, cluster, witnessOptions, { isObsolete: () => isFound });

  const hasSpentBudget = outcome !== "exhausted" && budget.searched - startWork >= share;
  return { isFound, hasSpentBudget, missed };
}
