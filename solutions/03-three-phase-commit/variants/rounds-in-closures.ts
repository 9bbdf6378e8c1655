/**
 * A coordinator with no state fields. It keeps only the current round's handler, a closure that tracks the missing
 * replies.
 */
import type { Variant } from "@workbook/grading";
import type { Context, Node, NodeId } from "@workbook/harness";
import type { ToCoordinator, ToParticipant, Vote } from "#given/messages.ts";

export const variant: Variant = { replaces: "coordinator.ts", shape: "each round is a closure" };

type Answer = "yes" | "no" | "ack" | "silence";
type Round = (answer: Answer, from?: NodeId) => void;

export class Coordinator implements Node<ToCoordinator> {
  readonly onStart: () => void;
  readonly onVote: (from: NodeId, message: Vote) => void;
  readonly onAck: (from: NodeId) => void;
  readonly onTimer: () => void;

  constructor(ctx: Context<ToParticipant>, participants: readonly NodeId[]) {
    let round: Round = () => {};

    const tell = (type: ToParticipant["type"]) => {
      for (const id of participants) ctx.send(id, { type });
    };
    const end = (decision: "commit" | "abort") => {
      round = () => {};
      ctx.cancelTimer("answers");
      ctx.decide(decision);
      tell(decision === "commit" ? "doCommit" : "abort");
    };
    const ask = (type: ToParticipant["type"], wanted: Answer, complete: () => void, incomplete: () => void) => {
      const missing = new Set(participants);
      round = (answer, from) => {
        if (answer !== wanted) return incomplete();
        if (from) missing.delete(from);
        if (missing.size === 0) complete();
      };
      tell(type);
      ctx.setTimer("answers", 100);
    };
    const commit = () => end("commit");

    this.onStart = () =>
      ask(
        "canCommit",
        "yes",
        () => ask("preCommit", "ack", commit, commit),
        () => end("abort"),
      );
    this.onVote = (from, { vote }) => round(vote, from);
    this.onAck = (from) => round("ack", from);
    this.onTimer = () => round("silence");
  }
}
