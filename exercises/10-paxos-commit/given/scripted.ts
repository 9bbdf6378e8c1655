/** Scripted nodes: acceptors that remember earlier ballots, nodes that are down, and senders of one message. */
import type { Context, NodeId } from "@workbook/harness";
import type { Accepted, Ballot, Phase1a, Phase1b, Phase2a, Phase2b, Values } from "./messages.ts";

/**
 * An acceptor for a single resource manager, `rm1`. It has accepted a value in an earlier ballot, and never crashes.
 */
export class ScriptedAcceptor {
  readonly ctx: Context<Phase1b | Phase2b>;
  promised: Ballot;
  last: Accepted;

  constructor(ctx: Context<Phase1b | Phase2b>, last: Accepted) {
    this.ctx = ctx;
    this.last = last;
    this.promised = last.ballot;
  }

  onStart(): void {}

  onPhase1a(from: string, { ballot }: Phase1a): void {
    if (ballot < this.promised) return;

    this.promised = ballot;
    this.ctx.send(from, { type: "phase1b", ballot, accepted: { rm1: this.last } });
  }

  onPhase2a(from: string, { ballot, values }: Phase2a): void {
    if (ballot < this.promised) return;

    this.promised = ballot;
    this.last = { ballot, value: values["rm1"]! };

    const report: Values = { rm1: this.last.value };
    this.ctx.send(from, { type: "phase2b", ballot, values: report });
  }
}

/** A node that is permanently down. */
export class LostNode {
  onStart(): void {}

  onMessage(): void {}
}

/** Sends one fixed message to one node, and ignores the replies. */
export class ScriptedSender {
  readonly ctx: Context<Phase1a | Phase2a>;
  readonly to: NodeId;
  readonly message: Phase1a | Phase2a;

  constructor(ctx: Context<Phase1a | Phase2a>, to: NodeId, message: Phase1a | Phase2a) {
    this.ctx = ctx;
    this.to = to;
    this.message = message;
  }

  onStart(): void {
    this.ctx.send(this.to, this.message);
  }

  onMessage(): void {}
}
