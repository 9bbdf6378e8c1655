/**
 * Turns a failing seed into a short counterexample that can be replayed anywhere. Shrinking is delta debugging (Zeller and Hildebrandt's
 * ddmin): remove moves for as long as the rest still fails in the same way.
 */
import { type Cluster, playback, Run, type RunOptions, stepsAfterStarts, type Violation } from "@workbook/harness";
import type { RunToCheck, RunVerdict } from "@workbook/harness/internal";
import { isPlainStart, type ScriptedMove } from "./move.ts";
import type { PropertyFailure } from "./property-checker.ts";
import { type Recording, type SeedResult, SeedRunner } from "./seed-runner.ts";
import { completeConfig, type SampledViolation, type SimulateOptions } from "./simulation.ts";
import { placeAtEnd, showStuckRun } from "./stuck-run.ts";

/** The default event budget for shrinking one failure. */
const defaultShrinkingEvents = 3_000_000;
/** The number of moves to show from a long healing phase, or from a run that is too long to play back. */
const maxShownMoves = 60;
const maxMoves = 2000;

/** Repeats a failing seed while recording it, then shrinks it and plays it back. Returns undefined if it is aborted before it fails. */
export async function buildCounterexample(
  cluster: Cluster,
  options: SimulateOptions,
  runner: SeedRunner,
  failedRun: SeedResult,
): Promise<SampledViolation | undefined> {
  const original = await runner.record(failedRun.seed);
  if (original.result.ending === "stopped") return undefined;
  const { digest, violation, wasFoundLate } = original.result;
  if (wasFoundLate || digest !== failedRun.digest || violation?.property !== failedRun.violation?.property)
    return reportNondeterminism(cluster, options, failedRun.seed);
  const invariants = new Set((options.always ?? []).map(({ name }) => name));
  const shrunk = options.shrinks === false ? original : await shrinkRecording(runner, original, invariants, options);
  return (
    (await replayViolation(cluster, options, shrunk, original)) ??
    reportNondeterminism(cluster, options, failedRun.seed)
  );
}

/** @param invariants properties that count as the same failure, since a shorter run may violate another one first */
async function shrinkRecording(
  runner: SeedRunner,
  original: Recording,
  invariants: ReadonlySet<string>,
  options: Pick<SimulateOptions, "signal" | "shrinkingEvents">,
): Promise<Recording> {
  const { seed, violation, failedAtEnd } = original.result;
  let best: Recording | undefined;
  let eventsUsed = 0;
  const script = original.moves.slice(0, failedAtEnd ? original.healingStart : original.moves.length);
  const retry = async (moves: Recording["moves"]) => {
    if (eventsUsed > (options.shrinkingEvents ?? defaultShrinkingEvents) || options.signal?.aborted) return undefined;
    const rerun = await runner.replayInTime(seed, moves, failedAtEnd);
    eventsUsed += rerun.result.events;
    const { property = "" } = rerun.result.violation ?? {};
    const isSameFailure =
      property === violation?.property || (invariants.has(property) && invariants.has(violation?.property ?? ""));
    if (!isSameFailure || rerun.result.failedAtEnd !== failedAtEnd) return undefined;
    best = rerun;
    return failedAtEnd ? rerun.moves.slice(0, rerun.healingStart) : rerun.moves;
  };
  if (violation?.lengthy) return original;
  // A failure at the end may depend on latencies in the healing phase. If the script doesn't reproduce it, the run is shown unshrunk.
  const first = await retry(script);
  if (first) await shrink(first, retry);
  return best ?? original;
}

/** Plays the choices back into a trace. Returns undefined if the nodes behave differently this time. */
async function replayViolation(
  cluster: Cluster,
  options: SimulateOptions,
  shrunk: Recording,
  original: Recording,
): Promise<SampledViolation | undefined> {
  try {
    const foundSteps = stepsAfterStarts(original.moves.map(({ choice }) => choice));
    return { ...(await showRecording(runOptions(cluster, options), shrunk)), seed: shrunk.result.seed, foundSteps };
  } catch {
    return undefined;
  }
}

async function showRecording(options: RunOptions, { moves, healingStart, result }: Recording): Promise<Violation> {
  const failure = result.violation!;
  const allChoices = moves.map(({ choice }) => choice);
  const end = result.failedAtEnd ? healingStart + maxShownMoves : moves.length;
  if (result.failedAtEnd && end <= maxMoves)
    return showStuckRun(options, { choices: allChoices, calmFrom: healingStart, usualLength: end, failure });
  const choices = allChoices.slice(0, end > maxMoves ? maxShownMoves : end);
  const trace = await playback(options, choices);
  const violation = placeAtEnd(failure, trace);
  const { property, sentence } = violation;
  return { property, sentence, choices, steps: stepsAfterStarts(choices), trace: { ...trace, violation } };
}

