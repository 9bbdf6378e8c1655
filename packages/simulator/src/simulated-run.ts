/**
 * The event loop of the discrete-event simulation: pop the earliest event, advance virtual time to it, and apply it. A
 * run has a fault phase, followed by a healing phase without faults in which every liveness goal must be reached. A run
 * is a function of its seed.
 *
 * To "sleep" here means that the whole cluster's clock jumps ahead (`Swarm.sleepMs`), and "awake" time excludes those
 * jumps. A "held" message is one whose receiver is down: it's lost unless the node restarts before it arrives.
 */
import { type Cluster, type Effect, isCrashPoint, type LiveRun, type PendingTimer } from "@workbook/harness";
import {
  type MessageInFlight,
  type ModelNode,
  type NodeFault,
  nameWaitingHandler,
  recoveryFrom,
} from "@workbook/harness/internal";
import { Digest } from "./digest.ts";
import { EventQueue, isStillValid, type ScheduledEvent, type SubjectOf, targetNode } from "./event-queue.ts";
import { FaultInjector } from "./fault-injector.ts";
import { maxEventsAtOnce, type PropertyChecker, type RunEnding, timeStandsStill } from "./property-checker.ts";
import { RandomNumbers, spanOf } from "./random-numbers.ts";
import { type Driver, type Recorder, SimulatedCluster } from "./simulated-cluster.ts";
import type { CompleteConfig } from "./simulation.ts";
import { isDownForGood } from "./time-limits.ts";
import { maxWitnessEvents } from "./witness.ts";

export interface RunSetup {
  readonly cluster: Cluster;
  readonly config: CompleteConfig;
  readonly seed: number;
  /** The seed of the latencies and faults. Default: `seed`. */
  readonly scheduleSeed?: number;
  readonly live: LiveRun;
  readonly checker: PropertyChecker;
  readonly record?: Recorder | undefined;
  /** Hashes all effects into `effectDigest`. */
  readonly hashesEffects?: boolean | undefined;
  /** Called periodically to yield to the event loop. Resolves to false if the run has to stop. */
  readonly yieldControl?: (() => Promise<boolean>) | undefined;
}

export const yieldInterval = 16_384;

/** The kinds of events, as numbers for the digest. */
const eventCodes = { start: 1, deliver: 2, timer: 3, recovery: 4, heal: 5, repeat: 6 };

/**
 * The clock jumps after 1, 4, 9, … events, this many times. Later timestamps would lose their microsecond precision.
 */
const maxSleeps = 64;

/** In overtime, the goals are checked after each of this many events, then after every second one, and so on. */
const overtimeStage = 250;

/** A run with a budget ends once a node has this many sleeps running, because each makes its events slower. */
const maxRunningSleeps = 1_000;
/** Copying a message's lists takes time. Beyond their usual length, each `perEvent` items cost as much as an event. */
const listItems = { usual: 50, perEvent: 5 };

/** A timer's delay in whole microseconds. It's rounded up, unless the excess is only a floating-point error. */
export function delayOf({ ms }: PendingTimer): number {
  return Number.isInteger(ms) ? ms : Math.ceil(ms * 1000 - 1e-6) / 1000;
}

/** One run of one seed. */
export class SimulatedRun implements Driver {
  readonly cluster: SimulatedCluster;
  readonly injector: FaultInjector;
  readonly digest = new Digest();
  readonly effectDigest = new Digest();
  /** True if the run ended without reaching a goal. */
  failedAtEnd = false;
  /** True if the run ended with events still to come. */
  isOutOfTime = false;
  /** Called when faults end. */
  onHealing: (() => void) | undefined;
  /** Continues past the healing phase while a goal is missing. */
  waitsForGoals = false;
  /** Ends the run without a verdict. Unlike a lower bound, it leaves the overtime as it is. */
  eventBudget = Infinity;
  /** What large messages have taken from the budget, in events. */
  surcharge = 0;
  private overtimeEvents = 0;
  private overtimeEventLimit: number | undefined;
  /** Events so far: starts, deliveries, timers, retransmissions, recoveries and heals. */
  events = 0;

