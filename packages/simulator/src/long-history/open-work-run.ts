/**
 * A run in which one piece of work stays open during a long history, and then meets a restart. It has four phases:
 *
 * 1. `opening`: only the work runs, until it has forced the plan's number of records.
 * 2. `history`: the network loses the work's messages, while the writer fills the servers' logs.
 * 3. `reading`: the servers restart, and the reader looks at the work's data. The work's messages are still lost.
 * 4. `healing`: the work can finish.
 */
import { type Effect, isCrashPoint, type NodeId } from "@workbook/harness";
import type { MessageInFlight, ModelNode } from "@workbook/harness/internal";
import { calm } from "../fault-injector.ts";
import type { RunEnding } from "../property-checker.ts";
import { constant } from "../random-numbers.ts";
import { type RunSetup, SimulatedRun } from "../simulated-run.ts";
import type { HoldPlan, OpenWork } from "./options.ts";

/** Work that hasn't forced its next record by then has ended. */
const openingMs = 3_000;
/** Enough for a reader to wait for a lock, and then to resolve it. */
const readingMs = 1_000;
const outageMs = 10;

export class OpenWorkRun extends SimulatedRun {
  /** True if the work has reached the plan's stage. */
  hasOpened = false;
  /** The compactions during the history. */
  compactions = 0;

  private readonly work: OpenWork;
  private readonly plan: HoldPlan;
  /** A correct design may make the writer wait for the open work, so the history has a time limit. */
  private readonly historyMs: number;
  private phase: "starting" | "opening" | "history" | "reading" | "healing" = "starting";
  private phaseEndMs = 0;
  private forcingSteps = 0;
  /** The server that has compacted its log last, while the work was held. */
  private compactor: NodeId | undefined;
  /** The servers that have crashed after a compaction in the `reading` phase, as they do if a recovery compacts. */
  private readonly crashedAgain = new Set<ModelNode>();
  private crashesAfterStep: ModelNode | undefined;

  constructor(setup: RunSetup, work: OpenWork, plan: HoldPlan) {
    // The phases decide when faults end and who recovers, so that the writer can stay paused.
    const faults = { ...calm, outage: constant(Infinity) };
    super({ ...setup, config: { ...setup.config, faults, faultsMs: Infinity } });
    this.work = work;
    this.plan = plan;
    this.historyMs = setup.config.faultsMs;
  }

  override async run(): Promise<RunEnding> {
    const ending = await super.run();

    const { checker, compactor, work } = this;
    const { violation } = checker;
    if (violation && compactor !== undefined && this.injector.counts.crashes > 0) {
      const cause = `${compactor} had compacted its log while ${work.name} was open, and then restarted`;
      const data = { ...violation.data, compaction: "while-open", compactedBy: compactor };
      checker.violation = { ...violation, sentence: `${violation.sentence}; ${cause}`, data };
    }
    return ending;
  }

  override chooseCrashPoint(node: ModelNode, effects: readonly Effect[]): number | undefined {
    if (this.phase === "opening") {
      this.countForcingStep(effects);
      return undefined;
    }

    const endsHistory = this.phase === "history" && node.id === this.work.writer && effects.some(this.work.endsHistory);
    if (endsHistory) this.phaseEndMs = this.awakeMs;

    const compacts = this.isHeld && this.work.servers.includes(node.id) && effects.some(isCompaction);
    if (!compacts || !this.shouldCrashAtCompaction(node)) return undefined;

    // The crash follows the compaction itself, since a later effect of the step might repair it.
    const crashPoints = effects.filter(isCrashPoint);
    const crashPoint = crashPoints.findIndex(isCompaction) + 1;
    if (crashPoint === crashPoints.length) {
      this.crashesAfterStep = node;
      return undefined;
    }

    this.scheduleRestart(node);
    return crashPoint;
  }

  override onSend(message: MessageInFlight): void {
    if (!this.isHeld || !this.work.needs(message.envelope)) return super.onSend(message);

    this.injector.counts.drops++;
    this.cluster.drop(message);
  }

  protected override advance(): RunEnding | undefined {
    if (this.crashesAfterStep) this.crash(this.crashesAfterStep);
    this.crashesAfterStep = undefined;

    while (this.phase !== "healing" && (this.peekValid()?.at ?? Infinity) >= this.phaseEndMs) {
      if (this.phase === "starting") this.beginOpening();
      else if (this.phase === "opening") return "quiet";
      else if (this.phase === "history") this.beginReading();
      else this.endHold();
    }
    return super.advance();
  }

  private get isHeld(): boolean {
    return this.phase === "history" || this.phase === "reading";
  }

  private beginOpening(): void {
    this.enter("opening", openingMs);
    for (const id of [this.work.writer, this.work.reader]) this.cluster.applyNodeEvent(this.findNode(id), "pause");
  }

  private countForcingStep(effects: readonly Effect[]): void {
    if (effects.some(({ kind }) => kind === "force" || kind === "compact")) this.forcingSteps++;
    if (this.forcingSteps < this.plan.stage) return;

    this.hasOpened = true;
    const hasHistory = this.plan.lastCompaction > 0;
    this.enter("history", hasHistory ? this.historyMs : 0);
    if (hasHistory) this.schedule("recovery", this.findNode(this.work.writer), 0);
  }

  private shouldCrashAtCompaction(node: ModelNode): boolean {
    if (this.phase === "reading") {
      if (this.crashedAgain.has(node)) return false;

      this.crashedAgain.add(node);
      this.compactor ??= node.id;
      return true;
    }

    this.compactor = node.id;
    this.compactions++;
    const isLast = this.compactions === this.plan.lastCompaction;
    if (isLast) this.phaseEndMs = this.awakeMs;
    return isLast || this.plan.crashesAtEach;
  }

  /** Stops the history for good, so that a failure follows its cause closely. */
  private beginReading(): void {
    const writer = this.findNode(this.work.writer);
    if (writer.status === "up") this.cluster.applyNodeEvent(writer, "pause");

    const hasCrashedAtCompaction = this.compactions > 0 && this.compactions === this.plan.lastCompaction;
    if (!hasCrashedAtCompaction) for (const id of this.work.servers) this.crash(this.findNode(id));

    this.enter("reading", readingMs);
    this.schedule("recovery", this.findNode(this.work.reader), 2 * outageMs);
  }

  private endHold(): void {
    this.phase = "healing";
    this.beginHealing(this.awakeMs);
  }

  private enter(phase: OpenWorkRun["phase"], durationMs: number): void {
    this.phase = phase;
    this.phaseEndMs = this.awakeMs + durationMs;
  }

  private crash(node: ModelNode): void {
    if (node.status !== "up") return;

    this.cluster.crash(node);
    this.scheduleRestart(node);
  }

  private scheduleRestart(node: ModelNode): void {
    this.injector.counts.crashes++;
    this.schedule("recovery", node, outageMs);
  }

  /** No unforced record survives, so that every plan's run is the same up to its restart. */
  override chooseSurvivors(): number {
    return 0;
  }

  private findNode(id: NodeId): ModelNode {
    return this.cluster.model.node(id);
  }
}

function isCompaction({ kind }: Effect): boolean {
  return kind === "compact";
}
