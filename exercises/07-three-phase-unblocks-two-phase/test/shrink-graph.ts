/**
 * When a learner's function fails on a state graph, these reductions shrink the graph so that the report can show a
 * small one. Every remaining state occurs in the original, and an edge stands for a path in the original.
 */
import type { Reduction } from "@workbook/grading/internal/function-tests";
import type { NodeId, StateGraph } from "@workbook/harness";
import { blockedStates } from "@workbook/properties";

/** The parts of the three questions about graphs that shrinking changes. */
interface GraphQuestion {
  readonly graph: StateGraph<object> & { readonly voters?: readonly NodeId[] };
  /** The local state that the question is about. */
  readonly state?: number;
}

type IsChosen = (index: number) => boolean;

const maxShownLength = 28;

/** @param isValid rejects a shrunk input that correct code doesn't have to handle */
export function reduceGraph<Q extends GraphQuestion>(isValid: (smaller: Q) => boolean): Reduction<Q>[] {
  const createReduction = (
    countParts: (graph: StateGraph) => number,
    change: (graph: GraphQuestion["graph"], isChosen: IsChosen) => GraphQuestion["graph"] | undefined,
  ): Reduction<Q> => ({
    countParts: ({ graph }) => countParts(graph),
    apply(question, isChosen) {
      const graph = change(question.graph, isChosen);
      const smaller = graph && removeUnused({ ...question, graph });
      return smaller && isValid(smaller) ? smaller : undefined;
    },
  });

  return [
    createReduction(() => 1, clearLongDescriptions),
    createReduction(({ nodes }) => nodes.length, removeNodes),
    createReduction(({ globals }) => globals.length, removeGlobalStates),
  ];
}

function clearLongDescriptions(graph: GraphQuestion["graph"]) {
  const locals = graph.locals.map((local) => (local.shown.length > maxShownLength ? { ...local, shown: "" } : local));
  return { ...graph, locals };
}

/** The coordinator stays, and so do at least two nodes. */
function removeNodes(graph: GraphQuestion["graph"], isChosen: IsChosen) {
  const isKept = (_: unknown, index: number) => graph.nodes[index] === "coordinator" || !isChosen(index);
  const nodes = graph.nodes.filter(isKept);
  if (nodes.length < 2) return undefined;

  const keepNodes = (ids: readonly NodeId[]) => ids.filter((id) => nodes.includes(id));
  const globals = graph.globals.map((global) => ({
    ...global,
    locals: global.locals.filter(isKept),
    seen: "yes" in global.seen ? { yes: keepNodes(global.seen.yes as NodeId[]) } : global.seen,
  }));
  return { ...graph, nodes, globals, ...(graph.voters && { voters: keepNodes(graph.voters) }) };
}

function removeGlobalStates(graph: GraphQuestion["graph"], isChosen: IsChosen) {
  const kept = listKeptStates(graph, isChosen);
  const newIndexes = new Map(kept.map((state, index) => [state, index]));
  const globals = graph.globals.flatMap((global, state) =>
    newIndexes.has(state) ? { ...global, next: findSuccessors(graph, global.next, newIndexes) } : [],
  );
  const smaller = { ...graph, globals };
  if (graph.voters) return smaller;

  // In a graph with crashes, removing a decision would make a node look blocked that isn't.
  const wasBlocked = blockedStates(graph).filter((_, state) => newIndexes.has(state));
  return blockedStates(smaller).every((isBlocked, state) => isBlocked === wasBlocked[state]) ? smaller : undefined;
}

/** The states that aren't chosen for removal, plus the initial (first) state of each cluster that still has a state. */
function listKeptStates({ globals }: StateGraph, isChosen: IsChosen): number[] {
  const clusters = new Set(globals.filter((_, state) => !isChosen(state)).map(({ cluster }) => cluster));
  const initialStates = [...clusters].map((index) => globals.findIndex(({ cluster }) => cluster === index));
  return [...globals.keys()].filter((state) => !isChosen(state) || initialStates.includes(state));
}

/** The new indexes of the nearest states that are kept, found by a breadth-first search through the removed ones. */
function findSuccessors({ globals }: StateGraph, next: readonly number[], newIndexes: ReadonlyMap<number, number>) {
  const reached = new Set(next);
  for (const state of reached) {
    if (newIndexes.has(state)) continue;
    for (const successor of globals[state]?.next ?? []) reached.add(successor);
  }
  return [...reached].flatMap((state) => newIndexes.get(state) ?? []);
}

/** Drops the local states and clusters that no global state has. Returns `undefined` if the question needs one. */
function removeUnused<Q extends GraphQuestion>(question: Q): Q | undefined {
  const { graph, state } = question;
  const usedLocals = sortDistinct(graph.globals.flatMap(({ locals }) => locals));
  const usedClusters = sortDistinct(graph.globals.map(({ cluster }) => cluster));
  if (graph.globals.length === 0 || (state !== undefined && !usedLocals.includes(state))) return undefined;

  const clusters = graph.clusters.filter((_, index) => usedClusters.includes(index));
  const locals = graph.locals.filter((_, index) => usedLocals.includes(index));
  const globals = graph.globals.map((global) => ({
    ...global,
    locals: global.locals.map((local) => usedLocals.indexOf(local)),
    cluster: usedClusters.indexOf(global.cluster),
  }));

  const renumbered = { ...question, graph: { ...graph, clusters, locals, globals } };
  return state === undefined ? renumbered : { ...renumbered, state: usedLocals.indexOf(state) };
}

export function sortDistinct(numbers: Iterable<number>): number[] {
  return [...new Set(numbers)].sort((left, right) => left - right);
}
