/**
 * Shrinks the workload of a failure that fuzzing found. Only a scenario knows which properties go with which cluster,
 * so this doesn't edit the cluster: it generates new ones with a limit on every size, and looks for a shorter run that
 * violates the same property.
 */
import { rules } from "@workbook/harness";
import { Rng, type SampledViolation, type Simulation, seedsOf } from "@workbook/simulator";
import { allowOnly, listFaultKinds, listSmallerSets, slowDown } from "@workbook/simulator/internal";
import type { Search } from "../searches/search-log.ts";
import type { SimulationOptions } from "../searches/search-options.ts";

/** One attempt to reproduce a failure in a small cluster. */
export interface Reduction {
  /** The number of the trial that failed. */
  readonly trial: number;
  /** From 1. */
  readonly attempt: number;
}

/**
 * The limit on sizes in each attempt. Don't change this list or the numbering of the seeds: a replay decodes the trial
 * and the attempt from a stored token's seed, in order to generate the same cluster and properties again.
 */
const sizeLimits = [1, 1, 1, 1, 2, 2, 2, 2, 2, 2, 2, 2, 3, 3, 3, 3, 4, 4, 6, 6, 3, 3, 3, 3, 4, 4, 8, 8, 12, 12];
const runsPerAttempt = 20;
const seedsPerAttempt = 1_000_000;

/** The costs are counted in events, so that every machine shows the same run. */
const budget = { searchEvents: 50_000, eventsPerRun: 5_000, failures: 3, shrinkingEvents: 30_000 };

/** A run of this many steps is short enough to read. */
const shortRunSteps = 25;

export function seedsFor({ trial, attempt }: Reduction): number[] {
  return Array.from(
    { length: runsPerAttempt },
    (_, index) => attempt * seedsPerAttempt + trial * runsPerAttempt + index,
  );
}

/** The inverse of {@link seedsFor}. Returns undefined for the seed of any other run. */
export function reductionOf(seed: number): Reduction | undefined {
  const attempt = Math.floor(seed / seedsPerAttempt);
  if (attempt < 1 || attempt > sizeLimits.length) return undefined;
  return { attempt, trial: Math.floor((seed % seedsPerAttempt) / runsPerAttempt) };
}

/**
 * Generates an ordinary cluster with small sizes. Every other attempt keeps the failed trial's scenario, and the rest
 * try each in turn.
 */
export class SmallRng extends Rng {
  private readonly sizeLimit: number;
  private readonly turns: Rng;

  constructor({ trial, attempt }: Reduction, clusters: number) {
    super(attempt * seedsPerAttempt + trial, Infinity);
    this.sizeLimit = sizeLimits[attempt - 1]!;
    this.turns = attempt % 2 === 1 ? new Rng(trial, clusters) : new Rng(attempt / 2, Infinity);
  }

  override size(max: number): number {
    return Math.min(max, this.sizeLimit);
  }

  override inTurn<T>(items: readonly T[]): T {
    return this.turns.inTurn(items);
  }
}

/**
 * Simulates a reduction's cluster, with its options passed through `restrict`. Returns undefined if the grade was
 * stopped.
 */
type Attempt = (
  reduction: Reduction,
  restrict: (options: SimulationOptions) => SimulationOptions,
) => Promise<Search | undefined>;

/** Returns the search with the simplest run that violates the same property, if it's simpler than the original. */
export async function shrinkWorkload(
  trial: number,
  original: SampledViolation,
  simulate: Attempt,
): Promise<Search | undefined> {
  const restrict = (options: SimulationOptions) => restrictTo(original.property, options);
  const smaller = await findSimpler(original, (attempt) => simulate({ trial, attempt }, restrict));

  // In some workloads, only a fault brings about what the bug needs, such as a backlog. In others, a slow network does.
  const simplest = (smaller?.result as Simulation | undefined)?.violation ?? original;
  for (const kinds of listSmallerSets(listFaultKinds(simplest.choices))) {
    const calmDown = (options: SimulationOptions) => ({
      ...slowDown(allowOnly(kinds, restrict(options))),
      seeds: seedsOf(options.seeds).slice(0, 1),
    });
    const calmer = await findSimpler(simplest, (attempt) => simulate({ trial, attempt }, calmDown));
    if (calmer) return calmer;
  }
  return smaller;
}

/** Makes the attempts in order, until the run is short or the budget is spent. */
async function findSimpler(
  original: SampledViolation,
  simulate: (attempt: number) => Promise<Search | undefined>,
): Promise<Search | undefined> {
  let best: Search | undefined;
  let simplest = original;
  let events = 0;
  let failures = 0;

  for (let attempt = 1; attempt <= sizeLimits.length && simplest.steps > shortRunSteps; attempt++) {
    const search = await simulate(attempt);
    if (!search) break;

    const { violation, coverage, todos } = search.result as Simulation;
    events += coverage.events;
    if (violation) failures++;

    const isReproduction = violation?.property === original.property && todos.length === 0;
    if (isReproduction && isSimpler(violation, simplest)) {
      best = search;
      simplest = violation;
    }
    if (events >= budget.searchEvents || failures >= budget.failures) break;
  }
  return best;
}

/** A needless kind of fault sends the learner to the wrong code, so it weighs more than any number of steps. */
function isSimpler(left: SampledViolation, right: SampledViolation): boolean {
  const extraKinds = listFaultKinds(left.choices).length - listFaultKinds(right.choices).length;
  return extraKinds === 0 ? left.steps < right.steps : extraKinds < 0;
}

/** Applies the budget. A violation of another property ends the attempt, and isn't worth shrinking. */
function restrictTo(property: string, options: SimulationOptions): SimulationOptions {
  const { always = [], eventually = [], excuses = [] } = options;
  const names = [...rules, ...excuses, ...[...always, ...eventually].map(({ name }) => name)];
  const isGoal = eventually.some(({ name }) => name === property);

  return {
    ...options,
    // A run that hasn't reached its goals may continue up to the bound, so lowering it could fail slow, correct code.
    ...(!isGoal && { bound: { events: budget.eventsPerRun } }),
    excuses: names.filter((name) => name !== property),
    eventBudget: budget.searchEvents,
    sometimes: [],
    audits: false,
    shrinkingEvents: budget.shrinkingEvents,
  };
}