  private readonly queue = new EventQueue<ScheduledEvent>();
  protected readonly config: CompleteConfig;
  protected readonly random: RandomNumbers;
  /**
   * A separate generator for the latencies of messages to nodes that are down. Most of those are lost, so they
   * shouldn't change the random numbers that the rest of the run gets.
   */
  private readonly outageRandom: RandomNumbers;
  protected readonly checker: PropertyChecker;
  private readonly hashesEffects: boolean;
  private readonly yieldControl: RunSetup["yieldControl"];

  private nextOrder = 0;
  protected healingEndMs = Infinity;
  /** The total of all clock jumps, which the timestamps in the queue exclude. */
  sleptMs = 0;
  /** The number of events since virtual time last advanced. */
  private eventsAtThisTime = 0;
  /** Faults to apply once the current step has finished. */
  protected readonly pendingFaults: { readonly node: ModelNode; readonly fault: "crash" | NodeFault }[] = [];
  /** The node that restarts in the current step. */
  private restartingNode: ModelNode | undefined;
  /** Events for nodes that are paused. */
  private deferredEvents: ScheduledEvent[] = [];
  /** Messages that were sent before all nodes had started. */
  protected startupMessages: MessageInFlight[] | undefined = [];

  constructor(setup: RunSetup) {
    const { cluster, config, seed, scheduleSeed = seed, live, checker, record } = setup;
    this.hashesEffects = setup.hashesEffects ?? false;
    this.yieldControl = setup.yieldControl;
    this.config = config;
    this.checker = checker;

    this.random = new RandomNumbers(scheduleSeed);
    this.outageRandom = new RandomNumbers(-1 - scheduleSeed);
    this.injector = new FaultInjector(Object.keys(cluster.nodes), config.latency, config.faults, this.random);
    this.cluster = new SimulatedCluster({ cluster, live, checker, seed, driver: this, record, fifo: config.fifo });
  }

  /** Runs to the end. Synchronous events follow each other without an `await`. */
  async run(): Promise<RunEnding> {
    for (const node of this.cluster.nodes) {
      if (this.stopReason) break;
      this.countEvent(eventCodes.start, node.index);
      const pendingStart = this.cluster.start(node);
      if (pendingStart) await pendingStart;
    }

    // Until all nodes have started, no node crashes between two steps, and the network does nothing.
    this.finishStep();
    const startupMessages = this.startupMessages ?? [];
    this.startupMessages = undefined;
    for (const message of startupMessages) {
      if (!this.stopReason) this.cluster.handOver(message);
    }

    return this.runEventLoop();
  }

  protected async runEventLoop(): Promise<RunEnding> {
    for (;;) {
      const ending = this.stopReason ?? this.advance();
      if (ending) return ending;

      const pendingStep = this.dispatchNext();
      if (pendingStep) await pendingStep;
      this.finishStep();

      if (this.yieldControl && this.events % yieldInterval === 0) {
        const mayContinue = await this.yieldControl();
        if (!mayContinue) return "stopped";
      }
    }
  }

  chooseCrashPoint(node: ModelNode, effects: readonly Effect[]): number | undefined {
    if (this.hashesEffects) this.effectDigest.addData(effects);

    const fault = this.injector.sampleOtherFault(node.index);
    if (fault) this.pendingFaults.push({ node, fault });

    const isSparedStart = this.startupMessages && this.config.faults.sparesStarts;
    if (isSparedStart) return undefined;
    if (!this.injector.shouldCrash(node.index, node === this.restartingNode)) return undefined;

    const pointCount = effects.filter(isCrashPoint).length;
    const isAtomic = pointCount === 0 || this.config.crashCuts === "handlers";
    const crashPoint = isAtomic ? pointCount : 1 + this.random.below(pointCount);
    if (crashPoint < pointCount) {
      this.schedule("recovery", node, this.injector.sampleOutageMs());
      return crashPoint;
    }

    // A crash after the last effect is a crash between two steps.
    this.pendingFaults.push({ node, fault: "crash" });
    return undefined;
  }

