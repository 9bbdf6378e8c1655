/** The faults that the lesson allows, by name. Shard a is the source of the first move, and b is its destination. */
import type { Faults, NodeId } from "@workbook/harness";

/** One crash of this node, which then restarts. */
export function restartOf(node: NodeId): Partial<Faults> {
  return { crashes: { [node]: 1 }, restarts: { [node]: 1 } };
}

const faults = {
  "the mover dies": { crashes: { mover: 1 } },
  "the mover restarts": restartOf("mover"),
  "a restarts": restartOf("a"),
  "b restarts": restartOf("b"),
  // An early timeout lets a node cancel the move at any moment.
  "a times out": { timeouts: { a: 1 } },
  "b times out": { timeouts: { b: 1 } },
  "the mover times out": { timeouts: { mover: 1 } },
  "a loss": { drops: 1 },
  "a duplicate": { duplicates: 1 },
} satisfies Record<string, Partial<Faults>>;

/** The name of a fault. */
export type Fault = keyof typeof faults;

/** The budgets of a search in which each of these different faults may happen once. */
export function combine(names: readonly Fault[]): Partial<Faults> {
  const budgets: Record<string, number | object> = {};
  for (const [kind, budget] of names.flatMap((name) => Object.entries(faults[name])))
    budgets[kind] = typeof budget === "number" ? budget : { ...Object(budgets[kind]), ...budget };
  return budgets;
}
