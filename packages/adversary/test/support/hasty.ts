/** A small game: the coordinator commits at the first vote, p2 votes No. */
import { inProcessExecutor, macrotaskEnvironment, none, sourceOf } from "@workbook/harness";
import type { Game } from "../../src/games.ts";
import type { Board } from "../../src/position.ts";
import { agreement, hasty } from "./hasty-cluster.ts";

/** The game. */
export const game: Game = {
  id: "hasty",
  title: "Hasty",
  task: "Make them disagree.",
  moral: "Wait for all.",
  exercise: "none",
  target: "none",
  cluster: { name: "hasty", params: {} },
  faults: { ...none, drops: 1, crashes: { coordinator: 1 } },
  aim: { kind: "break", property: "agreement" },
  always: [agreement],
};

/** The game, played with the nodes themselves. */
export const board: Board = {
  game,
  cluster: hasty,
  executor: inProcessExecutor(sourceOf(hasty), macrotaskEnvironment(setImmediate)),
};
