/**
 * Holds a piece of work open at each of its stages in turn, through a long history and a restart. If that fails, a
 * binary search finds the first compaction after which a restart does harm, and the run that is reported ends there.
 */
import { type SeedOptions, type SeedResult, SeedRunner } from "../seed-runner.ts";
import { OpenWorkRun } from "./open-work-run.ts";
import type { HoldPlan, OpenWork } from "./options.ts";

/** Work that keeps forcing records, as a heartbeat does, has no last stage. */
const maxStages = 12;

interface Trial {
  readonly plan: HoldPlan;
  readonly result: SeedResult;
  readonly run: OpenWorkRun;
}

/** For each seed, it makes many runs, and reports them as one. */
export class OpenWorkRunner extends SeedRunner {
  private readonly work: OpenWork;
  private events = 0;
  private executions = 0;

  constructor(cluster: SeedRunner["cluster"], options: SeedRunner["options"], work: OpenWork) {
    super(cluster, options);
    this.work = work;
  }

  override async run(seed: number, seedOptions: SeedOptions = {}): Promise<SeedResult> {
    const tryPlan = (plan: HoldPlan) => this.tryPlan(seed, seedOptions, plan);

    const trials: Trial[] = [];
    for (let stage = 1; stage <= maxStages; stage++) {
      const trial = await holdAtStage(stage, tryPlan);
      trials.push(trial);

      // After a failure, a later stage may still show it in a shorter run.
      const isConclusive = hasPassed(trial) || trial.result.violation !== undefined;
      if (!trial.run.hasOpened || !isConclusive) break;
    }

    const failures = trials.filter(({ result }) => result.violation);
    const [shortestFailure] = failures.sort((left, right) => left.result.events - right.result.events);
    const reported = shortestFailure ?? trials.find((trial) => !hasPassed(trial)) ?? trials[0]!;
    const options = { ...this.options, shrinks: false, openWork: { ...this.work, plan: reported.plan } };
    return { ...reported.result, events: this.events, executions: this.executions, options };
  }

  private async tryPlan(seed: number, seedOptions: SeedOptions, plan: HoldPlan): Promise<Trial> {
    const runs: OpenWorkRun[] = [];
    const result = await super.run(seed, seedOptions, (setup) => {
      const run = new OpenWorkRun(setup, this.work, plan);
      runs.push(run);
      return run;
    });

    this.events += result.events;
    this.executions += result.executions;
    return { plan, result, run: runs[0]! };
  }
}

type TryPlan = (plan: HoldPlan) => Promise<Trial>;

/** Returns the shortest trial that fails, or else one that doesn't. */
async function holdAtStage(stage: number, tryPlan: TryPlan): Promise<Trial> {
  const whole = await tryPlan({ stage, lastCompaction: Infinity, crashesAtEach: false });
  if (whole.result.violation) return findFirstFailure(whole, tryPlan);
  if (!hasPassed(whole)) return whole;

  // A compaction can be wrong although the next one repairs it, or only if its node has recovered from the last one.
  for (let lastCompaction = 1; lastCompaction <= Math.min(2, whole.run.compactions); lastCompaction++) {
    const trial = await tryPlan({ stage, lastCompaction, crashesAtEach: true });
    if (trial.result.violation) return findFirstFailure(trial, tryPlan);
  }
  return whole;
}

async function findFirstFailure(failed: Trial, tryPlan: TryPlan): Promise<Trial> {
  const withoutHistory = await tryPlan({ ...failed.plan, lastCompaction: 0 });
  if (withoutHistory.result.violation) return withoutHistory;

  let shortest = failed;
  let passes = 0;
  let fails = Math.min(failed.plan.lastCompaction, failed.run.compactions + 1);
  while (fails - passes > 1) {
    const lastCompaction = Math.floor((passes + fails) / 2);
    const trial = await tryPlan({ ...failed.plan, lastCompaction });
    if (trial.result.violation) {
      shortest = trial;
      fails = lastCompaction;
    } else {
      passes = lastCompaction;
    }
  }
  return shortest;
}

function hasPassed({ result: { ending, violation } }: Trial): boolean {
  return !violation && (ending === "quiet" || ending === "time");
}
