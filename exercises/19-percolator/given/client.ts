/**
 * A client: an application that runs transactions through your `Transaction` class, and reports what it sees to the
 * checker.
 */
import type { Context, Decision, Message } from "@workbook/harness";
import type { ClientContext, Value } from "./messages.ts";
import type { Plan, Step } from "./plan.ts";

const pauseMs = 100;

/** The pauses between attempts grow quickly, so that a few attempts outlast any lock timeout. */
const backoffMs = [100, 1_000, 10_000, 100_000];

/** What the application needs from a transaction. It awaits each call before it makes the next one. */
export interface TransactionApi {
  begin(): Promise<void>;
  get(key: string): Promise<Value>;
  set(key: string, value: number): void;
  commit(): Promise<Decision>;
}

/** A client's reports to the checker. `done` means that it has no more transactions to run. */
export type Report =
  | { readonly type: "begin" | Decision | "done" }
  | { readonly type: "read"; readonly key: string; readonly value: Value }
  | { readonly type: "write"; readonly key: string; readonly value: number };

/** Creates one of your transactions. */
export type OpenTransaction = (ctx: ClientContext<Message>) => TransactionApi;

/** Runs its transactions one after the other. After a crash, it knows nothing about the one that was running. */
export class Client {
  readonly ctx: Context<Message, number>;
  readonly open: OpenTransaction;
  readonly plans: readonly Plan[];

  constructor(ctx: Context<Message, number>, open: OpenTransaction, plans: readonly Plan[]) {
    this.ctx = ctx;
    this.open = open;
    this.plans = plans;
  }

  async onStart(): Promise<void> {
    for (let nth = 0; nth < this.plans.length && !this.ctx.restarted; nth++) {
      const { startsLate, steps, attempts } = this.plans[nth]!;
      if (startsLate) await this.ctx.sleep(pauseMs);

      let decision = await this.run(steps);
      for (let attempt = 1; attempt < attempts && decision === "abort"; attempt++) {
        await this.ctx.sleep(backoffMs[attempt - 1] ?? backoffMs.at(-1)!);
        decision = await this.run(steps);
      }
    }

    this.report({ type: "done" });
  }

  /** Runs one transaction. */
  protected async run(steps: readonly Step[]): Promise<Decision> {
    const transaction = this.open(restrict(this.ctx));
    this.report({ type: "begin" });
    await transaction.begin();

    for (let index = 0; index < steps.length; index++) await this.perform(transaction, steps[index]!);

    const decision = await transaction.commit();
    if (decision !== "commit" && decision !== "abort")
      throw new Error(`Transaction.commit returned ${JSON.stringify(decision)}; return "commit" or "abort"`);

    this.report({ type: decision });
    return decision;
  }

  private async perform(transaction: TransactionApi, step: Step): Promise<void> {
    if (step.kind === "pause") {
      await this.ctx.sleep(step.ms ?? pauseMs);
    } else if (step.kind === "write") {
      this.report({ type: "write", key: step.key, value: step.value });
      await transaction.set(step.key, step.value);
    } else {
      const value = await transaction.get(step.key);
      if (value !== null && typeof value !== "number")
        throw new Error(`Transaction.get returned ${JSON.stringify(value)} for ${step.key}; return a number or null`);
      this.report({ type: "read", key: step.key, value });
    }
  }

  protected report(report: Report): void {
    this.ctx.emit(report);
  }
}

/** A client that only fills a shard's log, and reports nothing but its end. */
export class LogFiller extends Client {
  protected override report(report: Report): void {
    if (report.type === "done") super.report(report);
  }
}

/** The part of the context that a transaction may use. */
function restrict({ id, call, send, sleep, now, random }: Context<Message, number>): ClientContext<Message> {
  return { id, call, send, sleep, now, random };
}
