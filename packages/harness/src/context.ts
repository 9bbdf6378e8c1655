/**
 * The context: everything that a node may do. Nothing else reaches the world outside the node.
 *
 * @packageDocumentation
 */
import type { Message, ReplyTo } from "./message.ts";
import type { NodeId, Plain } from "./plain.ts";

/** The irrevocable outcome of a transaction. */
export type Decision = "commit" | "abort";

/**
 * The result of a call. A timeout never means "it did not happen": the outcome is indefinite, and the type makes the caller handle that
 * case.
 */
export type CallResult<Reply = unknown> =
  | { readonly ok: true; readonly reply: Reply }
  | { readonly ok: false; readonly outcome: "indefinite" };

/** Options of a call: its timeout, and retransmission by the harness. */
export interface CallOptions {
  /** Timeout in milliseconds of virtual time, after which the outcome is indefinite. Without one, the call waits for ever. */
  readonly timeoutMs?: number;
  /** The harness sends the request again, at the harness's own pace, until a reply arrives or the call ends. */
  readonly retry?: "until-reply";
}

/**
 * Stable storage: a forced record survives every crash, a record that was only written may not. [Lampson-Sturgis]
 *
 * @example A participant forces its promise before its vote leaves. After a crash, it reads the promise back.
 * ```ts
 * onStart(): void {
 *   this.prepared = this.ctx.log.records.some(({ type }) => type === "prepared");
 * }
 *
 * onPrepare(from: NodeId): void {
 *   if (!this.prepared) this.ctx.log.force({ type: "prepared" });
 *   this.prepared = true;
 *   this.ctx.send(from, { type: "vote", vote: "yes" });
 * }
 * ```
 */
export interface Log<R = Plain> {
  /** All records that this node reads back, its own unforced writes included. */
  readonly records: readonly R[];
  /** Appends a record to the buffer. A crash may lose this record and all records after it. */
  write(record: R): void;
  /**
   * Forces the record and all records before it to stable storage, where they survive every crash. Without a record, forces the buffer.
   */
  force(record?: R): void;
  /** Replaces the whole log by these records, atomically and forced. */
  compact(records: readonly R[]): void;
}

/**
 * The means by which a node acts. Each of `send`, `call`, `log.write`, `log.force`, `log.compact`, `decide` and
 * `emit` is one effect, and a crash can fall between any two of them.
 *
 * @example A node keeps the context that its constructor gets, and acts through it in its handlers. This reader asks a thermometer
 * again until an answer comes, because the network can lose the question or the answer.
 * ```ts
 * import type { Context, Message, Node, NodeId, Plain } from "@workbook/harness";
 *
 * interface Question extends Message {
 *   readonly type: "question";
 * }
 *
 * interface Answer extends Message {
 *   readonly type: "answer";
 *   readonly celsius: number;
 * }
 *
 * export class Reader implements Node<Answer> {
 *   // The messages that the node sends, the records of its log, and the names of its timers.
 *   readonly ctx: Context<Question, Plain, "patience">;
 *
 *   constructor(ctx: Context<Question, Plain, "patience">) {
 *     this.ctx = ctx;
 *   }
 *
 *   onStart(): void {
 *     this.ctx.send("thermometer", { type: "question" });
 *     this.ctx.setTimer("patience", 100);
 *   }
 *
 *   onTimer(): void {
 *     this.onStart();
 *   }
 *
 *   onAnswer(_from: NodeId, { celsius }: Answer): void {
 *     this.ctx.cancelTimer("patience");
 *     this.ctx.emit(celsius);
 *   }
 * }
 *
 * export class Thermometer implements Node<Question> {
 *   readonly ctx: Context<Answer>;
 *
 *   constructor(ctx: Context<Answer>) {
 *     this.ctx = ctx;
 *   }
 *
 *   onQuestion(from: NodeId): void {
 *     this.ctx.send(from, { type: "answer", celsius: 21 });
 *   }
 * }
 * ```
 *
 * @typeParam M the messages that this node sends
 * @typeParam R the records of its log
 * @typeParam T the names of its timers. If you list them, a misspelt name is a type error.
 */
export interface Context<M extends Message = Message, R = Plain, T extends string = string> {
  /** The name of this node, by which others send messages to it. */
  readonly id: NodeId;
  /** True if this incarnation follows a crash. */
  readonly restarted: boolean;
  /** Stable storage. */
  readonly log: Log<R>;
  /** Sends a copy of the message. The network may delay, lose or repeat it. */
  send(to: NodeId, message: M): void;
  /**
   * Sends a request and waits for the reply, which is the return value of the other node's handler. The reply has the type that the
   * request declares, if it is a {@link harness/message!RequestFor | RequestFor} it; or name the type: `ctx.call<Receipt>(…)`.
   *
   * @example After a timeout, the step may have happened or not.
   * ```ts
   * const result = await this.ctx.call("payment", { type: "charge", key: "order-1" }, { timeoutMs: 100 });
   * if (result.ok) this.paid = true;
   * else await this.refund("order-1"); // The refund is right in either case.
   * ```
   */
  call<Reply = unknown, Request extends M = M>(
    to: NodeId,
    request: Request,
    options?: CallOptions,
  ): Promise<CallResult<Reply & ReplyTo<Extract<M, { readonly type: Request["type"] }>>>>;
  /**
   * Starts a named timer, in milliseconds of virtual time. If a timer of this name is running, it starts anew. When the
   * timer expires, the harness calls the node's `onTimer` with this name.
   *
   * @example A message can be lost, so the node repeats it until an answer comes.
   * ```ts
   * ask(): void {
   *   this.ctx.send("coordinator", { type: "inquiry" });
   *   this.ctx.setTimer("inquiry", 100);
   * }
   *
   * onTimer(timer: string): void {
   *   if (timer === "inquiry") this.ask();
   * }
   *
   * onDecision(): void {
   *   this.ctx.cancelTimer("inquiry");
   * }
   * ```
   */
  setTimer(name: T, ms: number): void;
  /** Stops a named timer. Stopping one that is not running does nothing. */
  cancelTimer(name: T): void;
  /** Waits, in milliseconds of virtual time. */
  sleep(ms: number): Promise<void>;
  /**
   * Makes the irrevocable outcome known to the environment.
   * @throws Refusal when this incarnation has decided otherwise before
   */
  decide(decision: Decision): void;
  /** Shows the outside world anything else: goods that are shipped, an answer to a user. */
  emit(observation: Plain): void;
  /** The virtual time, in milliseconds. In a search, a time that only sets the length of a pause can be 0. */
  now(): number;
  /** A number from 0 up to, not including, 1; the same in every replay. */
  random(): number;
}
