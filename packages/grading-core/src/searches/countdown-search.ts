/**
 * The search that keeps a verdict from depending on how the code waits. The first search of a cluster charges each
 * firing of a timer and each lost message to its budget, so code that counts ticks, polls or resends may never get to
 * its timeout. If the code has such a *countdown*, a second search takes each as one move.
 */
import type { Exploration, ExploreOptions } from "@workbook/explorer";
import { type Budget, type Cluster, isSame } from "@workbook/harness";
import { isAllowed, mayPause } from "@workbook/harness/internal";
import { exploreWithin, isBounded, type WorkBudget } from "../limits/work-budget.ts";
import type { TargetCode } from "../platform.ts";
import type { SearchOptions } from "./search-options.ts";

type CountdownOptions = NonNullable<ExploreOptions["countdowns"]>;

/** If the first search has proved nothing, the second can only find a bug, and does so early. See the README. */
const workWithoutProof = 300_000;

/** The provided nodes are exempt, because a requirement's budgets are made for them. */
export function chooseCountdowns(
  mode: CountdownOptions["mode"],
  { freeResends, faults }: Pick<SearchOptions, "freeResends" | "faults">,
  { labels }: Pick<TargetCode, "labels">,
): CountdownOptions {
  const includesResends = freeResends === true && (isLimited(faults.timeouts) || isLimited(faults.drops));
  return { mode, includesResends, exempt: labels?.provided ?? [] };
}

/** Returns whether a budget allows some faults, but not any number. */
function isLimited(budget: Budget): boolean {
  return isAllowed(budget) && (typeof budget === "number" ? [budget] : Object.values(budget)).some(Number.isFinite);
}

/**
 * Searches again with each countdown as one move, if that can find more, and combines the two results.
 *
 * @param options those of the first search, with `countdowns` in the mode `join`
 * @param isProved true if the first search has seen every state
 */
export async function searchCountdowns(
  budget: WorkBudget,
  cluster: Cluster,
  options: ExploreOptions,
  { first, isProved }: { readonly first: Exploration; readonly isProved: boolean },
): Promise<Exploration> {
  const { faults, countdowns } = options;
  const limitsCountdowns = isLimited(faults.timeouts) || mayPause(faults) || countdowns?.includesResends;
  const isSettled = first.outcome === "stopped" || first.todos.length > 0 || (isProved && !limitsCountdowns);
  if (!first.hasCountdowns || isSettled) return first;

  // Following endless ticks takes several times the work that a search gets once others haven't finished.
  const hasLittleLeft = budget.spent("wasted") > 0;
  const endlessTickers = new Set(hasLittleLeft ? budget.endlessTickers : []);
  const joined = { ...options, countdowns: countdowns && { ...countdowns, endlessTickers } };

  const maxWork = isProved ? Infinity : workWithoutProof;
  const second = await budget.attempt(() => exploreWithin(budget, cluster, joined, { maxWork }), isBounded);
  for (const node of endlessTickers) budget.endlessTickers.add(node);
  if (second.violation || second.outcome === "stopped" || second.todos.length > 0) return second;

  const { missed: _, ...rest } = first;
  const unreached = first.unreached.filter((goal) => second.unreached.includes(goal));
  const missed = [first, second].find((result) => result.missed && isSame(result.unreached, unreached))?.missed;
  const outcome = second.outcome === "bounded" ? "bounded" : first.outcome;
  return { ...rest, outcome, unreached, ...(missed && { missed }) };
}
