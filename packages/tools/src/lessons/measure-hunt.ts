/**
 * Measures whether a bug hunt makes a good puzzle: how many options a player faces at once, and whether always picking
 * the first one wins. It plays the shortest solution, every one-move deviation from it, and seeded random games.
 */
import { faultsOf, type KeptHunt, Position, parOf } from "@workbook/adversary";
import { huntLimits, isCandidate } from "@workbook/adversary/internal";
import { boardWith, listMoves, type PlayedCode, verdictInHunt } from "@workbook/adversary/play";
import type { Choice, Executor } from "@workbook/harness";
import { firstOf, isProgress, itemAt } from "@workbook/harness/internal";
import { Rng } from "@workbook/simulator";
import { decodeToken } from "@workbook/token";

const randomGames = 30;
/** A game is abandoned after twice the moves that the longest offered hunt needs. */
const movesPerGame = 2 * huntLimits.maxMoves;

type Choices = readonly Choice[];

/** The figures that decide whether a hunt is offered; `undefined` if its shortest run already rules that out. */
export async function measureHunt(code: PlayedCode, hunt: KeptHunt): Promise<KeptHunt["measured"]> {
  if (!isCandidate(parOf(hunt))) return undefined;
  const games = new Games(code, hunt);
  const firstChoicesWin = await isWon(code, hunt, await games.play(firstOf));
  for (const branch of await games.followShortestRun()) await games.visit(branch);
  for (let seed = 1; seed <= randomGames && !firstChoicesWin; seed++) {
    const rng = new Rng(seed, randomGames);
    await games.play((choices) => itemAt(choices, rng.below(choices.length)));
  }
  return { choices: games.maxChoices, firstChoicesWin };
}

/** A quick check of a stored measurement, along the shortest run only. Returns what is wrong with it, if anything. */
export async function findStaleMeasurement(code: PlayedCode, hunt: KeptHunt): Promise<string | undefined> {
  if (!isCandidate(parOf(hunt))) return undefined;
  if (!hunt.measured) return "the hunt hasn't been measured";
  if (hunt.measured.choices > huntLimits.maxChoices) return undefined;
  const games = new Games(code, hunt);
  await games.followShortestRun();
  const actual = games.maxChoices;
  const stored = hunt.measured.choices;
  return actual > stored ? `a move has ${actual} choices, but hunts.json says at most ${stored}` : undefined;
}

/**
 * Whether a player would have won during a game. Each check runs a search, so only some positions are checked: those
 * from the shortest solution's length up to `maxMoves`, those just before a fault or a repair (which could undo a win),
 * and the last.
 */
async function isWon(code: PlayedCode, hunt: KeptHunt, choices: Choices): Promise<boolean> {
  const token = decodeToken(hunt.run);
  const { starts, moves } = parOf(hunt);
  for (let count = starts + 1; count <= choices.length; count++) {
    const couldEnd = count >= starts + moves && count <= starts + huntLimits.maxMoves;
    const next = choices[count];
    if (!couldEnd && next && isProgress(next)) continue;
    const { verdict } = await verdictInHunt(code, { ...token, choices: choices.slice(0, count) });
    const isViolation = typeof verdict === "object";
    if (isViolation) return true;
  }
  return false;
}

/** Plays games of one hunt, and remembers the largest number of choices at any move. */
class Games {
  maxChoices = 0;
  private readonly board;
  private readonly shortestRun;

  constructor(code: PlayedCode, hunt: KeptHunt) {
    const board = boardWith(code, decodeToken(hunt.run), faultsOf(hunt));
    this.board = { ...board, executor: memoize(board.executor) };
    this.shortestRun = parOf(hunt);
  }

  /**
   * Counts the choices after a run toward `maxChoices`, and returns them. Each crash point inside a step (`cuts`) is
   * one choice. Once the limit has been exceeded, nothing more is tried.
   */
  async visit(run: Choices): Promise<Choices> {
    if (this.maxChoices > huntLimits.maxChoices) return [];
    const position = await Position.after(this.board, run);
    // A step that fails ends the hunt.
    if (position.violations().size > 0) return [];
    const choices = (await listMoves(position)).flatMap((move) => [move, ...move.cuts]).map(({ choice }) => choice);
    this.maxChoices = Math.max(this.maxChoices, choices.length);
    return choices;
  }

  /** Returns the runs that follow the shortest one for a while, and then make any one move. */
  async followShortestRun(): Promise<Choices[]> {
    const { choices, starts } = this.shortestRun;
    const branches: Choices[] = [];
    for (let count = starts; count < choices.length; count++) {
      const run = choices.slice(0, count);
      for (const choice of await this.visit(run)) branches.push([...run, choice]);
    }
    return branches;
  }

  /** Plays one game with a strategy, and returns its run. */
  async play(choose: (choices: Choices) => Choice): Promise<Choices> {
    const run = this.shortestRun.choices.slice(0, this.shortestRun.starts);
    for (let move = 0; move < movesPerGame; move++) {
      const choices = await this.visit([...run]);
      if (choices.length === 0) break;
      run.push(choose(choices));
    }
    return run;
  }
}

/** Every position is replayed from the start, so nearly all steps have been executed before. */
function memoize(executor: Executor): Executor {
  const results = new Map<string, ReturnType<Executor["execute"]>>();
  return {
    execute(requests) {
      const key = JSON.stringify(requests);
      const result = results.get(key) ?? executor.execute(requests);
      results.set(key, result);
      return result;
    },
  };
}
