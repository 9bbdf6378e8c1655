/**
 * Adya's dependency graph (the direct serialization graph, plus session and real-time edges) and its cycles, each of
 * which is an anomaly. Tarjan's algorithm finds the strongly connected components, and breadth-first search a short
 * cycle in each. [Adya99, Elle20]
 */
import { itemAt } from "@workbook/harness/internal";
import type { CycleName, Dependency, TimedCycleName } from "./anomaly.ts";
import type { History, Transaction } from "./history.ts";
import type { Versions } from "./versions.ts";

/** Dependencies as bits, so that a search can select edge types with a mask. */
const bits: Readonly<Record<Dependency, number>> = { ww: 1, wr: 2, rw: 4, session: 8, "real-time": 16 };

/** An outgoing edge. Transactions are identified by their index in the history. */
interface OutEdge {
  readonly to: number;
  readonly bit: number;
  readonly key?: string;
}

/** Adjacency lists. */
type DependencyGraph = readonly (readonly OutEdge[])[];

/** Builds the graph of all transactions that have, or may have, committed. */
export function buildDependencyGraph(history: History, keys: ReadonlyMap<string, Versions>): DependencyGraph {
  const { transactions } = history;
  const numbers = new Map(transactions.map((transaction, number) => [transaction, number]));
  const arcs: OutEdge[][] = transactions.map(() => []);

  const add = (from: Transaction | undefined, to: Transaction | undefined, dependency: Dependency, key?: string) => {
    if (!from || !to || from === to || from.outcome === "aborted" || to.outcome === "aborted") return;
    const arc = { to: numbers.get(to)!, bit: bits[dependency] };
    arcs[numbers.get(from)!]!.push(key === undefined ? arc : { ...arc, key });
  };

  for (const { key, first, written } of keys.values()) {
    for (const version of [first, ...written.values()]) {
      for (const reader of version.readers) add(version.writer, reader, "wr", key);
      for (const next of version.next) {
        add(version.writer, next.writer, "ww", key);
        for (const reader of version.readers) add(reader, next.writer, "rw", key);
      }
    }
  }

  addSessionEdges(transactions, add);
  addRealTimeEdges(transactions, add);
  return arcs;
}

type AddEdge = (from: Transaction, to: Transaction, dependency: Dependency) => void;

function addSessionEdges(transactions: readonly Transaction[], add: AddEdge): void {
  const last = new Map<string, Transaction>();
  for (const transaction of transactions) {
    if (transaction.session === undefined || transaction.outcome === "aborted") continue;
    const before = last.get(transaction.session);
    if (before) add(before, transaction, "session");
    last.set(transaction.session, transaction);
  }
}

type Begun = Transaction & { readonly beganAt: number };
type Ended = Begun & { readonly endedAt: number };

function isInRealTimeOrder(transaction: Transaction): transaction is Begun {
  return transaction.beganAt !== undefined && transaction.outcome !== "aborted";
}

/** A transaction with an unknown outcome may take effect at any later time, so it never ends. */
function hasEnded(transaction: Begun): transaction is Ended {
  return transaction.outcome === "committed" && transaction.endedAt !== undefined;
}

/**
 * Adds the transitive reduction of the real-time order, so that a transaction has only as many edges as there are
 * concurrent transactions.
 */
function addRealTimeEdges(transactions: readonly Transaction[], add: AddEdge): void {
  const timedTransactions = transactions.filter(isInRealTimeOrder);
  const byEndTime = timedTransactions.filter(hasEnded).sort((left, right) => left.endedAt - right.endedAt);
  const byStartTime = timedTransactions.toSorted((left, right) => left.beganAt - right.beganAt);

  const predecessors = new Map<Transaction, readonly Transaction[]>();
  // The transactions that have ended, except for those that precede another one that has.
  let frontier: readonly Transaction[] = [];
  let next = 0;
  for (const transaction of byStartTime) {
    for (; next < byEndTime.length; next++) {
      const ended = itemAt(byEndTime, next);
      const precedes = ended.endedAt < transaction.beganAt;
      if (!precedes) break;

      const superseded = new Set(predecessors.get(ended));
      frontier = [...frontier.filter((member) => !superseded.has(member)), ended];
    }

    for (const before of frontier) add(before, transaction, "real-time");
    predecessors.set(transaction, frontier);
  }
}

type Step = { readonly from: number; readonly arc: OutEdge };

export interface Cycle {
  readonly name: CycleName | TimedCycleName;
  readonly steps: readonly Step[];
}

/** A kind of cycle: it must contain an edge of a type in `through`, and its other edges must be of types in `rest`. */
interface Pattern {
  readonly through: number;
  readonly rest: number;
}

const { ww, wr, rw, session } = bits;
const realTime = bits["real-time"];

/**
 * Most severe first: cycles of data dependencies alone (`time` is 0), then those that need a session edge, then those
 * that need a real-time edge. The first pattern that matches a component names its anomaly.
 */
const patterns: readonly Pattern[] = [0, session, realTime].flatMap((time) => [
  { through: time || ww, rest: ww | time }, // G0
  { through: time || wr, rest: ww | wr | time }, // G1c
  { through: rw, rest: ww | wr | time }, // G-single
  { through: time || rw, rest: ww | wr | rw | time }, // G2 or G-nonadjacent
]);

