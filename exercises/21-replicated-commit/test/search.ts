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

  // T1 needn't be able to commit if the script aborts it, or sends an inquiry along with its `begin`. In code that
  // batches its appends on a timer, that inquiry always arrives before the votes, and aborts T1.
  const mayAlwaysAbort = script.includes("abort T1") || script.includes(", inquire T1");

  const result = await explore(cluster, {
    network: "multiset",
    faults: { ...none, ...faults },
    // Beyond this bound, random runs take over. Code that appends a record for every retransmission always gets there.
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

/** A `timeouts` budget that lets the group's election timer fire early, so its leader can change at any moment. */
export function failover(group: string): Readonly<Record<NodeId, number>> {
  return { [`log${group}`]: 1 };
}
