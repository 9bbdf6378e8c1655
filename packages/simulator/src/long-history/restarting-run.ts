/**
 * A random run that also crashes a server right after it has compacted its log. A compaction often repairs what the
 * previous one has lost, so a random crash would hardly ever come in time.
 */
import type { Effect } from "@workbook/harness";
import type { ModelNode } from "@workbook/harness/internal";
import { type RunSetup, SimulatedRun } from "../simulated-run.ts";
import type { DirectedRestarts } from "./options.ts";

/** Code that repeats the chosen effect after each restart must still get past it. */
const maxChosenCrashes = 50;

export class RestartingRun extends SimulatedRun {
  private readonly restarts: DirectedRestarts;
  private readonly compactions = new Map<ModelNode, number>();
  private chosenCrashes = 0;

  constructor(setup: RunSetup, restarts: DirectedRestarts) {
    super(setup);
    this.restarts = restarts;
  }

  override chooseCrashPoint(node: ModelNode, effects: readonly Effect[]): number | undefined {
    const crashPoint = super.chooseCrashPoint(node, effects);
    const mayCrash = crashPoint === undefined && this.injector.isActive && !this.startupMessages;
    if (!mayCrash || !this.restarts.servers.includes(node.id)) return crashPoint;

    if (this.isCompactionDue(node, effects) || this.isChosen(effects)) {
      this.injector.counts.crashes++;
      this.pendingFaults.push({ node, fault: "crash" });
    }
    return undefined;
  }

  /** Code may compact in every step, so after the first three compactions, only the 4th, 8th, 16th and so on count. */
  private isCompactionDue(node: ModelNode, effects: readonly Effect[]): boolean {
    if (!effects.some(({ kind }) => kind === "compact")) return false;

    const nth = (this.compactions.get(node) ?? 0) + 1;
    this.compactions.set(node, nth);
    return nth <= 3 || Number.isInteger(Math.log2(nth));
  }

  private isChosen(effects: readonly Effect[]): boolean {
    const { after } = this.restarts;
    if (!after || this.chosenCrashes >= maxChosenCrashes || !effects.some(after)) return false;

    this.chosenCrashes++;
    return true;
  }
}
