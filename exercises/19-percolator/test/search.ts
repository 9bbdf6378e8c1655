/** The search that every requirement makes, and the plans that several of them share. */
import type { RequirementTools } from "@workbook/grading";
import { type Faults, type NodeId, none } from "@workbook/harness";
import { calm, constant } from "@workbook/simulator";
import { expect } from "vitest";
import { store } from "#given/cluster.ts";
import { parsePlans } from "#given/plan.ts";
import { nameAttempt } from "./history.ts";
import { allFinish, canCommit, commitsInTheEnd, neverAborts, safety } from "./properties.ts";

/** A transfer of 30 from Ann to Bob, and an audit of both accounts. */
export const transfer = "w ann 70, w bob 130";
export const audit = "r ann, r bob";

/** Your code may pick either account as the transfer's primary. For each choice: its shard, and the other account. */
export const primaries = [
  { shard: "A", secondary: "bob" },
  { shard: "B", secondary: "ann" },
];

/**
 * A search that exceeds this bound falls back to random runs, as it does for a client that sends many requests at once.
 * Executing your code takes most of the time, and the reference solution needs under half of `executions`.
 */
export const bound = { states: 120_000, executions: 3_000 };

/** A transaction that reads one account, and so may resolve its lock. The audit follows. */
export function auditAfter(account: string): string {
  return `r ${account}; ${audit}`;
}

/**
 * Checks every schedule of some clients under these faults. No history has an anomaly, every client that's up finishes,
 * a read-only transaction never aborts, and in some schedule each client commits.
 *
 * @param plans each client's transactions, in the notation of `given/plan.ts`
 * @param mustCommit further transactions that may not abort
 */
export async function check(
  { explore }: RequirementTools,
  plans: Readonly<Record<NodeId, string>>,
  { deliverAfterRestart, ...faults }: Partial<Faults> & { readonly deliverAfterRestart?: boolean } = {},
  mustCommit: readonly string[] = [],
): Promise<void> {
  const clients = Object.keys(plans);
  const readOnly = Object.entries(plans).flatMap(([client, plan]) => listReadOnly(client, plan));

  const result = await explore(store(plans), {
    network: "multiset",
    faults: { ...none, ...faults },
    deliverAfterRestart,
    bound,
    always: [...safety, neverAborts([...mustCommit, ...readOnly])],
    sometimes: clients.map((client) => canCommit(client)),
    eventually: [allFinish(clients)],
  });
  expect(result).toHold();
}

/**
 * These clients run without faults, and then a last writer tries five times to write `key`. No leftover lock may stop
 * it. A finished store may leave locks for others to resolve after a timeout, so this needs a simulation's clock.
 */
export async function checkKeyIsFreed(
  { simulate }: RequirementTools,
  plans: Readonly<Record<NodeId, string>>,
  key: string,
): Promise<void> {
  const result = await simulate(store({ ...plans, last: `pause, pause, w ${key} 9, retry` }), {
    seeds: 1,
    latency: constant(1),
    faults: { ...calm, sleepMs: 0 },
    healingMs: 600_000,
    always: safety,
    eventually: [commitsInTheEnd("last")],
  });
  expect(result).toHold();
}

/** The names of a client's read-only transactions. */
function listReadOnly(client: NodeId, plans: string): string[] {
  return parsePlans(plans).flatMap(({ steps }, index) =>
    steps.some(({ kind }) => kind === "write") ? [] : [nameAttempt(client, index + 1)],
  );
}

/** A shard crashes and restarts this many times. */
export function restarts(shard: NodeId, times = 1): Partial<Faults> {
  return { crashes: { [shard]: times }, restarts: { [shard]: times } };
}
