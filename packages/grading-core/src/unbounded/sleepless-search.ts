/**
 * Sleeps that pile up stop a search long before it gets to a deep bug. They're often only watchdogs, so this searches
 * again as if they never ended. That's a guess, so a violation counts only if the real nodes repeat it.
 */
import type { Exploration, ExploreOptions } from "@workbook/explorer";
import type { Cluster, Executor, StepResult } from "@workbook/harness";
import { readClassName } from "@workbook/harness/internal";
import { type WorkBudget, withoutExtraStates } from "../limits/work-budget.ts";
import { confirmViolation, searchInvariants } from "./guessed-search.ts";

/**
 * Returns a search that has found a violation of an invariant, if there is one.
 *
 * @param classNames the classes of the nodes whose sleeps pile up
 */
export async function searchWithoutSleeps(
  budget: WorkBudget,
  cluster: Cluster,
  options: ExploreOptions,
  classNames: ReadonlySet<string>,
): Promise<Exploration | undefined> {
  const executor = hideSleeps(options.executor, classNames);
  const bound = withoutExtraStates(options.bound);
  const result = await searchInvariants(budget, cluster, { ...options, executor, bound });
  return result && confirmViolation(cluster, options, result, result.violation.choices);
}

/** An executor for which these nodes start no sleeps, and have no state but their fields. */
function hideSleeps(executor: Executor, classNames: ReadonlySet<string>): Executor {
  const hide = (result: StepResult): StepResult => {
    if (!classNames.has(readClassName(result.fields))) return result;

    const effects = result.effects.filter(({ kind }) => kind !== "sleep");
    return { ...result, effects, mergeable: true, identity: undefined, waiting: undefined, proof: undefined };
  };
  return { execute: async (requests) => (await executor.execute(requests)).map(hide) };
}
