/** The state graph, which is recorded for the liveness checks. */
import { actionOf, classifyMove, MoveClass } from "../search/move.ts";
import { noOutcome, type Successors } from "../search/successors.ts";
import type { ReactionOutcome } from "../search/system.ts";

/** A label holds an action and, in its lowest bits, its `MoveClass`. */
const classBits = 2;

/** Transitions between states, in two integers each: the next state, and a label with the action and its class. */
export class Graph {
  /** The states in the order of their expansion, and where the transitions of each begin. */
  private readonly sources = new IntList();
  private readonly begins = new IntList();
  private readonly to = new IntList();
  private readonly labels = new IntList();
  declare private readonly processes: number;

  constructor(processes: number) {
    this.processes = processes;
  }

  /** Sets the source state of the transitions that are added next. */
  begin(state: number): void {
    this.sources.push(state);
    this.begins.push(this.to.length);
  }

  add(to: number, successors: Successors, index: number, outcomes: readonly ReactionOutcome[]): void {
    const kind = successors.kind(index);
    const outcome = successors.outcome(index);
    const endsInCrash = outcome !== noOutcome && outcomes[outcome]!.crash !== undefined;
    const moveClass = endsInCrash ? MoveClass.fault : classifyMove(kind, successors.early(index));
    const action = actionOf(kind, successors.process(index), successors.operand(index), this.processes);

    this.to.push(to);
    this.labels.push(moveClass === MoveClass.fault ? moveClass : (action << classBits) | moveClass);
  }

  /** Adds an action that is possible in a state and does not change it. */
  addSelfLoop(state: number, kind: number, process: number, operand: number, early: boolean): void {
    this.to.push(state);
    this.labels.push((actionOf(kind, process, operand, this.processes) << classBits) | classifyMove(kind, early));
  }

  /** The transitions of these classes, indexed by source state. */
  outgoing(states: number, ...moveClasses: readonly number[]): Adjacency {
    return this.buildAdjacency(states, moveClasses, false);
  }

  /** The transitions of these classes, indexed by target state. */
  incoming(states: number, ...moveClasses: readonly number[]): Adjacency {
    return this.buildAdjacency(states, moveClasses, true);
  }

  /** A counting sort, in two passes over all transitions. */
  private buildAdjacency(states: number, moveClasses: readonly number[], isReversed: boolean): Adjacency {
    const begins = new Int32Array(states + 2);
    this.forEach(moveClasses, (from, to) => {
      begins[(isReversed ? to : from) + 2]!++;
    });
    for (let state = 2; state < begins.length; state++) begins[state]! += begins[state - 1]!;

    const total = begins[states + 1]!;
    const ends = new Int32Array(total);
    const actions = new Int32Array(total);
    this.forEach(moveClasses, (from, to, action) => {
      const at = begins[(isReversed ? to : from) + 1]!++;
      ends[at] = isReversed ? from : to;
      actions[at] = action;
    });
    return new Adjacency(begins, ends, actions);
  }

  private forEach(moveClasses: readonly number[], visit: (from: number, to: number, action: number) => void): void {
    const mask = moveClasses.reduce((bits, moveClass) => bits | (1 << moveClass), 0);
    for (let source = 0; source < this.sources.length; source++) {
      const from = this.sources.get(source);
      const last = source + 1 < this.begins.length ? this.begins.get(source + 1) : this.to.length;
      for (let edge = this.begins.get(source); edge < last; edge++) {
        const label = this.labels.get(edge);
        const moveClass = label & ((1 << classBits) - 1);
        if ((mask >> moveClass) & 1) visit(from, this.to.get(edge), label >>> classBits);
      }
    }
  }
}

/** An adjacency list in compressed sparse row (CSR) form. */
export class Adjacency {
  declare private readonly begins: Int32Array;
  /** The state at the other end of each transition. */
  declare readonly ends: Int32Array;
  declare readonly actions: Int32Array;

  constructor(begins: Int32Array, ends: Int32Array, actions: Int32Array) {
    this.begins = begins;
    this.ends = ends;
    this.actions = actions;
  }

  /** Returns whether no transition leads from this state to another. */
  hasOnlySelfLoops(state: number): boolean {
    for (let at = this.begin(state); at < this.end(state); at++) if (this.ends[at] !== state) return false;
    return true;
  }

  /** The index of a state's first transition. */
  begin(state: number): number {
    return this.begins[state]!;
  }

  /** The index after a state's last transition. */
  end(state: number): number {
    return this.begins[state + 1]!;
  }

  /** The state at the other end of a transition. */
  neighbor(edge: number): number {
    return this.ends[edge]!;
  }

  action(edge: number): number {
    return this.actions[edge]!;
  }

  /** The states that are reachable from the given ones. On {@link Graph.incoming}, this is backward reachability. */
  reachableFrom(sources: Uint8Array): Uint8Array {
    const isReached = sources.slice();
    const stack: number[] = [];
    for (let state = 0; state < sources.length; state++) if (sources[state]) stack.push(state);

    for (let state = stack.pop(); state !== undefined; state = stack.pop()) {
      for (let edge = this.begin(state); edge < this.end(state); edge++) {
        const next = this.ends[edge]!;
        if (isReached[next]) continue;
        isReached[next] = 1;
        stack.push(next);
      }
    }
    return isReached;
  }
}

const chunkBits = 14;
const chunkSize = 1 << chunkBits;
const chunkMask = chunkSize - 1;

/** A list in chunks, so that growing copies nothing and never takes twice the memory. */
class IntList {
  private readonly chunks: Int32Array[] = [];
  length = 0;

  push(item: number): void {
    const at = this.length++;
    if ((at & chunkMask) === 0) this.chunks.push(new Int32Array(chunkSize));
    this.chunks[at >>> chunkBits]![at & chunkMask] = item;
  }

  get(index: number): number {
    return this.chunks[index >>> chunkBits]![index & chunkMask]!;
  }
}
