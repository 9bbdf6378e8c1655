/**
 * Fair cycle detection: the strongly connected components (SCCs) in which a strongly fair run can stay forever.
 * [Tarjan72]
 */
import type { Adjacency } from "./graph.ts";

const unvisited = -1;

/**
 * Tarjan's algorithm, iterative because paths can be as long as the graph is deep. Each state belongs to a part, and no
 * component crosses parts. The arrays are allocated once, so each run takes time proportional to its own states.
 */
class Tarjan {
  private components: number[][] = [];
  private readonly index: Int32Array;
  private readonly low: Int32Array;
  private readonly cursor: Int32Array;
  private readonly onStack: Uint8Array;
  private readonly stack: number[] = [];
  private readonly path: number[] = [];
  private count = 0;
  private readonly adjacency: Adjacency;
  private readonly parts: Int32Array;

  constructor(adjacency: Adjacency, parts: Int32Array) {
    this.adjacency = adjacency;
    this.parts = parts;
    this.index = new Int32Array(parts.length).fill(unvisited);
    this.low = new Int32Array(parts.length);
    this.cursor = new Int32Array(parts.length);
    this.onStack = new Uint8Array(parts.length);
  }

  /**
   * Finds the components of these states, which must make up whole parts. Leaves out components without a transition
   * inside.
   */
  run(states: readonly number[]): number[][] {
    this.components = [];
    for (const state of states) this.index[state] = unvisited;

    for (const state of states) {
      if (this.index[state] !== unvisited) continue;
      this.enter(state);
      while (this.path.length > 0) this.advance(this.path[this.path.length - 1]!);
    }
    return this.components;
  }

  private enter(state: number): void {
    this.index[state] = this.low[state] = this.count++;
    this.cursor[state] = this.adjacency.begin(state);
    this.onStack[state] = 1;
    this.stack.push(state);
    this.path.push(state);
  }

  private advance(state: number): void {
    const { adjacency, low } = this;
    while (this.cursor[state]! < adjacency.end(state)) {
      const next = adjacency.ends[this.cursor[state]!++]!;
      if (this.parts[next] !== this.parts[state]) continue;
      if (this.index[next] === unvisited) return this.enter(next);
      if (this.onStack[next]) low[state] = Math.min(low[state]!, this.index[next]!);
    }

    this.path.pop();
    const parent = this.path.at(-1);
    if (parent !== undefined) low[parent] = Math.min(low[parent]!, low[state]!);
    if (low[state] === this.index[state]) this.popComponent(state);
  }

  private popComponent(root: number): void {
    const component: number[] = [];
    for (;;) {
      const state = this.stack.pop()!;
      this.onStack[state] = 0;
      component.push(state);
      if (state === root) break;
    }

    if (component.length > 1 || this.hasSelfLoop(root)) this.components.push(component);
  }

  private hasSelfLoop(state: number): boolean {
    for (let edge = this.adjacency.begin(state); edge < this.adjacency.end(state); edge++) {
      if (this.adjacency.ends[edge] === state) return true;
    }
    return false;
  }
}

/**
 * Returns the SCCs in which a run can stay forever under strong fairness, where an action that is enabled infinitely
 * often must be taken infinitely often. If an action only ever leaves a component, the states that enable it are
 * removed, and the rest is decomposed again.
 */
export function findFairComponents(adjacency: Adjacency, isIncluded: Uint8Array): number[][] {
  const onCycle = trimAcyclic(adjacency, isIncluded);
  if (onCycle.length === 0) return [];

  const parts = new Int32Array(isIncluded.length);
  let part = 1;
  for (const state of onCycle) parts[state] = part;
  const tarjan = new Tarjan(adjacency, parts);

  const fairComponents: number[][] = [];
  const worklist = tarjan.run(onCycle);
  for (let component = worklist.pop(); component; component = worklist.pop()) {
    const unfairStates = findUnfairStates(adjacency, component);
    if (unfairStates.size === 0) {
      fairComponents.push(component);
      continue;
    }

    part++;
    for (const state of component) parts[state] = unfairStates.has(state) ? 0 : part;
    const remainingStates = component.filter((state) => !unfairStates.has(state));
    for (const subcomponent of tarjan.run(remainingStates)) worklist.push(subcomponent);
  }
  return fairComponents;
}

/**
 * Trims the graph to the states that may lie on a cycle. Usually none is left: most transitions lead to a
 * higher-numbered state, so one backward pass removes them all, much faster than Tarjan's algorithm would.
 */
function trimAcyclic(adjacency: Adjacency, isIncluded: Uint8Array): number[] {
  const isCandidate = isIncluded.slice();
  const onCycle: number[] = [];
  for (let state = isCandidate.length - 1; state >= 0; state--) {
    if (!isCandidate[state]) continue;
    let edge = adjacency.begin(state);
    while (edge < adjacency.end(state) && !isCandidate[adjacency.ends[edge]!]) edge++;
    if (edge < adjacency.end(state)) onCycle.push(state);
    else isCandidate[state] = 0;
  }
  return onCycle;
}

/** The states that enable an action which leaves the component wherever it's taken. */
function findUnfairStates(adjacency: Adjacency, component: readonly number[]): Set<number> {
  const members = new Set(component);
  const internalActions = new Set<number>();
  const forEachEdge = (state: number, visit: (edge: number) => void) => {
    for (let edge = adjacency.begin(state); edge < adjacency.end(state); edge++) visit(edge);
  };

  for (const state of component) {
    forEachEdge(state, (edge) => {
      if (members.has(adjacency.neighbor(edge))) internalActions.add(adjacency.action(edge));
    });
  }

  const unfairStates = new Set<number>();
  for (const state of component) {
    forEachEdge(state, (edge) => {
      if (!internalActions.has(adjacency.action(edge))) unfairStates.add(state);
    });
  }
  return unfairStates;
}
