/**
 * What diagrams mark in a failing run: red for what is wrong, and amber for what is stuck. It all comes from the
 * violation's data, so where that names no node, none is marked.
 */
import type { NodeId, Trace, TraceViolation } from "@workbook/harness";
import { classifyMiss } from "@workbook/harness/internal";
import { isProvided } from "./roles.ts";

/** The nodes that are stuck or wrong, in the order of their lanes. */
export function findNodesAtFault(trace: Trace): NodeId[] {
  const { violation, nodes, steps } = trace;
  if (!violation || classifyViolation(violation) === "unreached") return [];

  const { node, failure } = steps[violation.step] ?? {};
  if (node !== undefined && failure !== undefined) return [node];

  const { waits, nodes: named = [] } = violation;
  if (waits?.length) return nodes.filter((id) => waits.some((wait) => wait.node === id));

  const ownNodes = nodes.filter((id) => named.includes(id) && !isProvided(trace, id));
  // Of two nodes that disagree, one is usually right.
  return isStuck(violation) || ownNodes.length === 1 ? ownNodes : [];
}

/** The nodes at fault, if the run hangs. */
export function findStuckNodes(trace: Trace): NodeId[] {
  return trace.violation && isStuck(trace.violation) ? findNodesAtFault(trace) : [];
}

/** True for a liveness failure, which no single step causes. */
export function isStuck(violation: TraceViolation): boolean {
  return classifyViolation(violation) === "stuck";
}

/** The index of the step that violates a safety property. A missed goal has no such step. */
export function findStepsAtFault({ violation, steps }: Trace): number[] {
  if (!violation || classifyViolation(violation) !== undefined) return [];
  return [Math.min(violation.step, steps.length - 1)];
}

function classifyViolation(violation: TraceViolation): TraceViolation["kind"] {
  return violation.kind ?? (violation.waits ? "stuck" : classifyMiss(violation));
}
