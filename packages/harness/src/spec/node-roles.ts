/** Tells the course's nodes from the learner's, by the classes that the run's label table lists. */
import type { NodeId } from "../nodes/plain.ts";
import { readClassName } from "../state/parse-state.ts";
import type { Trace } from "./trace.ts";

/** The name of a node's class. It is empty for an object literal, and for a node that never finished a step. */
export function findClassName({ steps }: Trace, node: NodeId): string {
  return readClassName(steps.find((step) => step.node === node && step.fields)?.fields ?? "");
}

/** Whether a node runs only the course's code. Without a label table, every node counts as the reader's own. */
export function isProvided(trace: Trace, node: NodeId): boolean {
  const { provided = [], scripted = {} } = trace.labels ?? {};
  const className = findClassName(trace, node);
  return provided.includes(node) || provided.includes(className) || Object.hasOwn(scripted, className);
}
