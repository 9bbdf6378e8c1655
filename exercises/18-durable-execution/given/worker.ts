/**
 * The worker. On every start it deploys the next release and runs it in a new instance of your `Execution`. It reports
 * all of the workflow's requests and responses to the checker. Simplified: each worker handles one order.
 */
import type { Context, Log } from "@workbook/harness";
import { Execution } from "#submission/execution.ts";
import type { Answer, Flow, Host, Input, Outcome, StepName } from "./contract.ts";
import { codeOf, type ReleaseName, type Written } from "./releases.ts";
import { type Request, steps } from "./service.ts";

/** An event that a worker reports. A step is written as `charge(42)`, and `nth` numbers a run's steps from 1. */
export type Shown =
  | { readonly type: "runs"; readonly release: string }
  | { readonly type: "asks"; readonly step: string }
  | { readonly type: "gets"; readonly nth: number; readonly step: string; readonly answer: Answer }
  | { readonly type: "catches" }
  | { readonly type: "asks-patched"; readonly change: string }
  | { readonly type: "gets-patched"; readonly change: string; readonly path: "new" | "old" }
  | { readonly type: "returns"; readonly result: Answer }
  | Outcome;

/** The order that a worker handles. */
export interface Job {
  readonly order: string;
  readonly items: readonly string[];
  /** The release for the first start, the second start, and so on. The last one stays deployed. */
  readonly releases: readonly (ReleaseName | Written)[];
}

/** Runs one order until it finishes or gets stuck. */
export class Worker {
  readonly ctx: Context<Request>;
  readonly job: Job;

  constructor(ctx: Context<Request>, job: Job) {
    this.ctx = ctx;
    this.job = job;
  }

  async onStart(): Promise<void> {
    const { ctx, job } = this;
    // Each start logs a deployment, so that the next start runs the next release, until the last one is reached.
    const deployed = ctx.log.records.filter(isDeployment).length;
    const release = job.releases[deployed]!;
    if (deployed < job.releases.length - 1) ctx.log.force({ type: "deployed", release });

    const outcome: Outcome = await new Execution(new OrderHost(ctx, job.order)).run(async (flow) => {
      ctx.emit({ type: "runs", release });
      const result = await codeOf(release)(new ShownFlow(ctx, flow), job.items);
      ctx.emit({ type: "returns", result });
      return result;
    });
    ctx.emit(outcome ?? null);
  }
}

function isDeployment(record: unknown): boolean {
  return Object(record).type === "deployed";
}

/** Forwards each of the workflow's calls to your execution, and reports it. */
class ShownFlow implements Flow {
  readonly ctx: Context<Request>;
  readonly flow: Flow;
  /** The number of steps that the workflow has requested in this run. */
  asked = 0;

  constructor(ctx: Context<Request>, flow: Flow) {
    this.ctx = ctx;
    this.flow = flow;
  }

  async step(name: StepName, input: Input): Promise<Answer> {
    const nth = ++this.asked;
    const step = `${name}(${input})`;
    this.ctx.emit({ type: "asks", step });

    try {
      const answer = await this.flow.step(name, input);
      this.ctx.emit({ type: "gets", nth, step, answer });
      return answer;
    } catch (error) {
      this.ctx.emit({ type: "catches" });
      throw error;
    }
  }

  patched(change: string): boolean {
    this.ctx.emit({ type: "asks-patched", change });
    const answer = Boolean(this.flow.patched(change));
    this.ctx.emit({ type: "gets-patched", change, path: answer ? "new" : "old" });
    return answer;
  }
}

/** The `Host` that your execution gets: the order's history, and calls to the services. */
class OrderHost<R> implements Host<R> {
  readonly #ctx: Context<Request>;
  readonly order: string;
  readonly history: Log<R>;

  constructor(ctx: Context<Request>, order: string) {
    this.#ctx = ctx;
    this.order = order;
    this.history = new History(ctx.log as Log<R>);
  }

  async perform(name: StepName, input: Input, key: string): Promise<Answer> {
    const result = await this.#ctx.call(steps[name].service, { type: name, input, key }, { retry: "until-reply" });
    if (!result.ok) throw new Error("a call without a timeout has ended without an answer");
    return result.reply.answer;
  }
}

/** The worker's log, minus its deployment records. */
class History<R> implements Log<R> {
  readonly #log: Log<R>;

  constructor(log: Log<R>) {
    this.#log = log;
  }

  get records(): readonly R[] {
    return this.#log.records.filter((record) => !isDeployment(record));
  }

  write(record: R): void {
    this.#log.write(record);
  }

  force(record?: R): void {
    this.#log.force(record);
  }

  compact(records: readonly R[]): void {
    this.#log.compact([...this.#log.records.filter(isDeployment), ...records]);
  }
}
