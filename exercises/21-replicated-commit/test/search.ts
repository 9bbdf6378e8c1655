/** The searches that the requirements make. */
import type { RequirementTools } from "@workbook/grading";
import {
  type Cluster,
  type Faults,
  type Goal,
  type NodeId,
  none,
  type Property,
  type SearchResult,
} from "@workbook/harness";
import { expect } from "vitest";
import { type ParticipantAlone, participantAlone, type Store, store } from "#given/cluster.ts";
import { allFinish, canCommit, safety } from "./properties.ts";

/**
 * Checks every schedule of your participant with a scripted coordinator. All safety properties hold, every request gets
 * a response, and T1 can commit unless the script aborts it.
 *
 * @param faults the faults besides the failovers
 * @param properties further invariants and liveness goals
 */
export function checkParticipant(
  tools: RequirementTools,
  setup: ParticipantAlone,
  faults: Partial<Faults> = {},
  properties: readonly Property[] = [],
): Promise<SearchResult> {
  return check(tools, participantAlone(setup), "coordinator", faults, properties);
}

/** Like {@link checkParticipant}, for your coordinator and your participants together. */
export function checkStore(
  tools: RequirementTools,
  setup: Store,
  faults: Partial<Faults> = {},
  properties: readonly Property[] = [],
): Promise<SearchResult> {
  return check(tools, store(setup), "client", faults, properties);
}

async function check(
  { explore }: RequirementTools,
  cluster: Cluster,
  client: NodeId,
  faults: Partial<Faults>,
  properties: readonly Property[],
): Promise<SearchResult> {
  const { script } = cluster.params as ParticipantAlone | Store;

  // A simultaneous inquiry always beats an append that waits for a timer.
  const mayAlwaysAbort = script.includes("abort T1") || script.includes(", inquire T1");

  const result = await explore(cluster, {
    network: "multiset",
    faults: { ...none, ...faults },
    // Code that appends a record for every retransmission has no end of states, and is then tested with random runs.
    bound: { states: 150_000, executions: 6_000 },
    always: [...safety, ...properties.filter((property) => property.kind === "always")],
    sometimes: mayAlwaysAbort ? [] : [canCommit("T1")],
    eventually: [
      allFinish([client]),
      ...properties.filter((property): property is Goal => property.kind === "eventually"),
    ],
  });
  expect(result).toHold();
  return result;
}

/** The group's election timer may fire while messages are in flight, so the failover can happen at any moment. */
export function failover(group: string): Readonly<Record<NodeId, number>> {
  return { [`log${group}`]: 1 };
}
