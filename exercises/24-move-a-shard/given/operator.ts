/**
 * The process around your `Mover`. It calls `move` for one destination after another, and repeats a call that a crash
 * has cut short.
 */
import type { Context, NodeId } from "@workbook/harness";
import type { Envelope } from "./channel.ts";
import { createEndpoint, type Endpoint, type Handlers } from "./endpoint.ts";
import { forceProvided, readProvided } from "./log.ts";
import type { Move, NodeContext, Range } from "./messages.ts";

/** The shards that a range goes to, in order. If it `insists`, a cancelled move to the last one is tried again. */
export type Itinerary = {
  readonly range: Range;
  readonly stops: readonly NodeId[];
  readonly insists?: boolean;
  /** A pause before the first move. */
  readonly delayMs?: number;
};

/** Records that a call of `move` has returned. */
export type Returned = { readonly type: "returned"; readonly isLast: boolean };

type MoverApi = Handlers & { move(move: Move): Promise<unknown> };

const retryPauseMs = 1_000;

/** Moves one range. */
export class Operator {
  readonly ctx: Context;
  readonly itinerary: Itinerary;
  readonly endpoint: Endpoint;
  readonly ask: NodeContext["ask"];
  readonly mover: MoverApi;

  constructor(
    ctx: Context,
    shards: readonly NodeId[],
    itinerary: Itinerary,
    createMover: (ctx: NodeContext<never>) => MoverApi,
  ) {
    this.ctx = ctx;
    this.itinerary = itinerary;
    this.endpoint = createEndpoint(ctx);

    const moverContext = this.endpoint.createContext(shards);
    this.ask = moverContext.ask;
    this.mover = createMover(moverContext);
  }

  async onStart(): Promise<void> {
    if (this.mover.onStart) await this.mover.onStart();

    while (!this.listReturns().at(-1)?.isLast) {
      const isLast = await this.attempt(this.listReturns().length + 1);
      forceProvided<Returned>(this.ctx.log, { type: "returned", isLast });
    }
  }

  onMessage(from: NodeId, envelope: Envelope): unknown {
    return this.endpoint.deliver(this.mover, from, envelope);
  }

  onTimer(timer: string): unknown {
    return this.endpoint.fire(this.mover, timer);
  }

  private listReturns(): Returned[] {
    return readProvided<Returned>(this.ctx.log, "returned");
  }

  /**
   * Makes the move with this id, and returns whether it was the last. Ids count from 1, and those beyond the number of
   * stops retry the last stop.
   */
  private async attempt(id: number): Promise<boolean> {
    const { range, stops, insists, delayMs } = this.itinerary;
    const to = stops[id - 1] ?? stops.at(-1);
    if (to === undefined) return true;

    if (id === 1 && delayMs) await this.ctx.sleep(delayMs);
    if (id > stops.length) await this.ctx.sleep(retryPauseMs);
    await this.mover.move({ id, range, to });

    if (id < stops.length) return false;
    if (!insists) return true;

    const route = await this.ask("directory", { type: "lookup", range });
    return route.owner === to;
  }
}
