/** Solves a game with the model checker. */
import { exploreWithoutGoals } from "@workbook/explorer/internal";
import type { Choice } from "@workbook/harness";
import type { Board } from "./position.ts";

/** A shortest winning schedule. */
export interface Solution {
  readonly choices: readonly Choice[];
  /** The number of choices, not counting starts without a crash. */
  readonly steps: number;
  readonly states: number;
}

/** The result of a search that found no winning schedule. */
export interface Withstood {
  readonly states: number;
  /** True if the search was exhaustive. */
  readonly all: boolean;
}

/**
 * Searches every schedule for a shortest one that wins the game.
 * @throws Error when there is none: the game cannot be won
 */
export async function solve(board: Board): Promise<Solution> {
  const result = await attack(board);
  if ("choices" in result) return result;
  throw new Error(`${board.game.id} cannot be won: the protocol withstands ${result.states} states`);
}

/** Searches every schedule for a shortest one that wins the game. The protocol may withstand all of them. */
export async function attack({ game, cluster, executor }: Board): Promise<Solution | Withstood> {
  const { aim } = game;
  const { violation, coverage, outcome } = await exploreWithoutGoals(cluster, {
    executor,
    network: "multiset",
    faults: game.faults,
    ...(aim.kind === "break"
      ? { always: game.always.filter(({ name }) => name === aim.property) }
      : { nonBlocking: "all" as const }),
  });
  if (!violation) return { states: coverage.states, all: outcome === "exhausted" };
  const { choices } = violation;
  const steps = choices.filter((choice) => choice.kind !== "start" || choice.crash).length;
  return { choices, steps, states: coverage.states };
}
