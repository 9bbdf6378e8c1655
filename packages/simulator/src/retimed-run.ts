/**
 * Runs a script (a list of recorded moves, see move.ts) from which the shrinker has removed moves. The script gives the
 * order of the moves, and each gets a time at which the simulator could have made it. Whatever falls due in between
 * happens too, even if the script lacks it: a timer fires, a message on a reliable link arrives, an outage ends.
 */
import { type Envelope, type PendingTimer, timerKey } from "@workbook/harness";
import { canHappen, isNodeEvent, type MessageInFlight, type ModelNode, recoveryFrom } from "@workbook/harness/internal";
import { EventQueue } from "./event-queue.ts";
import {
  crashPointOf,
  findFiredTimer,
  findIdleCall,
  findLateMessages,
  findMessage,
  type MessageChoice,
  type ScriptedMove,
  survivorsOf,
  toleranceMs,
} from "./move.ts";
import type { RunEnding } from "./property-checker.ts";
import { delayOf, type RunSetup, SimulatedRun } from "./simulated-run.ts";
import {
  arrivalWindow,
  duplicateWindow,
  isDownForGood,
  mayBeLost,
  recoveryWindow,
  type TimeWindow,
} from "./time-limits.ts";

/**
 * How a move's time is chosen within its window:
 *
 * - `recorded`: as close as possible to its time in the script.
 * - `hurried`: likewise, but ahead of whatever falls due next.
 * - `earliest`: without waiting.
 * - `draft`: as recorded, but timers and recoveries may be late. The simulator can't produce such a run, so it's never
 *   shown.
 */
export type Pace = "recorded" | "hurried" | "earliest" | "draft";

export interface RetimingPlan {
  readonly script: readonly ScriptedMove[];
  readonly pace: Pace;
  /** The run stops if the script grows beyond this many moves. */
  readonly maxMoves: number;
  /** If set, a healing phase follows. After this many of its events, the run ends if it has reached its goals. */
  readonly healingEvents: number | undefined;
  /** True to end after `healingEvents` even if a goal is missing, on the assumption that it would stay missing. */
  readonly presumesStuck: boolean;
}

/** Something that can happen within a window of time. */
interface Action extends TimeWindow {
  /** The node whose pause holds it up. */
  readonly node?: ModelNode;
  readonly timer?: PendingTimer;
  isPending(): boolean;
  perform(): void | Promise<void>;
}

interface Deadline {
  readonly at: number;
  readonly order: number;
  readonly action: Action;
}

/** The resolution of virtual time. */
const tickMs = 0.001;

export class RetimedRun extends SimulatedRun {
  private readonly plan: RetimingPlan;
  private readonly deadlines = new EventQueue<Deadline>();
  private deadlineCount = 0;
  /** The actions that fell due at nodes that are paused. */
  private deferredActions: Action[] = [];

  private readonly deliveries = new Map<MessageInFlight, Action>();
  private readonly expiries = new Map<PendingTimer, Action>();
  private readonly recoveries = new Map<ModelNode | "network", Action>();
  /** The next retransmission, by node and call. */
  private readonly retransmissions = new Map<string, Action>();
  private readonly resumedMs = new Map<ModelNode | undefined, number>();
  /** Messages that need not arrive, because the network may have lost them. */
  private readonly losable = new Set<MessageInFlight>();
  /** The timers that fired before the script got to them, by node and key. */
  private readonly firedAhead = new Set<string>();

  private currentMove: ScriptedMove | undefined;
  private moveCount = 0;
  private isScriptOver = false;
  private goalCheckEvent = Infinity;

  constructor(setup: RunSetup, plan: RetimingPlan) {
    super(setup);
    this.plan = plan;
    this.injector.isActive = false;
    this.startupMessages = undefined;
  }

  override async run(): Promise<RunEnding> {
    const { script, healingEvents } = this.plan;
    for (const move of script) {
      this.events++;

      // Whatever falls due first happens first. That can change what the move stands for, so it's looked up each time.
      while (!this.stopReason) {
        const action = this.findAction(move);
        if (!action) break;

        const atMs = this.chooseTime(action, move);
        const due = this.findDueBefore(atMs, action) ?? this.findEarlierTimer(action, atMs);
        const pendingStep = due ? this.performAt(due.action, due.at) : this.performAt(action, atMs, move);
        if (pendingStep) await pendingStep;
        if (due) continue;

        this.noteOutages();
        break;
      }
      if (this.stopReason) return this.stopReason;
    }

    return healingEvents === undefined ? "quiet" : this.heal(healingEvents);
  }

