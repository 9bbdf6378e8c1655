/** The three functions on state graphs: the correct result for any graph, and what to say about a wrong one. */
import type { Mismatch, TestedFunction } from "@workbook/grading/internal/function-tests";
import type { Plain, StateGraph } from "@workbook/harness";
import {
  besideBothOutcomes,
  blockedStates,
  concurrencySet,
  noncommittableBesideCommit,
  type Votes,
} from "@workbook/properties";
import type { CrashGraph, FailureFreeGraph } from "#given/graph.ts";
import type { BlockingPoints, ConcurrencySet, IsNonBlocking } from "#given/questions.ts";
import { reduceGraph, sortDistinct } from "./shrink-graph.ts";

const indexedFields = ["locals", "globals"];

export const testedBlockingPoints: TestedFunction<BlockingPoints> = {
  name: "blockingPoints",
  indexedFields,
  listArguments: ({ graph }) => [graph],
  listExpected: ({ graph }) => [listBlockingPoints(graph)],
  reductions: reduceGraph<BlockingPoints>(({ graph }) => graph.globals.some(({ seen }) => seen.crashed)),

  findMismatch: ({ graph }, answer) =>
    compareSets("blocking points", listBlockingPoints(graph), answer, {
      missing(point) {
        const blocked = blockedStates(graph);
        const state = graph.globals.findIndex(({ seen }, index) => blocked[index] && seen.effects === point);
        return `${point} is missing from your blocking points: in global state ${state}, a node is up and can never decide`;
      },
      extra: (point) => `you return ${point} as a blocking point, but no crash after effect ${point} blocks a node`,
    }),
};

export const testedConcurrencySet: TestedFunction<ConcurrencySet> = {
  name: "concurrencySet",
  indexedFields,
  listArguments: ({ graph, state }) => [graph, state],
  listExpected: ({ graph, state }) => [sortDistinct(concurrencySet(graph, state))],
  reductions: reduceGraph<ConcurrencySet>(() => true),

  findMismatch: ({ graph, state }, answer) =>
    compareSets("concurrency sets", sortDistinct(concurrencySet(graph, state)), answer, {
      missing(local) {
        const global = graph.globals.findIndex(({ locals }) => locals.includes(state) && locals.includes(local));
        return `your concurrency set of local state ${state} lacks ${local}, although global state ${global} has both`;
      },
      extra(local) {
        const reason = local === state ? "it should have only other nodes' states" : "no global state has both";
        return `your concurrency set of local state ${state} contains ${local}, but ${reason}`;
      },
    }),
};

export const testedIsNonBlocking: TestedFunction<IsNonBlocking> = {
  name: "isNonBlocking",
  indexedFields,
  listArguments: ({ graph }) => [graph],
  listExpected: ({ graph }) => [listUnsafeStates(graph).length === 0],
  reductions: reduceGraph<IsNonBlocking>(({ graph }) => {
    // Correct code may skip the states of nodes that have decided. So if a shrunk graph violates the theorem, it must
    // do so in the state of an undecided node.
    const [unsafe] = listUnsafeStates(graph);
    return unsafe === undefined || graph.locals[unsafe.state]?.decision === undefined;
  }),

  findMismatch({ graph }, answer) {
    const property = "Skeen's theorem";
    const [unsafe] = listUnsafeStates(graph);
    if (answer === (unsafe === undefined)) return undefined;
    if (typeof answer !== "boolean") return { property, sentence: "isNonBlocking must return true or false" };
    if (!unsafe) return { property, sentence: "you call this protocol blocking, but it satisfies both conditions" };

    const { state, commit, abort } = unsafe;
    const opening = `you call this protocol non-blocking, but local state ${state} occurs with a commit in global state ${commit}`;
    if (abort !== undefined)
      return { property, code: "both-outcomes-possible", sentence: `${opening}, and with an abort in ${abort}` };

    const early = graph.globals.findIndex(
      ({ locals, seen }) => locals.includes(state) && graph.voters.some((voter) => !seen.yes.includes(voter)),
    );
    return { property, code: "commit-beside-missing-vote", sentence: `${opening}, and with a missing Yes in ${early}` };
  },
};

function listBlockingPoints(graph: CrashGraph): number[] {
  const blocked = blockedStates(graph);
  return sortDistinct(graph.globals.filter((_, state) => blocked[state]).map(({ seen }) => seen.effects));
}

/** The local states that violate a condition of the theorem: undecided ones first, and then by condition. */
function listUnsafeStates(graph: FailureFreeGraph) {
  // The second condition reads only the Yes votes.
  const withVotes = graph as StateGraph<Pick<Votes, "yes">> as StateGraph<Votes>;
  const violations = [...besideBothOutcomes(graph), ...noncommittableBesideCommit(withVotes, graph.voters)];

  const rank = ({ state }: { state: number }) => Number(graph.locals[state]?.decision !== undefined);
  return violations.sort((left, right) => rank(left) - rank(right));
}

/** Order and duplicates don't matter. */
function compareSets(
  property: string,
  expected: readonly number[],
  answer: Plain,
  describe: Readonly<Record<"missing" | "extra", (item: number) => string>>,
): Mismatch | undefined {
  if (!Array.isArray(answer) || answer.some((item) => typeof item !== "number"))
    return { property, sentence: "your function must return numbers, in an array or a Set" };

  const missing = expected.find((item) => !answer.includes(item));
  if (missing !== undefined) return { property, code: "missing-item", sentence: describe.missing(missing) };

  const extra = answer.find((item) => !expected.includes(item));
  return extra === undefined ? undefined : { property, code: "extra-item", sentence: describe.extra(extra) };
}
