/**
 * Measures a node's *rounds* of messages, to notice when timers drive a flood. A round is what the node sends in one
 * step. If a timeout sets several timers, the steps in which those fire are one round together, so a node that
 * multiplies its timers has growing rounds too.
 */
import { type Effect, type Failure, type Input, type LiveStep, type NodeId, timerKey } from "@workbook/harness";
import type { TargetExecutor } from "../platform.ts";

export interface Round {
  messages: number;
  /** The steps that have sent them. */
  steps: number;
  /** The round of the timers that its steps have set. */
  next?: Round;
}

/** The rounds of one node. */
export class Rounds {
  largest: Round = { messages: 0, steps: 0 };
  /** How often a round was larger than all before it. */
  increases = 0;
  private readonly roundsByTimer = new Map<string, Round>();

  add(input: Input, effects: readonly Effect[]): void {
    const round = this.takeRound(input) ?? { messages: 0, steps: 0 };
    for (const key of effects.flatMap(listStartedTimer)) {
      round.next ??= { messages: 0, steps: 0 };
      this.roundsByTimer.set(key, round.next);
    }

    const messages = effects.filter(isMessage).length;
    if (messages === 0) return;

    round.messages += messages;
    round.steps++;
    if (round.messages <= this.largest.messages) return;

    this.largest = round;
    this.increases++;
  }

  private takeRound(input: Input): Round | undefined {
    const isTimeout = input.kind === "timer" || input.kind === "wake" || input.kind === "expire";
    if (!isTimeout) return undefined;

    const key = timerKey(input);
    const round = this.roundsByTimer.get(key);
    this.roundsByTimer.delete(key);
    return round;
  }
}

function listStartedTimer(effect: Effect): string[] {
  if (effect.kind === "setTimer") return [timerKey({ ...effect, kind: "timer" })];
  if (effect.kind === "sleep") return [timerKey({ ...effect, kind: "wake" })];
  return effect.kind === "call" && effect.timeoutMs !== undefined ? [timerKey({ ...effect, kind: "expire" })] : [];
}

export function isMessage(effect: Effect): effect is Extract<Effect, { readonly to: NodeId }> {
  return effect.kind === "send" || effect.kind === "call" || effect.kind === "reply";
}

/**
 * What makes a run look like a flood:
 *
 * - `growth`: a node's rounds keep getting larger. This suits a small cluster, whose backlog soon stops growing.
 * - `copies`: one step sends the same message many times. This suits any workload.
 */
export type FloodSign = "growth" | "copies";

/** How many larger rounds, or copies, are no sign yet. */
const usual: Record<FloodSign, number> = { growth: 5, copies: 32 };

/** Ends a run that looks like a flood. It's no verdict until `findFlood` has confirmed it. */
export const floodSuspicion: Failure = { rule: "never-stops-sending", sentence: "a node sends more and more messages" };

/**
 * An executor whose live runs end with {@link floodSuspicion} at the first sign of a flood.
 *
 * @param tolerance multiplies what is usual
 */
export function watchForFloods(executor: TargetExecutor, sign: FloodSign, tolerance: number): TargetExecutor {
  const limit = tolerance * usual[sign];

  const begin: TargetExecutor["begin"] = (options) => {
    const run = executor.begin(options);
    const roundsByNode = new Map<NodeId, Rounds>();

    const showsSign = (node: NodeId, input: Input, effects: readonly Effect[]) => {
      if (sign === "copies") return effects.length > limit && countCopies(effects) > limit;

      const rounds = roundsByNode.get(node) ?? new Rounds();
      roundsByNode.set(node, rounds);
      rounds.add(input, effects);
      return rounds.increases > limit;
    };

    const check = (node: NodeId, input: Input, step: LiveStep): LiveStep => {
      const hasEnded = step.failure !== undefined || step.todo !== undefined;
      return !hasEnded && showsSign(node, input, step.effects) ? { ...step, failure: floodSuspicion } : step;
    };

    return {
      close: () => run.close(),
      step(node, input) {
        const step = run.step(node, input);
        return step instanceof Promise ? step.then((ended) => check(node, input, ended)) : check(node, input, step);
      },
    };
  };
  return { ...executor, begin };
}

/** How often the most frequent message occurs. */
function countCopies(effects: readonly Effect[]): number {
  const counts = new Map<string, number>();
  let largest = 0;
  for (const { to, message } of effects.filter(isMessage)) {
    const key = JSON.stringify([to, message]);
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    largest = Math.max(largest, count);
  }
  return largest;
}
