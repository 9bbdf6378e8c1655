/** The travel agency books a whole trip as one saga, with your `runSaga`. */
import type { Context, Lifecycle, NodeId, Plain } from "@workbook/harness";
import { runSaga } from "#submission/run-saga.ts";
import type { Booking, ServiceReply, ToService } from "./messages.ts";
import type { Pattern } from "./patterns.ts";
import type { Attempt, Step } from "./saga.ts";

/** How a step reports failure (`says`, `throws…`), or which unusual result it has (`returns…`, see `resultOf`). */
export type Manner =
  /** The step reports a failure by returning `{ ok: false, reason }`. */
  | "says"
  /** The step throws an Error if it fails, after it has asked the service. */
  | "throws"
  /** The same, with an empty message. */
  | "throws-blank"
  /** The step throws before it returns a promise. */
  | "throws-at-once"
  | "returns-null"
  | "returns-the-same"
  | "returns-a-list";

/** The result of a step. */
export type Result = Booking | readonly string[] | null;

/** The result of a step that has made this booking. */
export function resultOf(booking: Booking, manner: Manner): Result {
  if (manner === "returns-the-same") return "booked";
  if (manner === "returns-a-list") return [booking, "with breakfast"];
  return manner === "returns-null" ? null : booking;
}

/** Extracts the booking to cancel from a compensation's argument. */
function extractBooking(result: Result | undefined, manner: Manner): Booking {
  const booking = manner === "returns-a-list" ? Array.isArray(result) && result[0] : result;
  return typeof booking === "string" ? booking : "nothing";
}

/** Runs one saga and emits its outcome. */
export class TravelAgency implements Lifecycle {
  readonly ctx: Context;
  readonly services: readonly NodeId[];
  readonly manner: Manner;
  readonly full: Pattern["full"];
  /** For each service, how many more of its cancellations will throw synchronously. */
  readonly stumbles: number[];

  /** @param failures the failures that steps report immediately, without calling their service */
  constructor(ctx: Context, services: readonly NodeId[], manner: Manner, failures?: Omit<Pattern, "services">) {
    this.ctx = ctx;
    this.services = services;
    this.manner = manner;
    this.full = failures?.full ?? "none";
    this.stumbles = [...(failures?.stumbles ?? [])];
  }

  async onStart(): Promise<void> {
    const steps = this.services.map((service, index) => this.bookingAt(service, index));
    const outcome = await runSaga(steps, this.ctx);
    this.ctx.emit({ ...outcome, type: "ended" } as Plain);
  }

  private bookingAt(service: NodeId, index: number): Step<Result> {
    return {
      name: service,
      action: () => {
        if (service === this.full) throw new Error(`no place at the ${service}`);
        return this.book(service);
      },
      compensation: (result) => {
        if (this.stumbles[index]) {
          this.stumbles[index]--;
          throw new Error("not now");
        }
        return this.cancel(service, extractBooking(result, this.manner));
      },
    };
  }

  private async book(service: NodeId): Promise<Attempt<Result>> {
    const reply = await this.ask(service, { type: "book" });
    return reply.type === "booked" ? { ok: true, result: resultOf(reply.booking, this.manner) } : this.failed(reply);
  }

  private async cancel(service: NodeId, booking: Booking): Promise<Attempt<null>> {
    const reply = await this.ask(service, { type: "cancel", booking });
    return reply.type === "cancelled" ? { ok: true, result: null } : this.failed(reply);
  }

  private failed(reply: ServiceReply): Attempt<never> {
    const reason = reply.type === "failed" ? reply.reason : `it answered "${reply.type}"`;
    if (this.manner === "throws") throw new Error(reason);
    if (this.manner === "throws-blank") throw new Error();
    return { ok: false, reason };
  }

  /** The call has no timeout and no message is lost, so the outcome is definite. */
  private async ask(service: NodeId, request: ToService): Promise<ServiceReply> {
    const answered = await this.ctx.call<ServiceReply>(service, request);
    if (!answered.ok) throw new Error(`${service} did not answer, though nothing can be lost here`);
    return answered.reply;
  }
}
