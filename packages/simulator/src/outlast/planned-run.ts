/**
 * A simulated run with one long fault, as planned by `outlast.ts`. The fault lasts for a number of rounds. A round
 * begins when nothing is left to do but wait: the clock then jumps until every running timer is due. So a retry takes a
 * few events, whatever its backoff, and however often other nodes poll.
 *
 * Before and after the fault, timers fire on time, and the run ends as soon as the cluster has reached its goals and is
 * *at rest*: nothing will happen until a timer fires. An *old message* is one that is kept back and delivered after the
 * fault, when it's stale. The *kind* of a message is its link and its content, ignoring numbers.
 */
import { type Effect, type Envelope, isCrashPoint } from "@workbook/harness";
import { type MessageInFlight, type ModelNode, nameWaitingHandler } from "@workbook/harness/internal";
import type { ScheduledEvent } from "../event-queue.ts";
import type { RunEnding } from "../property-checker.ts";
import { spanOf } from "../random-numbers.ts";
import { type RunSetup, SimulatedRun } from "../simulated-run.ts";
import { type FaultPlan, isOutage, type Link, type Losses, type Outage } from "./fault-plan.ts";

/** What all runs of one cluster share. */
export interface RunLimits {
  /** Longer than every duration in the code. */
  readonly durationMs: number;
  /**
   * The number of events in which the cluster should reach its goals after a fault. It gets many more before it fails.
   */
  readonly calmEvents: number;
  /** The types of the replies that tell a node to try again later. */
  readonly refusals: readonly string[];
  mayDuplicate(link: Link): boolean;
}

/** A send or a step at which a fault can begin. Of several with the same key, only the first is tried. */
export interface Opening<Fault> {
  readonly key: string;
  readonly fault: Fault;
  /** True if it comes after the plan's crash. */
  readonly followsCrash: boolean;
}

/** Nodes that retry without a pause never come to rest, so their round ends after this many events. */
const maxEventsPerRound = 200;
/** A fault ends early if its rounds take more events than this on average, because its retries multiply. */
const meanEventsPerRound = 40;
const maxFaultEvents = 60_000;
/** Beyond this time, the clock would lose the precision that latencies need. */
const maxClockMs = 1e13;
/**
 * How often a run that hasn't reached its goals gets another chance: the clock jumps ahead until every timer is due,
 * and the run may take twice as many events as before.
 */
const maxCatchUps = 4;
const maxOldMessages = 40;
const restartMs = 50;
/** A retry may take two rounds, one for its timeout and one for its backoff. */
const roundsPerRetry = 2;

export class PlannedRun extends SimulatedRun {
  /** The places at which a fault could have begun. They're only noted in a run without a long fault. */
  readonly sends: Opening<Omit<Losses, "kind">>[] = [];
  readonly steps: Opening<Omit<Outage, "kind">>[] = [];
  /**
   * The kinds of messages that nodes were still sending in the fault's last rounds. `recurring` has all of them, and
   * `blocked` those that the fault kept from arriving.
   */
  readonly blocked = new Set<string>();
  readonly recurring = new Set<string>();
  /** The link and the type of each blocked message or refusal. These stand for the loops that are retrying. */
  readonly retryLoops = new Set<string>();
  /** The types of the refusals that were still sent in those rounds. */
  readonly refusals = new Set<string>();
  /** The messages that arrive after the fault, by the number of the send. */
  readonly oldMessages = new Map<number, MessageInFlight>();
  /** How long the fault lasted. */
  faultMs = 0;
  /** The number of its rounds so far. */
  round = 0;

  private readonly plan: FaultPlan;
  private readonly limits: RunLimits;
  private phase: "before" | "during" | "after" = "before";
  private sendCount = 0;
  private stepCount = 0;
  private hasCrashed = false;
  private dueOutages: Outage[] = [];
  /** In `scatter`, the kinds whose latest message was lost. In `claimAsOld`, the contents already kept back. */
  private readonly markedKinds = new Set<string>();

  private faultStart = { events: 0, ms: 0 };
  /** The number of events before the current round, or before the current wait for the goals. */
  private waitStart = 0;
  private waitEvents: number;
  private catchUps = 0;

  constructor(setup: RunSetup, plan: FaultPlan, limits: RunLimits) {
    super(setup);
    this.plan = plan;
    this.limits = limits;
    this.waitEvents = limits.calmEvents;
    this.injector.isActive = false;
  }

  override chooseCrashPoint(node: ModelNode, effects: readonly Effect[]): number | undefined {
    const step = this.stepCount++;
    const { crash, fault } = this.plan;
    if (!fault) this.noteStep(node, step, effects);

    const outage = [crash, fault].find((planned) => planned && isOutage(planned) && planned.step === step) as Outage;
    if (outage) this.dueOutages.push(outage);
    return outage?.afterEffects;
  }

