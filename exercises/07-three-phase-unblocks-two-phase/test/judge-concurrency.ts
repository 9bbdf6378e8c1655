/** Tests `concurrencySet` and `isNonBlocking` (Skeen's theorem) on the state graphs of the provided protocols. */

import type { OwnSearches } from "@workbook/grading";
import type { FunctionTest } from "@workbook/grading/internal/function-tests";
import type { Cluster, Flaw, NodeId, Plain, StateGraph, Violation } from "@workbook/harness";
import {
  assignments,
  besideBothOutcomes,
  concurrencySet,
  noncommittableBesideCommit,
  noStateBesideBothOutcomes,
  type Votes,
  votesCast,
} from "@workbook/properties";
import { fickleThreePhaseCommit, type Protocol, type Vote } from "@workbook/protocols";
import type { FailureFreeGraph } from "#given/graph.ts";
import type { ConcurrencySet, IsNonBlocking } from "#given/questions.ts";
import { testedConcurrencySet, testedIsNonBlocking } from "./graph-functions.ts";

const participants = 2;
const voters: readonly NodeId[] = ["p1", "p2"];
/** Extra votes for `fickleThreePhaseCommit`. A "fickle" participant votes Yes, and then rejects the pre-commit. */
const fickleVotes: readonly Vote[][] = [
  ["fickle", "yes"],
  ["yes", "fickle"],
  ["fickle", "fickle"],
];
type Graph = StateGraph<Votes>;

/** One cluster of two participants for each combination of votes. No fault is injected. */
function clustersOf(protocol: Protocol): Cluster[] {
  const votes: Vote[][] = [...assignments(participants), ...(protocol === fickleThreePhaseCommit ? fickleVotes : [])];
  return votes.map((combination) => protocol({ votes: combination }));
}

/** The graph of a protocol, and a shortest run to the flaw that `judge` finds in it. */
function surveyProtocol(
  protocol: Protocol,
  checker: OwnSearches,
  judge: (graph: Graph) => Flaw | undefined = () => undefined,
) {
  return checker.survey(clustersOf(protocol), { network: "multiset", watch: votesCast, judge });
}

async function graphOf(protocol: Protocol, checker: OwnSearches): Promise<Graph> {
  const { graph } = await surveyProtocol(protocol, checker);
  if (!graph) throw new Error(`the search of ${protocol.clusterName} didn't finish`);
  return graph;
}

/** The part of a graph that a learner's function receives. */
function toLearnerGraph({ globals, ...graph }: Graph): FailureFreeGraph {
  const states = globals.map(({ seen, ...state }) => ({ ...state, seen: { yes: seen.yes } }));
  return { ...graph, globals: states, voters };
}

/** A local state, and the graph in which the learner's function has to find its concurrency set. */
interface Question {
  readonly graph: Graph;
  readonly state: number;
}

/**
 * One question for each local state. Every second question uses a graph whose local states are renumbered by one, so
 * code that relies on the numbers, or caches results of another graph of the same size, gives a wrong answer.
 */
function everyLocalState(graph: Graph): Question[] {
  const { locals, globals } = graph;
  const renumber = (local: number) => (local + 1) % locals.length;
  const renumbered = {
    ...graph,
    locals: [...locals.slice(-1), ...locals.slice(0, -1)],
    globals: globals.map((global) => ({ ...global, locals: global.locals.map(renumber) })),
  };
  return locals.map((_, state) => (state % 2 === 0 ? { graph, state } : { graph: renumbered, state: renumber(state) }));
}

/** Asks for the concurrency set of every local state, and checks the answers. */
export function concurrencySetsOf(protocol: Protocol): FunctionTest<ConcurrencySet> {
  return {
    about: `concurrency sets of ${protocol.clusterName}`,
    tested: testedConcurrencySet,
    questions: async (checker) =>
      everyLocalState(await graphOf(protocol, checker)).map(({ graph, state }) => {
        return { type: "concurrencySet", graph: toLearnerGraph(graph), state };
      }),
    judge: async (answers, checker) =>
      (await surveyProtocol(protocol, checker, (graph) => findWrongSet(graph, answers))).violation,
  };
}

function findWrongSet(graph: Graph, answers: readonly Plain[]): Flaw | undefined {
  const flaws = everyLocalState(graph).flatMap((question, index) => listWrongEntries(question, answers[index] ?? null));
  return flaws.sort((left, right) => rankFlaw(graph, left) - rankFlaw(graph, right))[0];
}

/** Prefers flaws that are easy to see: all nodes are up, one has decided, and the run is short. */
function rankFlaw({ globals, locals }: Graph, { global }: Flaw): number {
  const { locals: localStates, steps } = globals[global]!;
  const isEasyToSee =
    localStates.every((local) => locals[local]!.up) &&
    localStates.some((local) => locals[local]!.decision !== undefined);
  return steps + (isEasyToSee ? 0 : globals.length);
}