/** The violation for two runs of one seed that differ. It has no run to show, because the next one could differ again. */
export async function reportNondeterminism(
  cluster: Cluster,
  options: SimulateOptions,
  seed: number,
): Promise<SampledViolation> {
  const rule = "keep all of a node's state in its fields and its log, not in module variables";
  const broken: PropertyFailure = {
    property: "nondeterminism",
    sentence: `two runs with seed ${seed} differ, although every choice was the same; ${rule}`,
    code: "nondeterminism",
  };
  const trace = await playback(runOptions(cluster, options), [], { ...broken, step: 0 });
  return { property: broken.property, sentence: broken.sentence, choices: [], steps: 0, trace, seed, foundSteps: 0 };
}

function runOptions(cluster: Cluster, options: SimulateOptions) {
  const { crashCuts } = completeConfig(options);
  return { cluster, network: "multiset", crashCuts, executor: options.executor } as const;
}

/**
 * Checks a given run against the properties of a simulation. If its end is checked too, a healing phase follows the run.
 *
 * @returns undefined if the run is only a prefix of a longer one
 * @throws Error when a choice isn't enabled
 */
export async function judgeSimulatedRun(
  cluster: Cluster,
  options: SimulateOptions,
  { choices, judgesEnd }: RunToCheck,
): Promise<RunVerdict | undefined> {
  const run = new Run(runOptions(cluster, options));
  const moves: ScriptedMove[] = [];
  for (const choice of choices) {
    const lateNumbers = (choice.kind === "restart" && choice.late) || [];
    const late = [...run.flight.held]
      .filter(({ number }) => lateNumbers.includes(number))
      .map(({ envelope }) => envelope);
    moves.push({ choice, late, ...("message" in choice && { envelope: run.flight.find(choice.message) }) });
    await run.perform(choice);
  }
  const seed = choices.find((choice) => choice.kind === "start")?.seed ?? 0;
  const { result } = await new SeedRunner(cluster, options).replay(seed, moves, judgesEnd);
  if (result.violation) return placeAtEnd(result.violation, run.trace());
  return choices.length === maxShownMoves ? undefined : "holds";
}

/** Replays moves. Returns those that were enabled, up to the failure, or undefined if the run no longer fails. */
type Retry = (moves: readonly ScriptedMove[]) => Promise<readonly ScriptedMove[] | undefined>;

/** The maximum run length for which the shrinker tries to remove every pair of moves. */
const maxMovesForPairs = 60;

/**
 * Removes ever smaller chunks, then all moves of a node and all faults of a kind, and finally single moves and pairs until none can go.
 *
 * @param retry can enforce a budget: once it always returns undefined, shrinking soon ends
 */
export async function shrink(moves: readonly ScriptedMove[], retry: Retry): Promise<readonly ScriptedMove[]> {
  const shrinker = new Shrinker(moves, retry);
  for (let length = moves.length >> 1; length > 1; length >>= 1) await shrinker.removeChunks(length);
  await shrinker.removeGroups();
  for (let before = Infinity; shrinker.size < before; ) {
    before = shrinker.size;
    await shrinker.removeMidStepCrashes();
    await shrinker.removeSingles();
    await shrinker.removePairs();
  }
  return shrinker.moves;
}

class Shrinker {
  moves: readonly ScriptedMove[];
  private readonly retry: Retry;

  constructor(moves: readonly ScriptedMove[], retry: Retry) {
    this.moves = moves;
    this.retry = retry;
  }

  /** The number of moves, in which a crash inside a step counts as one more. */
  get size(): number {
    return this.moves.length + this.moves.filter(({ choice }) => "crash" in choice && choice.crash).length;
  }

  /** Removes all moves of a node, and all faults of a kind. */
  async removeGroups(): Promise<void> {
    const nodes = new Set(this.moves.flatMap(nodesOf));
    for (const node of nodes) await this.keepOnly((move) => !nodesOf(move).includes(node));
    for (const kind of ["partition", "crash", "duplicate", "drop"])
      await this.keepOnly(({ choice }) => choice.kind !== kind);
  }

  async removeSingles(): Promise<void> {
    for (let before = Infinity; this.moves.length < before; ) {
      before = this.moves.length;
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

  async removeChunks(length: number): Promise<void> {
    for (let end = this.moves.length; end > 0; ) {
      const begin = Math.max(0, end - length);
      await this.keepOnly((_, index) => index < begin || index >= end);
      end = Math.min(begin, this.moves.length);
    }
  }

  private async keepOnly(keep: (move: ScriptedMove, index: number) => boolean): Promise<void> {
    const remainingMoves = this.moves.filter((move, index) => isPlainStart(move) || keep(move, index));
    if (remainingMoves.length < this.moves.length) await this.attempt(remainingMoves);
  }

  private async attempt(moves: readonly ScriptedMove[]): Promise<void> {
    this.moves = (await this.retry(moves)) ?? this.moves;
  }
}

/** The node that this move gives a step, if any. */
function nodesOf({ choice, envelope }: ScriptedMove): string[] {
  if (envelope) return [envelope.to];
  return "node" in choice ? [choice.node] : [];
}
