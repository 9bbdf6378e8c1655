/**
 * Declares properties as one-line predicates. An exercise's requirements use these too, and in a browser this file is
 * all of the package, so it imports only types.
 */
import type { Observations, Property } from "@workbook/grading-core/observer";

export type { Observations, Property };

/**
 * Declares an invariant: a predicate that must be true in every reachable state, including the first.
 *
 * @param name states the guarantee
 * @param holds returns true if all is well, and depends only on its argument
 * @example
 * ```ts
 * import { always } from "@workbook/checker";
 *
 * export const agreement = always("all nodes decide alike", ({ decisions }) => new Set(decisions).size <= 1);
 * export const noOverdraft = always<number>("no balance is negative", ({ emitted }) => emitted.every((n) => n >= 0));
 * ```
 */
export function always<T = unknown>(name: string, holds: (seen: Observations<T>) => boolean): Property {
  return { kind: "always", name, holds };
}

/**
 * Declares that some run must reach a state, which shows that the invariants don't hold merely because nothing happens.
 *
 * @param name states what must be possible
 * @param holds returns true in such a state, and depends only on its argument
 * @example
 * ```ts
 * import { sometimes } from "@workbook/checker";
 *
 * export const canCommit = sometimes("a node commits", ({ decisions }) => decisions.includes("commit"));
 * ```
 */
export function sometimes<T = unknown>(name: string, holds: (seen: Observations<T>) => boolean): Property {
  return { kind: "sometimes", name, holds };
}

/**
 * Declares a liveness goal, which every run must reach once the faults stop.
 *
 * @param name states what must happen
 * @param holds returns true once it has happened, and depends only on its argument
 * @example
 * ```ts
 * import { eventually } from "@workbook/checker";
 *
 * export const answered = eventually("the client is answered", ({ emittedBy }) => emittedBy("client").length > 0);
 * ```
 */
export function eventually<T = unknown>(name: string, holds: (seen: Observations<T>) => boolean): Property {
  return { kind: "eventually", name, holds };
}
