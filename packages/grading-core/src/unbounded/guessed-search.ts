/** What the searches share that leave out some runs, or guess how a node behaves, in order to get further. */
import { checkRun, type Exploration, type ExploreOptions } from "@workbook/explorer";
import { type Choice, type Cluster, playback, stepsAfterStarts, type Violation } from "@workbook/harness";
import { exploreWithin, isBounded, type WorkBudget } from "../limits/work-budget.ts";

type Violated = Exploration & { readonly violation: Violation };

/** Returns the search if it finds a violation. It checks no goal, because a goal may need the runs that it leaves out. */
export async function searchInvariants(
  budget: WorkBudget,
  cluster: Cluster,
  options: ExploreOptions,
): Promise<Violated | undefined> {
  const result = await budget.attempt(() => exploreWithin(budget, cluster, withoutGoals(options), {}), isBounded);
  const { violation } = result;
  return violation && { ...result, violation };
}

/** Returns the search with the real nodes' run, if these choices make them violate an invariant too. */
export async function confirmViolation(
  cluster: Cluster,
  options: ExploreOptions,
  guessed: Exploration,
  choices: readonly Choice[],
): Promise<Violated | undefined> {
  const verdict = await checkRun(cluster, withoutGoals(options), { choices, judgesEnd: false });
  const isRepeated = typeof verdict === "object" && verdict.step === choices.length - 1;
  if (!isRepeated) return undefined;

  const trace = await playback({ ...options, cluster }, choices, verdict);
  const { property, sentence } = verdict;
  return { ...guessed, notes: [], violation: { property, sentence, choices, steps: stepsAfterStarts(choices), trace } };
}

function withoutGoals(options: ExploreOptions): ExploreOptions {
  const { sometimes, possible, eventually, nonBlocking, mayBlock, ...safety } = options;
  return safety;
}
