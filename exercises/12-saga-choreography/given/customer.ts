/**
 * The customer places orders, may cancel them, and learns their outcomes. A cancellation may arrive before or after its
 * order.
 */
import type { Context } from "@workbook/harness";
import type { OrderShipped, StockRefused, StockReleased, Subscriber } from "./events.ts";
import type { Publish } from "./messages.ts";
import { type Fate, oddOrderOf, orderOf } from "./shop.ts";

/** The orders that the customer cancels: all, none, or the ones with these names. */
export type Cancels = boolean | string | readonly string[];

/** True if the customer cancels this order. */
export function isCancelled(cancels: Cancels, saga: string): boolean {
  if (Array.isArray(cancels)) return cancels.includes(saga);
  return cancels === true || cancels === saga;
}

/** Places one order for each fate, and emits each outcome that the customer receives. */
export class Customer implements Subscriber<OrderShipped | StockRefused | StockReleased> {
  readonly ctx: Context<Publish>;
  readonly fates: readonly Fate[];
  readonly cancels: Cancels;
  readonly orders: readonly string[];

  /** @param orders the names of the orders */
  constructor(ctx: Context<Publish>, fates: readonly Fate[], cancels: Cancels, orders: readonly string[]) {
    this.ctx = ctx;
    this.fates = fates;
    this.cancels = cancels;
    this.orders = orders;
  }

  onStart(): void {
    for (const [index, fate] of this.fates.entries()) {
      const saga = this.orders[index]!;
      this.ctx.send("bus", { type: "publish", event: { type: "orderPlaced", saga, order: orderOf(fate) } });
      if (isCancelled(this.cancels, saga))
        this.ctx.send("bus", { type: "publish", event: { type: "orderCancelled", saga } });
    }
  }

  onOrderShipped({ saga }: OrderShipped): void {
    this.ctx.emit({ type: "told", saga, status: "completed" });
  }

  onStockRefused({ saga }: StockRefused): void {
    this.ctx.emit({ type: "told", saga, status: "cancelled" });
  }

  onStockReleased({ saga }: StockReleased): void {
    this.ctx.emit({ type: "told", saga, status: "cancelled" });
  }
}

/** The pause between two orders, and the time from an order to its cancellation, which may be negative. */
export type Timing = { readonly everyMs: number; readonly cancelsAfterMs: number };

/** A customer whose orders have unusual contents, and are placed at different times. */
export class OddCustomer extends Customer {
  readonly timing: Timing;

  constructor(
    ctx: Context<Publish>,
    fates: readonly Fate[],
    cancels: Cancels,
    orders: readonly string[],
    timing: Timing,
  ) {
    super(ctx, fates, cancels, orders);
    this.timing = timing;
  }

  override onStart(): void {
    const { everyMs, cancelsAfterMs } = this.timing;
    for (const [index, saga] of this.orders.entries()) {
      // If cancellations come first, the orders are postponed so that no timer gets a negative delay.
      const atMs = index * everyMs + Math.max(0, -cancelsAfterMs);
      this.ctx.setTimer(`place ${index}`, atMs);
      if (isCancelled(this.cancels, saga)) this.ctx.setTimer(`cancel ${index}`, atMs + cancelsAfterMs);
    }
  }

  onTimer(timer: string): void {
    const [action, index] = timer.split(" ");
    const saga = this.orders[Number(index)]!;

    if (action === "cancel") {
      this.ctx.send("bus", { type: "publish", event: { type: "orderCancelled", saga } });
    } else {
      const order = oddOrderOf(this.fates[Number(index)]!, () => this.ctx.random());
      this.ctx.send("bus", { type: "publish", event: { type: "orderPlaced", saga, order } });
    }
  }
}
