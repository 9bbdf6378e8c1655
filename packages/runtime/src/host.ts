/**
 * Hosts a node in a real process, with the system clock, a real transport and a log file. The node is the same class
 * that runs in the simulator: the host feeds it inputs and carries out its effects.
 */
import {
  type Effect,
  type Input,
  type LiveRun,
  LocalState,
  type Message,
  type NodeId,
  type Plain,
} from "@workbook/harness";
import type { LogFile } from "./log-file.ts";

/** A rule of the harness that a node broke, or a `todo` that it reached. */
export class NodeFault extends Error {}

/** The options of a host. */
export interface HostOptions {
  /** The live run that executes the node's steps. */
  readonly run: LiveRun;
  readonly id: NodeId;
  readonly log: LogFile;
  /** The number of times that the node has been started before. */
  readonly incarnation: number;
  /** The seed of the node's random numbers. */
  readonly seed: number;
  /** Sends the node's messages. */
  readonly send: (to: NodeId, message: Message) => void;
  /** Receives the node's observations. */
  readonly show?: (observation: Plain) => void;
  /** Called with the error if the node can't continue. */
  readonly onFault: (fault: Error) => void;
  /** A monotonic clock, in milliseconds. */
  readonly now?: () => number;
}

const maxTimeoutMs = 2 ** 31 - 1;

/** One incarnation of a node. Its steps run one at a time. */
export class Host {
  private readonly options: HostOptions;
  private readonly local: LocalState;
  private readonly timers = new Map<string, NodeJS.Timeout>();
  private readonly now: () => number;
  private queueTail: Promise<void> = Promise.resolve();
  private hasStopped = false;

  constructor(options: HostOptions) {
    this.options = options;
    this.now = options.now ?? (() => performance.now());
    this.local = new LocalState(options.incarnation, options.log.records(), this.now());
  }

  /** Starts the node from the records of its log. */
  start(): void {
    const { incarnation, seed } = this.options;
    this.enqueue({ kind: "start", incarnation, seed, log: this.local.log });
  }

  /** Delivers a message. */
  deliver(from: NodeId, message: Message): void {
    this.enqueue({ kind: "deliver", from, message });
  }

  /** Stops the node: it takes no further step. */
  stop(): void {
    this.hasStopped = true;
    for (const timer of this.timers.values()) clearTimeout(timer);
    this.timers.clear();
  }

  /** Resolves when all inputs so far have been handled. */
  get settled(): Promise<void> {
    return this.queueTail;
  }

  private enqueue(input: Input): void {
    this.enqueueTask(() => this.step(input));
  }

  private enqueueTask(task: () => Promise<void>): void {
    this.queueTail = this.queueTail.then(task).catch((fault: Error) => this.fail(fault));
  }

  private fail(fault: Error): void {
    this.stop();
    this.options.onFault(fault);
  }

  private async step(event: Input): Promise<void> {
    if (this.hasStopped) return;
    const input = { ...event, at: Math.max(this.local.clock, this.now()) };
    this.local.receive(input);
    const { effects, failure, todo } = await this.options.run.step(this.options.id, input);
    if (failure) throw new NodeFault(failure.sentence);
    if (todo !== undefined) throw new NodeFault(`not started: ${todo}`);
    for (const effect of effects) {
      this.execute(effect);
      this.local.apply(effect);
    }
  }

  private execute(effect: Effect): void {
    const { log, send, show } = this.options;
    switch (effect.kind) {
      case "send":
        return send(effect.to, effect.message);
      case "write":
        return log.write(effect.record);
      case "force":
        return log.force(effect.record);
      case "compact":
        return log.compact(effect.records);
      case "emit":
        return show?.(effect.observation);
      case "setTimer":
        return this.setTimer(effect.name, this.local.clock + effect.ms);
      case "cancelTimer":
        return this.cancelTimer(effect.name);
      case "call":
      case "reply":
      case "sleep":
        throw new NodeFault(`it uses ctx.${effect.kind}; a node that runs as a process has only messages and timers`);
    }
  }

  /** `setTimeout` can fire a millisecond early, and can't wait for more than 24 days, so it may take several. */
  private setTimer(name: string, deadline: number): void {
    this.cancelTimer(name);

    const delayMs = Math.min(Math.max(0, deadline - this.now()), maxTimeoutMs);
    const onTimeout = () => (this.now() < deadline ? this.setTimer(name, deadline) : this.expire(name, timer));
    const timer: NodeJS.Timeout = setTimeout(onTimeout, delayMs);
    this.timers.set(name, timer);
  }

  /** Delivers an expired timer, unless a step that was queued earlier cancels or restarts it. */
  private expire(name: string, timer: NodeJS.Timeout): void {
    this.enqueueTask(async () => {
      if (this.timers.get(name) !== timer) return;
      this.timers.delete(name);
      await this.step({ kind: "timer", name });
    });
  }

  private cancelTimer(name: string): void {
    clearTimeout(this.timers.get(name));
    this.timers.delete(name);
  }
}
