/** The customers: each places an order, and polls its status until it's completed or canceled. */
import type { Context, Node, NodeId } from "@workbook/harness";
import type { OrderStatus, Place, Query } from "./messages.ts";
import { largeShopSize } from "./shop.ts";

const askAgainMs = 1_000;

/** Customers who place these orders all at once, and report how each ended. */
export class Customers implements Node<OrderStatus> {
  readonly ctx: Context<Place | Query>;
  readonly orchestrator: NodeId;
  readonly orders: readonly Place[];
  /** The last status received for each order. */
  readonly told = new Map<string, OrderStatus["status"]>();

  constructor(ctx: Context<Place | Query>, orchestrator: NodeId, orders: readonly Place[]) {
    this.ctx = ctx;
    this.orchestrator = orchestrator;
    this.orders = orders;
  }

  onStart(): void {
    for (const order of this.orders) this.ask(order);
  }

  onTimer(name: string): void {
    const order = this.orders.find((place) => place.order === name);
    if (order) this.ask(order);
  }

  onOrderStatus(_from: NodeId, { order, ...status }: OrderStatus): void {
    const previous = this.told.get(order);
    const hasEnded = previous === "completed" || previous === "cancelled";
    if (hasEnded) return;

    this.told.set(order, status.status);
    if (status.status === "pending") return;

    this.ctx.cancelTimer(order);
    const details = "reason" in status ? { reason: status.reason } : {};
    this.ctx.emit({ type: "told", order, status: status.status, ...details });
  }

  /** Retries the order until a status arrives, and then polls the status. */
  protected ask(order: Place): void {
    const isKnown = this.told.has(order.order);
    this.ctx.send(this.orchestrator, isKnown ? { type: "query", order: order.order } : order);
    this.ctx.setTimer(order.order, askAgainMs);
  }
}

/** Customers who arrive one after another, and order random items. */
export class ManyCustomers extends Customers {
  readonly perSecond: number;

  /** @param undeliverable the share of orders to an undeliverable address */
  constructor(
    ctx: Context<Place | Query>,
    orchestrator: NodeId,
    count: number,
    perSecond: number,
    undeliverable = 0.05,
  ) {
    super(
      ctx,
      orchestrator,
      Array.from({ length: count }, (_, index) => randomOrder(index, undeliverable, () => ctx.random())),
    );
    this.perSecond = perSecond;
  }

  override onStart(): void {
    let atMs = 0;
    for (const { order } of this.orders) {
      // Exponentially distributed gaps make the arrivals a Poisson process.
      atMs += (-1000 * Math.log(1 - this.ctx.random())) / this.perSecond;
      this.ctx.setTimer(order, atMs);
    }
  }
}

function randomAddress(undeliverable: number, random: () => number): string {
  if (random() < undeliverable) return "nowhere";
  return random() < 0.5 ? "home" : "office";
}

function randomOrder(index: number, undeliverable: number, random: () => number): Place {
  const randomIndex = (count: number) => Math.floor(random() * count);
  const { items, accounts } = largeShopSize;
  const address = randomAddress(undeliverable, random);

  return {
    type: "place",
    // An order's name isn't a number: code that parses it as one confuses all orders.
    order: `web-${index + 1}`,
    item: `item-${randomIndex(items)}`,
    account: `account-${randomIndex(accounts)}`,
    address,
  };
}

/** Parses a list of `ACCOUNT ITEM ADDRESS`, such as `ann book home, ben book home`. Orders are numbered from 1. */
export function ordersOf(text: string): Place[] {
  return text.split(", ").map((order, index) => {
    const [account = "", item = "", address = ""] = order.split(" ");
    return { type: "place", order: `${index + 1}`, item, account, address };
  });
}