/** Finds the most severe cycle of each component, and at most one of each kind. */
export function findCycles(graph: DependencyGraph): Cycle[] {
  const cycleByName = new Map<string, Cycle>();
  const reportedNodes = new Set<number>();
  for (const { through, rest } of patterns) {
    for (const component of findStrongComponents(graph, through | rest)) {
      if (component.some((member) => reportedNodes.has(member))) continue;
      const cycle = findCycle(graph, component, through, rest);
      if (!cycle) continue;

      for (const member of component) reportedNodes.add(member);
      if (!cycleByName.has(cycle.name)) cycleByName.set(cycle.name, cycle);
    }
  }
  return [...cycleByName.values()];
}

function findCycle(
  graph: DependencyGraph,
  component: readonly number[],
  through: number,
  rest: number,
): Cycle | undefined {
  const members = new Set(component);
  for (const from of component) {
    for (const arc of itemAt(graph, from)) {
      if ((arc.bit & through) === 0 || !members.has(arc.to)) continue;
      const returnPath = findShortestPath(graph, arc.to, from, rest, members);
      if (!returnPath) continue;

      const steps = [{ from, arc }, ...returnPath];
      return { name: classifyCycle(steps.map((step) => step.arc)), steps };
    }
  }
  return undefined;
}

/** Breadth-first search within one component. */
function findShortestPath(
  graph: DependencyGraph,
  from: number,
  to: number,
  mask: number,
  members: ReadonlySet<number>,
): Cycle["steps"] | undefined {
  const parentEdges = new Map<number, Step | undefined>([[from, undefined]]);
  const queue = [from];
  for (const node of queue) {
    for (const arc of itemAt(graph, node)) {
      if ((arc.bit & mask) === 0 || !members.has(arc.to) || parentEdges.has(arc.to)) continue;
      parentEdges.set(arc.to, { from: node, arc });
      queue.push(arc.to);
      if (arc.to !== to) continue;

      const path: Step[] = [];
      for (let step = parentEdges.get(to); step; step = parentEdges.get(step.from)) path.unshift(step);
      return path;
    }
  }
  return undefined;
}

function classifyCycle(arcs: readonly OutEdge[]): Cycle["name"] {
  const has = (bit: number) => arcs.some((arc) => arc.bit === bit);
  const baseName = classifyByData(arcs);
  if (has(realTime)) return `${baseName}-real-time`;
  return has(session) ? `${baseName}-session` : baseName;
}

function classifyByData(arcs: readonly OutEdge[]): CycleName {
  const antiDependencies = arcs.filter(({ bit }) => bit === rw).length;
  if (antiDependencies === 0) return arcs.some(({ bit }) => bit === wr) ? "G1c" : "G0";
  if (antiDependencies === 1) return "G-single";

  const hasAdjacentPair = arcs.some(({ bit }, at) => bit === rw && itemAt(arcs, (at + 1) % arcs.length).bit === rw);
  return hasAdjacentPair ? "G2" : "G-nonadjacent";
}

export function dependencyOf({ bit }: OutEdge): Dependency {
  return (Object.keys(bits) as Dependency[]).find((name) => bits[name] === bit)!;
}

/**
 * Tarjan's algorithm, over the edge types in `mask`. It is iterative because a history may be one long chain, and it
 * leaves out components of a single transaction.
 */
function findStrongComponents(graph: DependencyGraph, mask: number): number[][] {
  const index = new Int32Array(graph.length).fill(-1);
  const lowLink = new Int32Array(graph.length);
  const nextArc = new Int32Array(graph.length);
  const onStack = new Uint8Array(graph.length);
  const stack: number[] = [];
  // Takes the place of the recursive algorithm's call stack.
  const path: number[] = [];
  const components: number[][] = [];
  let nextIndex = 0;

  const visit = (node: number) => {
    index[node] = lowLink[node] = nextIndex++;
    onStack[node] = 1;
    stack.push(node);
    path.push(node);
  };

  for (let root = 0; root < graph.length; root++) {
    if (index[root]! >= 0) continue;

    visit(root);
    while (path.length > 0) {
      const node = path.at(-1)!;
      const arcs = graph[node]!;
      const arcIndex = nextArc[node]!;
      if (arcIndex < arcs.length) {
        const { to, bit } = arcs[arcIndex]!;
        nextArc[node] = arcIndex + 1;
        if ((bit & mask) === 0) continue;
        if (index[to]! < 0) visit(to);
        else if (onStack[to]) lowLink[node] = Math.min(lowLink[node]!, index[to]!);
        continue;
      }

      // All of the node's edges are explored, so the search backtracks.
      path.pop();
      const parent = path.at(-1);
      if (parent !== undefined) lowLink[parent] = Math.min(lowLink[parent]!, lowLink[node]!);
      if (lowLink[node] !== index[node]) continue;

      // The node is the root of a component, which also contains everything above it on the stack.
      const members = stack.splice(stack.lastIndexOf(node)).reverse();
      for (const member of members) onStack[member] = 0;
      if (members.length > 1) components.push(members);
    }
  }
  return components;
}
