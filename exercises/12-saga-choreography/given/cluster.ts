/**
 * The cluster: a customer, the bus, and your three services. The subscriptions decide which service receives which
 * event.
 */
import { defineCluster } from "@workbook/harness";
import { Inventory } from "#submission/inventory.ts";
import { Payment } from "#submission/payment.ts";
import { Shipping } from "#submission/shipping.ts";
import { Bus, type Subscriptions } from "./bus.ts";
import { type Cancels, Customer, OddCustomer, type Timing } from "./customer.ts";
import type { Fate } from "./shop.ts";
import { isSubscribed, type ServiceClass, subscribed } from "./subscriber.ts";

const subscriptions: Subscriptions = (type) => {
  const classes: Record<string, ServiceClass> = {
    customer: Customer,
    inventory: Inventory,
    payment: Payment,
    shipping: Shipping,
  };
  return Object.keys(classes).filter((id) => isSubscribed(classes[id]!, type));
};

/** Places one order for each entry in `fates`. `cancels` says which ones the customer cancels. */
export const shop = defineCluster(
  "shop",
  ({ fates, cancels }: { readonly fates: readonly Fate[]; readonly cancels: Cancels }, name) => {
    const orders = fates.map((_, index) => name("order-", index + 1));
    return {
      nodes: {
        customer: subscribed(Customer, fates, cancels, orders),
        bus: (ctx) => new Bus(ctx, subscriptions),
        inventory: subscribed(Inventory),
        payment: subscribed(Payment),
        shipping: subscribed(Shipping),
      },
      inFlightCap: maxMessagesInFlight(orders.length),
    };
  },
);

/**
 * A run with more messages in flight fails. A busy shop needs room for each order, because after a restart the bus
 * redelivers the events of all orders in one burst.
 */
function maxMessagesInFlight(orderCount: number): number {
  const smallShopLimit = 24;
  const limitPerOrder = 40;
  const isBusy = orderCount > 2;
  return isBusy ? limitPerOrder * orderCount : smallShopLimit;
}

type OddShop = Timing & { fates: readonly Fate[]; cancels: Cancels; names: readonly string[] };

/** The same shop, but the orders have these names, unusual contents, and their own timing. */
export const oddShop = defineCluster("odd-shop", ({ fates, cancels, names, ...timing }: OddShop) => {
  const { nodes, inFlightCap } = shop({ fates, cancels });
  return { nodes: { ...nodes, customer: subscribed(OddCustomer, fates, cancels, names, timing) }, inFlightCap };
});
