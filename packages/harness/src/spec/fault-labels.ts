/**
 * What a sentence calls each kind of fault. A search's setting, such as `multiset, 1 drop`, has the shorter nouns of
 * `faults.ts` instead, which can't be reworded, because a setting is an identifier.
 */
import type { BudgetName } from "./faults.ts";

const faultLabels: Record<BudgetName, readonly [singular: string, plural: string]> = {
  crashes: ["crash", "crashes"],
  restarts: ["restart", "restarts"],
  drops: ["lost message", "lost messages"],
  duplicates: ["duplicated message", "duplicated messages"],
  timeouts: ["early timeout", "early timeouts"],
  partitions: ["network partition", "network partitions"],
  pauses: ["process pause", "process pauses"],
};

/** A number of faults: `1 crash`, `2 lost messages`, or `any number of early timeouts` for `Infinity`. */
export function describeFaultCount(name: BudgetName, count: number): string {
  const [singular, plural] = faultLabels[name];
  if (count === Infinity) return `any number of ${plural}`;
  return `${count} ${count === 1 ? singular : plural}`;
}

/** One fault with its article: `a crash`, `an early timeout`. */
export function describeOneFault(name: BudgetName): string {
  const [singular] = faultLabels[name];
  return `${/^[aeiou]/.test(singular) ? "an" : "a"} ${singular}`;
}