  override onSend(message: MessageInFlight): void {
    if (this.startupMessages) return super.onSend(message);

    const number = this.sendCount++;
    const { fault } = this.plan;
    if (!fault) this.noteSend(message, number);
    if (!fault || this.phase === "after") return super.onSend(message);

    if (isOutage(fault)) {
      this.noteRetry(message, message.to.id === fault.node);
      if (this.limits.mayDuplicate(message.envelope) && this.claimAsOld(message, number))
        this.keepCopy(message, number);
      return super.onSend(message);
    }

    const links = fault.isolates?.links ?? [fault];
    const isOnLink =
      number >= fault.message && links.some(({ from, to }) => message.from.id === from && message.to.id === to);
    if (isOnLink && fault.kind === "scatter") return this.scatter(message);
    if (isOnLink && this.phase === "before") this.beginFault();

    this.noteRetry(message, isOnLink);
    if (!isOnLink) super.onSend(message);
    else if (this.claimAsOld(message, number)) this.oldMessages.set(number, message);
    else this.drop(message);
  }

  override onHold(message: MessageInFlight): void {
    const { fault } = this.plan;
    this.noteRetry(message, fault?.kind === "crash" && message.to.id === fault.node);
    super.onHold(message);
  }

  protected override advance(): RunEnding | undefined {
    for (const outage of this.dueOutages.splice(0)) this.beginOutage(outage);

    while (this.phase === "during" && this.isRoundOver) this.beginRound();
    const ending = this.phase === "during" ? undefined : this.waitForGoals();
    return ending ?? super.advance();
  }

  // The fault.

  private beginOutage(outage: Outage): void {
    const node = this.cluster.model.node(outage.node);
    if (node.status === "up") this.cluster.applyNodeEvent(node, outage.kind);
    if (outage.kind === "crash") this.injector.counts.crashes++;
    if (outage === this.plan.fault) return this.beginFault();

    this.hasCrashed = true;
    this.schedule("recovery", node, restartMs);
  }

  private beginFault(): void {
    this.phase = "during";
    this.faultStart = { events: this.events, ms: this.cluster.now };
    this.waitStart = this.events;
  }

  private get isRoundOver(): boolean {
    return this.events - this.waitStart >= maxEventsPerRound || this.isAtRest(this.peekValid());
  }

  private beginRound(): void {
    const { cluster, plan, limits } = this;
    // A backoff may grow beyond every duration in the code.
    const latestMs = Math.max(cluster.now + limits.durationMs, this.findLastDeadlineMs(this.faultStart.ms));
    const maxEvents = Math.min(maxEventsPerRound + meanEventsPerRound * plan.rounds, maxFaultEvents);
    const hasTooManyEvents = this.events - this.faultStart.events > maxEvents;
    if (this.round >= plan.rounds || hasTooManyEvents || latestMs > maxClockMs) return this.endFault();

    this.round++;
    this.waitStart = this.events;
    cluster.now = plan.isSlow ? latestMs : Math.min(this.findLastDeadlineMs(), latestMs);
  }

  private endFault(): void {
    this.phase = "after";
    this.faultMs = this.cluster.now - this.faultStart.ms;
    this.waitStart = this.events;
    // Each message that has piled up may cause some work.
    this.waitEvents += this.events - this.faultStart.events;
    this.onHealing?.();

    const { fault } = this.plan;
    if (fault && isOutage(fault)) this.schedule("recovery", this.cluster.model.node(fault.node), 0);

    // The oldest message arrives last, so that no newer one can undo its harm.
    const { toMs } = spanOf(this.config.latency);
    for (const [index, message] of [...this.oldMessages.values()].reverse().entries())
      this.schedule("message", message, (1 + index / maxOldMessages) * toMs);
  }

  private drop(message: MessageInFlight): void {
    this.injector.counts.drops++;
    this.cluster.drop(message);
  }

  /**
   * Loses a message, unless the last one of its kind was lost. Timers stay punctual, because the protocol makes
   * progress.
   */
  private scatter(message: MessageInFlight): void {
    const kind = classify(message.envelope);
    const isRetry = this.markedKinds.delete(kind);
    if (isRetry || this.injector.counts.drops >= this.plan.rounds) return super.onSend(message);

    this.markedKinds.add(kind);
    this.drop(message);
    this.waitStart = this.events;
    this.onHealing?.();
  }

  /** Decides whether to deliver this message after the fault. With `"any"`, only the first of equal ones is picked. */
  private claimAsOld({ envelope }: MessageInFlight, number: number): boolean {
    const { oldMessages } = this.plan;
    if (oldMessages !== "any") return oldMessages.includes(number);

    const content = `${envelope.from}->${envelope.to} ${JSON.stringify(envelope.body)}`;
    if (this.markedKinds.has(content) || this.markedKinds.size >= maxOldMessages) return false;

    this.markedKinds.add(content);
    return true;
  }

