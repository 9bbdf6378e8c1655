/**
 * The faults of one run of {@link outlast}, as plain data. Runs are deterministic, so a fault's start is the number of
 * a message or a step.
 */
import type { NodeId } from "@workbook/harness";

export interface Link {
  readonly from: NodeId;
  readonly to: NodeId;
}

/** From some message on, a link loses all messages (`burst`), or every other one of each kind (`scatter`). */
export interface Losses extends Link {
  readonly kind: "burst" | "scatter";
  /** The number of messages that the run sends before the first lost one. */
  readonly message: number;
  /** For a burst that cuts a node off: that node, and all of its links that may lose messages. */
  readonly isolates?: { readonly node: NodeId; readonly links: readonly Link[] };
}

/** A node crashes or pauses after one of its steps. */
export interface Outage {
  readonly kind: "crash" | "pause";
  readonly node: NodeId;
  /** The number of steps that the run takes before that one. */
  readonly step: number;
  /** For a crash inside the step, the number of its effects that happen. */
  readonly afterEffects?: number;
}

export type LongFault = Losses | Outage;

export interface FaultPlan {
  /** A crash that comes first, to reach the code that recovers from it. The node restarts soon, or never. */
  readonly crash?: Outage | undefined;
  readonly fault?: LongFault | undefined;
  /**
   * How long the fault lasts. In each round, every running timer fires once. For scattered losses, it's their maximum
   * number.
   */
  readonly rounds: number;
  /** True if each round outlasts every duration in the code. Otherwise it ends with the last of its timers. */
  readonly isSlow: boolean;
  /**
   * The stale messages to deliver once the fault is over, by number. A burst delays them instead of losing them; for a
   * crash or a pause, they're duplicates of messages sent before it ended. `"any"` picks the first copy of each
   * distinct message, up to a limit.
   */
  readonly oldMessages: readonly number[] | "any";
}

export function isOutage(fault: LongFault): fault is Outage {
  return fault.kind === "crash" || fault.kind === "pause";
}
