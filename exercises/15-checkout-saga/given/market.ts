/** A market: a shop whose orders, items, accounts and addresses have confusable names, and its customers. */
import { type Context, lookalike, type NodeId } from "@workbook/harness";
import { Customers } from "./customers.ts";
import type { OrderStatus, Place, Query } from "./messages.ts";
import type { Shop } from "./shop.ts";

/** The sizes of a market. */
export type Market = {
  readonly orders: number;
  /** The number of items, of accounts, and of addresses to which the carrier delivers. */
  readonly names: number;
  /**
   * The stock of most items. It also sets the balances: account n can afford `supply` units of item n, either exactly
   * or with one cent missing.
   */
  readonly supply: number;
  /** The number of nodes that place orders. */
  readonly customers: number;
  /** The time within which all orders are placed. */
  readonly withinMs: number;
  /** The share of orders to an undeliverable address. */
  readonly undeliverable: number;
  /** If true, each customer sends the order once, and never asks again. */
  readonly leave: boolean;
};

const prices = [10, 1999, 2 ** 32 + 7, 1, 29];
/**
 * The index of the one free item. The rules don't say whether it needs a charge before it ships, so all its orders
 * go to undeliverable addresses.
 */
const freeItem = 8;

/**
 * The shop of a market. The carrier delivers only to streets with an even index, and accounts with an odd index
 * are one cent short.
 */
export function shopOf({ names, supply }: Market): Shop {
  const indexes = Array.from({ length: names }, (_, index) => index);
  const priceOf = (index: number) => (index === freeItem ? 0 : prices[index % prices.length]!);
  const stocks = [supply, supply + 1, supply, 0, supply, supply + 1, 10_000, 0];
  const itemOf = (index: number) => ({ cents: priceOf(index), stock: stocks[index % stocks.length]! });
  const balanceOf = (index: number) => supply * priceOf(index) - (index % 2);

  return {
    catalogue: Object.fromEntries(indexes.map((index) => [lookalike("item", index), itemOf(index)])),
    accounts: Object.fromEntries(indexes.map((index) => [lookalike("account", index), balanceOf(index)])),
    addresses: indexes.map((index) => lookalike("street", 2 * index)),
  };
}

/** The orders of one customer node, indexed from 0. Most accounts pay for the item with the same number. */
function ordersIn({ orders, names, customers, undeliverable }: Market, node: number, random: () => number): Place[] {
  const randomIndex = () => Math.floor(random() * names);
  const ownIndexes = Array.from({ length: orders }, (_, index) => index).filter((index) => index % customers === node);

  return ownIndexes.map((index) => {
    const item = randomIndex();
    const account = random() < 0.7 ? item : randomIndex();
    const street = randomIndex();
    const isUndeliverable = random() < undeliverable || item === freeItem;

    return {
      type: "place",
      order: lookalike("order", index),
      item: lookalike("item", item),
      account: lookalike("account", account),
      address: lookalike("street", 2 * street + Number(isUndeliverable)),
    };
  });
}

/** The time after which customers ask once more about orders that have ended. */
const laterMs = 3_000;

/**
 * When all their orders have ended, these customers ask about each of them once more. Then they report that they are
 * satisfied.
 */
export class MarketCustomers extends Customers {
  readonly market: Market;
  /** The number of outcomes they've received. */
  ends = 0;

  constructor(ctx: Context<Place | Query>, orchestrator: NodeId, market: Market, node: number) {
    const random = () => ctx.random();
    super(ctx, orchestrator, ordersIn(market, node, random));
    this.market = market;
  }

  override onStart(): void {
    for (const { order } of this.orders) this.ctx.setTimer(order, this.ctx.random() * this.market.withinMs);
  }

  override onOrderStatus(from: NodeId, status: OrderStatus): void {
    const isOpen = (this.told.get(status.order) ?? "pending") === "pending";
    if (this.market.leave || !isOpen) return;

    const isOwnOrder = this.orders.some(({ order }) => order === status.order);
    if (!isOwnOrder) return;

    super.onOrderStatus(from, status);
    if (status.status === "pending") return;

    // Each outcome arrives twice: when the order ends, and when its customer asks again.
    this.ends++;
    if (this.ends === 2 * this.orders.length) this.ctx.emit({ type: "satisfied" });
    if (this.ends !== this.orders.length) return;

    // Every order has ended. Forget the outcomes, so that polling starts again.
    for (const { order } of this.orders) {
      this.told.set(order, "pending");
      this.ctx.setTimer(order, laterMs);
    }
  }

  protected override ask(order: Place): void {
    if (this.market.leave) this.ctx.send(this.orchestrator, order);
    else super.ask(order);
  }
}