  private keepCopy(message: MessageInFlight, number: number): void {
    this.injector.counts.duplicates++;
    this.oldMessages.set(number, this.cluster.duplicate(message));
  }

  // Before and after the fault.

  private waitForGoals(): RunEnding | undefined {
    const next = this.peekValid();
    if (!next) return this.checkEnd("quiet");

    const isWaitOver = this.events - this.waitStart >= this.waitEvents;
    if (!isWaitOver && !this.isAtRest(next)) return undefined;

    const [goal] = this.checker.missingGoals();
    if (!goal) return "time";
    if (!isWaitOver) return undefined;

    if (this.catchUps >= maxCatchUps) {
      const failure = this.checker.describeStuck(goal, { reason: "tested" });
      this.checker.violation = nameWaitingHandler(failure, this.cluster.model);
      this.failedAtEnd = true;
      return "broken";
    }

    // A long backoff may be all that holds up the goal.
    const lastDeadlineMs = this.findLastDeadlineMs();
    if (lastDeadlineMs > 10 * maxClockMs) return "events";

    this.cluster.now = lastDeadlineMs;
    this.catchUps++;
    this.waitStart = this.events;
    this.waitEvents *= 2;
    return undefined;
  }

  /** True if nothing happens until a timer fires: no node is about to recover, and no message is about to arrive. */
  private isAtRest(next: ScheduledEvent | undefined): boolean {
    if (!next) return true;
    const isWaiting = next.at > this.cluster.now && (next.kind === "timer" || next.kind === "repeat");
    if (!isWaiting) return false;

    const { model } = this.cluster;
    const isRestarting = ({ id, status }: ModelNode) =>
      status === "down" && id === this.plan.crash?.node && !this.config.faults.staysDown?.includes(id);
    if (model.nodes.some(isRestarting)) return false;

    const keptBack = this.phase === "after" ? [] : [...this.oldMessages.values()];
    return [...model.flight.all()].every((message) => !model.canArrive(message) || keptBack.includes(message));
  }

  /** The time at which every retransmission is due, and every timer that was set at `sinceMs` or later. */
  private findLastDeadlineMs(sinceMs = -Infinity): number {
    const { nodes, now } = this.cluster;
    const deadlines = nodes.flatMap(({ status, local }) => {
      if (status !== "up") return [];
      const retransmissions = local.calls.filter(({ retry }) => retry).map(() => now + this.config.repeatMs);
      const timers = local.timers.filter(({ deadline, ms }) => deadline - ms >= sinceMs);
      return [...timers.map(({ deadline }) => deadline), ...retransmissions];
    });

    // The queue rounds its times to microseconds.
    const lastMs = deadlines.filter(Number.isFinite).reduce((latest, ms) => Math.max(latest, ms), now);
    return Math.round(lastMs * 1000) / 1000;
  }

  // What the run has seen.

  private noteSend({ envelope }: MessageInFlight, message: number): void {
    const { from, to } = envelope;
    this.sends.push({ key: classify(envelope), fault: { from, to, message }, followsCrash: this.hasCrashed });
  }

  /** A step that sends several messages can also be cut short after the first. */
  private noteStep({ id: node }: ModelNode, step: number, effects: readonly Effect[]): void {
    const key = `${node} ${withoutNumbers(effects)}`;
    const followsCrash = this.hasCrashed;
    this.steps.push({ key, fault: { node, step }, followsCrash });

    const sends = effects.filter(isCrashPoint).flatMap((effect, index) => ("to" in effect ? [index] : []));
    if (sends.length > 1)
      this.steps.push({ key: `${key} in part`, fault: { node, step, afterEffects: sends[0]! + 1 }, followsCrash });
  }

  private noteRetry({ envelope }: MessageInFlight, isBlocked: boolean): void {
    const isInLastRounds = this.phase === "during" && this.round > this.plan.rounds - roundsPerRetry;
    if (!isInLastRounds) return;

    const kind = classify(envelope);
    this.recurring.add(kind);
    if (isBlocked) this.blocked.add(kind);

    const { type = "" } = Object(envelope.body) as { readonly type?: string };
    const isRefusal = this.limits.refusals.includes(type);
    if (isRefusal) this.refusals.add(type);
    if (isBlocked || isRefusal) this.retryLoops.add(`${envelope.from}->${envelope.to} ${type}`);
  }
}

/** The kind of a message. Its retransmissions are of the same kind, even if they're numbered. */
function classify({ from, to, body }: Envelope): string {
  return `${from}->${to} ${withoutNumbers(body)}`;
}

function withoutNumbers(data: unknown): string {
  return JSON.stringify(data ?? null).replace(/[\d.]+/g, "");
}
