/**
 * A store client that gets its transactions one at a time, and appends to lists. Otherwise, it's the same client that
 * the model checker runs.
 */
import { Client, type ClientSettings, type Shown } from "@workbook/05-transactional-kv/given/client.ts";
import type { Done } from "@workbook/05-transactional-kv/given/messages.ts";
import type { Plan, Step } from "@workbook/05-transactional-kv/given/plan.ts";
import type { Decision, Message, NodeId, Plain } from "@workbook/harness";
import { Host, type HostOptions } from "../host.ts";
import { appendToList } from "./list-append.ts";

/** A transaction that the client has to run. */
interface Transaction {
  readonly type: "transaction";
  readonly steps: readonly Step[];
}

/** A client that emits the outcome of each attempt, and `over` after the last one. */
export class ListClient extends Client {
  readonly shardNames: readonly NodeId[];
  private currentRequest: { readonly nth: number; readonly plan: Plan } | undefined;

  constructor(ctx: Client["ctx"], settings: Omit<ClientSettings, "plans">) {
    super(ctx, { ...settings, plans: [] });
    this.shardNames = Object.keys(settings.shards);
  }

  override get plan(): Plan | undefined {
    return this.currentRequest?.nth === this.nth ? this.currentRequest.plan : undefined;
  }

  onTransaction(_from: NodeId, { steps }: Transaction): void {
    this.currentRequest = { nth: this.nth, plan: { steps, end: "commit" } };
    this.begin();
  }

  /** Computes the list for the next write, which depends on the value that was just read. */
  override onDone(from: NodeId, done: Done): void {
    const next = this.steps[done.op + 1];
    if (done.tx === this.tx && done.op === this.op && next?.kind === "write")
      this.steps = this.steps.with(done.op + 1, { ...next, value: appendToList(done.value ?? null, next.value) });
    super.onDone(from, done);
  }

  /**
   * A time later than the last attempt's: no two attempts may begin at the same time, and clocks count in milliseconds.
   */
  protected override now(): number {
    return Math.max(this.ctx.now(), Math.floor(this.began) + 1);
  }

  protected override pauseMs(): number {
    return 20 * (1 + this.ctx.random()) * (1 + Math.min(this.attempt, 5));
  }

  /** Hash-partitions the keys over the shards. */
  protected override shardOf(key: string): NodeId {
    const hash = [...key].reduce((sum, letter) => (sum * 31 + letter.codePointAt(0)!) >>> 0, 7);
    return this.shardNames[hash % this.shardNames.length]!;
  }
}

/** The result of a transaction, after all retries. */
export interface TransactionResult {
  readonly decision: Decision;
  /** The values that its reads found. */
  readonly readValues: readonly (string | null)[];
  /** True if a shard rejected one of the attempts. */
  readonly wasRejected: boolean;
}

/** A client that runs one transaction at a time. */
export class PooledClient {
  readonly host: Host;
  private result: TransactionResult = { decision: "abort", readValues: [], wasRejected: false };
  private onFinished: () => void = () => {};

  constructor(options: Omit<HostOptions, "show">) {
    this.host = new Host({ ...options, show: (observation) => this.observe(observation) });
  }

  /** Starts the client, and waits until the transaction that it had begun before its restart has ended. */
  async start(): Promise<void> {
    await this.runUntilFinished(() => this.host.start());
  }

  async run(steps: readonly Step[]): Promise<TransactionResult> {
    this.result = { decision: "abort", readValues: [], wasRejected: false };
    const transaction: Transaction = { type: "transaction", steps };
    await this.runUntilFinished(() => this.host.deliver("maelstrom", transaction));
    return this.result;
  }

  /** Delivers a message from another node of the store. */
  deliver(from: NodeId, message: Message): void {
    if (message.type === "refused") this.result = { ...this.result, wasRejected: true };
    this.host.deliver(from, message);
  }

  private observe(observation: Plain): void {
    const event = observation as unknown as Shown;
    if (event.type === "ended")
      this.result = { ...this.result, decision: event.decision, readValues: event.found ?? [] };
    if (event.type === "over") this.onFinished();
  }

  private async runUntilFinished(action: () => void): Promise<void> {
    await new Promise<void>((resolve) => {
      this.onFinished = resolve;
      action();
    });
  }
}
