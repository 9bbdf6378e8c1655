/** Helpers that many monitors share. */
import type { Diagnosis, Goal, Monitor, NodeId, Observed, Plain } from "@workbook/harness";

/**
 * Tells whether data is an object with these fields. It may have others too.
 *
 * @param data a message, a log record or an observation
 * @param fields the expected values, compared with `===`
 * @example
 * ```ts
 * expect(is({ type: "vote", vote: "no" }, { type: "vote" })).toBe(true);
 * ```
 */
export function is(data: Plain, fields: Readonly<Record<string, Plain>>): boolean {
  if (data === null || typeof data !== "object" || Array.isArray(data)) return false;
  return Object.entries(fields).every(([field, value]) => (data as Record<string, Plain>)[field] === value);
}

/**
 * Adds a member to a sorted set. Sorting makes the monitor's state independent of the order of events, so that equal
 * states merge.
 */
export function withMember(ids: readonly NodeId[], id: NodeId): readonly NodeId[] {
  return ids.includes(id) ? ids : [...ids, id].sort();
}

/** Removes a member from a sorted set. */
export function withoutMember(ids: readonly NodeId[], id: NodeId): readonly NodeId[] {
  return ids.filter((other) => other !== id);
}

/** Whether an event leaves a record on stable storage. */
export function leavesStableRecord(event: Observed): boolean {
  return event.kind === "stable" || (event.kind === "compact" && event.records.length > 0);
}

/** Lists nodes in a message, at most three of them: "p1, p2 and 5 other nodes". */
export function listNodes(ids: readonly NodeId[]): string {
  const names = ids.length > 3 ? [...ids.slice(0, 2), `${ids.length - 2} other nodes`] : ids;
  return names.length > 1 ? `${names.slice(0, -1).join(", ")} and ${names.at(-1)}` : names.join("");
}

/** A goal constructor from the harness: `sometimes`, `possible` or `eventually`. */
export type MakeGoal<S> = (
  name: string,
  monitor: Monitor<S>,
  reached: (state: S) => boolean,
  missing?: (state: S) => string | undefined,
) => Goal;

/**
 * Makes a goal that explains a miss with a diagnosis. `kind` may be a custom constructor that expects a string, so it
 * gets only the diagnosis's sentence, and the full diagnosis is attached afterwards.
 */
export function makeDiagnosedGoal<S>(
  kind: MakeGoal<S>,
  name: string,
  monitor: Monitor<S>,
  reached: (state: S) => boolean,
  diagnose: (state: S) => Diagnosis,
): Goal {
  const goal = kind(name, monitor, reached, (state) => diagnose(state).sentence);
  // If `kind` has wrapped the monitor, the goal's states are no longer of the type that `diagnose` takes.
  return goal.monitor === monitor ? { ...goal, diagnose: (state) => diagnose(state as S) } : goal;
}
