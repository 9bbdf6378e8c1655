/** A receiver that drops the first requests, to test when a sender gives up. */
import type { Context, Node, NodeId } from "@workbook/harness";
import type { Answer, Charge, Refund } from "./messages.ts";

/** The requests that the receiver ignores. */
export interface Deafness {
  /** How many requests it ignores for each charge. */
  readonly unheard: number;
  /** How many requests it ignores for each refund. */
  readonly unheardRefunds: number;
}

/** Ignores the first requests, and responds to all others with success. */
export class DeafReceiver implements Node<Charge | Refund> {
  readonly ctx: Context<Answer>;
  readonly deafness: Deafness;
  /** The number of ignored requests for each charge and each refund. */
  readonly ignored: Record<string, number> = {};

  /** @param deafness a plain number applies to charges only, so no refund is ignored */
  constructor(ctx: Context<Answer>, deafness: Deafness | number) {
    this.ctx = ctx;
    this.deafness = typeof deafness === "number" ? { unheard: deafness, unheardRefunds: 0 } : deafness;
  }

  onCharge(from: NodeId, { key }: Charge): void {
    if (this.hears(`charge ${key}`, this.deafness.unheard)) this.ctx.send(from, { type: "charged", key, receipt: 1 });
  }

  onRefund(from: NodeId, { key }: Refund): void {
    if (this.hears(`refund ${key}`, this.deafness.unheardRefunds)) this.ctx.send(from, { type: "refunded", key });
  }

  /** Returns true once this request has been ignored `unheard` times. Until then, counts it as ignored. */
  private hears(request: string, unheard: number): boolean {
    const ignored = this.ignored[request] ?? 0;
    if (ignored === unheard) return true;

    this.ignored[request] = ignored + 1;
    return false;
  }
}
