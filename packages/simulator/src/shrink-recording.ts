/**
 * Shrinks a failing run to one that keeps the simulation's timing and violates the same property.
 *
 * With correct timing, removing a timer's move achieves nothing: the timer still comes due and fires, and delta
 * debugging makes slow progress. So it first works on drafts, in which timers may be late. The shortest draft that
 * still fails with correct timing is then shrunk again, with correct timing throughout.
 */
import { shrink, sizeOf } from "./delta-debugging.ts";
import type { ScriptedMove } from "./move.ts";
import type { Pace, RetimingPlan } from "./retimed-run.ts";
import type { Recording, SeedResult, SeedRunner } from "./seed-runner.ts";
import type { SimulateOptions } from "./simulation.ts";

type Script = readonly ScriptedMove[];
type ShrinkOptions = Pick<SimulateOptions, "signal" | "shrinkingEvents">;

/** The default event budget for shrinking one failure, and the part of a budget that drafts may use. */
export const defaultShrinkingEvents = 3_000_000;
const draftShare = 0.75;
/** A long run that needs all of its moves would otherwise use the whole budget, and gain nothing. */
const maxFruitlessEvents = 200_000;
/** After the drafts, most remaining moves are forced by the timing (a timer is due), so more budget gains little. */
const maxEventsAfterDrafts = 50_000;

/**
 * A run is presumed stuck if a goal is still missing after this many events without faults, plus the length of the
 * original run's fault phase.
 */
const minHealingEvents = 200;

const exactPaces: readonly Pace[] = ["hurried", "recorded", "earliest"];

/** Returns the original if no script reproduces its failure. */
export function shrinkRecording(runner: SeedRunner, original: Recording, options: ShrinkOptions): Promise<Recording> {
  return new RecordingShrinker(runner, original, options).run();
}

class RecordingShrinker {
  private readonly runner: SeedRunner;
  private readonly original: Recording;
  private readonly options: ShrinkOptions;
  /** The shortest run so far that has correct timing. */
  private best: Recording;
  /** The plans of the runs that have been the best since the last confirmed one. */
  private unconfirmed: RetimingPlan[] = [];
  /** The best run that certainly fails. */
  private confirmed: Recording;
  /** The pace that has worked best. */
  private pace: Pace = "hurried";
  private eventsUsed = 0;

  constructor(runner: SeedRunner, original: Recording, options: ShrinkOptions) {
    this.runner = runner;
    this.original = original;
    this.options = options;
    this.best = original;
    this.confirmed = original;
  }

  async run(): Promise<Recording> {
    const { shrinkingEvents = defaultShrinkingEvents } = this.options;
    const drafts = await this.shrinkDrafts(this.startBudget(draftShare * shrinkingEvents));
    for (const draft of sampleBackwards(drafts)) {
      await this.improveWith(draft);
      if (await this.confirmBest()) break;
    }

    const shortestDraft = drafts.at(-1);
    const isAsShortAsDrafts = shortestDraft && sizeOf(scriptOf(this.best)) <= sizeOf(shortestDraft);
    if (isAsShortAsDrafts) return this.best;

    const eventsLeft = Math.max(shrinkingEvents - this.eventsUsed, (1 - draftShare) * shrinkingEvents);
    const isOverBudget = this.startBudget(Math.min(eventsLeft, maxEventsAfterDrafts));
    await shrink(scriptOf(this.best), (script) => this.improveWith(script, [this.pace]), isOverBudget);
    await shrink(scriptOf(this.best), (script) => this.improveWith(script), isOverBudget);
    await this.confirmBest();
    return this.best;
  }

  /** Returns ever shorter drafts that fail. */
  private async shrinkDrafts(isOverBudget: () => boolean): Promise<Script[]> {
    const drafts: Script[] = [];
    const originalScript = scriptOf(this.original);
    let isFruitless = this.startBudget(maxFruitlessEvents);

    const retry = async (script: Script) => {
      const rerun = await this.reproduce(this.createPlan(script, "draft", drafts.at(-1) ?? originalScript));
      if (!rerun) return undefined;

      const draft = scriptOf(rerun);
      drafts.push(draft);
      isFruitless = this.startBudget(maxFruitlessEvents);
      return draft;
    };

    await shrink(originalScript, retry, () => isOverBudget() || isFruitless());
    return drafts;
  }

  /** Tries a script with correct timing. Returns the moves of the run if it's the best so far. */
  private async improveWith(script: Script, paces = exactPaces): Promise<Script | undefined> {
    const before = this.best;
    for (const pace of paces) {
      const plan = this.createPlan(script, pace, scriptOf(this.best));
      const rerun = await this.reproduce(plan);
      if (!rerun) continue;

      this.best = rerun;
      this.pace = pace;
      this.unconfirmed.push(plan);
      if (sizeOf(scriptOf(rerun)) <= sizeOf(script)) break;
    }
    return this.best === before ? undefined : scriptOf(this.best);
  }

  /**
   * To save time, candidates get only a short healing phase, so one may look stuck when it's just slow. This reruns
   * them with the whole phase, and falls back to the best that still fails. Returns true if that beats the last
   * confirmed run.
   */
  private async confirmBest(): Promise<boolean> {
    const before = this.confirmed;
    const { failedAtEnd } = this.original.result;

    for (const plan of sampleBackwards(this.unconfirmed)) {
      const rerun = failedAtEnd ? await this.reproduce({ ...plan, presumesStuck: false }) : this.best;
      if (!rerun) continue;
      this.confirmed = rerun;
      break;
    }

    this.unconfirmed = [];
    this.best = this.confirmed;
    return this.confirmed !== before;
  }

  private createPlan(script: Script, pace: Pace, toBeat: Script): RetimingPlan {
    const { result, healingStart } = this.original;
    const healingEvents = result.failedAtEnd ? minHealingEvents + healingStart : undefined;
    return { script, pace, maxMoves: sizeOf(toBeat) - 1, healingEvents, presumesStuck: true };
  }

  /** Returns the run of a plan if it's small enough, and fails as the original does. */
  private async reproduce(plan: RetimingPlan): Promise<Recording | undefined> {
    if (this.options.signal?.aborted) return undefined;

    const rerun = await this.runner.retime(this.original.result.seed, plan);
    this.eventsUsed += rerun.result.events;

    const isSameFailure = failsAlike(rerun.result, this.original.result);
    return isSameFailure && sizeOf(scriptOf(rerun)) <= plan.maxMoves ? rerun : undefined;
  }

  /** Returns a function that tells whether this many further events have been used. */
  private startBudget(events: number): () => boolean {
    const limit = this.eventsUsed + events;
    return () => this.eventsUsed > limit || this.options.signal?.aborted === true;
  }
}

export function failsAlike(left: SeedResult, right: SeedResult): boolean {
  return left.violation?.property === right.violation?.property && left.failedAtEnd === right.failedAtEnd;
}

/** The last item, and earlier ones at doubling distances. */
function* sampleBackwards<T>(items: readonly T[]): Generator<T> {
  for (let distance = 1; distance <= items.length; distance *= 2) yield items.at(-distance)!;
}

/** The moves to shrink. For a missed goal, that excludes the healing phase, which each rerun generates anew. */
export function scriptOf({ moves, healingStart, result }: Recording): Script {
  return result.failedAtEnd ? moves.slice(0, healingStart) : moves;
}
