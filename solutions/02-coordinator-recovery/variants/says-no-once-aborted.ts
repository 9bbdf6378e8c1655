/**
 * A participant that has received an abort replies No to a late `prepare`. This is safe because its vote no longer
 * counts.
 */
import type { Variant } from "@workbook/grading";
import type { NodeId } from "@workbook/harness";
import { Participant as Reference } from "#reference/participant.ts";

export const variant: Variant = { replaces: "participant.ts", shape: "votes No once it has received an abort" };

export class Participant extends Reference {
  override onPrepare(from: NodeId): void {
    if (this.decision === "abort") this.ctx.send(from, { type: "vote", vote: "no" });
    else super.onPrepare(from);
  }
}
