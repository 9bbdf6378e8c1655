/**
 * A participant that acknowledges the commit, too, as in two-phase commit. No node needs that ack, and it does no harm.
 */
import type { Variant } from "@workbook/grading";
import { Participant as Reference } from "#reference/participant.ts";

export const variant: Variant = { replaces: "participant.ts", shape: "a participant replies in all three rounds" };

export class Participant extends Reference {
  override onDoCommit(): void {
    super.onDoCommit();
    this.ctx.send(this.coordinator, { type: "ack" });
  }
}
