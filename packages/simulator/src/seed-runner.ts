/** Runs a single seed, or replays a script of moves for the shrinker. */
import type { Cluster, Effect, NodeId, Observed } from "@workbook/harness";
import { isAllowed, type MessageInFlight, type ModelNode } from "@workbook/harness/internal";
import { type FaultCounts, slowLinkFactor } from "./fault-injector.ts";
import { OpenWorkRun } from "./long-history/open-work-run.ts";
import { RestartingRun } from "./long-history/restarting-run.ts";
import { crashPointOf, type LatencyBounds, perform, type ScriptedMove, survivorsOf, toleranceMs } from "./move.ts";
import {
  type CheckedProperties,
  type Observer,
  PropertyChecker,
  type PropertyFailure,
  type RunEnding,
} from "./property-checker.ts";
import { spanOf } from "./random-numbers.ts";
import { RetimedRun, type RetimingPlan } from "./retimed-run.ts";
import { type RunSetup, SimulatedRun } from "./simulated-run.ts";
import { type CompleteConfig, completeConfig, type SimulateOptions } from "./simulation.ts";

export interface SeedResult {
  readonly seed: number;
  readonly ending: RunEnding;
  readonly violation: PropertyFailure | undefined;
  /** True if the violation was found by the checks at the end of the run. */
  readonly failedAtEnd: boolean;
  /**
   * True if only the final check shows the violation: the second run, made to locate the violating step, took another
   * path.
   */
  readonly wasFoundLate: boolean;
  readonly reachedGoals: ReadonlySet<string>;
  /** How often the event that the run waits for (see witness.ts) happened. */
  readonly sightings: number;
  readonly todo: string | undefined;
  readonly events: number;
  /** Its share of the budget: its events, plus a surcharge for large messages. */
  readonly cost: number;
  readonly executions: number;
  readonly virtualMs: number;
  readonly digest: string;
  /** A digest of the nodes' effects, if the run has `hashesEffects`. */
  readonly effectDigest: string;
  readonly faults: Readonly<FaultCounts>;
  /** The options of this run, if it has its own. */
  readonly options?: SimulateOptions;
}

export interface SeedOptions {
  /** Re-evaluates the modules for every incarnation. */
  readonly fresh?: boolean;
  /** Lets the executor reuse the steps of similar runs. */
  readonly reusesSteps?: boolean;
  readonly hashesEffects?: boolean;
  readonly observe?: Observer | undefined;
}

export interface Recording {
  readonly result: SeedResult;
  /** All moves, up to the failure. */
  readonly moves: readonly ScriptedMove[];
  /** The number of moves before the healing phase. */
  readonly healingStart: number;
}

/** Keeps the variations of a seed apart from its neighbors. */
const variationStride = 1_000_003;

/** Runs one cluster with one configuration. */
export class SeedRunner {
  protected readonly cluster: Cluster;
  protected readonly options: SimulateOptions;
  protected readonly config: CompleteConfig;
  private readonly nodes: readonly NodeId[];

  constructor(cluster: Cluster, options: SimulateOptions) {
    this.cluster = cluster;
    this.options = options;
    this.config = completeConfig(options);
    this.nodes = Object.keys(cluster.nodes);
  }

  run(
    seed: number,
    seedOptions: SeedOptions = {},
    createRun = (setup: RunSetup) => this.createRun(setup),
  ): Promise<SeedResult> {
    return this.runChecked(seed, seedOptions, (setup) => this.setLimits(createRun(setup)));
  }

  record(seed: number, createRun = (setup: RunSetup) => this.createRun(setup)): Promise<Recording> {
    return this.runRecorded(seed, (setup) => this.setLimits(createRun(setup)));
  }

  /** Records a run with other latencies and faults, in which the nodes get the same random numbers. */
  recordVariation(seed: number, variation: number): Promise<Recording> {
    return this.record(seed, (setup) => this.createRun({ ...setup, scheduleSeed: seed + variation * variationStride }));
  }

  /** Runs a script, and records the moves that were enabled. */
  replay(seed: number, script: readonly ScriptedMove[], heals: boolean): Promise<Recording> {
    return this.runRecorded(seed, (setup) => new ScriptedRun(setup, script, heals));
  }

  /** Runs a script that the shrinker has edited, and gives its moves new times. */
  retime(seed: number, plan: RetimingPlan): Promise<Recording> {
    return this.runRecorded(seed, (setup) => this.setLimits(new RetimedRun(setup, plan)), { reusesSteps: true });
  }

  /** A runner that repeats this run. */
  forResult({ options }: SeedResult): SeedRunner {
    return options ? new SeedRunner(this.cluster, options) : this;
  }

  private createRun(setup: RunSetup): SimulatedRun {
    const { openWork, directedRestarts } = this.options;
    if (openWork?.plan) return new OpenWorkRun(setup, openWork, openWork.plan);
    return directedRestarts ? new RestartingRun(setup, directedRestarts) : new SimulatedRun(setup);
  }

  private setLimits(run: SimulatedRun): SimulatedRun {
    run.waitsForGoals = this.options.waitsForGoals ?? false;
    run.eventBudget = this.options.eventBudget ?? Infinity;
    return run;
  }

  private async yieldControl(): Promise<boolean> {
    const { pause, signal } = this.options;
    await pause?.();
    return !signal?.aborted;
  }

