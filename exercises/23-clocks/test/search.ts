/** The search that the requirements share. */
import type { RequirementTools } from "@workbook/grading";
import { type Always, type Faults, type NodeId, none } from "@workbook/harness";
import { expect } from "vitest";
import { bank, type Setup } from "#given/cluster.ts";
import { stories } from "#given/stories.ts";
import { allFinish, fresh, whole } from "./properties.ts";

/** The invariants that hold under all faults. */
export const safety: readonly Always[] = [whole, fresh];

/** Each of these shards may crash and restart so many times. */
export function restarting(crashes: Readonly<Record<NodeId, number>>): Partial<Faults> {
  return { crashes, restarts: crashes };
}

/**
 * A search that exceeds this bound falls back to random runs. That happens if a shard reads its clock at every retry,
 * because readings advance the time, and every new time is a new state.
 */
export const bound = { states: 40_000, executions: 3_000 };

/** Checks every schedule of a story under these faults, and that all of its jobs finish. */
export async function search(
  { explore }: RequirementTools,
  setup: Setup,
  always: readonly Always[],
  faults?: Partial<Faults>,
): Promise<void> {
  const result = await explore(bank(setup), {
    network: "multiset",
    faults: { ...none, ...faults },
    bound,
    always,
    eventually: [allFinish(stories[setup.story])],
  });
  expect(result).toHold();
}
