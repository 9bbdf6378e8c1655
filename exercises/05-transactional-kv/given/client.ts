/**
 * A client runs its transactions one at a time, and sends each operation once the previous one has a reply. It
 * retransmits unanswered requests, and retries an aborted transaction with a new name and the same age. The client is
 * provided, and you can assume that it's correct.
 */
import type { Context, Decision, Node, NodeId, Plain } from "@workbook/harness";
import type { Abort, Commit, Done, Outcome, Read, Refused, ToClient, TxId, Value, Write } from "./messages.ts";
import type { Plan, Step } from "./plan.ts";
import { type ShardMap, shardOf } from "./shard-map.ts";

const retransmissionMs = 500;

/**
 * A record is forced before the client acts on it, so that after a crash the client can end the transaction it had
 * started.
 */
type LogRecord =
  /** An attempt begins. `nth` is the transaction's index, from 0. */
  | { readonly type: "began"; readonly tx: TxId; readonly nth: number }
  /** All operations are done, and the client is about to ask to commit. */
  | { readonly type: "asked"; readonly tx: TxId; readonly tickets: Readonly<Record<NodeId, number>> };

type Sent = Read | Write | Commit | Abort | { readonly type: "over" };

/** A client's reports to the checker: each attempt that begins or ends. */
export type Shown =
  | { readonly type: "began"; readonly tx: TxId; readonly steps: readonly Step[]; readonly at: number }
  | {
      readonly type: "ended";
      readonly tx: TxId;
      readonly decision: Decision;
      /** The value that each read found, in the order of the steps. Missing if the client lost it in a crash. */
      readonly found?: readonly Value[];
      readonly at: number;
    }
  /** The client has run its transactions, and is waiting for the crashes to stop. */
  | { readonly type: "rests" }
  /** The client has nothing more to do. */
  | { readonly type: "over" };

/** The settings of a client. */
export interface ClientSettings {
  readonly shards: ShardMap;
  readonly manager: NodeId;
  /** The client's transactions, in order. */
  readonly plans: readonly Plan[];
  /** The number of attempts at each transaction. */
  readonly attempts: number;
  /** The node that the client notifies when it has finished. */
  readonly tells?: NodeId;
  /** The number of the client. Defaults to the number in the client's name. */
  readonly number?: number;
}

/** One client. */
export class Client implements Node<ToClient> {
  readonly ctx: Context<Sent, LogRecord>;
  readonly settings: ClientSettings;
  /** The number of the current transaction, and the number of the current attempt at it. Both count from 0. */
  nth = 0;
  attempt = 0;
  tx: TxId = "";
  /** The time at which the first attempt began, and the time at which this attempt began. */
  age = 0;
  began = 0;
  /** The operations of the transaction, and the number of the current one. */
  steps: readonly Step[] = [];
  op = 0;
  /** The values that this attempt has read so far. */
  found: readonly Value[] = [];
  /** The ticket of each shard that has replied to this attempt. */
  tickets: Readonly<Record<NodeId, number>> = {};
  /** What the client is waiting for: a shard's `answer`, or the outcome of its request to `commit` or `abort`. */
  waitsFor: "answer" | "commit" | "abort" | "nothing" = "nothing";
  /** True after a crash, which erases the values that were read. */
  forgot = false;

  constructor(ctx: Context<Sent, LogRecord>, settings: ClientSettings) {
    this.ctx = ctx;
    this.settings = settings;
  }

  onStart(): void {
    const last = this.ctx.log.records.at(-1);
    if (last) this.recover(last);
    else this.begin();
  }

  /** Begins an attempt, unless no transaction is left. */
  begin(): void {
    if (this.plan === undefined) return this.finish();

    this.tx = this.createTxId();
    this.began = this.now() + this.tieBreakerMs;
    if (this.attempt === 0) this.age = this.ageAtBirth();

    this.steps = this.plan.steps.map((step, op) => {
      const needsValue = step.kind === "write" && step.value === "";
      return needsValue ? { ...step, value: this.valueAt(op) } : step;
    });
    this.op = 0;
    this.found = [];
    this.tickets = {};
    this.forgot = false;

    this.ctx.log.force({ type: "began", tx: this.tx, nth: this.nth });
    this.show({ type: "began", tx: this.tx, steps: this.steps, at: this.now() });
    this.proceed();
  }

  /** The current transaction, or `undefined` if none is left. */
  get plan(): Plan | undefined {
    return this.settings.plans[this.nth];
  }

  /** If a client has one transaction and one attempt, the transaction has the name of the client. */
  private createTxId(): TxId {
    const { plans, attempts } = this.settings;
    if (plans.length === 1 && attempts === 1) return this.ctx.id;
    return `${this.ctx.id}.${this.nth + 1}.${this.attempt + 1}`;
  }

  /** A value that no other write has. */
  protected valueAt(op: number): string {
    return `${this.tx}/${op}`;
  }

  /**
   * The time in milliseconds. It's frozen in an exhaustive search, where a running clock would create endless new
   * states.
   */
  protected now(): number {
    return 0;
  }

  /** A fraction of a millisecond that differs between clients, so that no two transactions begin at the same time. */
  private get tieBreakerMs(): number {
    return (this.settings.number ?? Number(this.ctx.id.replace(/\D/g, ""))) / 1000;
  }