/** Compares an answer with the correct concurrency set, for missing and for extra entries. */
function listWrongEntries({ graph, state }: Question, answer: Plain): Flaw[] {
  const property = "concurrency sets";
  const name = (local: number) => {
    const { node, decision } = graph.locals[local]!;
    return `${node}'s local state ${local}${decision ? ` (decided ${decision})` : ""}`;
  };

  const expected = concurrencySet(graph, state);
  const actual = new Set(Array.isArray(answer) ? (answer as number[]) : []);
  const missing = [...expected].filter((local) => !actual.has(local));
  const extra = [...actual].filter((local) => !expected.has(local));

  const invalidEntry = extra.find((local) => graph.locals[local] === undefined);
  if (invalidEntry !== undefined)
    return [
      {
        property,
        sentence: `your concurrency set of ${name(state)} contains ${invalidEntry}, but ${invalidEntry} is not a local state`,
        subjects: [],
        global: 0,
      },
    ];

  return [
    ...missing.map((local) => ({
      property,
      sentence: `${name(local)} is missing from your concurrency set of ${name(state)}: in this run they occur at the same time`,
      subjects: [],
      global: findNearest(graph, state, local),
    })),
    ...extra.map((local) => ({
      property,
      sentence: `your concurrency set of ${name(state)} contains ${name(local)}, but ${explainExtraState(graph, state, local)}`,
      subjects: [],
      global: findNearest(graph, local),
    })),
  ];
}

function explainExtraState({ locals }: Graph, state: number, local: number): string {
  if (locals[state]!.node === locals[local]!.node) return "a node is in only one local state at a time";
  return `they never occur at the same time: this is a shortest run to local state ${local}`;
}

/** The nearest global state that has all these local states. */
function findNearest({ globals }: Graph, ...locals: readonly number[]): number {
  const matches = globals.flatMap((global, number) =>
    locals.every((local) => global.locals.includes(local)) ? [number] : [],
  );
  return matches.reduce((left, right) => (globals[right]!.steps < globals[left]!.steps ? right : left));
}

/**
 * The same graph with its global states sorted by their number of Yes votes, so that those with every Yes come last, or
 * first. This catches code that depends on the order of the states. The initial state stays at index 0.
 */
function reorder({ globals, ...graph }: Graph, complete: "last" | "first"): Graph {
  const sign = complete === "last" ? 1 : -1;
  const rest = globals.map((_, state) => state).slice(1);
  const yesIn = (state: number) => globals[state]!.seen.yes.length;
  const order = [0, ...rest.sort((left, right) => sign * (yesIn(left) - yesIn(right)))];

  const newIndexes = new Map(order.map((state, index) => [state, index]));
  const moved = order.map((state) => ({
    ...globals[state]!,
    next: globals[state]!.next.map((next) => newIndexes.get(next)!),
  }));
  return { ...graph, globals: moved };
}

/** Tests `isNonBlocking` on a protocol's graph three times, each time with the global states in a different order. */
export function theoremOn(protocol: Protocol): FunctionTest<IsNonBlocking> {
  return {
    about: `Skeen's theorem on ${protocol.clusterName}`,
    tested: testedIsNonBlocking,
    questions: async (checker) => {
      const graph = await graphOf(protocol, checker);
      const orders = [graph, reorder(graph, "last"), reorder(graph, "first")];
      return orders.map((ordered) => ({ type: "isNonBlocking", graph: toLearnerGraph(ordered) }));
    },
    judge: async (answers, checker): Promise<Violation | undefined> => {
      const wrong = (graph: Graph) => answers.map((answer) => findWrongVerdict(graph, answer)).find(Boolean);
      return (await surveyProtocol(protocol, checker, wrong)).violation;
    },
  };
}

function findWrongVerdict(graph: Graph, answer: Plain | undefined): Flaw | undefined {
  const property = "Skeen's theorem";
  const firstConditionFlaw = noStateBesideBothOutcomes(graph);
  const [secondConditionFlaw] = noncommittableBesideCommit(graph, voters).sort(
    (left, right) => graph.globals[left.commit]!.steps - graph.globals[right.commit]!.steps,
  );
  const blocking = besideBothOutcomes(graph).length > 0 || secondConditionFlaw !== undefined;
  if (answer === !blocking) return undefined;

  if (firstConditionFlaw)
    return {
      ...firstConditionFlaw,
      property,
      sentence: `you call this protocol non-blocking, but ${firstConditionFlaw.sentence}`,
    };
  if (secondConditionFlaw) {
    const { node } = graph.locals[secondConditionFlaw.state]!;
    const sentence = `you call this protocol non-blocking, but ${node} can't tell this run, in which another node has committed, from one in which a Yes vote is still missing (not shown). Its local state is the same in both, so it can neither abort nor commit safely`;
    return {
      property,
      sentence,
      code: "commit-beside-missing-vote",
      subjects: [node],
      global: secondConditionFlaw.commit,
    };
  }

  const committed = graph.globals.findIndex(({ locals }) =>
    locals.every((local) => graph.locals[local]!.decision === "commit"),
  );
  const sentence =
    "you call this protocol blocking, but it satisfies both conditions: no local state has both outcomes in its concurrency set, and no noncommittable state has a commit in its concurrency set; check each state of this run";
  return { property, sentence, subjects: [], global: Math.max(0, committed) };
}
