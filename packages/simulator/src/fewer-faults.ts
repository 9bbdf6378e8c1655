/**
 * Looks for the same failure with fewer kinds of fault. Delta debugging often can't remove a crash or a loss that the bug
 * doesn't need, because the rest of the run depends on the delay that it causes. So this switches that kind of fault
 * off, and tries the shrunk script again, and then new random runs.
 */
import type { Choice, Cluster } from "@workbook/harness";
import { budgetsOf } from "@workbook/harness/internal";
import type { FaultKind, Swarm } from "./fault-injector.ts";
import { crashPointOf, type ScriptedMove } from "./move.ts";
import { spanOf } from "./random-numbers.ts";
import { type Recording, SeedRunner } from "./seed-runner.ts";
import { defaultShrinkingEvents, failsAlike, scriptOf, shrinkRecording } from "./shrink-recording.ts";
import { completeConfig, type SimulateOptions } from "./simulation.ts";

/** A jump of the whole cluster's clock counts too. */
type Kind = FaultKind | "jumps";

const switchedOff: Record<Kind, Partial<Swarm>> = {
  partitions: { partition: 0 },
  crashes: { crash: 0, crashLoop: 0 },
  pauses: { pause: 0 },
  duplicates: { duplicate: 0 },
  drops: { drop: 0 },
  jumps: { sleepMs: 0 },
};
const allKinds = Object.keys(switchedOff) as Kind[];

/** The new runs for one set of kinds. They get a share of the events for shrinking, up to a maximum. */
const newRuns = { count: 20, share: 0.2, maxEvents: 40_000 };

/** The kinds of fault among these choices. An early timeout is only a matter of timing. */
export function listFaultKinds(choices: readonly Choice[]): FaultKind[] {
  const budgets = new Set<string>(choices.flatMap(budgetsOf));
  return allKinds.filter((kind): kind is FaultKind => budgets.has(kind));
}

function listKinds({ moves }: Recording): Kind[] {
  const kinds: Kind[] = listFaultKinds(moves.map(({ choice }) => choice));
  return moves.some(({ sleptMs }) => sleptMs) ? [...kinds, "jumps"] : kinds;
}

/** Returns a shrunk run from which no further kind of fault could be removed. */
export async function removeFaultKinds(
  cluster: Cluster,
  options: SimulateOptions,
  shrunk: Recording,
): Promise<Recording> {
  const kinds = listKinds(shrunk);
  for (const subset of listSmallerSets(kinds)) {
    const reduced = allowOnly(subset, options);
    const runner = new SeedRunner(cluster, reduced);
    const failed = (await retimeWith(subset, runner, shrunk)) ?? (await sample(cluster, reduced, shrunk));
    if (!failed) continue;

    const simpler = await shrinkRecording(runner, failed, options);
    if (listKinds(simpler).length < kinds.length) return removeFaultKinds(cluster, options, simpler);
  }
  return shrunk;
}

/** No kind at all, and then all but one. */
export function listSmallerSets<K extends Kind>(kinds: readonly K[]): K[][] {
  const withoutOne = kinds.map((kind) => kinds.filter((other) => other !== kind));
  return kinds.length > 1 ? [[], ...withoutOne] : withoutOne;
}

type FaultOptions = Pick<SimulateOptions, "latency" | "faults" | "faultsMs" | "directedRestarts">;

/** A slowed message takes this share of the fault phase. A request, its reply and what follows are then all slowed. */
const steadyShare = 0.4;

/** A network that is steadily slow builds up a backlog, and delivers it all at once, as the end of an outage does. */
export function slowDown<O extends FaultOptions>(options: O): O {
  const { fromMs, toMs } = spanOf(options.latency);
  const steadyMs = Math.max(fromMs, Math.min(toMs, steadyShare * completeConfig(options).faultsMs));
  return { ...options, faults: { ...options.faults, steadyMs } };
}

export function allowOnly<O extends FaultOptions>(kinds: readonly Kind[], options: O): O {
  const others = allKinds.filter((kind) => !kinds.includes(kind));
  const faults: Swarm = Object.assign({ ...options.faults }, ...others.map((kind) => switchedOff[kind]));
  return { ...options, faults, ...(!kinds.includes("crashes") && { directedRestarts: undefined }) };
}

/** Runs the script without the other kinds. It may get longer, since each message that was lost now has to arrive. */
async function retimeWith(kinds: readonly Kind[], runner: SeedRunner, shrunk: Recording) {
  const { seed, failedAtEnd } = shrunk.result;
  const script = scriptOf(shrunk).flatMap((move) => keepOnly(kinds, move) ?? []);
  const healingEvents = failedAtEnd ? shrunk.moves.length : undefined;
  const maxMoves = 4 * shrunk.moves.length;

  const rerun = await runner.retime(seed, { script, pace: "hurried", maxMoves, healingEvents, presumesStuck: false });
  return failsAlike(rerun.result, shrunk.result) ? rerun : undefined;
}

function keepOnly(kinds: readonly Kind[], move: ScriptedMove): ScriptedMove | undefined {
  const jumpedMs = kinds.includes("jumps") ? 0 : (move.sleptMs ?? 0);
  const choice = { ...move.choice, at: (move.choice.at ?? 0) - jumpedMs };

  const isCutShort = crashPointOf(choice) !== undefined && "crash" in choice;
  if (isCutShort && !kinds.includes("crashes")) delete choice.crash;

  const isAllowed = listFaultKinds([choice]).every((kind) => kinds.includes(kind));
  return isAllowed ? { ...move, choice, sleptMs: (move.sleptMs ?? 0) - jumpedMs } : undefined;
}

/** The runs keep the seed, which identifies the workload and the nodes' random numbers, and vary only the schedule. */
async function sample(cluster: Cluster, options: SimulateOptions, { result }: Recording) {
  const { shrinkingEvents = defaultShrinkingEvents, signal } = options;
  let eventsLeft = Math.min(newRuns.share * shrinkingEvents, newRuns.maxEvents);

  for (let variation = 0; variation < newRuns.count && eventsLeft > 0 && !signal?.aborted; variation++) {
    const runner = new SeedRunner(cluster, variation === 1 ? slowDown(options) : options);
    const rerun = await runner.recordVariation(result.seed, variation);
    if (failsAlike(rerun.result, result)) return rerun;
    eventsLeft -= rerun.result.cost;
  }
  return undefined;
}
