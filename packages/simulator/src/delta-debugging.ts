/**
 * Delta debugging (Zeller and Hildebrandt's ddmin): removes moves for as long as the rest still fails in the same way.
 * A "sleep" in this file isn't `ctx.sleep`, but an injected jump of the whole cluster's clock (`Swarm.sleepMs`).
 */
import { faultKinds } from "@workbook/harness/internal";
import type { FaultKind } from "./fault-injector.ts";
import { isPlainStart, type ScriptedMove } from "./move.ts";

/** Replays moves. Returns those that were enabled, up to the failure, or undefined if the run no longer fails. */
type Retry = (moves: readonly ScriptedMove[]) => Promise<readonly ScriptedMove[] | undefined>;

/** The maximum run length for which the shrinker tries to remove every pair of moves. */
const maxMovesForPairs = 60;

/** Whether the shrinker tries to remove all faults of a kind at once. It tries them in this order. */
const isRemovedAsGroup: Record<FaultKind, boolean> = {
  partitions: true,
  crashes: true,
  duplicates: true,
  drops: true,
  pauses: false,
};

/**
 * Removes the clock's jumps, then ever smaller chunks, then all moves of a node and all faults of a kind, and finally
 * single moves and pairs until none can go.
 *
 * @param isOverBudget ends the shrinking once it returns true
 */
export async function shrink(
  moves: readonly ScriptedMove[],
  retry: Retry,
  isOverBudget = () => false,
): Promise<readonly ScriptedMove[]> {
  const shrinker = new Shrinker(moves, retry, isOverBudget);

  await shrinker.removeAllSleeps();
  for (let length = moves.length >> 1; length > 1; length >>= 1) await shrinker.removeChunks(length);
  await shrinker.removeGroups();

  let previousSize = Infinity;
  while (sizeOf(shrinker.moves) < previousSize) {
    previousSize = sizeOf(shrinker.moves);
    await shrinker.removeSingleSleeps();
    await shrinker.removeMidStepCrashes();
    await shrinker.removeSingles();
    await shrinker.removeLateMessages();
    await shrinker.removePairs();
  }
  return shrinker.moves;
}

class Shrinker {
  moves: readonly ScriptedMove[];
  private readonly retry: Retry;
  private readonly isOverBudget: () => boolean;

  constructor(moves: readonly ScriptedMove[], retry: Retry, isOverBudget: () => boolean) {
    this.moves = moves;
    this.retry = retry;
    this.isOverBudget = isOverBudget;
  }

  async removeAllSleeps(): Promise<void> {
    const hasSlept = Boolean(this.moves.at(-1)?.sleptMs);
    if (hasSlept) await this.attempt(this.moves.map((move) => shortenSleep(move, move.sleptMs ?? 0)));
  }

  async removeSingleSleeps(): Promise<void> {
    for (let index = this.moves.length - 1; index >= 0; index--) {
      const ms = sleepBefore(this.moves, index);
      if (ms > 0) await this.attempt(this.moves.map((move, at) => (at < index ? move : shortenSleep(move, ms))));
    }
  }

  /** Removes all moves of a node, and all faults of a kind. */
  async removeGroups(): Promise<void> {
    const nodes = new Set(this.moves.flatMap(nodesOf));
    for (const node of nodes) await this.keepOnly((move) => !nodesOf(move).includes(node));

    for (const kind of Object.keys(isRemovedAsGroup) as FaultKind[]) {
      if (isRemovedAsGroup[kind]) await this.keepOnly(({ choice }) => choice.kind !== faultKinds[kind].choice);
    }
  }

  async removeSingles(): Promise<void> {
    let previousLength = Infinity;
    while (this.moves.length < previousLength) {
      previousLength = this.moves.length;
      await this.removeChunks(1);
    }
  }

  async removePairs(): Promise<void> {
    if (this.moves.length > maxMovesForPairs) return;

    for (let laterIndex = this.moves.length - 1; laterIndex > 0; laterIndex--) {
      for (let earlierIndex = laterIndex - 1; earlierIndex >= 0 && laterIndex < this.moves.length; earlierIndex--)
        await this.keepOnly((_, index) => index !== laterIndex && index !== earlierIndex);
    }
  }

  /** Turns each step that is cut short by a crash into a complete one. */
  async removeMidStepCrashes(): Promise<void> {
    for (let index = this.moves.length - 1; index >= 0; index--) {
      const move = this.moves[index];
      if (!move || !("crash" in move.choice) || !move.choice.crash) continue;

      const { crash: _, ...choice } = move.choice;
      await this.attempt(this.moves.map((other) => (other === move ? { ...move, choice } : other)));
    }
  }

  /** For each message that arrives after its receiver's restart, tries losing it in the crash instead. */
  async removeLateMessages(): Promise<void> {
    for (let index = this.moves.length - 1; index >= 0; index--) {
      const lateCount = this.moves[index]?.late?.length ?? 0;
      for (let nth = lateCount - 1; nth >= 0; nth--) {
        const move = this.moves[index];
        if (move?.late) await this.attempt(this.moves.with(index, { ...move, late: move.late.toSpliced(nth, 1) }));
      }
    }
  }

  async removeChunks(length: number): Promise<void> {
    let end = this.moves.length;
    while (end > 0) {
      const begin = Math.max(0, end - length);
      await this.keepOnly((_, index) => index < begin || index >= end);
      end = Math.min(begin, this.moves.length);
    }
  }

  private async keepOnly(keep: (move: ScriptedMove, index: number) => boolean): Promise<void> {
    if (this.isOverBudget()) return;

    const remainingMoves = this.moves.filter((move, index) => isPlainStart(move) || keep(move, index));
    if (remainingMoves.length < this.moves.length) await this.attempt(remainingMoves);
  }

  private async attempt(moves: readonly ScriptedMove[]): Promise<void> {
    if (this.isOverBudget()) return;
    this.moves = (await this.retry(moves)) ?? this.moves;
  }
}

/** The node that this move gives a step, if any. */
function nodesOf({ choice, envelope }: ScriptedMove): string[] {
  if (envelope) return [envelope.to];
  return "node" in choice ? [choice.node] : [];
}

/**
 * What shrinking minimizes: the number of moves, in which a crash inside a step, a jump of the clock and a late message
 * count too.
 */
export function sizeOf(moves: readonly ScriptedMove[]): number {
  const crashes = moves.filter(({ choice }) => "crash" in choice && choice.crash);
  const sleeps = moves.filter((_, index) => sleepBefore(moves, index) > 0);
  const lateMessages = moves.flatMap(({ late = [] }) => late);
  return moves.length + crashes.length + sleeps.length + lateMessages.length;
}

/** The milliseconds by which the clock jumps just before a move. */
function sleepBefore(moves: readonly ScriptedMove[], index: number): number {
  return (moves[index]?.sleptMs ?? 0) - (moves[index - 1]?.sleptMs ?? 0);
}

function shortenSleep(move: ScriptedMove, byMs: number): ScriptedMove {
  const { choice, sleptMs = 0 } = move;
  return { ...move, choice: { ...choice, at: (choice.at ?? 0) - byMs }, sleptMs: sleptMs - byMs };
}
