/**
 * The context is a node's only interface to the outside world: the network, stable storage, timers and randomness.
 *
 * @packageDocumentation
 */
import type { Message, ReplyTo } from "./message.ts";
import type { NodeId, Plain } from "./plain.ts";

/** The irrevocable outcome of a transaction. */
export type Decision = "commit" | "abort";

/**
 * The result of a call. A timeout doesn't mean that the request wasn't processed: the outcome is indefinite, and this
 * type makes you handle that case.
 */
export type CallResult<Reply = unknown> =
  /** The reply arrived. */
  | {
      readonly ok: true;
      /** What the receiver's handler returned. */
      readonly reply: Reply;
    }
  /** The call timed out. */
  | {
      readonly ok: false;
      /** The receiver may have processed the request, may still do so, or may never get it. */
      readonly outcome: "indefinite";
    };

/** The timeout and retry policy of a call. */
export interface CallOptions {
  /**
   * The timeout in milliseconds of virtual time, after which the outcome is indefinite. Without one, the call waits
   * forever.
   */
  readonly timeoutMs?: number;
  /** Makes the harness retransmit the request, at its own pace, until a reply arrives or the call ends. */
  readonly retry?: "until-reply";
}

/**
 * Stable storage. A forced record survives every crash; a record that was written but not forced may be lost.
 * [Lampson-Sturgis]
 *
 * @typeParam R the type of its records
 */
export interface Log<R = Plain> {
  /**
   * All records in the log, including those that this node has written but not yet forced. Changing one never changes
   * the log: they're frozen in the course, and copies in `@workbook/checker`.
   *
   * @example Recover a field after a crash
   * ```ts
   * prepared = false;
   *
   * onStart(): void {
   *   this.prepared = this.ctx.log.records.some(({ type }) => type === "prepared");
   * }
   * ```
   */
  readonly records: readonly R[];
  /**
   * Appends a record to the buffer. A crash may lose this record and all records after it.
   *
   * @param record plain data, which is copied
   * @example Don't wait for the disk if losing the record is harmless
   * ```ts
   * onAck(): void {
   *   this.ctx.log.write({ type: "end" });
   * }
   * ```
   */
  write(record: R): void;
  /**
   * Appends the record, and forces it and all earlier records to stable storage. Without an argument, forces the
   * records that are already buffered.
   *
   * @param record plain data, which is copied
   * @example Make a promise durable before you send it
   * ```ts
   * onPrepare(from: NodeId): void {
   *   this.ctx.log.force({ type: "prepared" });
   *   this.ctx.send(from, { type: "vote", vote: "yes" });
   * }
   * ```
   */
  force(record?: R): void;
  /**
   * Atomically replaces the whole log with these records, and forces them.
   *
   * @param records everything that the node still needs after a crash
   * @example Keep only the latest record
   * ```ts
   * onCheckpoint(): void {
   *   this.ctx.log.compact(this.ctx.log.records.slice(-1));
   * }
   * ```
   */
  compact(records: readonly R[]): void;
}

/**
 * A node's interface to the outside world. Each call of `send`, `call`, `log.write`, `log.force`, `log.compact`,
 * `decide` or `emit` is one effect, and the node can crash between any two effects.
 *
 * @typeParam M the messages that this node sends
 * @typeParam R the records of its log
 * @typeParam T the names of its timers. If you list them, a misspelled name is a type error.
 * @example A node keeps the context that its constructor receives
 * ```ts
 * import type { Context, NodeId } from "@workbook/harness";
 *
 * export class Server {
 *   readonly ctx: Context<{ type: "pong" }>;
 *
 *   constructor(ctx: Context<{ type: "pong" }>) {
 *     this.ctx = ctx;
 *   }
 *
 *   onPing(from: NodeId): void {
 *     this.ctx.send(from, { type: "pong" });
 *   }
 * }
 * ```
 */
