/** The search and the simulations that the requirements share. */
import type { RequirementTools } from "@workbook/grading";
import { type Always, type Faults, type Goal, none } from "@workbook/harness";
import { calm, constant, type Witness } from "@workbook/simulator";
import { expect } from "vitest";
import { bank } from "#given/cluster.ts";
import { moveTimeoutMs } from "#given/messages.ts";
import { planStory, type Setup } from "#given/stories.ts";
import { combine, type Fault } from "./faults.ts";
import { type Demands, listRules } from "./properties.ts";
import { latencyMs } from "./waits.ts";
import { recordOf } from "./world.ts";

export { restartOf } from "./faults.ts";

type Options = Demands & {
  readonly always?: readonly Always[];
  readonly sometimes?: readonly Goal[];
};

/**
 * A search that exceeds this bound falls back to random runs. That happens if a mover keeps retrying a cancelled move,
 * because every attempt raises the epoch, and so leads to new states.
 */
const bound = { states: 60_000, executions: 3_000 };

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
    bound,
    always: [...rules.always, ...always],
    eventually: rules.eventually,
    sometimes,
  });
  expect(result).toHold();
}

/**
 * Requires some schedule to reach the goal. The mover's timers may fire early: otherwise, every pause of a throttled
 * copy would last until the clients have finished.
 */
export async function findRun({ explore }: RequirementTools, setup: Setup, goal: Goal): Promise<void> {
  const faults = { ...none, timeouts: { mover: 2 } };
  expect(await explore(bank(setup), { network: "multiset", faults, bound, sometimes: [goal] })).toHold();
}

/** Searches a story once for each row of faults. The faults of a row happen in the same run. */
export async function searchEach(tools: RequirementTools, setup: Setup, rows: readonly Fault[][]): Promise<void> {
  for (const faults of rows) await search(tools, setup, combine(faults));
}

/** Checks only this invariant, without faults, so that the story may have jobs that a later step deals with. */
export async function searchOnly({ explore }: RequirementTools, setup: Setup, invariant: Always): Promise<void> {
  expect(await explore(bank(setup), { network: "multiset", faults: none, bound, always: [invariant] })).toHold();
}

/** Checks the rules in one run without faults and with punctual timers, in which no move may be cancelled. */
export async function checkArrival(
  { simulate }: RequirementTools,
  setup: Setup,
  { witness, ...demands }: Demands & { readonly witness?: Witness } = {},
): Promise<void> {
  const rules = listRules(planStory(setup), { ...demands, mustArrive: true });
  const timing = { latency: constant(5), faultsMs: 0, healingMs: 60_000 };

  // Without faults, shrinking has little to remove.
  const oneRun = { seeds: 1, faults: calm, audits: false, shrinkingEvents: 5_000 };
  expect(await simulate(bank(setup), { ...timing, ...rules, ...oneRun, witness })).toHold();
}

/** Slows down each step of a move, but neither the clients nor the directory. */
export const slowMove = {
  faults: { ...calm, slow: { "a->mover": 1, "b->mover": 1, "a->b": 1, "b->a": 1 }, exact: true },
  seeds: 1,
  audits: false,
};

/** The directory makes b the owner. */
const cutover: Witness = {
  name: "the cutover",
  matches: (event) => {
    const record = recordOf(event);
    return record?.type === "routed" && record.owner === "b";
  },
};

const endOfMove: Witness = { name: "the end of the move", matches: (event) => recordOf(event)?.type === "returned" };

/** How fast a move runs. A run ends at its `witness` event, or else at `faultsMs`. */
const paces = {
  // Shows whether a request waits for the move. That includes the clean-up.
  slow: { ...slowMove, latency: constant(latencyMs), witness: endOfMove },
  // A large copy in small pages can't finish in time at that pace, so this run is only about how it begins.
  "slow, first pages": { ...slowMove, latency: constant(latencyMs), faultsMs: 2_000 },
  // Leaves time for dozens of pages, and for a request between any two steps.
  moderate: { ...slowMove, latency: constant(1), witness: cutover, shrinkingEvents: 500 },
  fast: { ...slowMove, faults: calm, latency: constant(1), witness: cutover },
};

/** Checks invariants during a move without faults. The run ends before anybody may cancel the move. */
export async function checkDuringMove(
  { simulate }: RequirementTools,
  setup: Setup,
  pace: keyof typeof paces,
  always: readonly Always[],
): Promise<void> {
  const deadline = { faultsMs: moveTimeoutMs - 100, healingMs: 0 };
  expect(await simulate(bank(setup), { ...deadline, ...paces[pace], always })).toHold();
}