  /** The age of a transaction whose first attempt begins. */
  protected ageAtBirth(): number {
    return this.began;
  }

  /** Ends the interrupted attempt: asks to commit if the log says that it was about to, and to abort otherwise. */
  private recover(last: LogRecord): void {
    this.tx = last.tx;
    this.forgot = true;

    const began = this.ctx.log.records.findLast((record) => record.type === "began");
    if (began?.type === "began") this.nth = began.nth;
    this.attempt = this.settings.attempts; // The crash erased the steps, so the client can't retry.

    if (last.type === "asked") this.tickets = last.tickets;
    this.requestEnd(last.type === "asked" ? "commit" : "abort");
  }

  /** Sends the next operation, or asks to commit or abort. */
  private proceed(): void {
    if (this.op < this.steps.length) return this.sendOperation();

    const { end } = this.plan!;
    if (end === "commit") this.ctx.log.force({ type: "asked", tx: this.tx, tickets: this.tickets });
    this.requestEnd(end);
  }

  /** Sends an operation, and sets a timer to retransmit it. */
  private sendOperation(): void {
    this.waitsFor = "answer";

    const { tx, op, age, began } = this;
    const step = this.steps[op]!;
    const fields = { tx, op, age, began, key: step.key };
    const message =
      step.kind === "read" ? { type: step.kind, ...fields } : { type: step.kind, ...fields, value: step.value };

    this.ctx.send(this.shardOf(step.key), message);
    this.ctx.setTimer("ask", retransmissionMs);
  }

  /** Asks to commit or abort, and sets a timer to retransmit the request. */
  private requestEnd(end: "commit" | "abort"): void {
    this.waitsFor = end;
    const { tx, tickets, shards } = this;
    this.ctx.send(this.settings.manager, end === "commit" ? { type: end, tx, tickets } : { type: end, tx, shards });
    this.ctx.setTimer("ask", retransmissionMs);
  }

  /** The shards that may know about this transaction. After a crash, this can be every shard. */
  private get shards(): NodeId[] {
    if (this.forgot) return Object.keys(this.settings.shards);
    const sentSteps = this.steps.slice(0, this.op + 1);
    return [...new Set(sentSteps.map(({ key }) => this.shardOf(key)))];
  }

  /** The shard that holds a key. */
  protected shardOf(key: string): NodeId {
    return shardOf(this.settings.shards, key);
  }

  /** `again` starts the next attempt, `tell` reports that the client has finished, and `ask` retransmits a request. */
  onTimer(name: string): void {
    if (name === "again") this.begin();
    else if (name === "tell") this.ctx.send(this.settings.tells!, { type: "over" });
    else if (this.waitsFor === "answer") this.sendOperation();
    else if (this.waitsFor !== "nothing") this.requestEnd(this.waitsFor);
  }

  onDone(from: NodeId, { tx, op, value, ticket }: Done): void {
    if (!this.isAwaited(tx, op)) return;

    const hasTicketChanged = (this.tickets[from] ?? ticket) !== ticket;
    if (hasTicketChanged) return this.requestEnd("abort");

    this.tickets = { ...this.tickets, [from]: ticket };
    if (this.steps[op]!.kind === "read") this.found = [...this.found, value ?? null];

    this.op += 1;
    this.proceed();
  }

  onRefused(_from: NodeId, { tx, op }: Refused): void {
    if (this.isAwaited(tx, op)) this.requestEnd("abort");
  }

  private isAwaited(tx: TxId, op: number): boolean {
    return this.waitsFor === "answer" && tx === this.tx && op === this.op;
  }

  onOutcome(_from: NodeId, { tx, decision }: Outcome): void {
    const awaitsOutcome = this.waitsFor === "commit" || this.waitsFor === "abort";
    if (tx !== this.tx || !awaitsOutcome) return;

    this.waitsFor = "nothing";
    this.ctx.cancelTimer("ask");

    const found = this.forgot ? {} : { found: this.found };
    this.show({ type: "ended", tx, decision, ...found, at: this.now() });
    const isOnlyAttempt = this.settings.plans.length === 1 && this.settings.attempts === 1;
    if (isOnlyAttempt) this.ctx.decide(decision);

    this.retryOrAdvance(decision);
  }

  /** Retries the transaction, or moves on to the next one. */
  private retryOrAdvance(decision: Decision): void {
    this.attempt += 1;
    const failedToCommit = decision === "abort" && this.plan?.end === "commit";
    const shouldRetry = failedToCommit && this.attempt < this.settings.attempts;
    if (!shouldRetry) {
      this.nth += 1;
      this.attempt = 0;
    }

    if (this.plan === undefined) this.finish();
    else this.ctx.setTimer("again", this.pauseMs());
  }

  /** The pause between two attempts or transactions. */
  protected pauseMs(): number {
    return 100;
  }

  /**
   * Reports that the client has finished. The message to `tells` waits for a timer, so the checker needn't interleave
   * it with all the others.
   */
  private finish(): void {
    this.show({ type: "over" });
    if (this.settings.tells !== undefined) this.ctx.setTimer("tell", retransmissionMs);
  }

  /** Reports to the checker. */
  protected show(shown: Shown): void {
    this.ctx.emit(shown as unknown as Plain);
  }
}
