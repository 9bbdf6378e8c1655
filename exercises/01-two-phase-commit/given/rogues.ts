/** Nodes that violate the protocol. Your nodes must follow it anyway. */
import type { Context, Node, NodeId } from "@workbook/harness";
import type { Ack, Decided, Prepare, ToCoordinator, ToParticipant, Vote } from "./messages.ts";

/** A participant that votes Yes and then No. */
export class FickleVoter implements Node<Prepare | Decided> {
  readonly ctx: Context<ToCoordinator>;

  constructor(ctx: Context<ToCoordinator>) {
    this.ctx = ctx;
  }

  onPrepare(from: NodeId): void {
    this.ctx.send(from, { type: "vote", vote: "yes" });
    this.ctx.send(from, { type: "vote", vote: "no" });
  }

  onDecision(from: NodeId): void {
    this.ctx.send(from, { type: "ack" });
  }
}

/** A participant that votes Yes before it is asked, and again when it is asked. */
export class EagerVoter implements Node<Prepare | Decided> {
  readonly ctx: Context<ToCoordinator>;

  constructor(ctx: Context<ToCoordinator>) {
    this.ctx = ctx;
  }

  onStart(): void {
    this.ctx.send("coordinator", { type: "vote", vote: "yes" });
  }

  onPrepare(from: NodeId): void {
    this.ctx.send(from, { type: "vote", vote: "yes" });
  }

  onDecision(from: NodeId, { decision }: Decided): void {
    this.ctx.decide(decision);
    this.ctx.send(from, { type: "ack" });
  }
}

/** A participant that never votes, or one that retransmits its Yes until it learns the decision. */
export class StubbornVoter implements Node<Prepare | Decided> {
  readonly ctx: Context<ToCoordinator>;
  /** True if it votes Yes and hasn't learned the decision yet. */
  votes: boolean;

  constructor(ctx: Context<ToCoordinator>, votes: boolean) {
    this.ctx = ctx;
    this.votes = votes;
  }

  onPrepare(): void {
    this.onTimer();
  }

  onTimer(): void {
    if (!this.votes) return;

    this.ctx.send("coordinator", { type: "vote", vote: "yes" });
    this.ctx.setTimer("repetition", 40);
  }

  onDecision(from: NodeId, { decision }: Decided): void {
    this.votes = false;
    this.ctx.decide(decision);
    this.ctx.send(from, { type: "ack" });
  }
}

/** A coordinator that asks for a vote and then sends both commit and abort. */
export class TwoFacedCoordinator implements Node<Vote | Ack> {
  readonly ctx: Context<ToParticipant>;
  readonly participant: NodeId;

  constructor(ctx: Context<ToParticipant>, participant: NodeId) {
    this.ctx = ctx;
    this.participant = participant;
  }

  onStart(): void {
    this.ctx.send(this.participant, { type: "prepare" });
  }

  onVote(from: NodeId): void {
    this.ctx.send(from, { type: "decision", decision: "commit" });
    this.ctx.send(from, { type: "decision", decision: "abort" });
  }

  onAck(): void {}
}
