/**
 * The mirror image of three-phase commit: an abort takes two rounds, and a commit only one. No concurrency set contains
 * both outcomes, but that of the uncertain state contains a commit. So the second condition of Skeen's theorem doesn't
 * follow from the first. [Skeen81] Simplified: one transaction, and failure-free runs only.
 */
import { type Context, type Decision, defineCluster, type Node, type NodeId } from "@workbook/harness";
import { createParticipants, type Protocol, participantIds } from "./protocol.ts";

type ToCoordinator = { readonly type: "vote"; readonly vote: "yes" | "no" } | { readonly type: "ack" };
type ToParticipant =
  | { readonly type: "prepare" }
  | { readonly type: "preAbort" }
  | { readonly type: "decision"; readonly decision: Decision };

class Coordinator implements Node<ToCoordinator> {
  state: "waiting" | "preAborted" | "committed" | "aborted" = "waiting";
  readonly ctx: Context<ToParticipant>;
  readonly participants: readonly NodeId[];
  /** The participants that haven't replied in this round. */
  readonly missing: Set<NodeId>;

  constructor(ctx: Context<ToParticipant>, participants: readonly NodeId[]) {
    this.ctx = ctx;
    this.participants = participants;
    this.missing = new Set(participants);
  }

  onStart(): void {
    this.broadcast({ type: "prepare" });
  }

  onVote(from: NodeId, { vote }: { readonly vote: "yes" | "no" }): void {
    if (this.state !== "waiting") return;
    if (vote === "no") return this.preAbort();
    this.missing.delete(from);
    if (this.missing.size === 0) this.decide("commit");
  }

  preAbort(): void {
    this.state = "preAborted";
    for (const id of this.participants) this.missing.add(id);
    this.broadcast({ type: "preAbort" });
  }

  /** Aborts after the last ack, when no participant can still expect a commit. */
  onAck(from: NodeId): void {
    this.missing.delete(from);
    if (this.missing.size === 0) this.decide("abort");
  }

  decide(decision: Decision): void {
    this.state = decision === "commit" ? "committed" : "aborted";
    this.ctx.decide(decision);
    this.broadcast({ type: "decision", decision });
  }

  broadcast(message: ToParticipant): void {
    for (const id of this.participants) this.ctx.send(id, message);
  }
}

class Participant implements Node<ToParticipant> {
  state: "initial" | "uncertain" | "preAborted" | "committed" | "aborted" = "initial";
  readonly ctx: Context<ToCoordinator>;
  readonly vote: "yes" | "no";

  constructor(ctx: Context<ToCoordinator>, vote: "yes" | "no") {
    this.ctx = ctx;
    this.vote = vote;
  }

  /**
   * Even a participant that votes No waits. If it aborted immediately, that abort would be concurrent with the
   * uncertain state.
   */
  onPrepare(from: NodeId): void {
    if (this.state === "initial") this.state = "uncertain";
    this.ctx.send(from, { type: "vote", vote: this.vote });
  }

  /** Acknowledges a pre-abort, which can arrive before the request for a vote. */
  onPreAbort(from: NodeId): void {
    this.state = "preAborted";
    this.ctx.send(from, { type: "ack" });
  }

  onDecision(_from: NodeId, { decision }: { readonly decision: Decision }): void {
    this.state = decision === "commit" ? "committed" : "aborted";
    this.ctx.decide(decision);
  }
}

/** Two-phase commit with a round before an abort instead of one before a commit. */
export const preAbortTwoPhaseCommit: Protocol = defineCluster("pre-abort-two-phase-commit", ({ votes }) => ({
  nodes: {
    coordinator: (ctx) => new Coordinator(ctx, participantIds(votes)),
    ...createParticipants(votes, (vote) => (ctx) => new Participant(ctx, vote)),
  },
  inFlightCap: 8 * votes.length,
  interchangeable: [participantIds(votes)],
}));