  protected override get stopReason(): RunEnding | undefined {
    return this.moveCount > this.plan.maxMoves ? "stopped" : super.stopReason;
  }

  /** Waits until every outage has lasted long enough, and lets the simulator take over. */
  private async heal(healingEvents: number): Promise<RunEnding> {
    const recoveryTimes = [...this.recoveries.values()].map(({ fromMs }) => fromMs).filter(Number.isFinite);
    const atMs = Math.max(this.awakeMs, ...recoveryTimes);
    for (let due = this.findDueBefore(atMs); due && !this.stopReason; due = this.findDueBefore(atMs))
      await this.performAt(due.action, due.at);
    if (this.stopReason) return this.stopReason;

    this.setTime(atMs);
    this.dropLost(this.losable);
    this.currentMove = undefined;
    this.isScriptOver = true;
    this.goalCheckEvent = this.events + healingEvents;

    this.beginHealing(atMs);
    // Fewer faults must not leave the nodes less time to reach their goals.
    this.healingEndMs = Math.max(atMs, this.config.faultsMs) + this.config.healingMs;
    return this.runEventLoop();
  }

  protected override advance(): RunEnding | undefined {
    if (this.events < this.goalCheckEvent) return super.advance();

    this.goalCheckEvent = Infinity;
    const isOver = this.plan.presumesStuck || this.checker.missingGoals().length === 0;
    return isOver ? this.checkEnd("time") : super.advance();
  }

  // Time.

  private chooseTime(action: Action, { choice, sleptMs = 0 }: ScriptedMove): number {
    const { pace } = this.plan;
    const staysAheadOfDeadlines = pace === "hurried" || pace === "earliest";
    const nextDeadline = staysAheadOfDeadlines ? this.nextDeadline() : undefined;
    const nextDueMs = nextDeadline?.at ?? Infinity;

    const recordedMs = (choice.at ?? 0) - sleptMs;
    const wantedMs = pace === "earliest" ? action.fromMs : recordedMs;
    const passesDeadline = wantedMs > nextDueMs + tickMs / 2;
    const preferredMs = passesDeadline ? nextDueMs - tickMs : wantedMs;

    return Math.max(this.awakeMs, action.fromMs, Math.min(preferredMs, this.latestTimeOf(action)));
  }

  private setTime(awakeMs: number): void {
    this.cluster.now = Math.max(this.cluster.now, Math.round(awakeMs * 1000) / 1000 + this.sleptMs);
  }

  /** An action that had to wait for a paused node may happen right after the pause, even if its window has closed. */
  private latestTimeOf({ node, toMs }: Action): number {
    if (node?.status === "paused") return Infinity;
    return Math.max(toMs, (this.resumedMs.get(node) ?? -Infinity) + toleranceMs);
  }

  private getDelivery(message: MessageInFlight): Action {
    const delivery = this.deliveries.get(message);
    if (!delivery) throw new Error(`no delivery is planned for message ${message.number}`);
    return delivery;
  }

  private mayStillArrive(message: MessageInFlight): boolean {
    return this.awakeMs <= this.latestTimeOf(this.getDelivery(message)) + toleranceMs;
  }

  /** Records the loss of those messages that the script has left in flight for too long. */
  private dropLost(messages: Iterable<MessageInFlight>): void {
    for (const message of [...messages]) {
      if (!message.gone && !this.mayStillArrive(message)) this.cluster.drop(message);
    }
  }

  private addDeadline(action: Action, at = action.toMs): void {
    if (at < Infinity) this.deadlines.push({ at, order: this.deadlineCount++, action });
  }

  private nextDeadline(): Deadline | undefined {
    for (let next = this.deadlines.peek(); next; next = this.deadlines.peek()) {
      const { action } = next;
      if (action.node?.status === "paused") this.deferredActions.push(action);
      else if (action.isPending()) return next;
      this.deadlines.pop();
    }
    return undefined;
  }

  /** The next action that has to happen before the clock can get to this time. */
  private findDueBefore(atMs: number, planned?: Action): Deadline | undefined {
    const next = this.nextDeadline();
    const isDue = next && next.action !== planned && next.at < atMs - 2 * tickMs;
    if (!isDue) return undefined;
    return this.findEarlierTimer(next.action, next.at) ?? next;
  }

