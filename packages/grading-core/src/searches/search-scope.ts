/** What a search covers, as JSON data, so that no program has to parse the search's English name (its setting). */
import { type Conditions, describeConditions, type Faults, type Network } from "@workbook/harness";
import { budgetNames, budgetOf } from "@workbook/harness/internal";
import { describeSampling, seedsOf } from "@workbook/simulator";
import { hasFaults, isDirected } from "@workbook/simulator/internal";

/** How often the adversary may cause one kind of fault. */
interface FaultLimit {
  readonly fault: keyof Faults;
  readonly count: number | "unlimited";
  /** A node, or the two ends of a link. Empty if the limit is for the whole cluster. */
  readonly at: readonly string[];
}

/** An `example` plays one fixed schedule, or calls the learner's functions. The `description` is for reports. */
export type SearchScope = { readonly description: string } & (
  | { readonly kind: "exploration"; readonly network: Network; readonly limits: readonly FaultLimit[] }
  | { readonly kind: "simulation"; readonly runs: number; readonly hasFaults: boolean }
  | { readonly kind: "outlast" }
  | { readonly kind: "example" }
);

/** @param caveat the end of the description, which isn't part of the search's setting */
export function scopeOfExploration(conditions: Conditions, caveat = ""): SearchScope {
  const { network, faults } = conditions;
  const limits = budgetNames.flatMap((fault) => listLimits(faults, fault)).filter(({ count }) => count !== 0);
  return { kind: "exploration", description: describeConditions(conditions) + caveat, network, limits };
}

function listLimits(faults: Faults, fault: keyof Faults): FaultLimit[] {
  const toLimit = (count: number, at: readonly string[]): FaultLimit => ({
    fault,
    count: count === Infinity ? "unlimited" : count,
    at,
  });

  const budget = budgetOf(faults, fault);
  if (typeof budget === "number") return [toLimit(budget, [])];
  return Object.entries(budget).map(([location, count]) => toLimit(count, location.split("->")));
}

export function scopeOfSimulation(options: Parameters<typeof describeSampling>[0]): SearchScope {
  const runs = seedsOf(options.seeds).length;
  const isFaulty = hasFaults(options.faults) || isDirected(options);
  return { kind: "simulation", description: describeSampling(options), runs, hasFaults: isFaulty };
}