  chooseSurvivors(unforced: number): number {
    return unforced === 0 ? 0 : this.random.below(unforced + 1);
  }

  onSend(message: MessageInFlight): void {
    if (this.startupMessages) {
      this.startupMessages.push(message);
      return;
    }

    const { from, to } = message;
    if (this.injector.shouldDrop(from.index, to.index)) return this.cluster.drop(message);
    this.transmit(message, this.injector.sampleLatency(from.index, to.index));

    if (!this.injector.shouldDuplicate(from.index, to.index)) return;
    const copy = this.cluster.duplicate(message);
    const { faultsMs, healingMs } = this.config;
    const delay = this.injector.shouldDelayDuplicate() ? faultsMs + healingMs / 2 - this.awakeMs : 0;
    this.transmit(copy, delay + this.injector.sampleLatency(from.index, to.index));
  }

  onHold(message: MessageInFlight): void {
    if (this.startupMessages) {
      this.startupMessages.push(message);
      return;
    }
    this.transmit(message, this.injector.sampleLatency(message.from.index, message.to.index, this.outageRandom));
  }

  private transmit(message: MessageInFlight, latencyMs: number): void {
    for (const field of Object.values(message.envelope.body ?? {})) {
      const excess = Array.isArray(field) ? field.length - listItems.usual : 0;
      if (excess > 0) this.surcharge += Math.floor(excess / listItems.perEvent);
    }

    const { links } = this.cluster;
    const delayMs = links ? links.enqueue(message, this.awakeMs + latencyMs) - this.awakeMs : latencyMs;
    this.schedule("message", message, delayMs);
  }

  onTimer(node: ModelNode, timer: PendingTimer): void {
    const hasPiledUp = timer.input.kind === "wake" && timer.input.sleep > maxRunningSleeps;
    if (hasPiledUp && this.eventBudget < Infinity) this.eventBudget = this.events;

    this.schedule("timer", { node, timer }, delayOf(timer));
  }

  onRetryingCall(node: ModelNode, call: string): void {
    this.schedule("repeat", { node, call }, this.config.repeatMs);
  }

  /** Why the run can't continue, if it can't. */
  protected get stopReason(): RunEnding | undefined {
    if (this.checker.violation) return "broken";
    if (this.cluster.todo !== undefined) return "todo";
    return this.events >= Math.min(this.config.bound.events, this.eventBudget - this.surcharge) ? "events" : undefined;
  }

  /** Stops injecting faults, heals the partition and recovers all nodes. */
  protected beginHealing(at: number): void {
    this.onHealing?.();
    if (this.injector.isActive) this.sleptMs += this.config.faults.sleepMs ?? 0;
    this.cluster.now = at + this.sleptMs;
    this.injector.isActive = false;
    this.healingEndMs = at + this.config.healingMs;

    if (this.cluster.model.split) this.schedule("heal", undefined, 0);

    const areOutagesPermanent = spanOf(this.config.faults.outage).fromMs === Infinity;
    if (areOutagesPermanent) return;
    for (const node of this.cluster.nodes) {
      if (node.status !== "up") this.schedule("recovery", node, 0);
    }
  }

  /** Advances time to the next event, and begins the healing phase when it is due. */
  protected advance(): RunEnding | undefined {
    if (this.injector.isActive && this.isWaitForWitnessOver) this.beginHealing(this.awakeMs);

    for (;;) {
      const next = this.queue.peek();
      const isHealingDue = this.injector.isActive && (!next || next.at >= this.config.faultsMs);
      if (isHealingDue) {
        this.beginHealing(next ? this.config.faultsMs : this.awakeMs);
        continue;
      }

      if (!next) return this.checkEnd("quiet");
      if (!isStillValid(next, this.cluster)) {
        this.discardNext();
        continue;
      }

      const isTimeUp = next.at > this.healingEndMs && !this.mayRunOvertime();
      if (isTimeUp) return this.checkEnd("time");

      this.moveTo(next);
      return this.stopReason;
    }
  }