export interface Context<M extends Message = Message, R = Plain, T extends string = string> {
  /**
   * This node's id, which other nodes use as its address.
   *
   * @example Make a key that no other node can make
   * ```ts
   * onStart(): void {
   *   const key = `${this.ctx.id}-1`;
   *   this.ctx.send("payment", { type: "charge", key });
   * }
   * ```
   */
  readonly id: NodeId;
  /**
   * True if the node has restarted after a crash.
   *
   * @example Ask what happened while the node was down
   * ```ts
   * onStart(): void {
   *   if (this.ctx.restarted) this.ctx.send("coordinator", { type: "inquiry" });
   * }
   * ```
   */
  readonly restarted: boolean;
  /**
   * This node's {@link Log | log} on stable storage, which is all that survives a crash.
   *
   * @example Ship at most once, even across a crash
   * ```ts
   * onOrder(): void {
   *   if (this.ctx.log.records.length > 0) return;
   *   this.ctx.log.force({ type: "shipped" });
   *   this.ctx.emit("shipped");
   * }
   * ```
   */
  readonly log: Log<R>;
  /**
   * Sends a copy of the message. The network may delay, reorder, lose or duplicate it.
   *
   * @param to the receiver's id
   * @param message plain data, whose `type` selects the handler: `ping` goes to `onPing`
   * @example Respond to the sender
   * ```ts
   * onPing(from: NodeId): void {
   *   this.ctx.send(from, { type: "pong" });
   * }
   * ```
   */
  send(to: NodeId, message: M): void;
  /**
   * Sends a request and waits for the reply, which is the return value of the receiver's handler. If the request is a
   * {@link harness/message!RequestFor | RequestFor}, the reply has the type that it declares. Otherwise, you can give
   * the type yourself: `ctx.call<Receipt>(…)`.
   *
   * @param to the receiver's id
   * @param request plain data, whose `type` selects the handler
   * @param options the timeout, and whether to retransmit. By default, the request is sent once and the call waits
   * forever.
   * @example After a timeout, the charge may or may not have happened
   * ```ts
   * async onOrder(): Promise<void> {
   *   const result = await this.ctx.call("payment", { type: "charge", key: "order-1" }, { timeoutMs: 100 });
   *   if (result.ok) this.ctx.emit("paid");
   *   else await this.ctx.call("payment", { type: "refund", key: "order-1" }, { retry: "until-reply" });
   * }
   * ```
   */
  call<Reply = unknown, Request extends M = M>(
    to: NodeId,
    request: Request,
    options?: CallOptions,
  ): Promise<CallResult<Reply & ReplyTo<Extract<M, { readonly type: Request["type"] }>>>>;
  /**
   * Starts a named timer that expires after `ms` milliseconds of virtual time, or restarts it if it's already running.
   * When it expires, the harness calls the node's `onTimer` with its name.
   *
   * @param name identifies the timer within this node
   * @param ms the delay. The timer fires only once, and never before this time has passed.
   * @example Abort if the votes take too long
   * ```ts
   * onStart(): void {
   *   this.ctx.setTimer("votes", 100);
   * }
   *
   * onTimer(timer: string): void {
   *   if (timer === "votes") this.ctx.decide("abort");
   * }
   * ```
   */
  setTimer(name: T, ms: number): void;
  /**
   * Cancels a named timer. Does nothing if the timer isn't running.
   *
   * @param name as it was passed to `setTimer`
   * @example Stop retransmitting once the ack arrives
   * ```ts
   * onAck(): void {
   *   this.ctx.cancelTimer("retransmission");
   * }
   * ```
   */
  cancelTimer(name: T): void;
  /**
   * Waits for `ms` milliseconds of virtual time.
   *
   * @param ms the delay, during which the node's other handlers can run. A delay of 0 only puts work off, and no
   * timeout is due before that work is done.
   * @example Pause between attempts
   * ```ts
   * async onStart(): Promise<void> {
   *   while (!(await this.ctx.call("stock", { type: "reserve" }, { timeoutMs: 100 })).ok) await this.ctx.sleep(500);
   * }
   * ```
   */
  sleep(ms: number): Promise<void>;
  /**
   * Announces this node's decision, which is irrevocable.
   *
   * @param decision the outcome of the transaction. Repeating it is harmless.
   * @throws Refusal if this incarnation has already made the opposite decision
   * @example Follow the coordinator's decision
   * ```ts
   * onCommit(from: NodeId): void {
   *   this.ctx.decide("commit");
   *   this.ctx.send(from, { type: "ack" });
   * }
   * ```
   */
  decide(decision: Decision): void;
  /**
   * Reports any other externally visible action, such as shipping goods or responding to a user.
   *
   * @param observation plain data, which properties can check
   * @example Let a property count the shipments
   * ```ts
   * onOrder(from: NodeId): void {
   *   this.ctx.emit({ shippedTo: from });
   * }
   * ```
   */
  emit(observation: Plain): void;
  /**
   * Returns the virtual time in milliseconds. During model checking, it can return 0 where the value only determines
   * the length of a delay.
   *
   * @example Sleep until the next full second
   * ```ts
   * async onStart(): Promise<void> {
   *   await this.ctx.sleep(1000 - (this.ctx.now() % 1000));
   * }
   * ```
   */
  now(): number;
  /**
   * Returns a pseudorandom number in [0, 1). Every replay gets the same sequence.
   *
   * @example Add jitter, so that nodes don't all retry at once
   * ```ts
   * onBusy(): void {
   *   this.ctx.setTimer("retry", 100 + 100 * this.ctx.random());
   * }
   * ```
   */
  random(): number;
}
