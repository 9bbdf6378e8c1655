/** Tests `blockingWindow`. The model checker finds for each state after a crash whether a node is blocked in it. */
import type { FunctionTest, Reduction, TestedFunction } from "@workbook/grading/internal/function-tests";
import type { Protocol } from "@workbook/protocols";
import { expect } from "vitest";
import type { BlockingWindow, CrashState } from "#given/crashes.ts";
import type { Window } from "#given/questions.ts";
import { crashStatesOf } from "./measured.ts";

export { crashStatesOf };

/**
 * Asks for the blocking window of a protocol in which everyone votes Yes, and the coordinator crashes once.
 *
 * @param expected the window in the lesson's table
 */
export function windowOf(protocol: Protocol, participants: number, expected: BlockingWindow): FunctionTest<Window> {
  return {
    about: `the blocking window of ${protocol.clusterName} for ${participants} participants`,
    tested: blockingWindow,
    questions: async (checker) => {
      const states = await crashStatesOf(protocol, participants, checker);
      expect(countPositions(states), "the lesson's table").toEqual(expected);
      return askInFourOrders(states);
    },
  };
}

/**
 * Asks for the blocking window of a made-up coordinator.
 *
 * @param verdicts for each of its effects, the states after a crash there: `true` for one in which a node is blocked
 */
export function madeUpWindow(verdicts: readonly (readonly boolean[])[]): FunctionTest<Window> {
  const states = verdicts.flatMap((row, index) => row.map((blocked) => ({ effects: index + 1, blocked })));
  return {
    about: `the blocking window of ${verdicts.length} effects`,
    tested: blockingWindow,
    questions: async () => askInFourOrders(states),
  };
}

/** The order mustn't matter: as the states were found, in reverse, and with the blocked ones first or last. */
function askInFourOrders(states: readonly CrashState[]): Window[] {
  const blockedFirst = states.toSorted((left, right) => Number(right.blocked) - Number(left.blocked));
  const orders = [states, states.toReversed(), blockedFirst, blockedFirst.toReversed()];
  return orders.map((ordered) => ({ type: "window", states: ordered }));
}

/** Removes states, and renumbers the remaining positions so that they have no gap. */
const removeStates: Reduction<Window> = {
  countParts: ({ states }) => states.length,
  apply(question, isChosen) {
    const kept = question.states.filter((_, index) => !isChosen(index));
    if (kept.length === 0) return undefined;

    const positions = listPositions(kept);
    return { ...question, states: kept.map((state) => ({ ...state, effects: positions.indexOf(state.effects) + 1 })) };
  },
};

const blockingWindow: TestedFunction<Window> = {
  name: "blockingWindow",
  listArguments: ({ states }) => [states],
  listExpected: ({ states }) => [countPositions(states)],
  reductions: [removeStates],

  findMismatch({ states }, answer) {
    const { blocking, positions } = countPositions(states);
    const actual: Partial<BlockingWindow> = Object(answer);
    if (actual.blocking === blocking && actual.positions === positions) return undefined;

    const field = actual.blocking === blocking ? "positions" : "blocking";
    const sentence = `your value for ${field} is wrong: a crash blocks at ${blocking} of ${positions} positions here`;
    return { property: "blocking window", sentence };
  },
};

function countPositions(states: readonly CrashState[]): BlockingWindow {
  const blockedStates = states.filter(({ blocked }) => blocked);
  return { blocking: listPositions(blockedStates).length, positions: listPositions(states).length + 1 };
}

function listPositions(states: readonly CrashState[]): number[] {
  return [...new Set(states.map(({ effects }) => effects))].sort((left, right) => left - right);
}