  private get isWaitForWitnessOver(): boolean {
    const { witness, sightings } = this.checker;
    return witness !== undefined && (sightings >= (witness.times ?? 1) || this.events >= maxWitnessEvents);
  }

  /** The next event that isn't obsolete. */
  protected peekValid(): ScheduledEvent | undefined {
    for (let next = this.queue.peek(); next; next = this.queue.peek()) {
      if (isStillValid(next, this.cluster)) return next;
      this.discardNext();
    }
    return undefined;
  }

  /**
   * Removes an obsolete event. If it's the arrival of a held message, the receiver is still down, so the message is
   * lost for good.
   */
  private discardNext(): void {
    const entry = this.queue.pop();
    if (entry?.kind === "message") this.cluster.model.flight.held.delete(entry.subject);
  }

  /** True while the run may go on past the healing phase, because slow code could still reach a missing goal. */
  private mayRunOvertime(): boolean {
    if (!this.waitsForGoals) return false;

    this.overtimeEventLimit ??= Math.min(4 * this.events + 2_000, this.config.bound.events - 1);
    if (this.events >= this.overtimeEventLimit) return false;

    // A goal may read the whole history, so checking it after every event would take quadratic time.
    const interval = Math.ceil(++this.overtimeEvents / overtimeStage);
    return this.overtimeEvents % interval !== 0 || this.checker.missingGoals().length > 0;
  }

  /** The current time, not counting clock jumps. */
  protected get awakeMs(): number {
    return this.sleptMs === 0 ? this.cluster.now : Math.round((this.cluster.now - this.sleptMs) * 1000) / 1000;
  }

  private moveTo(next: ScheduledEvent): void {
    const { sleepMs } = this.config.faults;
    const maySleep = sleepMs && this.injector.isActive && this.events <= maxSleeps ** 2;
    if (maySleep && Number.isInteger(Math.sqrt(this.events))) this.sleptMs += sleepMs;

    const at = next.at + this.sleptMs;
    this.eventsAtThisTime = at > this.cluster.now ? 0 : this.eventsAtThisTime + 1;
    if (this.eventsAtThisTime > maxEventsAtOnce) this.checker.violation ??= timeStandsStill(at);

    // Time never goes back, although a replayed script can leave overdue events in the queue.
    this.cluster.now = Math.max(at, this.cluster.now);
  }

  private dispatchNext(): void | Promise<void> {
    const { cluster } = this;
    if (!cluster.model.split && this.injector.shouldPartition()) this.partition();

    const entry = this.queue.pop()!;
    // The new partition may have dropped the message.
    if (!isStillValid(entry, cluster)) return;
    if (targetNode(entry)?.status === "paused") {
      this.deferredEvents.push(entry);
      return;
    }

    switch (entry.kind) {
      case "message":
        // The end of a pause shuffles the waiting events, so on a FIFO link this message may have to wait its turn.
        if (cluster.links?.isNext(entry.subject) === false) return this.schedule("message", entry.subject, 0.001);
        this.countEvent(eventCodes.deliver, entry.subject.number);
        return cluster.deliver(entry.subject);
      case "timer":
        this.countEvent(eventCodes.timer, entry.subject.node.index);
        return this.fire(entry.subject.node, entry.subject.timer);
      case "recovery":
        if (isDownForGood(this.config, entry.subject)) return;
        this.countEvent(eventCodes.recovery, entry.subject.index);
        return this.recover(entry.subject);
      case "heal":
        this.countEvent(eventCodes.heal, 0);
        return cluster.heal();
      case "repeat":
        return this.retransmit(entry.subject.node, entry.subject.call);
    }
  }

