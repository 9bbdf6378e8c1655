/**
 * What the customer publishes gets to the services that need it: the order unchanged, and the cancellation to shipping.
 */
import { type Always, always, type Diagnosis, eventually, type Goal, type Monitor } from "@workbook/harness";
import { fieldOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import type { Deliver, Publish } from "#given/messages.ts";
import type { Order } from "#given/shop.ts";

interface Orders {
  /** By saga. */
  readonly placed: PersistentRecord<Order>;
  readonly changed?: Diagnosis;
}

const orderFields = ["item", "account", "cents", "address"] as const;

const orders: Monitor<Orders> = {
  name: "orders as they were placed",
  watches: ["send"],
  initial: () => ({ placed: noFields }),
  observe: (state, sent) => {
    if (sent.kind !== "send" || sent.to !== "bus" || state.changed) return state;
    const { event } = sent.message as unknown as Partial<Publish>;
    if (event?.type === "orderPlaced") return { placed: withField(state.placed, event.saga, event.order) };
    if (event?.type !== "stockReserved" && event?.type !== "paymentTaken") return state;

    const placed = fieldOf(state.placed, event.saga);
    const field = placed && orderFields.find((name) => event.order?.[name] !== placed[name]);
    if (!field) return state;

    const difference = `${field} ${JSON.stringify(event.order?.[field])} instead of ${JSON.stringify(placed[field])}`;
    return {
      ...state,
      changed: {
        code: "order-changed",
        sentence: `${sent.node} passed ${event.saga} on with the ${difference}`,
        subjects: [sent.node],
      },
    };
  },
};

/** Each service passes on the order that the customer placed. */
export const orderIsUnchanged: Always = always("the order is unchanged", orders, ({ changed }) => changed);

const cancellationAtShipping: Monitor<boolean> = {
  name: "a cancellation at shipping",
  watches: ["deliver"],
  initial: () => false,
  observe: (hasArrived, delivery) => {
    if (hasArrived || delivery.kind !== "deliver" || delivery.node !== "shipping") return hasArrived;
    return (delivery.message as unknown as Partial<Deliver>).event?.type === "orderCancelled";
  },
};

/**
 * Shipping must subscribe to cancellations. Otherwise it would trivially pass `heedsCancellation`, which only forbids
 * shipping an order after receiving its cancellation.
 */
export const shippingHearsCancellation: Goal = eventually(
  "shipping hears of a cancellation",
  cancellationAtShipping,
  (hasArrived) => hasArrived,
  () => ({
    code: "cancellation-not-received",
    sentence: "shipping never receives the cancellation, because it has no onOrderCancelled method",
    nodes: ["shipping"],
  }),
);
