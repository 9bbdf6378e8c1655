/** The cost of a commit according to the paper, and the hosts on which the nodes run there. [GL06] */
import type { RequirementTools } from "@workbook/grading";
import { type NodeId, sometimes } from "@workbook/harness";
import { type Cost, costsAtMost, everybody, Meter } from "@workbook/properties";
import { calm, constant } from "@workbook/simulator";
import { expect } from "vitest";
import { paxosCommit } from "#given/cluster.ts";

/** Placement of nodes on hosts. */
export type Placement = "apart" | "co-located";

type Counted = Pick<Cost, "messages" | "delaysToDecide" | "writesToDecide">;

/**
 * The leader runs on the host of the first acceptor. Co-located, acceptor i also shares the host of resource manager i,
 * if both exist. So the leader then shares a host with the resource manager that begins.
 */
export function hostOf(placement: Placement): (node: NodeId) => string {
  return (node) => {
    const host = node === "l0" ? "a1" : node;
    return placement === "co-located" ? host.replace("a", "rm") : host;
  };
}

/** N resource managers, F+1 of 2F+1 acceptors active. [GL06] */
export function paxosCommitCost(n: number, f: number, placement: Placement): Counted {
  if (f === 0) return twoPhaseCommitCost(n, placement);
  const writesToDecide = n + f + 1;
  if (placement === "apart") return { messages: n * f + f + 3 * n - 1, delaysToDecide: 5, writesToDecide };
  // With two resource managers, only the acceptors' hosts take part, and that saves one delay.
  return { messages: n * f + 3 * n - 3, delaysToDecide: n > 2 ? 4 : 3, writesToDecide };
}

/** The cost of Faster Paxos Commit, where the acceptors report to the resource managers themselves. [GL06] */
export function fasterPaxosCommitCost(n: number, f: number, placement: Placement): Counted {
  const writesToDecide = n + f + 1;
  if (placement === "apart") return { messages: 2 * n * f + 3 * n - 1, delaysToDecide: 4, writesToDecide };
  return { messages: 2 * n * f - 2 * f + 3 * n - 3, delaysToDecide: 3, writesToDecide };
}

/**
 * The cost of two-phase commit with one forced record of the coordinator. Co-located, the first resource manager is on
 * its host. [GL06]
 */
export function twoPhaseCommitCost(n: number, placement: Placement): Counted {
  const writesToDecide = n + 1;
  return placement === "apart"
    ? { messages: 3 * n - 1, delaysToDecide: 4, writesToDecide }
    : { messages: 3 * n - 3, delaysToDecide: 3, writesToDecide };
}

/** Ends the run before any timer fires: the lesson allows no timer this short. */
export const beforeAnyTimer = { faultsMs: 0, healingMs: 99 };

/**
 * Commits once without a fault, and compares the cost with the accepted ones. A run that exceeds them all becomes the
 * counterexample.
 */
export async function measure(
  { simulate }: RequirementTools,
  n: number,
  f: number,
  placement: Placement,
  acceptedCosts: readonly Counted[],
): Promise<void> {
  const votes = Array.from({ length: n }, () => "prepared" as const);
  const meter = new Meter(hostOf(placement));

  const maxOf = (metric: keyof Counted) => Math.max(...acceptedCosts.map((cost) => cost[metric]));
  const maxCost = {
    messages: maxOf("messages"),
    delaysToDecide: maxOf("delaysToDecide"),
    writesToDecide: maxOf("writesToDecide"),
  };

  const result = await simulate(paxosCommit({ votes, f, ballots: ["l0"], active: f + 1 }), {
    seeds: 1,
    latency: constant(1),
    faults: calm,
    ...beforeAnyTimer,
    observe: (event) => meter.observe(event),
    always: [costsAtMost(maxCost, hostOf(placement))],
    sometimes: [
      everybody(
        sometimes,
        "commit",
        votes.map((_, index) => `rm${index + 1}`),
      ),
    ],
  });
  expect(result).toHold();
  if (result.todos.length > 0 || result.runs.length === 0) return;

  const { messages, delaysToDecide, writesToDecide } = meter.cost;
  const where = `with ${n} resource managers, F = ${f}, ${placement}`;
  expect(acceptedCosts, `${where}, the cost of a commit doesn't match the paper`).toContainEqual({
    messages,
    delaysToDecide,
    writesToDecide,
  });
}
