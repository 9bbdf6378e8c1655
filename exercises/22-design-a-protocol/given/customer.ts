/** A customer, who books trips one after another, and retries each request until it's answered. */
import type { Context, NodeId } from "@workbook/harness";
import { type Answer, type Book, retryMs, type Trip } from "./messages.ts";

/** What a customer sets out to do. */
export interface Plan {
  readonly agency: NodeId;
  readonly startMs: number;
  /** The customer stops after this many trips, whether they're booked or refused. */
  readonly maxTrips: number;
  /** The customer also stops after this many refusals in a row. */
  readonly maxRefusals: number;
  /** The wait before the next trip, by the answer to the last one. */
  readonly waitMs: Readonly<Record<Answer["type"], number>>;
}

/** The trips of the customer `ann` are `ann-1`, `ann-2`, and so on. */
export class Customer {
  readonly ctx: Context<Book>;
  readonly plan: Plan;
  /** The number of trips that have been booked or refused. */
  answered = 0;
  /** The number of refusals since the last booking. */
  refusals = 0;

  constructor(ctx: Context<Book>, plan: Plan) {
    this.ctx = ctx;
    this.plan = plan;
  }

  onStart(): void {
    this.askAfter(this.plan.startMs);
  }

  onTimer(): void {
    this.ask();
  }

  onBooked(_from: NodeId, answer: Answer): "ok" {
    return this.accept(answer);
  }

  onRefused(_from: NodeId, answer: Answer): "ok" {
    return this.accept(answer);
  }

  /** Returns a reply, in case the answer was sent with `ctx.call`. */
  private accept({ type, trip }: Answer): "ok" {
    if (trip !== this.currentTrip()) return "ok";

    this.ctx.cancelTimer("retry");
    this.answered++;
    this.refusals = type === "refused" ? this.refusals + 1 : 0;

    const { maxTrips, maxRefusals, waitMs } = this.plan;
    if (this.answered < maxTrips && this.refusals < maxRefusals) this.askAfter(waitMs[type]);
    return "ok";
  }

  private askAfter(ms: number): void {
    if (ms > 0) this.ctx.setTimer("new trip", ms);
    else this.ask();
  }

  private ask(): void {
    this.ctx.send(this.plan.agency, { type: "book", trip: this.currentTrip() });
    this.ctx.setTimer("retry", retryMs);
  }

  private currentTrip(): Trip {
    return `${this.ctx.id}-${this.answered + 1}`;
  }
}
