/** A participant that the coordinator can't count on hearing from. */
import type { Context, Node, NodeId } from "@workbook/harness";
import type { Ack, ToParticipant, Vote } from "./messages.ts";

/** Sends at most one Yes, and ignores every later `prepare`. It acknowledges decisions, but never decides. */
export class QuietVoter implements Node<ToParticipant> {
  readonly ctx: Context<Vote | Ack>;
  willVote: boolean;

  constructor(ctx: Context<Vote | Ack>, willVote: boolean) {
    this.ctx = ctx;
    this.willVote = willVote;
  }

  onPrepare(from: NodeId): void {
    if (this.willVote) this.ctx.send(from, { type: "vote", vote: "yes" });
    this.willVote = false;
  }

  onDecision(from: NodeId): void {
    this.ctx.send(from, { type: "ack" });
  }

  onInquiry(): void {}
}
