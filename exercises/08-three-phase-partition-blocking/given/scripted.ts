/**
 * Scripted nodes: a coordinator that brings your participant into a state, and participants that start in a given
 * state.
 */
import type { Context, NodeId } from "@workbook/harness";
import type { Abort, CanCommit, PreAbort, PreCommit, State, StateReply, ToParticipant, Vote } from "./messages.ts";

/** Brings one participant into the state `until`. Then it either goes silent, or aborts and says so when asked. */
export class ScriptedCoordinator {
  readonly ctx: Context<CanCommit | PreCommit | Abort>;
  readonly participant: NodeId;
  readonly until: "uncertain" | "preCommitted";
  readonly aborts: boolean;

  constructor(
    ctx: Context<CanCommit | PreCommit | Abort>,
    participant: NodeId,
    until: "uncertain" | "preCommitted",
    aborts = false,
  ) {
    this.ctx = ctx;
    this.participant = participant;
    this.until = until;
    this.aborts = aborts;
  }

  onStart(): void {
    this.ctx.send(this.participant, { type: "canCommit" });
  }

  onMessage(from: NodeId, { type }: Vote | { readonly type: string }): void {
    if (type === "vote" && this.until === "preCommitted") this.ctx.send(this.participant, { type: "preCommit" });
    if (type === "vote" && this.aborts) this.ctx.decide("abort");
    if (type === "stateRequest" && this.aborts) this.ctx.send(from, { type: "abort" });
  }
}

/** Replies with its state, becomes ready if it is uncertain and asked to, accepts a decision, and never asks. */
export class ScriptedParticipant {
  readonly ctx: Context<StateReply>;
  state: State;

  constructor(ctx: Context<StateReply>, state: State) {
    this.ctx = ctx;
    this.state = state;
  }

  onStart(): void {
    if (this.state === "committed") this.ctx.decide("commit");
    if (this.state === "aborted") this.ctx.decide("abort");
  }

  onMessage(from: NodeId, message: ToParticipant): void {
    if (message.type === "doCommit") return this.end("committed");
    if (message.type === "abort") return this.end("aborted");

    const state = readyFor(message);
    const needsReply = state !== undefined || message.type === "stateRequest";
    if (!needsReply) return;

    if (state && this.state === "uncertain") this.state = state;
    this.ctx.send(from, { type: "stateReply", state: this.state });
  }

  end(state: "committed" | "aborted"): void {
    if (this.state === "committed" || this.state === "aborted") return;

    this.state = state;
    this.ctx.decide(state === "committed" ? "commit" : "abort");
  }
}

/** The state that a message asks for. A `stateReply` from a ready participant asks for the same state. */
function readyFor(message: ToParticipant): "preCommitted" | "preAborted" | undefined {
  if (message.type === "preCommit") return "preCommitted";
  if (message.type === "preAbort") return "preAborted";
  if (message.type !== "stateReply") return undefined;
  return message.state === "preCommitted" || message.state === "preAborted" ? message.state : undefined;
}

/** A node on the other side of the partition. No message reaches it. */
export class Unreachable {
  onMessage(): void {}
}

/** Shows its state and does nothing else, for the diagram of a side. */
export class Shown {
  readonly ctx: Context;
  readonly state: State;

  constructor(ctx: Context, state: State) {
    this.ctx = ctx;
    this.state = state;
  }

  onStart(): void {
    this.ctx.emit(this.state);
  }

  onMessage(): void {}
}

/** Has started an abort: it sends one fixed message to your participant, and ignores the replies. */
export class AbortingParticipant {
  readonly ctx: Context<PreAbort | StateReply>;
  readonly to: NodeId;
  readonly message: PreAbort | StateReply;

  constructor(ctx: Context<PreAbort | StateReply>, to: NodeId, message: PreAbort | StateReply) {
    this.ctx = ctx;
    this.to = to;
    this.message = message;
  }

  onStart(): void {
    this.ctx.send(this.to, this.message);
  }

  onMessage(): void {}
}