  /** The queue's times are rounded, so they can be a floating-point error short of the deadline. No node may see that. */
  protected fire(node: ModelNode, timer: PendingTimer): void | Promise<void> {
    this.cluster.now = Math.max(this.cluster.now, timer.deadline);
    return this.cluster.expire(node, timer);
  }

  /** Retransmits a call's request, unless it or its reply is in flight, and schedules the next attempt. */
  private retransmit(node: ModelNode, call: string): void {
    this.onRetryingCall(node, call);
    if (node.isUnderWay(call)) return;

    this.countEvent(eventCodes.repeat, node.index);
    this.cluster.retransmit(node, call);
  }

  private countEvent(code: number, subject: number): void {
    this.events++;
    this.digest.add(code, subject, this.cluster.now);
  }

  /** Ends a node's outage. */
  private recover(node: ModelNode): void | Promise<void> {
    const { deferredEvents } = this;
    if (node.status === "down") this.restartingNode = node;

    this.deferredEvents = deferredEvents.filter((entry) => targetNode(entry) !== node);
    this.release(deferredEvents.filter((entry) => targetNode(entry) === node));

    return this.cluster.applyNodeEvent(node, recoveryFrom(node.status)!);
  }

  /**
   * Lets the events that were held for a paused node follow almost immediately, in random order. With `ordersTimers`,
   * the timers get their old places in the queue back, and each other event comes before or after all of them.
   */
  private release(events: readonly ScheduledEvent[]): void {
    const delays = events.map(() => this.random.next() / 100);
    const isOrdered = ({ kind }: ScheduledEvent) => this.config.ordersTimers && kind === "timer";
    const timersDelayMs = delays[events.findIndex(isOrdered)] ?? 0;

    for (const [index, entry] of events.entries()) {
      const delayMs = delays[index]!;
      if (isOrdered(entry)) this.queue.push(entry);
      else if (delayMs < timersDelayMs) this.queue.push({ ...entry, at: delayMs - 1 });
      else this.schedule(entry.kind, entry.subject, delayMs);
    }
  }

  /** Applies the faults that come after a step rather than inside it. */
  private finishStep(): void {
    this.restartingNode = undefined;
    for (let next = this.pendingFaults.pop(); next; next = this.pendingFaults.pop()) {
      const { node, fault } = next;
      if (this.stopReason || node.status !== "up") continue;

      this.cluster.applyNodeEvent(node, fault);
      this.schedule("recovery", node, this.injector.sampleOutageMs());
    }
  }

  private partition(): void {
    const { nodes } = this.cluster;
    // One node is fixed on each side, so that neither is empty.
    const inside = this.random.below(nodes.length);
    const outside = (inside + 1) % nodes.length;
    const side = nodes.filter((_, index) => index === inside || (index !== outside && this.random.happens(0.5)));

    this.cluster.partition(side);
    this.schedule("heal", undefined, this.injector.sampleOutageMs());
  }

  protected checkEnd(ending: RunEnding): RunEnding {
    this.isOutOfTime = ending === "time";

    const [goal] = this.checker.missingGoals();
    const failure = goal && this.checker.describeMissedGoal(goal, ending, this.config.healingMs);
    if (failure) this.checker.violation ??= nameWaitingHandler(failure, this.cluster.model);

    this.failedAtEnd = this.checker.violation !== undefined;
    return this.failedAtEnd ? "broken" : ending;
  }

  protected schedule<K extends ScheduledEvent["kind"]>(kind: K, subject: SubjectOf<K>, ms: number): void {
    // In overtime, an uncapped backoff can take the clock so far that adding a short delay would no longer change it.
    const delayMs = ms > 0 ? Math.max(ms, 4 * Number.EPSILON * this.awakeMs) : ms;
    // Rounding to microseconds keeps times readable and independent of the order of floating-point additions.
    const at = Math.round((this.awakeMs + delayMs) * 1000) / 1000;
    if (at === Infinity) return;

    this.queue.push({ at, order: this.nextOrder++, kind, subject } as ScheduledEvent);
  }
}
