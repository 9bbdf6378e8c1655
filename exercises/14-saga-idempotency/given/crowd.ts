/** Many senders, to test key expiry. Each retries until its retry window (`retryForMs`) ends, and some give up. */
import { type Context, lookalike, type NodeId, type SingleHandlerNode } from "@workbook/harness";
import type { Answer, Request } from "./messages.ts";

/** The number of payments, and the time from one to the next, in milliseconds. */
export type Payments = {
  readonly payments: number;
  readonly spacingMs: number;
  /**
   * If true, keys and accounts are easily confused, amounts are large, and every other charge arrives after its refund.
   */
  readonly varied?: boolean;
  /** A time, long after the last request, at which every refund is requested once more. */
  readonly lateMs?: number;
  /**
   * The requests for each payment, in place of the usual ones: `charge@0 refund@0.5`, with times as fractions of
   * `retryForMs`.
   */
  readonly sends?: string;
};

/**
 * The requests for one payment, keyed by a fraction of `retryForMs`: 0.5 means that half of that time has passed. A
 * `mistake` is a charge for a different amount with the same idempotency key.
 */
type Timeline = Readonly<Record<string, Request["type"] | "mistake">>;

const keepsRetrying: Timeline = { 0: "charge", 0.5: "charge", 0.9: "mistake", 1: "charge" };
const givesUp: Timeline = { 0: "charge", 0.1: "refund", 1: "refund" };
/**
 * The last charge and the refund can arrive in either order, and the key may be due to expire before the bank replies.
 */
const givesUpLate: Timeline = { 0: "charge", 0.9: "charge", 1: "refund" };
const timelines = [givesUpLate, keepsRetrying, givesUp];

/** A charge arrives at the last moment, long after its refund, either for the first time or as a retry. */
const overtaken: Timeline[] = [
  { 0: "refund", 1: "charge" },
  { 0: "charge", 0.1: "refund", 1: "charge" },
];

/**
 * One node that simulates all the senders, with a timer for each request. Some request a refund, soon after their
 * charge or at the last moment. Each payment has a different amount.
 */
export class Crowd implements SingleHandlerNode<Answer> {
  readonly ctx: Context<Request>;
  readonly receiver: NodeId;
  readonly payments: Payments;
  readonly retryForMs: number;

  constructor(ctx: Context<Request>, receiver: NodeId, payments: Payments, retryForMs: number) {
    this.ctx = ctx;
    this.receiver = receiver;
    this.payments = payments;
    this.retryForMs = retryForMs;
  }

  onStart(): void {
    const { payments, spacingMs, varied, lateMs, sends } = this.payments;
    for (let payment = 1; payment <= payments; payment++) {
      const isOvertaken = varied && payment % 2 === 0;
      const timeline = isOvertaken ? overtaken[(payment / 2) % 2]! : timelines[payment % timelines.length]!;
      const customRequests = sends?.split(" ").map((request) => request.split("@").reverse());
      const requests = customRequests ?? Object.entries(timeline);

      for (const [fraction, type] of requests)
        this.ctx.setTimer(`${type}/${payment}/${fraction}`, payment * spacingMs + Number(fraction) * this.retryForMs);
      if (lateMs !== undefined) this.ctx.setTimer(`refund/${payment}/late`, lateMs);
    }
  }

  onTimer(name: string): void {
    const [type, payment] = name.split("/");
    const named = (stem: string, plain: string) =>
      this.payments.varied ? lookalike(stem, Number(payment) - 1) : plain;
    const key = named("key", `order-${payment}/goods`);
    const account = named("account", "ann");

    const baseCents = type === "mistake" ? 1_000 : 100;
    const extraCents = this.payments.varied ? 2 ** 32 : 0;
    const cents = baseCents + Number(payment) + extraCents;

    this.ctx.send(this.receiver, type === "refund" ? { type, key } : { type: "charge", key, account, cents });
  }

  onMessage(_from: NodeId, _answer: Answer): void {
    // The senders ignore all responses.
  }
}
