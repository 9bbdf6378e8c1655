/** Transition tables of the solutions. The site plays its games from these, so that it need not contain the code. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { boardOf, type Game, type GameTable, games, recording, solve } from "@workbook/adversary";
import { explore } from "@workbook/explorer";
import { bundleSource, bundleSubmission, openExecutor, parseTarget } from "@workbook/grading";
import type { CheckResult } from "@workbook/grading/run";
import { writeAtomic } from "@workbook/launcher";
import { version } from "@workbook/workbook";
import { toResult } from "../cli/tally.ts";

function tablePath({ id }: Game): string {
  return `docs/public/adversary/${id}.json`;
}

/** Returns a result for each game of these exercises, or of all. */
export async function checkTables(root: string, exercises?: readonly string[]): Promise<CheckResult[]> {
  return Promise.all(
    findGames(root, exercises).map(async (game) => {
      const path = join(root, tablePath(game));
      const ok = existsSync(path) && readFileSync(path, "utf8") === (await serializeTable(root, game));
      return toResult(`${tablePath(game)} is up to date`, ok ? [] : ["run npm run check -- --write to regenerate it"]);
    }),
  );
}

/** Rewrites the tables that are out of date. Returns a result for each. */
export async function writeTables(root: string, exercises?: readonly string[]): Promise<CheckResult[]> {
  const results: CheckResult[] = [];
  for (const game of findGames(root, exercises)) {
    const path = join(root, tablePath(game));
    const text = await serializeTable(root, game);
    if (existsSync(path) && readFileSync(path, "utf8") === text) continue;
    writeAtomic(path, text);
    results.push({ name: `${tablePath(game)} written`, ok: true });
  }
  return results;
}

/** A learner's edition has no solutions, and keeps the tables that it came with. */
function findGames(root: string, exercises?: readonly string[]): Game[] {
  const isSelected = (exercise: string) => exercises?.includes(exercise) ?? true;
  return games.filter(({ exercise }) => isSelected(exercise) && existsSync(join(root, "solutions", exercise)));
}

async function serializeTable(root: string, game: Game): Promise<string> {
  return `${JSON.stringify(await recordTable(root, game))}\n`;
}

/** Explores every schedule within the game's fault budgets, and records each node's transitions. */
async function recordTable(root: string, game: Game): Promise<GameTable> {
  const location = { root, exerciseId: game.exercise, target: parseTarget(game.target) };
  const bundle = await bundleSubmission(location);
  const nodes = [...bundleSource(bundle, game.cluster).evaluate().nodes];
  const executor = await openExecutor("in-process", { ...location, cluster: game.cluster, bundle });
  const recorder = recording(executor);
  const inFlightCap = 8 * nodes.length * nodes.length;
  const header = { schema: "workbook.adversary/1", game: game.id, version, nodes, inFlightCap } as const;
  const { cluster } = boardOf(game, { ...header, table: {}, shortest: { steps: 0, states: 0 } });
  const { outcome } = await explore(cluster, { network: "multiset", faults: game.faults, executor: recorder });
  if (outcome !== "exhausted") throw new Error(`${game.id} is too large to play: ${outcome}`);
  const table = recorder.table(nodes);
  const draftTable: GameTable = { ...header, table, shortest: { steps: 0, states: 0 } };
  const { steps, states } = await solve(boardOf(game, draftTable));
  return { ...draftTable, shortest: { steps, states }, labels: bundle.labels };
}