  private async runRecorded(
    seed: number,
    createRun: (setup: RunSetup) => SimulatedRun,
    seedOptions: SeedOptions = {},
  ): Promise<Recording> {
    let moves: ScriptedMove[] = [];
    let healingStart: number | undefined;

    const result = await this.runChecked(seed, seedOptions, (setup) => {
      // A second attempt replaces the recording of the first.
      moves = [];
      healingStart = undefined;

      const run: SimulatedRun = createRun({
        ...setup,
        record: (choice, message, late) => {
          moves.push({ choice, envelope: message?.envelope, late, sleptMs: run.sleptMs });
        },
      });
      run.onHealing = () => {
        healingStart = moves.length;
      };
      return run;
    });

    return { result, moves, healingStart: healingStart ?? moves.length };
  }

  /**
   * A `lasting` invariant stays violated once it's violated, so this checks those only at the end of the run. If one
   * fails, repeats the run and checks them after every change, so that it ends with the violating step.
   */
  private async runChecked(
    seed: number,
    seedOptions: SeedOptions,
    createRun: (setup: RunSetup) => SimulatedRun,
  ): Promise<SeedResult> {
    const { always = [] } = this.options;
    const late = always.filter(({ lasting }) => lasting);
    const eager = always.filter(({ lasting }) => !lasting);

    const result = await this.runOnce(seed, seedOptions, createRun, { always: eager, late });
    if (!result.wasFoundLate) return result;

    const rerun = await this.runOnce(seed, { ...seedOptions, observe: undefined }, createRun, { always });
    return rerun.violation ? rerun : result;
  }

  private async runOnce(
    seed: number,
    { fresh = false, reusesSteps = false, hashesEffects, observe }: SeedOptions,
    createRun: (setup: RunSetup) => SimulatedRun,
    invariants: Pick<CheckedProperties, "always" | "late">,
  ): Promise<SeedResult> {
    const { cluster, config, options } = this;
    const live = options.executor.begin({ fresh, reusesSteps });

    try {
      const observer = observe && ((event: Observed) => observe(event, run.cluster.now, seed));
      const checker: PropertyChecker = new PropertyChecker({ ...options, ...invariants }, this.nodes, observer);
      const yieldControl = options.pause && (() => this.yieldControl());
      const run: SimulatedRun = createRun({ cluster, config, seed, live, checker, hashesEffects, yieldControl });

      const ending = await run.run();
      return summarizeRun(seed, ending, run, checker);
    } finally {
      live.close();
    }
  }
}

function summarizeRun(seed: number, ending: RunEnding, run: SimulatedRun, checker: PropertyChecker): SeedResult {
  const { events, failedAtEnd, digest, effectDigest, injector, cluster } = run;
  const lateViolation = checker.checkLate();

  return {
    seed,
    ending,
    failedAtEnd,
    wasFoundLate: lateViolation !== undefined,
    events,
    cost: events + run.surcharge,
    violation: lateViolation ?? checker.violation,
    reachedGoals: checker.reached,
    sightings: checker.sightings,
    todo: cluster.todo,
    executions: cluster.executions,
    virtualMs: cluster.now,
    digest: digest.text,
    effectDigest: effectDigest.text,
    faults: injector.counts,
  };
}

/** Follows a stored run at its recorded times, and then heals or stops. */
class ScriptedRun extends SimulatedRun {
  private readonly script: readonly ScriptedMove[];
  private readonly heals: boolean;
  private readonly latencyBounds: LatencyBounds;
  private readonly isLossy: boolean;
  private currentMove: ScriptedMove | undefined;

  /** @param heals continues after the script with the healing phase */
  constructor(setup: RunSetup, script: readonly ScriptedMove[], heals: boolean) {
    super(setup);
    this.script = script;
    this.heals = heals;

    const { fromMs, toMs } = spanOf(setup.config.latency);
    const { faults } = setup.config;
    const isUnbounded = faults.delayedDuplicate || faults.sleepMs;
    const maxMs = toMs * (isAllowed(faults.slow) ? slowLinkFactor : 1);
    this.latencyBounds = { fromMs, toMs: isUnbounded ? Infinity : maxMs };
    this.isLossy = isAllowed(faults.drop);

    this.injector.isActive = false;
    this.startupMessages = undefined;
  }

  override async run(): Promise<RunEnding> {
    for (const move of this.script) {
      if (this.stopReason) return this.stopReason;

      this.events++;
      this.currentMove = move;
      const pendingStep = perform(this.cluster, move, this.latencyBounds);
      if (pendingStep) await pendingStep;
    }
    this.currentMove = undefined;

    if (this.stopReason) return this.stopReason;
    if (!this.heals) return "quiet";
    if (!this.dropOverdue()) return "stopped";

    this.beginHealing(this.cluster.now);
    return this.runEventLoop();
  }

  /** The messages that have been in flight for longer than the maximum latency. */
  private get overdueMessages(): MessageInFlight[] {
    const { cluster } = this;
    return [...cluster.model.flight.all()].filter(
      (message) => cluster.ageOf(message) > this.latencyBounds.toMs + toleranceMs,
    );
  }

  /**
   * Drops messages whose delivery was removed from the script. Returns false if the network is reliable, since no such
   * run exists.
   */
  private dropOverdue(): boolean {
    const { overdueMessages } = this;
    if (overdueMessages.length > 0 && !this.isLossy) return false;

    for (const message of overdueMessages) this.cluster.drop(message);
    return true;
  }

  override chooseCrashPoint(_node: ModelNode, _effects: readonly Effect[]): number | undefined {
    return crashPointOf(this.currentMove?.choice);
  }

  override chooseSurvivors(unforced: number): number {
    return Math.min(unforced, survivorsOf(this.currentMove?.choice));
  }
}
