/**
 * A participant that becomes pre-committed as soon as another node reports that state, which proves that everyone voted
 * Yes.
 */
import type { Variant } from "@workbook/grading";
import type { NodeId } from "@workbook/harness";
import type { StateReply } from "#given/messages.ts";
import { Participant as Reference } from "#reference/participant.ts";

export const variant: Variant = {
  replaces: "participant.ts",
  shape: "a `preCommitted` reply makes an uncertain participant pre-committed",
};

export class Participant extends Reference {
  override onStateReply(from: NodeId, reply: StateReply): void {
    super.onStateReply(from, reply);
    if (reply.state === "preCommitted" && this.state === "uncertain") this.state = "preCommitted";
  }
}
