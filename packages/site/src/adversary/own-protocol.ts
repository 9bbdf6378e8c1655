/** Plays a game against the learner's own protocol, which runs in the same kind of sandbox as in the workbench. */
import type { Game, GameTable } from "@workbook/adversary";
import { loadExercise, loadPrograms } from "../assets/assets.ts";
import { readWork } from "../files/open-store.ts";
import { expectReply, superviseGrader } from "../grader/grader-clients.ts";
import { fetchJson } from "../supervision/download.ts";
import type { GameClient } from "./rpc.ts";

/**
 * Starts a worker that plays a game against the learner's code.
 *
 * @param tables the base URL of the games' tables, with a trailing slash
 */
export async function connectToOwnProtocol(game: Game, tables: string): Promise<GameClient> {
  const [exercise, programs, table] = await Promise.all([
    loadExercise(game.exercise),
    loadPrograms(),
    fetchJson<GameTable>(`${tables}${game.id}.json`),
  ]);
  const { version } = exercise;
  const submission = await programs.bundler.bundle(exercise, (await readWork(game.exercise)) ?? new Map());

  const worker = superviseGrader(programs.grader, { version, tests: [] });
  const setup = { kind: "play", submission, version, inFlightCap: table.inFlightCap } as const;
  return {
    request: (request) =>
      worker.run(async (connection) => expectReply(await connection.request({ ...setup, request }), "played").response),
    close: () => worker.close(),
  };
}