  /** Times alone don't order the timers that are due together, or that a pause has made late. */
  private findEarlierTimer({ node, timer }: Action, at: number): Deadline | undefined {
    const keepsTimerOrder = this.config.ordersTimers && this.plan.pace !== "draft";
    if (!node || !timer || !keepsTimerOrder) return undefined;

    const first = node.local.timers.reduce((best, next) => (next.deadline < best.deadline - tickMs / 2 ? next : best));
    return first === timer ? undefined : { at, order: 0, action: this.expiries.get(first)! };
  }

  /** @param move the move that asks for this action, unless it just fell due */
  private performAt(action: Action, atMs: number, move?: ScriptedMove): void | Promise<void> {
    if (!move) this.events++;
    this.moveCount++;
    this.currentMove = move;

    this.sleptMs = Math.max(this.sleptMs, move?.sleptMs ?? 0);
    this.setTime(atMs);
    return action.perform();
  }

  // Finding the action for a scripted move. There is none if the move isn't enabled.

  private findAction({ choice, envelope }: ScriptedMove): Action | undefined {
    const { cluster } = this;
    if ("message" in choice) return this.findMessageAction(choice, envelope!);
    if (choice.kind === "heal") return this.recoveries.get("network");
    if (choice.kind === "partition") {
      const side = cluster.nodes.filter(({ id }) => choice.side.includes(id));
      return cluster.model.split ? undefined : this.createFault(() => cluster.partition(side));
    }

    const node = cluster.model.node(choice.node);
    if (isNodeEvent(choice)) {
      if (!canHappen(choice.kind, node.status)) return undefined;
      if (node.status === "waiting" || node.status === "up")
        return this.createFault(() => cluster.applyNodeEvent(node, choice.kind));
      return choice.kind === recoveryFrom(node.status) ? this.recoveries.get(node) : undefined;
    }

    if (node.status !== "up") return undefined;
    if (choice.kind === "retransmit") return this.findRetransmission(node, choice.call);

    const hasFiredAlready = this.firedAhead.delete(`${node.id} ${timerKey(choice)}`);
    if (hasFiredAlready) return undefined;

    const timer = findFiredTimer(cluster, choice);
    return timer && this.expiries.get(timer);
  }

  private findMessageAction(choice: MessageChoice, envelope: Envelope): Action | undefined {
    const message = findMessage(this.cluster, envelope, choice, (candidate) => this.mayStillArrive(candidate));
    if (!message) return undefined;

    const delivery = this.getDelivery(message);
    if (choice.kind === "deliver") return message.to.status === "up" ? delivery : undefined;
    if (choice.kind === "duplicate")
      return this.mayStillArrive(message) ? this.createFault(() => this.duplicate(message), this.awakeMs) : undefined;
    if (!mayBeLost(this.config, message, this.awakeMs)) return undefined;
    return this.createFault(() => this.cluster.drop(message), this.awakeMs);
  }

  /** A retransmission can be late if those before it were lost. */
  private findRetransmission(node: ModelNode, scriptedCall: string): Action | undefined {
    const action = this.retransmissions.get(`${node.id} ${findIdleCall(node, scriptedCall)}`);
    return action && { ...action, toMs: Infinity };
  }

  private createFault(perform: Action["perform"], toMs = this.config.faultsMs): Action | undefined {
    const fromMs = this.awakeMs;
    return fromMs <= this.config.faultsMs ? { fromMs, toMs, isPending: () => true, perform } : undefined;
  }

  override chooseCrashPoint(): number | undefined {
    return this.awakeMs <= this.config.faultsMs ? crashPointOf(this.currentMove?.choice) : undefined;
  }

  override chooseSurvivors(unforced: number): number {
    return Math.min(unforced, survivorsOf(this.currentMove?.choice));
  }

  // The actions that a step enables.

  override onSend(message: MessageInFlight): void {
    super.onSend(message);
    if (!this.isScriptOver) this.expectDelivery(message, arrivalWindow(this.config, message, this.awakeMs));
  }

  override onHold(message: MessageInFlight): void {
    super.onHold(message);
    if (!this.isScriptOver) this.expectDelivery(message, arrivalWindow(this.config, message, this.awakeMs));
  }

  private duplicate(message: MessageInFlight): void {
    const window = duplicateWindow(this.config, this.getDelivery(message));
    const copy = this.cluster.duplicate(message);
    this.cluster.links?.addCopy(message, copy);
    this.schedule("message", copy, Math.max(0, window.fromMs - this.awakeMs));
    this.expectDelivery(copy, window);
  }

