/**
 * A coordinator that lets in-doubt participants ask first. It pushes the decision only if an ack is still missing
 * later.
 */
import type { Variant } from "@workbook/grading";
import type { Decision } from "@workbook/harness";
import { Coordinator as Reference } from "#reference/coordinator.ts";

export const variant: Variant = { replaces: "coordinator.ts", shape: "in-doubt participants poll" };

export class Coordinator extends Reference {
  override announce(decision: Decision): void {
    this.decision = decision;
    this.ctx.decide(decision);
    this.ctx.setTimer("retransmission", 500);
  }
}
