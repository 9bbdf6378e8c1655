/**
 * Scripted nodes: a coordinator that brings your participant into a state, one that asks for one vote after another,
 * participants that reply with a given state, and a participant that leads.
 */
import type { Context, NodeId } from "@workbook/harness";
import type {
  Ack,
  CanCommit,
  DoCommit,
  PreCommit,
  State,
  StateReply,
  ToCoordinator,
  ToParticipant,
  Vote,
} from "./messages.ts";

/** Brings one participant into the state `until`, and then goes silent. */
export class ScriptedCoordinator {
  readonly ctx: Context<CanCommit | PreCommit>;
  readonly participant: NodeId;
  readonly until: "uncertain" | "preCommitted";

  constructor(ctx: Context<CanCommit | PreCommit>, participant: NodeId, until: "uncertain" | "preCommitted") {
    this.ctx = ctx;
    this.participant = participant;
    this.until = until;
  }

  onStart(): void {
    this.ctx.send(this.participant, { type: "canCommit" });
  }

  onMessage(_from: NodeId, { type }: Vote | Ack | { readonly type: string }): void {
    if (type === "vote" && this.until === "preCommitted") this.ctx.send(this.participant, { type: "preCommit" });
  }
}

/**
 * Asks all participants for their votes. When it has them, it sends the pre-commit to the first one, and goes silent.
 */
export class HalfwayCoordinator {
  readonly ctx: Context<CanCommit | PreCommit>;
  readonly participants: readonly NodeId[];
  /** The number of Yes votes so far. */
  votes = 0;

  constructor(ctx: Context<CanCommit | PreCommit>, participants: readonly NodeId[]) {
    this.ctx = ctx;
    this.participants = participants;
  }

  onStart(): void {
    for (const id of this.participants) this.ctx.send(id, { type: "canCommit" });
  }

  onMessage(_from: NodeId, message: ToCoordinator): void {
    if (message.type !== "vote" || message.vote !== "yes") return;

    this.votes += 1;
    if (this.votes === this.participants.length) this.ctx.send(this.participants[0]!, { type: "preCommit" });
  }
}

/**
 * Runs the three rounds, but asks each participant only after the previous one has voted, so a participant can crash
 * and restart before it is asked.
 */
export class SequentialCoordinator {
  readonly ctx: Context<ToParticipant>;
  readonly participants: readonly NodeId[];
  /** The number of Yes votes so far. */
  votes = 0;
  state: State = "uncertain";

  constructor(ctx: Context<ToParticipant>, participants: readonly NodeId[]) {
    this.ctx = ctx;
    this.participants = participants;
  }

  onStart(): void {
    this.ctx.send(this.participants[0]!, { type: "canCommit" });
    this.ctx.setTimer("silence", 100);
  }

  onMessage(from: NodeId, message: ToCoordinator): void {
    if (message.type === "stateRequest") this.ctx.send(from, { type: "stateReply", state: this.state });
    if (message.type !== "vote" || this.state !== "uncertain") return;
    if (message.vote === "no") return this.end("abort");

    this.votes += 1;
    const next = this.participants[this.votes];
    if (next !== undefined) return this.ctx.send(next, { type: "canCommit" });

    this.state = "preCommitted";
    for (const id of this.participants) this.ctx.send(id, { type: "preCommit" });
    this.ctx.setTimer("silence", 100);
  }

  /**
   * In this exercise, a timer fires only when no message is in flight, so a reply that's still missing will never come.
   */
  onTimer(): void {
    this.end(this.state === "preCommitted" ? "commit" : "abort");
  }

  end(decision: "commit" | "abort"): void {
    this.state = decision === "commit" ? "committed" : "aborted";
    this.ctx.cancelTimer("silence");

    this.ctx.log.force(decision);
    this.ctx.decide(decision);
    for (const id of this.participants) this.ctx.send(id, { type: decision === "commit" ? "doCommit" : "abort" });
  }
}

/** Replies with its state, acknowledges a pre-commit, accepts a decision, and never asks. */
export class ScriptedParticipant {
  readonly ctx: Context<StateReply | Ack>;
  state: State;

  constructor(ctx: Context<StateReply | Ack>, state: State) {
    this.ctx = ctx;
    this.state = state;
  }

  onStart(): void {
    if (this.state === "committed") this.ctx.decide("commit");
    if (this.state === "aborted") this.ctx.decide("abort");
  }

  onMessage(from: NodeId, { type }: ToParticipant): void {
    if (type === "stateRequest") return this.ctx.send(from, { type: "stateReply", state: this.state });
    if (this.state === "committed" || this.state === "aborted") return;

    if (type === "preCommit") {
      this.state = "preCommitted";
      this.ctx.send(from, { type: "ack" });
    } else if (type === "doCommit") {
      this.end("committed");
    } else if (type === "abort") {
      this.end("aborted");
    }
  }

  end(state: "committed" | "aborted"): void {
    this.state = state;
    this.ctx.decide(state === "committed" ? "commit" : "abort");
  }
}

/** A participant that leads. It sends its pre-commit to one participant, and commits when the `ack` arrives. */
export class ScriptedLeader {
  readonly ctx: Context<PreCommit | DoCommit | StateReply>;
  readonly follower: NodeId;
  committed = false;

  constructor(ctx: Context<PreCommit | DoCommit | StateReply>, follower: NodeId) {
    this.ctx = ctx;
    this.follower = follower;
  }

  /** The timer fires when no message is in flight, so the follower has voted. */
  onStart(): void {
    this.ctx.setTimer("lead", 100);
  }

  onTimer(): void {
    this.ctx.send(this.follower, { type: "preCommit" });
  }

  onMessage(from: NodeId, { type }: ToParticipant): void {
    if (type === "stateRequest")
      this.ctx.send(from, { type: "stateReply", state: this.committed ? "committed" : "preCommitted" });
    if (type !== "ack" || this.committed) return;

    this.committed = true;
    this.ctx.decide("commit");
    this.ctx.send(this.follower, { type: "doCommit" });
  }
}

/** A scripted participant that votes Yes. It has no log and no timer, so it leaves everything to the coordinator. */
export class ScriptedVoter extends ScriptedParticipant {
  declare readonly ctx: Context<StateReply | Ack | Vote>;

  override onMessage(from: NodeId, message: ToParticipant): void {
    if (message.type !== "canCommit") super.onMessage(from, message);
    else if (this.state === "uncertain") this.ctx.send(from, { type: "vote", vote: "yes" });
  }
}
