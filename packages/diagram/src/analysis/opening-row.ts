/** Chooses the event whose code a view shows first. That's where to start reading, and no claim about the bug. */
import type { Trace } from "@workbook/harness";
import type { Row } from "../layout/rows.ts";

/**
 * Of the events that ran the learner's code, the last one that the broken rule's pattern matched, or else the last of
 * all. Returns `undefined` if none ran it.
 */
export function findOpeningRow({ steps, violation }: Trace, rows: readonly Row[]): number | undefined {
  const hasPath = (step: number) => steps[step]?.path !== undefined;
  const step = violation?.citedSteps?.findLast(hasPath) ?? [...steps.keys()].findLast(hasPath);
  return step === undefined ? undefined : rows.findIndex((row) => row.steps.includes(step));
}
