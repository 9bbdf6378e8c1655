/**
 * Judges blocking points: the explorer searches each position by itself, without the graph, and the answers are
 * compared.
 */
import { type ExamineOptions, type OwnSearches, type Played, playScript } from "@workbook/grading";
import {
  always,
  type Cluster,
  type Flaw,
  none,
  type Plain,
  type StateGraph,
  sometimes,
  type Violation,
} from "@workbook/harness";
import { allYes, type CrashPosition, crashPosition, positionIn } from "@workbook/properties";
import type { Protocol } from "@workbook/protocols";

const position = crashPosition("coordinator");
const conditions = { network: "multiset", faults: { ...none, crashes: { coordinator: 1 } } } as const;
const property = "blocking points";

/** Asks where a crash of the coordinator blocks, and judges the answer. */
export function blockingPointsOf(protocol: Protocol, participants: number): ExamineOptions {
  const cluster = protocol({ votes: allYes(participants) });
  const positions = Array.from({ length: 2 * participants + 4 }, (_, effects) => effects);
  // The first positions that can block.
  const pivots = [participants, participants + 1];
  return {
    about: `blocking points of ${protocol.clusterName} for ${participants} participants`,
    questions: async (own) => {
      const graph = stretched((await surveyed(cluster, own))!);
      return [graph, ...pivots.map((pivot) => reversed(busier(graph, pivot)))].map((one) => {
        return { type: "blockingPoints", graph: one as never };
      });
    },
    judge: async ([answer, ...others], own) => {
      const named = Array.isArray(answer) ? answer : [];
      const strange = named.find((one) => !positions.includes(one as number));
      if (strange !== undefined) return noPosition(cluster, strange as Plain);
      for (const effects of positions) {
        const flaw = await compared(cluster, effects, named.includes(effects), own);
        if (flaw) return flaw;
      }
      return differing(cluster, named as number[], pivots, others);
    },
  };
}

async function surveyed(cluster: Cluster, own: OwnSearches) {
  const judge = (): Flaw | undefined => undefined;
  return (await own.survey([cluster], { ...conditions, watch: position, judge })).graph;
}

/** The same graph, in which nothing happens for fifty steps after the last crash. A right answer does not depend on how far a decision is. */
function stretched<S extends CrashPosition>({ globals, ...graph }: StateGraph<S>): StateGraph<S> {
  const last = globals.findLastIndex(({ seen, next }) => seen.crashed && next.length > 0);
  const state = globals[last];
  if (!state) return { ...graph, globals };
  const idle = Array.from({ length: 50 }, (_, step) => ({ ...state, next: [globals.length + step] }));
  return { ...graph, globals: [...globals.with(last, idle[0]!), ...idle.slice(1), state] };
}

/** The number of an effect if the coordinator has many more effects right after the pivot: 4 is followed by 40 and 41. */
const later = (effects: number, pivot: number) => (effects > pivot ? 9 * pivot + effects - 1 : effects);

/** The same graph for such a coordinator, so that the number of one position begins with that of another. */
function busier<S extends CrashPosition>({ globals, ...graph }: StateGraph<S>, pivot: number): StateGraph<S> {
  const moved = globals.map((one) => ({ ...one, seen: { ...one.seen, effects: later(one.seen.effects, pivot) } }));
  return { ...graph, globals: moved };
}

/** The same graph with its global states in reverse order. The first state stays in its place. */
function reversed<S>({ globals, ...graph }: StateGraph<S>): StateGraph<S> {
  const place = (state: number) => (globals.length - state) % globals.length;
  const moved = globals.map((_, state) => globals[place(state)]!);
  return { ...graph, globals: moved.map((one) => ({ ...one, next: one.next.map(place) })) };
}

/** Compares the answers for the changed graphs with the right points of the first graph. */
async function differing(
  cluster: Cluster,
  points: readonly number[],
  pivots: readonly number[],
  answers: readonly Plain[],
): Promise<Violation | undefined> {
  const listed = (numbers: readonly number[]) => `[${[...new Set(numbers)].sort((a, b) => a - b).join(", ")}]`;
  for (const [index, pivot] of pivots.entries()) {
    const answer = answers[index];
    const [right, named] = [points.map((one) => later(one, pivot)), Array.isArray(answer) ? answer : []].map(listed);
    const change = `its states are in reverse order, and effect ${pivot} is followed by effect ${later(pivot + 1, pivot)}`;
    const sentence = `your blocking points are right for this protocol's graph; but if ${change}, you return ${named} in place of ${right}`;
    if (named !== right) return (await withoutCrash(cluster)).flaw(property, sentence);
  }
  return undefined;
}

/** Compares both answers for one position. If they differ, a run shows the right one. */
async function compared(
  cluster: Cluster,
  effects: number,
  named: boolean,
  own: OwnSearches,
): Promise<Violation | undefined> {
  const there = (at: CrashPosition) => at.crashed && at.effects === effects;
  const mayBlock = sometimes("a crash elsewhere", position, (at) => !there(at));
  const { violation } = await own.explore(cluster, { ...conditions, nonBlocking: "all", mayBlock });
  if ((violation !== undefined) === named) return undefined;
  if (violation)
    return said(
      violation,
      `a crash of the coordinator after ${effects} of its effects can block a node, but is not among your blocking points`,
    );
  const wrong = await own.explore(cluster, { ...conditions, always: [isDecided(there)] });
  const sentence = `a crash of the coordinator after ${effects} of its effects blocks no node, but is among your blocking points`;
  // A coordinator that crashes before its first effect has never started, so there is no run with that crash.
  return wrong.violation ? said(wrong.violation, sentence) : (await withoutCrash(cluster)).flaw(property, sentence);
}

/** Broken when the coordinator has crashed at this position and all participants have decided. */
function isDecided(there: (at: CrashPosition) => boolean) {
  type State = CrashPosition & { readonly undecided: number };
  return always<State>(
    "blocked",
    {
      name: "crash, and later decisions",
      watches: [...position.watches],
      initial: (nodes) => ({ ...position.initial(nodes), undecided: nodes.length - 1 }),
      observe: ({ undecided, ...at }, event) => {
        const decides = event.kind === "decide" && event.node !== "coordinator";
        return { ...position.observe(at, event), undecided: decides ? undecided - 1 : undecided };
      },
    },
    (state) => there(state) && state.undecided === 0 && "all participants decide",
  );
}

function withoutCrash(cluster: Cluster): Promise<Played> {
  return playScript(cluster, "multiset", [{ do: "settle" }]);
}

async function noPosition(cluster: Cluster, strange: Plain): Promise<Violation> {
  const { flaw, observed } = await withoutCrash(cluster);
  const { effects } = positionIn(observed, "coordinator");
  const range = `the coordinator has ${effects} effects, and can crash after 1 to ${effects} of them`;
  return flaw(property, `${JSON.stringify(strange)} is not a crash position: ${range}`);
}

/** The same run, with a sentence that says what it means here. */
function said(violation: Violation, sentence: string): Violation {
  const { trace } = violation;
  const { step, waits } = trace.violation!;
  return {
    ...violation,
    property,
    sentence,
    trace: { ...trace, violation: { property, sentence, step, ...(waits ? { waits } : {}) } },
  };
}
