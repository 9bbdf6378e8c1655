/** Two nodes that simulate a delayed inquiry: one sends it, and the other replies to it. */
import type { Context, Node, NodeId } from "@workbook/harness";
import type { Ack, Inquiry, ToParticipant, Vote } from "./messages.ts";

const inquiryIntervalMs = 100;

/** Votes Yes, acknowledges the decision, and asks until it gets a reply. Then it emits `answered`. */
export class LateInquirer implements Node<ToParticipant> {
  readonly ctx: Context<Vote | Ack | Inquiry>;
  readonly coordinator: NodeId;
  acknowledged = false;

  constructor(ctx: Context<Vote | Ack | Inquiry>, coordinator: NodeId) {
    this.ctx = ctx;
    this.coordinator = coordinator;
  }

  onStart(): void {
    this.ctx.setTimer("inquiry", inquiryIntervalMs);
  }

  onPrepare(from: NodeId): void {
    this.ctx.send(from, { type: "vote", vote: "yes" });
  }

  onTimer(): void {
    this.ctx.send(this.coordinator, { type: "inquiry" });
    this.ctx.setTimer("inquiry", inquiryIntervalMs);
  }

  onDecision(from: NodeId): void {
    if (this.acknowledged) {
      this.ctx.emit("answered");
      this.ctx.cancelTimer("inquiry");
    }

    this.acknowledged = true;
    this.ctx.send(from, { type: "ack" });
  }

  onInquiry(): void {}
}

/** Commits, forgets when the ack arrives, and then sends the presumed abort, as if an old inquiry had arrived. */
export class LateAnswerer {
  readonly ctx: Context<ToParticipant>;
  readonly participant: NodeId;
  forgotten = false;

  constructor(ctx: Context<ToParticipant>, participant: NodeId) {
    this.ctx = ctx;
    this.participant = participant;
  }

  onStart(): void {
    this.ctx.send(this.participant, { type: "prepare" });
  }

  onVote(from: NodeId): void {
    this.ctx.send(from, { type: "decision", decision: "commit" });
  }

  onAck(from: NodeId): void {
    if (!this.forgotten) this.ctx.send(from, { type: "decision", decision: "abort" });
    this.forgotten = true;
  }

  onInquiry(): void {}
}
