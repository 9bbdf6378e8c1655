/** Turns a failing seed into a short counterexample that can be replayed anywhere. */
import { type Cluster, playback, Run, stepsAfterStarts, type Violation } from "@workbook/harness";
import type { RunToCheck, RunVerdict } from "@workbook/harness/internal";
import { removeFaultKinds } from "./fewer-faults.ts";
import type { ScriptedMove } from "./move.ts";
import type { PropertyFailure } from "./property-checker.ts";
import { showEnding } from "./run-ending.ts";
import { type Recording, type SeedResult, SeedRunner } from "./seed-runner.ts";
import { shrinkRecording } from "./shrink-recording.ts";
import { completeConfig, type SampledViolation, type SimulateOptions } from "./simulation.ts";
import { placeAtEnd, showStuckRun } from "./stuck-run.ts";

/** The number of moves to show from a long healing phase (the fault-free part at the end of a run). */
const maxShownMoves = 60;
/** Of a longer run, only the end is kept. */
const maxMoves = 2000;

/**
 * Repeats a failing seed while recording it, then shrinks it and plays it back. Returns undefined if it is aborted
 * before it fails.
 */
export async function buildCounterexample(
  cluster: Cluster,
  options: SimulateOptions,
  runner: SeedRunner,
  failedRun: SeedResult,
  createRun?: Parameters<SeedRunner["record"]>[1],
): Promise<SampledViolation | undefined> {
  const original = await runner.record(failedRun.seed, createRun);
  if (original.result.ending === "stopped") return undefined;

  const { digest, violation, wasFoundLate } = original.result;
  const isReproduced =
    !wasFoundLate && digest === failedRun.digest && violation?.property === failedRun.violation?.property;
  if (!isReproduced) return reportNondeterminism(cluster, options, failedRun.seed);

  const isLeftWhole = options.shrinks === false || options.shrinkingEvents === 0 || violation?.lengthy;
  const shrunk = isLeftWhole
    ? original
    : await removeFaultKinds(cluster, options, await shrinkRecording(runner, original, options));
  const counterexample = await replayViolation(cluster, options, shrunk, original);
  return counterexample ?? reportNondeterminism(cluster, options, failedRun.seed);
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
    const violation = await showRecording(runOptions(cluster, options), shrunk);
    return { ...violation, seed: shrunk.result.seed, foundSteps };
  } catch {
    return undefined;
  }
}

async function showRecording(
  options: ReturnType<typeof runOptions>,
  { moves, healingStart, result }: Recording,
): Promise<Violation> {
  const failure = result.violation!;
  const allChoices = moves.map(({ choice }) => choice);
  const end = result.failedAtEnd ? healingStart + maxShownMoves : moves.length;
  if (end > maxMoves) return showEnding(options, allChoices.slice(0, end), failure);

  if (result.failedAtEnd)
    return showStuckRun(options, {
      choices: allChoices,
      calmFrom: healingStart,
      usualLength: end,
      omitsRepeats: true,
      failure,
    });

  const choices = allChoices.slice(0, end);
  const trace = await playback(options, choices);
  const violation = placeAtEnd(failure, trace);
  const { property, sentence } = violation;
  return { property, sentence, choices, steps: stepsAfterStarts(choices), trace: { ...trace, violation } };
}

/**
 * The violation for two runs of one seed that differ. It has no run to show, because the next one could differ again.
 */
export async function reportNondeterminism(
  cluster: Cluster,
  options: SimulateOptions,
  seed: number,
): Promise<SampledViolation> {
  const advice = "keep all of a node's state in its fields and its log, not in module variables";
  const failure: PropertyFailure = {
    property: "nondeterminism",
    sentence: `two runs with seed ${seed} differ, although every choice was the same; ${advice}`,
    code: "nondeterminism",
    subjects: [],
  };

  const trace = await playback(runOptions(cluster, options), [], { ...failure, step: 0 });
  return { property: failure.property, sentence: failure.sentence, choices: [], steps: 0, trace, seed, foundSteps: 0 };
}

function runOptions(cluster: Cluster, options: SimulateOptions) {
  const { crashCuts } = completeConfig(options);
  return { cluster, network: "multiset", crashCuts, executor: options.executor } as const;
}

/**
 * Checks a given run against the properties of a simulation. If its end is checked too, a healing phase follows the
 * run.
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

  // A stored token with exactly this many moves may hold only the beginning of a very long run.
  const mayBeTruncated = choices.length === maxShownMoves;
  return mayBeTruncated ? undefined : "holds";
}
