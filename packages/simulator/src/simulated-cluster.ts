/**
 * The cluster in a simulated run. Its node objects live on between steps, whereas the model checker rebuilds a node by
 * replaying its inputs. The harness's model defines the semantics; this file steps the nodes, tells the driver which
 * events to schedule, and records the choices. It keeps no trace and re-executes nothing.
 */
import {
  type CallId,
  type Choice,
  type Cluster,
  type Effect,
  type Envelope,
  type Input,
  type LiveRun,
  type LiveStep,
  neverStopsSending,
  type PendingTimer,
  prefixOf,
  timerKey,
} from "@workbook/harness";
import {
  ClusterModel,
  type MessageInFlight,
  type ModelNode,
  type NodeEventName,
  toRuleViolation,
} from "@workbook/harness/internal";
import { FifoLinks } from "./fifo-links.ts";
import type { PropertyChecker } from "./property-checker.ts";
import { RunClock } from "./run-clock.ts";

/** Decides on crashes, and schedules the events that a step causes. */
export interface Driver {
  /** The number of effects after which the node crashes in this step, or undefined if it doesn't. */
  chooseCrashPoint(node: ModelNode, effects: readonly Effect[]): number | undefined;
  /** The number of unforced records that survive a crash. */
  chooseSurvivors(unforced: number): number;
  onSend(message: MessageInFlight): void;
  /** Called instead of `onSend` if the receiver is down. */
  onHold(message: MessageInFlight): void;
  /** Called when a timer, a sleep or a call's timeout starts. */
  onTimer(node: ModelNode, timer: PendingTimer): void;
  /** Called for a call whose request is to be retransmitted until the reply arrives. */
  onRetryingCall(node: ModelNode, call: CallId): void;
}

/** Records the choices of a run, each with its message if it has one, and a restart with its late messages. */
export type Recorder = (choice: Choice, message?: MessageInFlight, late?: readonly Envelope[]) => void;

interface SimulatedClusterOptions {
  readonly cluster: Cluster;
  readonly live: LiveRun;
  readonly checker: PropertyChecker;
  readonly seed: number;
  readonly driver: Driver;
  readonly record?: Recorder | undefined;
  readonly fifo: boolean;
}

/** A step is synchronous unless its handler awaits something. */
type StepCompletion = void | Promise<void>;

/** One run of a cluster. */
export class SimulatedCluster {
  readonly model: ClusterModel;
  /** The order of the messages, if links are FIFO. */
  readonly links: FifoLinks | undefined;
  /** A copy of the model's clock, because every event reads it several times. */
  private time = 0;
  /** The number of steps that nodes took. */
  executions = 0;
  /** The text of a `todo` that was reached. The run stops there. */
  todo: string | undefined;
  /** The end of each node's last pause. */
  private readonly awakeSince: number[];
  private readonly clock: RunClock;
  private readonly options: SimulatedClusterOptions;
  /** The node whose effects are being applied. */
  private actingNode: ModelNode | undefined;
  /** The messages that were still in flight to the node that restarted last. */
  private lateMessages: readonly MessageInFlight[] = [];

  constructor(options: SimulatedClusterOptions) {
    const { cluster, checker } = options;
    const nodes = Object.keys(cluster.nodes);
    this.options = options;
    this.awakeSince = nodes.map(() => 0);

    this.model = new ClusterModel({
      nodes,
      network: "multiset",
      follower: {
        looksAtInput: (input) => checker.looksAtInput(input),
        looksAtEffect: (effect) => checker.looksAtEffect(effect),
        see: (event) => checker.see(event, this.clock),
        applied: (effect) => this.notifyDriver(this.actingNode!, effect),
      },
    });
    this.links = options.fifo ? new FifoLinks(this.model.flight.held) : undefined;
    this.clock = new RunClock(this.model);
  }

  /** Milliseconds of virtual time, which the driver advances. */
  get now(): number {
    return this.time;
  }

  set now(ms: number) {
    this.time = ms;
    this.model.flight.now = ms;
  }

  get nodes(): readonly ModelNode[] {
    return this.model.nodes;
  }

  /**
   * Starts a node, for the first time or after a crash.
   *
   * @param late the messages to it that are still in flight; by default, all that didn't arrive while it was down
   */
  start(node: ModelNode, late = this.model.flight.heldFor(node)): StepCompletion {
    const numbers = late.map(({ number }) => number);
    this.lateMessages = late;
    this.clock.noteDelay(node);
    return this.react(node, this.model.start(node, { seed: this.options.seed, at: this.now }, numbers));
  }

  deliver(message: MessageInFlight): StepCompletion {
    return this.react(message.to, this.model.deliver(message, this.now), message);
  }

  /** Fires a timer, a sleep or a call's timeout. */
  expire(node: ModelNode, { input, deadline }: PendingTimer): StepCompletion {
    this.clock.noteExpiry(node, deadline);
    // On Node.js 20, a spread that is followed by a new field takes five times as long.
    return this.react(node, Object.assign({}, input, { at: this.now }));
  }

  /** Crashes a node. Its unforced records are lost, except for some that survive by chance. */
  crash(node: ModelNode): void {
    const survivors = this.options.driver.chooseSurvivors(node.local.unforced);
    this.record({ kind: "crash", node: node.id, survivors, at: this.now });
    this.model.crash(node, survivors);
  }

  /** Starts, crashes, pauses or resumes a node. */
  applyNodeEvent(node: ModelNode, kind: NodeEventName): StepCompletion {
    if (kind === "start" || kind === "restart") return this.start(node);
    if (kind === "crash") return this.crash(node);

    this.record({ kind, node: node.id, at: this.now });
    this.model.applyEvent(node, { kind, node: node.id });
    this.clock.noteDelay(node);
    this.awakeSince[node.index] = node.status === "up" ? this.now : Infinity;
  }

