/**
 * Hosts a learner's node outside the simulation: messages leave through a callback, and the log is a real file. The
 * host can crash the node right after any of its effects, by discarding its instance. Despite its name, it also hosts
 * the relay and the consumer of exercise 17.
 */
import {
  type CrashPoint,
  type Decision,
  type Effect,
  type Envelope,
  envelopeOf,
  type Input,
  inputOf,
  isCrashPoint,
  type LiveRun,
  LocalState,
  type Message,
  type NodeId,
  type Observed,
  observedEffect,
} from "@workbook/harness";
import type { LogFile } from "@workbook/runtime/internal";

/**
 * The coordinator can't continue: it broke a rule of the harness, or used an effect that the exercise doesn't support.
 */
export class CoordinatorFault extends Error {}

/** The coordinator reached a `todo`, so it is neither correct nor buggy. */
export class NotStarted extends Error {}

/** The options of a {@link CoordinatorHost}. */
export interface HostOptions {
  /** The live run that executes the node's steps. */
  readonly run: LiveRun;
  readonly id: NodeId;
  readonly log: LogFile;
  /** Sends the node's messages. */
  readonly send: (to: NodeId, message: Message) => void;
  /** Sends the requests and replies of calls. Without it, the node can't make calls. */
  readonly post?: (envelope: Envelope) => void;
  /** Receives the observable events of the node's effects. */
  readonly see?: (event: Observed) => void;
  /** The node crashes once, after this many effects. By default, it never crashes. */
  readonly crashAfter?: number | undefined;
}

/** Hosts one coordinator through all its incarnations. */
export class CoordinatorHost {
  /** All effects that took place, over all incarnations. */
  readonly effects: CrashPoint[] = [];
  isUp = false;
  private incarnation = -1;
  private hasCrashed = false;
  private local = new LocalState(0, []);
  private readonly options: HostOptions;

  constructor(options: HostOptions) {
    this.options = options;
  }

  /** The coordinator's decisions, in order. */
  get decisions(): Decision[] {
    return this.effects.flatMap((effect) => (effect.kind === "decide" ? [effect.decision] : []));
  }

  /** Starts a new instance from the forced records. */
  async start(): Promise<void> {
    const log = this.options.log.records();
    this.incarnation++;
    this.local = new LocalState(this.incarnation, log, this.local.clock);
    this.isUp = true;
    await this.step({ kind: "start", incarnation: this.incarnation, log });
  }

  /** Delivers a message. It is lost while the coordinator is down. */
  async deliver(from: NodeId, message: Message): Promise<void> {
    if (this.isUp) await this.step({ kind: "deliver", from, message });
  }

  /** Delivers any envelope. A reply is lost if its call has ended. */
  async receive(envelope: Envelope): Promise<void> {
    const isExpected = envelope.kind !== "reply" || this.local.callOf(envelope.call!) !== undefined;
    if (this.isUp && isExpected) await this.step(inputOf(envelope));
  }

  /**
   * Advances time until the next timer fires.
   * @returns false if no timer was running
   */
  async expire(): Promise<boolean> {
    const [next] = this.isUp ? [...this.local.timers].sort((a, b) => a.deadline - b.deadline) : [];
    if (!next) return false;
    await this.step({ ...next.input, at: Math.max(this.local.clock, next.deadline) });
    return true;
  }

  private async step(input: Input): Promise<void> {
    this.local.receive(input);
    const { effects, failure, todo } = await this.options.run.step(this.options.id, input);
    if (failure) throw new CoordinatorFault(`${failure.sentence}.`);
    if (todo !== undefined) throw new NotStarted(todo);
    for (const effect of effects) {
      if (this.isAtCrashPoint) break;
      this.perform(effect);
    }
    if (this.isAtCrashPoint) this.crash();
  }

  private get isAtCrashPoint(): boolean {
    return !this.hasCrashed && this.effects.length === this.options.crashAfter;
  }

  /** Crashes the coordinator. Its later effects are dropped, and its instance gets no further input. */
  private crash(): void {
    this.hasCrashed = true;
    this.isUp = false;
    this.options.log.crash();
  }

  private perform(effect: Effect): void {
    this.execute(effect);
    for (const event of observedEffect(this.options.id, this.local, effect)) this.options.see?.(event);
    if (isCrashPoint(effect)) this.effects.push(effect);
  }

  private execute(effect: Effect): void {
    const { id, log, send, post } = this.options;
    switch (effect.kind) {
      case "send":
        return send(effect.to, effect.message);
      case "write":
        return log.write(effect.record);
      case "force":
        return log.force(effect.record);
      case "compact":
        return log.compact(effect.records);
      case "reply":
      case "call":
        if (post) return post(envelopeOf(id, effect)!);
        throw new CoordinatorFault(
          `It uses ctx.call to reach ${effect.to}. In this exercise, send messages with ctx.send.`,
        );
    }
  }
}
