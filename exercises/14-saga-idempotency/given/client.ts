/** A client that sends a fixed list of requests, to test an idempotent receiver. */
import type { Context, NodeId, SingleHandlerNode } from "@workbook/harness";
import type { Answer, Charge, Refund, Request } from "./messages.ts";
import { retryAfterMs } from "./payments.ts";

/** Sends all of a round's requests together. The next round begins once each has a definite response. */
export class Client implements SingleHandlerNode<Answer> {
  readonly ctx: Context<Request>;
  readonly receiver: NodeId;
  readonly rounds: readonly (readonly Request[])[];
  round = -1;
  /** This round's requests that have no definite response yet. */
  open: readonly Request[] = [];

  constructor(ctx: Context<Request>, receiver: NodeId, rounds: readonly (readonly Request[])[]) {
    this.ctx = ctx;
    this.receiver = receiver;
    this.rounds = rounds;
  }

  onStart(): void {
    this.startNextRound();
  }

  onMessage(_from: NodeId, answer: Answer): void {
    if (answer.type === "conflict") return; // The timer will retry.

    const requestType = answer.type === "refunded" ? "refund" : "charge";
    const index = this.open.findIndex(({ type, key }) => type === requestType && key === answer.key);
    if (index < 0) return;

    this.open = this.open.filter((_, at) => at !== index);
    if (this.open.length > 0) return;

    this.ctx.cancelTimer("retry");
    this.startNextRound();
  }

  onTimer(): void {
    this.sendOpenRequests();
  }

  private startNextRound(): void {
    this.round++;
    this.open = this.rounds[this.round] ?? [];
    if (this.open.length > 0) this.sendOpenRequests();
    else this.ctx.emit({ type: "done" });
  }

  private sendOpenRequests(): void {
    for (const request of this.open) this.ctx.send(this.receiver, request);
    this.ctx.setTimer("retry", retryAfterMs);
  }
}

/** Starts half a retry interval late, so that its requests fall between another client's attempts. */
export class LateClient extends Client {
  override onStart(): void {
    this.round++;
    this.open = this.rounds[this.round]!;
    this.ctx.setTimer("retry", retryAfterMs / 2);
  }
}

/**
 * Parses a script such as `charge k 4200 + refund k, charge k 4200 ben`. Commas separate rounds, and a plus
 * separates the requests within a round. A request is `charge KEY CENTS [ACCOUNT]` or `refund KEY`. The default
 * account is `ann`.
 */
export function roundsOf(says: string): Request[][] {
  return says.split(", ").map((round) => round.split(" + ").map(parseRequest));
}

function parseRequest(text: string): Charge | Refund {
  const [type, key = "", cents, account = "ann"] = text.split(" ");
  if (type === "refund") return { type, key };
  return { type: "charge", key, account, cents: Number(cents) };
}
