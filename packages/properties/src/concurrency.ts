/**
 * Analyses of the global state graph: blocking (by backward reachability), concurrency sets, and Skeen's theorem.
 * [BHG87 ch. 7, Skeen81]
 *
 * The *concurrency set* of a node's local state holds the states that other nodes can be in at the same time ("beside"
 * it). A local state is *committable* if it occurs only after everyone has voted Yes.
 *
 * The theorem: a protocol is non-blocking for site failures if and only if no local state has both a commit and an
 * abort in its concurrency set, and no noncommittable state has a commit in it. It is about failure-free runs, and
 * assumes that a transition and all its sends are atomic.
 */
import type { Decision, Flaw, GlobalState, NodeId, StateGraph } from "@workbook/harness";
import { itemAt } from "@workbook/harness/internal";
import type { Votes } from "./votes.ts";

/**
 * For each global state, whether some node is blocked in it: up, undecided, and unable to decide in any reachable
 * state. The graph must contain the states that are reachable without a further fault.
 *
 * @param graph the reachable states, from a survey
 */
export function blockedStates({ globals, locals, nodes }: StateGraph): boolean[] {
  const predecessors: number[][] = globals.map(() => []);
  for (const [state, { next }] of globals.entries())
    for (const successor of next) itemAt(predecessors, successor).push(state);

  const blocked = globals.map(() => false);
  for (const node of nodes.keys()) {
    const ownStates = globals.map((global) => itemAt(locals, itemAt(global.locals, node)));
    const canDecide = new Set<number>();
    for (const [state, { decision }] of ownStates.entries()) if (decision !== undefined) canDecide.add(state);

    // Breadth-first search: iterating over a Set also visits the elements added along the way.
    for (const state of canDecide) for (const earlier of itemAt(predecessors, state)) canDecide.add(earlier);
    for (const [state, { up }] of ownStates.entries()) if (up && !canDecide.has(state)) blocked[state] = true;
  }
  return blocked;
}

/**
 * The local states of other nodes that occur together with this one in some reachable global state.
 *
 * @param graph the reachable states, from a survey
 * @param state an index into `graph.locals`
 */
export function concurrencySet(graph: StateGraph, state: number): ReadonlySet<number> {
  const { node } = itemAt(graph.locals, state);
  const concurrentStates = graph.globals.filter(({ locals }) => locals.includes(state)).flatMap(({ locals }) => locals);
  return new Set(concurrentStates.filter((local) => itemAt(graph.locals, local).node !== node));
}

/**
 * Tells whether a local state is committable: a node can be in it only after all voters have voted Yes.
 *
 * @param graph the reachable states, from a survey that tracks the votes
 * @param state an index into `graph.locals`
 * @param voters the nodes whose Yes a commit needs
 */
export function isCommittable(graph: StateGraph<Votes>, state: number, voters: readonly NodeId[]): boolean {
  const globalStates = graph.globals.filter(({ locals }) => locals.includes(state));
  return globalStates.every(({ seen }) => voters.every((voter) => seen.yes.includes(voter)));
}

/** A local state that violates a condition of Skeen's theorem. */
export interface SkeenViolation {
  /**
   * `both outcomes`: the state's concurrency set contains a commit and an abort. `commit beside noncommittable`: it
   * contains a commit, although the state is noncommittable.
   */
  readonly condition: "both outcomes" | "commit beside noncommittable";
  /** The local state, as an index into the graph's `locals`. */
  readonly state: number;
  /** The nearest global state in which it is concurrent with a commit, as an index into the graph's `globals`. */
  readonly commit: number;
  /** The index of the nearest global state in which it is concurrent with an abort. Only for `both outcomes`. */
  readonly abort?: number | undefined;
}

/**
 * All local states that violate the first condition: their concurrency set contains both a commit and an abort.
 *
 * @param graph the reachable states, from a survey
 */
