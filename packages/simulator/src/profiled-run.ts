/**
 * A simulated run that notes how long its workload lasts, and where its faults happen. `workload-runner.ts` uses that
 * to decide whether to rerun the seed for longer. An *action* is a send, a log write, a decision or an emit.
 */
import { type Choice, type Effect, isCrashPoint, type PendingTimer, type Plain } from "@workbook/harness";
import {
  type BudgetName,
  budgetsOf,
  isLinkFault,
  type MessageInFlight,
  type ModelNode,
} from "@workbook/harness/internal";
import type { ScheduledEvent, SubjectOf } from "./event-queue.ts";
import { isInjected } from "./fault-injector.ts";
import { type RunSetup, SimulatedRun } from "./simulated-run.ts";

/** A fault, with its node or link. A partition has neither. */
export type PlacedFault = readonly [kind: BudgetName, place: string];

export class ProfiledRun extends SimulatedRun {
  readonly faults: readonly PlacedFault[];
  /** Canceled timers count too: a lease that is always released in time can still expire during an outage. */
  longestTimerMs = 0;
  /** The longest crash, pause or partition. */
  longestOutageMs = 0;
  emitCount = 0;
  private readonly actions = new Map<string, { readonly firstMs: number; lastMs: number }>();
  /** When each kind of timer was first set. */
  private readonly timerStarts = new Map<string, number>();

  constructor(setup: RunSetup) {
    const faults: PlacedFault[] = [];
    super({ ...setup, record: (choice, message) => faults.push(...listFaults(choice, message)) });
    this.faults = faults;
  }

  /**
   * The time after which nothing new is expected: each kind of action has happened once, and for each kind of timer
   * that is still pending, the first one has come due.
   */
  get noveltyEndMs(): number {
    const firstTimes = [...this.actions.values()].map(({ firstMs }) => firstMs);
    const dueTimes = this.cluster.nodes.flatMap((node) =>
      node.local.timers.map((timer) => this.timerStarts.get(classifyTimer(node, timer))! + timer.ms),
    );
    return findLatest([...firstTimes, ...dueTimes]);
  }

  /** The time of the last action, among the kinds that don't recur after `limitMs`. */
  findLastActionMs(limitMs = Infinity): number {
    return findLatest([...this.actions.values()].map(({ lastMs }) => lastMs).filter((ms) => ms <= limitMs));
  }

  override chooseCrashPoint(node: ModelNode, effects: readonly Effect[]): number | undefined {
    const { now } = this.cluster;
    for (const effect of effects.filter(isCrashPoint)) {
      const kind = `${node.id} ${effect.kind} ${classifyEffect(effect)}`;
      this.actions.set(kind, { firstMs: this.actions.get(kind)?.firstMs ?? now, lastMs: now });
      if (effect.kind === "emit") this.emitCount++;
    }

    return super.chooseCrashPoint(node, effects);
  }

  override onTimer(node: ModelNode, timer: PendingTimer): void {
    const kind = classifyTimer(node, timer);
    if (!this.timerStarts.has(kind)) this.timerStarts.set(kind, this.cluster.now);
    this.longestTimerMs = Math.max(this.longestTimerMs, timer.ms);
    super.onTimer(node, timer);
  }

  protected override schedule<K extends ScheduledEvent["kind"]>(kind: K, subject: SubjectOf<K>, ms: number): void {
    // An outage ends when the faults do, at the latest.
    if (kind === "recovery" || kind === "heal")
      this.longestOutageMs = Math.max(this.longestOutageMs, Math.min(ms, this.config.faultsMs - this.awakeMs));
    super.schedule(kind, subject, ms);
  }
}

function listFaults(choice: Choice, message: MessageInFlight | undefined): PlacedFault[] {
  const node = "node" in choice ? choice.node : (message?.to.id ?? "");
  const location = message && isLinkFault(choice.kind) ? `${message.from.id}->${node}` : node;
  const kinds = budgetsOf(choice).filter(isInjected);
  return kinds.map((kind) => [kind, location]);
}

/** Jitter shouldn't make a new kind of timer, so only the order of magnitude counts, from a second upwards. */
function classifyTimer({ id }: ModelNode, { ms }: PendingTimer): string {
  return `${id} ${Math.floor(Math.log10(Math.max(ms, 1000)))}`;
}

function classifyEffect(effect: Effect): string {
  if (effect.kind === "send" || effect.kind === "call") return `${effect.to} ${effect.message.type}`;
  return effect.kind === "emit" ? classifyValue(effect.observation) : "";
}

/** Keeps words, and drops what is likely to differ each time, such as numbers and ids. */
function classifyValue(value: Plain): string {
  const label: unknown = Object(value).type ?? value;
  const isWords = typeof label === "string" && /^([A-Z]?[a-z _-]+|[A-Z_]+)$/.test(label);
  return isWords || typeof label === "boolean" ? `${label}` : typeof label;
}

function findLatest(times: readonly number[]): number {
  return times.reduce((latest, ms) => Math.max(latest, ms), 0);
}
