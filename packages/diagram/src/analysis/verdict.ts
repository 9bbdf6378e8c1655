/**
 * Finds the nodes that are wrong in a failing run, which diagrams mark in red, and those that are stuck, which they
 * mark in amber. The node that takes the last step is often innocent: a run gets stuck long before it ends, and a node
 * acts on what others have told it. Where the run doesn't tell, no node is marked.
 */
import type { NodeId, Trace, TracedMessage, TraceStep, TraceViolation } from "@workbook/harness";
import { classifyMiss, firstOf, givesTurn, itemAt, lastOf } from "@workbook/harness/internal";
import { findNodesInMessage } from "./compat-nodes.ts";
import { isProvided } from "./roles.ts";

/** The nodes that are stuck or wrong, in the order of their lanes. Empty if the run doesn't tell. */
export function findNodesAtFault(trace: Trace): NodeId[] {
  const { violation, steps } = trace;
  const suspects = findSuspects(trace);
  if (!violation || isStuck(violation) || steps[violation.step]?.failure !== undefined) return suspects;

  // Of two nodes that disagree, one is usually right.
  if (suspects.length > 1) return [];
  return suspects.filter((node) => violation.nodes?.includes(node) || !mayBeMisled(trace, node));
}

/**
 * Whether another of the learner's nodes took part, so that this one may have acted correctly on a wrong or missing
 * message.
 */
function mayBeMisled(trace: Trace, suspect: NodeId): boolean {
  const hasActed = (id: NodeId) =>
    trace.steps.some(({ node, choice, sent }) => node === id && (sent.length > 0 || choice.kind === "deliver"));

  return trace.nodes.some((id) => id !== suspect && !isProvided(trace, id) && hasActed(id));
}

/** The nodes at which the failure shows. Their code is the place to start reading, even if the bug is in another's. */
function findSuspects(trace: Trace): NodeId[] {
  const { violation, nodes, steps } = trace;
  if (!violation || classifyViolation(violation) === "unreached") return [];

  const { node, failure } = steps[violation.step] ?? {};
  if (node !== undefined && failure !== undefined) return [node];

  const { waits } = violation;
  if (waits?.length) return nodes.filter((id) => waits.some((wait) => wait.node === id));

  const suspects = isStuck(violation)
    ? listNodes(trace, violation).subjects.filter((id) => !isNeverAsked(trace, id))
    : findOffenders(trace, violation);
  return nodes.filter((id) => suspects.includes(id) && !isProvided(trace, id));
}

/**
 * The nodes that a violation names, and those that it's about. The two differ only if the violation lists no nodes, so
 * that they have to be read from its message.
 */
function listNodes(trace: Trace, violation: TraceViolation): Record<"named" | "subjects", readonly NodeId[]> {
  const listed = violation.nodes ?? violation.subjects;
  return listed ? { named: listed, subjects: listed } : findNodesInMessage(trace, violation);
}

/** True for a liveness failure, which no single step causes. */
export function isStuck(violation: TraceViolation): boolean {
  return classifyViolation(violation) === "stuck";
}

/**
 * The indexes of the steps to mark: the one that violates a safety property, or the last one that each stuck node
 * handled.
 */
export function findStepsAtFault(trace: Trace): number[] {
  const { violation, steps } = trace;
  if (!violation || classifyViolation(violation) === "unreached") return [];
  if (!isStuck(violation)) return [Math.min(violation.step, steps.length - 1)];
  return findHandlersAtFault(trace);
}

/**
 * Whether a step did all that could be asked of it: it forced a record and sent one answer, or it restarted with
 * nothing to recover.
 */
function looksComplete({ choice, effects, log }: TraceStep): boolean {
  if (choice.kind === "restart") return !log?.records.length;
  if (choice.kind !== "deliver" || effects.length !== 2) return false;
  return firstOf(effects).kind === "force" && "to" in lastOf(effects);
}

/**
 * Whether a stuck node has handled every request that it got, and is only stuck because another node never sent the
 * next one. That's no excuse in a commit protocol, where every node must decide.
 */
