/** The search and the simulations that the requirements share. */
import type { RequirementTools } from "@workbook/grading";
import { type Always, type Faults, type Goal, type NodeId, none } from "@workbook/harness";
import { calm, constant } from "@workbook/simulator";
import { expect } from "vitest";
import { bank } from "#given/cluster.ts";
import { planStory, type Setup } from "#given/stories.ts";
import { type Demands, listRules } from "./properties.ts";
import { latencyMs } from "./waits.ts";

type Options = Demands & {
  readonly always?: readonly Always[];
  readonly sometimes?: readonly Goal[];
};

/** One crash of this node, which then restarts. */
export function restartOf(node: NodeId): Partial<Faults> {
  return { crashes: { [node]: 1 }, restarts: { [node]: 1 } };
}

/** Checks the rules in every schedule of a story under these faults. */
export async function search(
  { explore }: RequirementTools,
  setup: Setup,
  faults: Partial<Faults> = {},
  { always = [], sometimes = [], ...demands }: Options = {},
): Promise<void> {
  const rules = listRules(planStory(setup), demands);
  const result = await explore(bank(setup), {
    network: "multiset",
    faults: { ...none, ...faults },
    // A mover that retries a cancelled move raises the epoch without end, and is then tested with random runs.
    bound: { states: 30_000, executions: 3_000 },
    always: [...rules.always, ...always],
    eventually: rules.eventually,
    sometimes,
  });
  expect(result).toHold();
}

/** Checks the rules in one run without faults and with punctual timers, in which no move may be cancelled. */
export async function checkArrival({ simulate }: RequirementTools, setup: Setup, demands?: Demands): Promise<void> {
  const rules = listRules(planStory(setup), { ...demands, mustArrive: true });
  const timing = { latency: constant(5), faultsMs: 0, healingMs: 60_000 };
  // Without faults, shrinking has little to remove.
  const oneRun = { seeds: 1, faults: calm, audits: false, shrinkingEvents: 5_000 };
  expect(await simulate(bank(setup), { ...timing, ...rules, ...oneRun })).toHold();
}

/** Slows down each step of a move, but neither the clients nor the directory. A seed picks among the links, and this one takes all four. */
export const slowMove = {
  faults: { ...calm, slow: { "a->mover": 1, "b->mover": 1, "a->b": 1, "b->a": 1 } },
  seeds: [403],
  audits: false,
};

/** Checks invariants during a slow move, or else a fast one. The run ends before anybody may cancel the move. */
export async function checkDuringMove(
  { simulate }: RequirementTools,
  setup: Setup,
  pace: "slow" | "fast",
  always: readonly Always[],
): Promise<void> {
  const network =
    pace === "slow"
      ? { ...slowMove, latency: constant(latencyMs) }
      : { faults: calm, seeds: 1, audits: false, latency: constant(1) };
  expect(await simulate(bank(setup), { ...network, faultsMs: 2_000, healingMs: 0, always })).toHold();
}
