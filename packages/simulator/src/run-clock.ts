/** The clock that monitors read in a simulated run. */
import type { NodeId } from "@workbook/harness";
import type { ClusterModel, ModelNode } from "@workbook/harness/internal";

/** Timestamps are rounded sums, so a timer counts as late only beyond this. */
const roundingMs = 0.01;

/**
 * Tells the time, and when each node was last unable to act on time: down, paused, or with a late timer. A jump of the
 * clock isn't among a run's recorded choices, so it's recognized by the timers that it makes late. That gives a replay
 * the same readings as the original run.
 */
export class RunClock {
  private readonly model: ClusterModel;
  private readonly heldUpAtMs: number[];

  constructor(model: ClusterModel) {
    this.model = model;
    this.heldUpAtMs = model.nodes.map(() => 0);
  }

  get nowMs(): number {
    return this.model.flight.now;
  }

  punctualSinceMs(id: NodeId): number {
    const node = this.model.node(id);
    const isHeldUp = node.status !== "up" || node.local.timers.some(({ deadline }) => this.isPast(deadline));
    return isHeldUp ? this.nowMs : this.heldUpAtMs[node.index]!;
  }

  /** Notes that a node couldn't act until now. */
  noteDelay(node: ModelNode): void {
    this.heldUpAtMs[node.index] = this.nowMs;
  }

  /** Notes that a timer with this deadline fires now. */
  noteExpiry(node: ModelNode, deadline: number): void {
    if (this.isPast(deadline)) this.noteDelay(node);
  }

  private isPast(deadline: number): boolean {
    return deadline + roundingMs < this.nowMs;
  }
}