export function besideBothOutcomes(graph: StateGraph): SkeenViolation[] {
  const commits = findNearestConcurrent(graph, "commit");
  const aborts = findNearestConcurrent(graph, "abort");
  return [...commits].flatMap(([state, commit]) => {
    const abort = aborts.get(state);
    return abort === undefined ? [] : [{ condition: "both outcomes" as const, state, commit, abort }];
  });
}

/**
 * All local states that violate the second condition: they are noncommittable, and their concurrency set contains a
 * commit.
 *
 * @param graph the reachable states, from a survey that tracks the votes
 * @param voters the nodes whose Yes a commit needs
 */
export function noncommittableBesideCommit(graph: StateGraph<Votes>, voters: readonly NodeId[]): SkeenViolation[] {
  return [...findNearestConcurrent(graph, "commit")]
    .filter(([state]) => !isCommittable(graph, state, voters))
    .map(([state, commit]) => ({ condition: "commit beside noncommittable" as const, state, commit }));
}

/**
 * Applies Skeen's theorem: whether a termination protocol among the surviving nodes can make this protocol
 * non-blocking.
 *
 * @param graph the reachable states, from a survey that tracks the votes
 * @param voters the nodes whose Yes a commit needs
 */
export function isNonBlocking(graph: StateGraph<Votes>, voters: readonly NodeId[]): boolean {
  return besideBothOutcomes(graph).length === 0 && noncommittableBesideCommit(graph, voters).length === 0;
}

/**
 * Checks the first condition of Skeen's theorem: no local state is concurrent with both a commit and an abort. The
 * message names both runs, and the counterexample is the one with the commit.
 *
 * @param graph the reachable states, from a survey
 */
export function noStateBesideBothOutcomes(graph: StateGraph): Flaw | undefined {
  const steps = ({ commit, abort = commit }: SkeenViolation) =>
    itemAt(graph.globals, commit).steps + itemAt(graph.globals, abort).steps;
  const [shortest] = besideBothOutcomes(graph).sort((left, right) => steps(left) - steps(right));
  if (shortest?.abort === undefined) return undefined;

  const { node } = itemAt(graph.locals, shortest.state);
  const committed = itemAt(graph.globals, shortest.commit);
  const aborted = itemAt(graph.globals, shortest.abort);
  const committer = findDecider(graph, committed, shortest.state, "commit");
  const aborter = findDecider(graph, aborted, shortest.state, "abort");
  const otherRun = `one in which ${aborter} has aborted (not shown: ${graph.clusters[aborted.cluster]})`;
  const sentence = `${node} can't tell this run, in which ${committer} has committed, from ${otherRun}. Its local state is the same in both, so if it has to decide alone, it can only guess`;
  return {
    property: "concurrency sets",
    sentence,
    code: "both-outcomes-possible",
    subjects: [node, committer],
    global: shortest.commit,
  };
}

/** States that were seen together stay so, whatever the rest of the graph holds. */
noStateBesideBothOutcomes.acceptsPartialGraph = true;

/** For each local state, the nearest global state in which another node has this outcome. */
function findNearestConcurrent(graph: StateGraph, outcome: Decision): Map<number, number> {
  const nearest = new Map<number, number>();
  for (const [number, { locals, steps }] of graph.globals.entries()) {
    for (const state of locals) {
      if (!locals.some((other) => other !== state && itemAt(graph.locals, other).decision === outcome)) continue;
      const nearestSoFar = nearest.get(state);
      if (nearestSoFar === undefined || steps < itemAt(graph.globals, nearestSoFar).steps) nearest.set(state, number);
    }
  }
  return nearest;
}

function findDecider({ locals }: StateGraph, global: GlobalState, state: number, decision: Decision): NodeId {
  const decider = global.locals.find((local) => local !== state && itemAt(locals, local).decision === decision);
  return decider === undefined ? "no node" : itemAt(locals, decider).node;
}