  /** How long a message has been in flight, not counting the time that it waited for a paused node. */
  ageOf({ sentAt, to }: MessageInFlight): number {
    return this.now - Math.max(sentAt, this.awakeSince[to.index]!);
  }

  drop(message: MessageInFlight): void {
    this.record({ kind: "drop", message: message.number, at: this.now }, message);
    this.model.drop(message);
  }

  duplicate(message: MessageInFlight): MessageInFlight {
    this.record({ kind: "duplicate", message: message.number, at: this.now }, message);
    return this.model.duplicate(message);
  }

  retransmit(node: ModelNode, call: CallId): void {
    this.record({ kind: "retransmit", node: node.id, call, early: !this.model.isQuiet, at: this.now });
    this.handOver(this.model.retransmit(node, call));
  }

  /** Cuts these nodes off from the others. */
  partition(side: readonly ModelNode[]): void {
    const names = side.map(({ id }) => id);
    this.record({ kind: "partition", side: names, at: this.now });
    this.model.partition(names);
  }

  heal(): void {
    this.record({ kind: "heal", at: this.now });
    this.model.heal();
  }

  private record(choice: Choice, message?: MessageInFlight): void {
    const { lateMessages, options } = this;
    if (choice.kind !== "restart" || lateMessages.length === 0) return options.record?.(choice, message);

    const late = lateMessages.map(({ number }) => number);
    const envelopes = lateMessages.map(({ envelope }) => envelope);
    options.record?.({ ...choice, late }, message, envelopes);
  }

  /** Tells the driver about a new message, unless a partition has lost it. */
  handOver(message: MessageInFlight): void {
    if (!message.gone) this.options.driver.onSend(message);
    else if (this.model.flight.held.has(message)) this.options.driver.onHold(message);
  }

  private react(node: ModelNode, input: Input, message?: MessageInFlight): StepCompletion {
    this.executions++;
    const step = this.options.live.step(node.id, input);
    if (step instanceof Promise) return step.then((settledStep) => this.applyStep(node, input, settledStep, message));
    return this.applyStep(node, input, step, message);
  }

  private applyStep(node: ModelNode, input: Input, step: LiveStep, message?: MessageInFlight): void {
    const { effects, failure, todo } = step;
    const { driver, checker, record } = this.options;
    this.todo ??= todo;
    node.suspended = step.suspended;

    const endsRun = failure || todo !== undefined;
    const crashPoint = endsRun ? undefined : driver.chooseCrashPoint(node, effects);
    if (failure) checker.violation ??= toRuleViolation(failure);

    const choice = record && toChoice(node, input, this.isEarly(node, input), message);
    this.actingNode = node;
    if (crashPoint === undefined) {
      const sent = this.model.react(node, input, effects);
      this.finishStep(sent, choice, message);
      return;
    }

    const crash = { afterEffects: crashPoint, survivors: 0 };
    const chooseSurvivors = (unforced: number) => {
      crash.survivors = driver.chooseSurvivors(unforced);
      return crash.survivors;
    };
    const sent = this.model.react(node, input, prefixOf(effects, crashPoint), chooseSurvivors);
    this.finishStep(sent, choice && ({ ...choice, crash } as Choice), message);
  }

  /** Records a step and hands its messages to the driver, unless the run has already failed. */
  private finishStep(sent: readonly MessageInFlight[], choice: Choice | undefined, message?: MessageInFlight): void {
    if (choice) this.record(choice, message);
    if (sent.length === 0) return;

    const { cluster, checker } = this.options;
    const { size } = this.model.flight;
    if (size > cluster.inFlightCap) checker.violation ??= neverStopsSending(size, cluster.inFlightCap);

    if (checker.violation) return;
    for (const sentMessage of sent) this.handOver(sentMessage);
  }

  /** Tells the driver about a timer or call that an effect started. */
  private notifyDriver(node: ModelNode, effect: Effect): void {
    const { driver } = this.options;
    const { local } = node;
    switch (effect.kind) {
      case "setTimer":
        return driver.onTimer(node, local.timerOf(timerKey({ kind: "timer", name: effect.name }))!);
      case "sleep":
        return driver.onTimer(node, local.timerOf(timerKey({ kind: "wake", sleep: effect.sleep }))!);
      case "call": {
        const timer = local.timerOf(timerKey({ kind: "expire", call: effect.call }));
        if (timer) driver.onTimer(node, timer);
        if (effect.retry) driver.onRetryingCall(node, effect.call);
      }
    }
  }

  /**
   * Whether a timer fires while a message is deliverable. Replies to an expiring call are discarded with it, so they
   * don't count.
   */
  private isEarly(node: ModelNode, input: Input): boolean {
    const endingExchange = input.kind === "expire" ? (node.exchanges.get(input.call) ?? []) : [];
    const replies = endingExchange.filter(({ envelope }) => envelope.kind === "reply").length;
    return replies === 0 ? !this.model.isQuiet : this.model.flight.size > replies;
  }
}

/** The choice that gave a node this input. */
function toChoice({ id: node }: ModelNode, input: Input, early: boolean, message?: MessageInFlight): Choice {
  switch (input.kind) {
    case "start":
      return { kind: input.incarnation === 0 ? "start" : "restart", node, seed: input.seed, at: input.at };
    case "deliver":
    case "reply":
      return { kind: "deliver", message: message!.number, at: input.at };
    default:
      return { ...input, node, early };
  }
}
