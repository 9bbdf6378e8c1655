/**
 * The directory: a durable register with compare-and-set for each range's route, as you'd keep in etcd or ZooKeeper.
 */
import type { Context, NodeId } from "@workbook/harness";
import { type Envelope, sendReply } from "./channel.ts";
import { forceProvided, readProvided } from "./log.ts";
import { firstOwners, type Lookup, type Range, type Route, type RouteReply, type Swap } from "./messages.ts";

/** Records a successful swap. */
export type Routed = Route & { readonly type: "routed"; readonly range: Range };

/** A range's route before any swap. */
export function firstRouteOf(range: Range): Route {
  const owner = firstOwners[range];
  if (!owner) throw new Error(`there's no range ${JSON.stringify(range)}; pass the range of a move or a request`);
  return { owner, epoch: 0 };
}

/** Serves lookups and swaps. It sends no notifications, so a node learns of a new route only by asking. */
export class Directory {
  readonly ctx: Context;

  constructor(ctx: Context) {
    this.ctx = ctx;
  }

  onLookup(from: NodeId, { range, askId }: Lookup & Envelope): unknown {
    return sendReply(this.ctx, from, askId, this.describe(range));
  }

  onSwap(from: NodeId, { range, epoch, owner, askId }: Swap & Envelope): unknown {
    if (typeof epoch !== "number" || typeof owner !== "string")
      throw new Error(`${from}'s swap is incomplete; send the epoch that you expect, and the new owner`);

    const swapped = this.describe(range).epoch === epoch;
    if (swapped) forceProvided<Routed>(this.ctx.log, { type: "routed", range, owner, epoch: epoch + 1 });
    return sendReply(this.ctx, from, askId, { ...this.describe(range), swapped });
  }

  private describe(range: Range): RouteReply {
    const latest = readProvided<Routed>(this.ctx.log, "routed").findLast((route) => route.range === range);
    const { owner, epoch } = latest ?? firstRouteOf(range);
    return { type: "route", range, owner, epoch, swapped: false };
  }
}
