/** Each effect is the one that the customer ordered, and each rejection has a valid reason. */
import { type Always, always, type Diagnosis, type Monitor, type Observed, type Plain } from "@workbook/harness";
import { fieldOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import type { Command, OrderId, OrderStatus, Place, Reason, Refused } from "#given/messages.ts";
import type { Shop } from "#given/shop.ts";
import { effectsOf } from "./ledgers.ts";

interface Orders {
  readonly placed: PersistentRecord<Place>;
  readonly broken?: Diagnosis;
}

/**
 * The item, the account, the price and the address are those of the order, and shipping rejects only an address to
 * which the carrier does not deliver.
 */
export function asOrdered(shop: Shop): Always {
  const monitor: Monitor<Orders> = {
    name: "orders as they were placed",
    watches: ["send", "stable", "compact"],
    initial: () => ({ placed: noFields }),
    observe: (before, event) => {
      if (before.broken !== undefined) return before;

      const message = event.kind === "send" ? (event.message as unknown as Place | Refused) : undefined;
      if (message?.type === "place") {
        const known = fieldOf(before.placed, message.order);
        return known ? before : { placed: withField(before.placed, message.order, message) };
      }

      const broken =
        message?.type === "refused"
          ? findNeedlessRefusal(shop, fieldOf(before.placed, message.order), message)
          : effectsOf(event)
              .map((command) => findUnorderedEffect(shop, fieldOf(before.placed, command.order), command))
              .find((fault) => fault !== undefined);
      return broken === undefined ? before : { ...before, broken };
    },
  };

  return always("as ordered", monitor, ({ broken }) => broken);
}

/** The only reason for which a service may reject a command. Compensations have none. */
const reasons: Partial<Record<Command["type"], Reason>> = {
  reserve: "out of stock",
  charge: "insufficient funds",
  ship: "undeliverable",
};

function findNeedlessRefusal(
  shop: Shop,
  place: Place | undefined,
  { order, command, reason }: Refused,
): Diagnosis | undefined {
  if (reason !== reasons[command])
    return {
      code: "invalid-reason",
      sentence: `the ${command} of order ${order} was rejected as "${reason}", which isn't a valid reason for that command`,
      subjects: [],
    };
  if (command !== "ship" || !place || !shop.addresses.includes(place.address)) return undefined;

  return {
    code: "deliverable-but-rejected",
    sentence: `shipping rejected order ${order}, although the carrier delivers to ${place.address}`,
    subjects: ["shipping"],
  };
}

function findUnorderedEffect(
  { catalogue, addresses }: Shop,
  place: Place | undefined,
  command: Command,
): Diagnosis | undefined {
  const { type, order } = command;
  if (!place)
    return {
      code: "order-not-placed",
      sentence: `the ${type} of order ${order} took effect, but no customer placed that order`,
      subjects: [],
    };

  const expected: Record<string, Plain> = { ...place, cents: catalogue[place.item]?.cents ?? 0 };
  const actual = command as unknown as Record<string, Plain>;
  const wrongField = ["item", "account", "cents", "address"].find(
    (field) => field in actual && actual[field] !== expected[field],
  );
  if (wrongField)
    return {
      code: "wrong-field",
      sentence: `the ${type} of order ${order} has the ${wrongField} ${actual[wrongField]} instead of ${expected[wrongField]}`,
      subjects: [],
    };

  if (type !== "ship" || addresses.includes(place.address)) return undefined;
  return {
    code: "undeliverable-but-shipped",
    sentence: `order ${order} was shipped to ${place.address}, where the carrier does not deliver`,
    subjects: [],
  };
}

interface Refusals {
  /** The reasons that services gave for each order. */
  readonly given: PersistentRecord<readonly Reason[]>;
  readonly invented?: { readonly order: OrderId; readonly reason: Reason };
}

const refusals: Monitor<Refusals> = {
  name: "reasons of refusals",
  watches: ["send"],
  initial: () => ({ given: noFields }),
  observe: (before, event) => {
    const report = findReason(event);
    if (!report || before.invented) return before;

    const { type, order, reason } = report;
    const known = fieldOf(before.given, order) ?? [];
    if (known.includes(reason)) return before;
    if (type === "orderStatus") return { ...before, invented: { order, reason } };
    return { given: withField(before.given, order, [...known, reason].sort()) };
  },
};

function findReason(event: Observed): Refused | Extract<OrderStatus, { reason: Reason }> | undefined {
  const message = event.kind === "send" ? (event.message as unknown as Refused | OrderStatus) : undefined;
  return message && "reason" in message ? message : undefined;
}

/** A status that names a reason names one that a service gave for rejecting this order. */
export const reasonsAreGiven: Always = always(
  "a given reason",
  refusals,
  ({ invented }) =>
    invented && {
      code: "invented-reason",
      sentence: `order ${invented.order} was reported as "${invented.reason}", but no service gave that reason for it`,
      data: { order: invented.order },
      subjects: [],
    },
);
