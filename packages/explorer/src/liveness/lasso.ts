/**
 * Completes a liveness counterexample, which is a *lasso*: a path (the *stem*) followed by a loop. The stem ends as
 * soon as the run can miss its goal forever, but the buggy step often comes later. So the run goes on without faults
 * until it ends, or has gone around a loop once (a *turn*). The turn is fair: it takes every action enabled along it.
 */
import type { Continuation } from "../search/findings.ts";
import { actionOf, classifyMove, Kind, type Move, MoveClass } from "../search/move.ts";
import type { Search } from "../search/search.ts";
import type { StateVector } from "../state/state-vector.ts";
import type { Adjacency } from "./graph.ts";

/** A continuation that neither ends nor repeats within this many moves is cut there. */
const maxMoves = 120;

/** A move without a fault, and where it leads. */
interface Step {
  readonly move: Move;
  readonly action: number;
  readonly vector: StateVector;
}

/** A strongly connected component in which a fair run can stay, and the state at which the stem enters it. */
export interface FairComponent {
  readonly outgoing: Adjacency;
  readonly states: ReadonlySet<number>;
  readonly entry: number;
}

/**
 * One fair turn through a component. The search must not use symmetry, which would rename the actions along the way.
 */
export async function turnOnce(search: Search, from: StateVector, component: FairComponent): Promise<Continuation> {
  const moves: Move[] = [];
  let vector = from;
  for (const action of planTurn(component)) {
    const step = (await listSteps(search, vector)).find((candidate) => candidate.action === action);
    if (!step) throw new Error(`action ${action} of a fair component isn't enabled on replay`);

    moves.push(step.move);
    vector = step.vector;
  }

  return moves.length === 0 ? { moves } : { moves, loopFrom: 0 };
}

/**
 * The actions of a closed walk that takes every action which is enabled somewhere on it. The shortest such walk is hard
 * to find, so this one greedily heads for the nearest action that has been enabled but not yet taken (an *owed*
 * action).
 */
function planTurn(component: FairComponent): number[] {
  const { outgoing, entry } = component;
  const turn: number[] = [];
  const owedActions = new Set<number>();
  let state = entry;

  const oweEnabledActions = () => {
    for (const edge of listEdges(outgoing, state)) owedActions.add(outgoing.action(edge));
  };
  const takesOwedAction = (edge: number) => owedActions.has(outgoing.action(edge));
  const returnsToEntry = (edge: number) => outgoing.neighbor(edge) === entry;

  oweEnabledActions();
  while (owedActions.size > 0 || state !== entry) {
    const path = findPath(component, state, owedActions.size > 0 ? takesOwedAction : returnsToEntry);
    for (const edge of path) {
      turn.push(outgoing.action(edge));
      state = outgoing.neighbor(edge);
      oweEnabledActions();
    }
    for (const action of turn) owedActions.delete(action);
  }

  return turn;
}

/** The edges of a shortest path inside the component whose last edge is a wanted one, by breadth-first search. */
function findPath({ outgoing, states }: FairComponent, from: number, isWanted: (edge: number) => boolean): number[] {
  const paths = new Map<number, readonly number[]>([[from, []]]);
  for (const [state, path] of paths) {
    for (const edge of listEdges(outgoing, state)) {
      const next = outgoing.neighbor(edge);
      if (!states.has(next)) continue;
      if (isWanted(edge)) return [...path, edge];
      if (!paths.has(next)) paths.set(next, [...path, edge]);
    }
  }

  throw new Error("a fair component has no path to one of its own actions");
}

/** A state's edges. Self-loops come first, because coming back for one could take another round. */
function listEdges(outgoing: Adjacency, state: number): number[] {
  const begin = outgoing.begin(state);
  const edges = Array.from({ length: outgoing.end(state) - begin }, (_, offset) => begin + offset);
  const leaves = (edge: number) => Number(outgoing.ends[edge] !== state);
  return edges.sort((left, right) => leaves(left) - leaves(right));
}

/**
 * Continues from a dead end under a fair scheduler, which always takes the action that has waited longest. It follows
 * state vectors and not the graph, so it also works under symmetry.
 */
export async function continueFairly(search: Search, from: StateVector): Promise<Continuation> {
  const moves: Move[] = [];
  const visits: { readonly key: string; readonly enabled: readonly Step[] }[] = [];
  const lastTaken = new Map<number, number>();
  const takenAt = ({ action }: Step) => lastTaken.get(action) ?? -1;

  let vector = from;
  while (moves.length < maxMoves) {
    const key = keyOf(vector);
    const isFairSince = (start: number) =>
      visits.slice(start).every(({ enabled }) => enabled.every((step) => takenAt(step) >= start));
    const loopFrom = visits.findLastIndex((visit, start) => visit.key === key && isFairSince(start));
    if (loopFrom >= 0) return { moves, loopFrom };

    const enabled = await listSteps(search, vector);
    const [step] = enabled.toSorted((left, right) => takenAt(left) - takenAt(right));
    if (!step) break;

    visits.push({ key, enabled });
    lastTaken.set(step.action, moves.length);
    moves.push(step.move);
    vector = step.vector;
  }
  return { moves };
}

async function listSteps(search: Search, from: StateVector): Promise<Step[]> {
  const moves = (await search.movesFrom(from)).filter(({ move }) => isFaultFree(move));
  return moves.map(({ move, vector }) => {
    const action = actionOf(Kind[move.kind], move.process, move.operand, search.layout.processes);
    return { move, action, vector };
  });
}

/** Returns whether a run may still make this move once faults have stopped. */
export function isFaultFree({ kind, early, outcome }: Move): boolean {
  const moveClass = classifyMove(Kind[kind], early);
  return !outcome?.crash && (moveClass === MoveClass.progress || moveClass === MoveClass.repair);
}

/** A key that is equal for equal states. */
export function keyOf({ words, length }: StateVector): string {
  return words.subarray(0, length).join();
}