  private expectDelivery(message: MessageInFlight, { fromMs, toMs }: TimeWindow): void {
    const { cluster, config } = this;
    const perform = () => cluster.deliver(message);
    const action = { fromMs, toMs, node: message.to, isPending: () => !message.gone, perform };
    this.deliveries.set(message, action);

    // A message that the script never delivers normally just counts as lost. That won't do if drops are limited, or on
    // a FIFO link, which it would block. There, it arrives by its deadline unless the script drops it.
    const needsDropMove = config.fifo || config.faults.atMost?.drops !== undefined;
    if (!needsDropMove && mayBeLost(config, message, this.awakeMs)) this.losable.add(message);
    else this.addDeadline(action);
  }

  override onTimer(node: ModelNode, timer: PendingTimer): void {
    super.onTimer(node, timer);
    if (this.isScriptOver) return;

    const key = timerKey(timer.input);
    const perform = () => {
      if (!this.currentMove) this.firedAhead.add(`${node.id} ${key}`);
      return this.fire(node, timer);
    };

    const dueMs = this.awakeMs + delayOf(timer);
    const isPending = () => node.local.timerOf(key) === timer;
    const action = { fromMs: dueMs, toMs: dueMs, node, timer, isPending, perform };
    this.expiries.set(timer, action);
    if (this.plan.pace !== "draft") this.addDeadline(action);
  }

  override onRetryingCall(node: ModelNode, call: string): void {
    super.onRetryingCall(node, call);
    if (!this.isScriptOver) this.expectRetransmission(node, call);
  }

  private expectRetransmission(node: ModelNode, call: string): void {
    const key = `${node.id} ${call}`;
    const perform = () => {
      this.expectRetransmission(node, call);
      this.dropLost(node.exchanges.get(call) ?? []);
      if (node.isUnderWay(call)) this.moveCount--;
      else this.cluster.retransmit(node, call);
    };

    const isPending = () => this.retransmissions.get(key) === action && node.local.callOf(call) !== undefined;
    const dueMs = this.awakeMs + this.config.repeatMs;
    const action: Action = { fromMs: dueMs, toMs: dueMs, node, isPending, perform };
    this.retransmissions.set(key, action);

    // No node can tell a missing retransmission from one that is lost or slow.
    const link = { from: node, to: this.cluster.model.node(node.local.callOf(call)!.to) };
    const mustArrive = !mayBeLost(this.config, link, dueMs) && arrivalWindow(this.config, link, dueMs).toMs < Infinity;
    if (mustArrive && this.plan.pace !== "draft") this.addDeadline(action);
  }

  /** Plans the end of an outage that the last move has begun. */
  private noteOutages(): void {
    const { cluster, recoveries } = this;
    if (cluster.model.split && !recoveries.has("network")) this.expectRecovery("network");

    for (const node of cluster.nodes) {
      const isOut = node.status !== "up" && node.status !== "waiting";
      if (isOut && !recoveries.has(node) && !isDownForGood(this.config, node)) this.expectRecovery(node);
    }
  }

  private expectRecovery(subject: ModelNode | "network"): void {
    const perform = () => {
      this.recoveries.delete(subject);
      return subject === "network" ? this.cluster.heal() : this.endOutage(subject);
    };

    const window = recoveryWindow(this.config, subject === "network" ? subject : "node", this.awakeMs);
    const action: Action = { ...window, isPending: () => this.recoveries.get(subject) === action, perform };
    this.recoveries.set(subject, action);
    if (this.plan.pace !== "draft") this.addDeadline(action);
  }

  private endOutage(node: ModelNode): void | Promise<void> {
    if (node.status === "down") return this.restart(node);

    this.resumedMs.set(node, this.awakeMs);
    for (const action of this.deferredActions) {
      if (action.node === node) this.addDeadline(action, Math.max(action.toMs, this.awakeMs + toleranceMs));
    }
    this.deferredActions = this.deferredActions.filter((action) => action.node !== node);

    return this.cluster.applyNodeEvent(node, recoveryFrom(node.status)!);
  }

  /**
   * Restarts a node. A message to it is still in flight, rather than lost, if the script says so, or if it can't have
   * arrived yet.
   */
  private restart(node: ModelNode): void | Promise<void> {
    const { cluster, currentMove } = this;
    const held = cluster.model.flight.heldFor(node).filter((message) => this.mayStillArrive(message));
    const scripted = currentMove ? findLateMessages(held, currentMove.late ?? []) : held;
    const late = held.filter(
      (message) => scripted.includes(message) || this.getDelivery(message).fromMs > this.awakeMs,
    );

    for (const message of late) {
      if (!this.losable.has(message)) this.addDeadline(this.getDelivery(message));
    }
    return cluster.start(node, late);
  }
}
