/**
 * The process around your `Worker`. It passes jobs to `run`, one at a time, and reports their progress to the checker.
 */
import type { Context, Message } from "@workbook/harness";
import type { Entries, Job, WorkerContext } from "./messages.ts";

/** What the runner needs from a worker. */
export interface WorkerApi {
  run(job: Job): Promise<void>;
  onTimer?(timer: string): unknown;
}

/** A runner's reports to the checker. A job is named after the entry that it adds. */
export type Report =
  | { readonly type: "work"; readonly job: string; readonly found: Entries }
  | { readonly type: "done"; readonly job: string };

/** A runner's jobs, how long each takes, and when the first one starts. */
export interface Plan {
  readonly jobs: readonly string[];
  readonly workMs: number;
  readonly startMs: number;
}

/** Runs its jobs in order. It stores nothing, so after a crash it runs all of them again. */
export class Runner {
  readonly ctx: Context;
  readonly worker: WorkerApi;
  readonly plan: Plan;

  constructor(ctx: Context, createWorker: (ctx: WorkerContext<Message>) => WorkerApi, plan: Plan) {
    const { id, call, send, setTimer, cancelTimer, sleep, now, random } = ctx;
    this.ctx = ctx;
    this.worker = createWorker({ id, call, send, setTimer, cancelTimer, sleep, now, random });
    this.plan = plan;
  }

  async onStart(): Promise<void> {
    const { jobs, startMs } = this.plan;
    if (startMs > 0) await this.ctx.sleep(startMs);

    for (let index = 0; index < jobs.length; index++) {
      const job = jobs[index]!;
      await this.worker.run((found) => this.work(job, found));
      this.report({ type: "done", job });
    }
  }

  onTimer(timer: string): unknown {
    if (!this.worker.onTimer) throw new Error(`the timer "${timer}" fired, but Worker has no onTimer method; add one`);
    return this.worker.onTimer(timer);
  }

  private async work(job: string, found: Entries): Promise<Entries> {
    if (!Array.isArray(found))
      throw new Error(`the job was called with ${JSON.stringify(found)}; pass it the entries from the storage's reply`);

    this.report({ type: "work", job, found });
    if (this.plan.workMs > 0) await this.ctx.sleep(this.plan.workMs);
    return found.includes(job) ? [...found] : [...found, job];
  }

  private report(report: Report): void {
    this.ctx.emit(report);
  }
}