function isNeverAsked(trace: Trace, node: NodeId): boolean {
  const { steps } = trace;
  const isCommitProtocol = steps.some(({ effects }) => effects.some(({ kind }) => kind === "decide"));
  if (isCommitProtocol) return false;

  const handler = steps[findLastHandler(trace, node)];
  if (!handler) return false;
  if (handler.choice.kind !== "start") return looksComplete(handler);
  return handler.effects.length === 0 && steps.some((step) => step.node !== node && step.sent.length > 0);
}

/**
 * The indexes of the steps whose code to cite: the last handler of each suspect. A stuck node's handler isn't cited if
 * it looks complete, or if a message to the node was lost afterwards, because the node may just be waiting for a
 * message.
 */
export function findHandlersAtFault(trace: Trace): number[] {
  const { steps, messages, violation } = trace;
  if (!violation) return [];

  return findSuspects(trace).flatMap((node) => {
    const handler = findLastHandler(trace, node);
    if (handler < 0) return [];
    if (!isStuck(violation)) return [handler];

    const lost = new Set(steps.slice(handler + 1).flatMap((step) => step.lost));
    const isStarved = messages.some(({ number, to }) => to === node && lost.has(number));
    const mayBeWaiting = isStarved || looksComplete(itemAt(steps, handler));
    return mayBeWaiting ? [] : [handler];
  });
}

/** The index of the last step up to the violation in which a node ran its code, or -1. */
function findLastHandler({ steps, violation }: Trace, id: NodeId): number {
  const end = violation?.step ?? steps.length;
  return steps.findLastIndex(({ node, choice }, index) => node === id && index <= end && givesTurn(choice));
}

function classifyViolation(violation: TraceViolation): TraceViolation["kind"] {
  return violation.kind ?? (violation.waits ? "stuck" : classifyMiss(violation));
}

/**
 * The nodes that violate a safety property. Of two that decide differently, either may be the wrong one, so both count.
 */
function findOffenders(trace: Trace, violation: TraceViolation): NodeId[] {
  const { step } = violation;
  const { named, subjects } = listNodes(trace, violation);
  const decisions = trace.steps.flatMap(({ node = "", effects }) =>
    effects.flatMap((effect) => (effect.kind === "decide" && named.includes(node) ? [{ node, ...effect }] : [])),
  );
  const disagree = new Set(decisions.map(({ decision }) => decision)).size > 1;
  if (disagree) return decisions.map(({ node }) => node);
  if (onlyReports(trace, step)) return [];

  const actor = trace.steps[step]?.node;
  if (actor !== undefined && named.includes(actor)) return [actor];
  const learnersSubjects = subjects.filter((node) => !isProvided(trace, node));
  if (violation.nodes) return learnersSubjects;

  // A message may begin with the victim of another node's step: "w2 gets a stale token".
  const isLearnersStep = actor !== undefined && !isProvided(trace, actor);
  if (learnersSubjects.length > 0) return isLearnersStep ? [] : learnersSubjects;
  return actor === undefined || servesLearnersRequest(trace, step) ? [] : [actor];
}

/** Whether a step answers a request from another of the learner's nodes. The request may be what is wrong. */
function servesLearnersRequest(trace: Trace, step: number): boolean {
  const input = findInput(trace, step);
  const isLearnersRequest =
    input && input.kind !== "reply" && input.from !== input.to && !isProvided(trace, input.from);
  if (!isLearnersRequest) return false;
  return itemAt(trace.steps, step).effects.some((effect) => "to" in effect && effect.to === input.from);
}

/** The message that a step delivers. */
function findInput({ steps, messages }: Trace, step: number): TracedMessage | undefined {
  const choice = steps[step]?.choice;
  return choice?.kind === "deliver" ? messages.find(({ number }) => number === choice.message) : undefined;
}

/** Whether a node without a log reports what a reply has told it, as a client does. The reply may be what is wrong. */
function onlyReports(trace: Trace, step: number): boolean {
  const { effects = [], log } = trace.steps[step] ?? {};
  const input = findInput(trace, step);
  return input?.kind === "reply" && !log?.records.length && effects.some(({ kind }) => kind === "emit");
}
