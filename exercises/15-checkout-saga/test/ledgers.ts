/** The services' ledgers, as their stable storage shows them: money, stock, shipments. */
import {
  type Always,
  always,
  type Diagnosis,
  type Monitor,
  type NodeId,
  type Observed,
  type Plain,
} from "@workbook/harness";
import {
  fieldOf,
  fieldsOf,
  followAmounts,
  followEffects,
  type HadEffects,
  type Movement,
  neverNegative,
  noFields,
  type PersistentRecord,
  withField,
} from "@workbook/properties";
import { services } from "#given/cluster.ts";
import type { Command, Reply } from "#given/messages.ts";
import type { Shop } from "#given/shop.ts";

const serviceOf: Readonly<Record<Command["type"], NodeId>> = {
  reserve: services.inventory,
  release: services.inventory,
  charge: services.payment,
  refund: services.payment,
  ship: services.shipping,
};

/** The command that has taken effect, if this record is in the log of the service that executes it. */
export function commandOf(node: NodeId, record: Plain): Command | undefined {
  const { type } = (record ?? {}) as { readonly type?: string };
  if (type === undefined || serviceOf[type as Command["type"]] !== node) return undefined;
  return record as unknown as Command;
}

/** The effects that an event puts on stable storage. When a log is replaced, these are all its effects, old and new. */
export function effectsOf(event: Observed): readonly Command[] {
  return storedRecords(event).filter((record) => commandOf(event.node, record)) as unknown as Command[];
}

function storedRecords(event: Observed): readonly Plain[] {
  if (event.kind === "compact") return event.records;
  return event.kind === "stable" ? [event.record] : [];
}

/**
 * Wraps a monitor that adds up effects, so that it doesn't count them again when a compaction rewrites the log. The
 * wrapped monitor sees only the new effects, one at a time.
 */
export function withNewEffects<S extends object>(monitor: Monitor<S>): Monitor<S & Pick<HadEffects, "had">> {
  return {
    name: monitor.name,
    watches: ["stable", "compact"],
    initial: (nodes) => ({ ...monitor.initial(nodes), had: noFields }),
    observe: (before, event) =>
      effectsOf(event).reduce((now, record) => {
        const name = `${record.type} ${record.order}`;
        if (event.kind === "compact" && fieldOf(now.had, name)) return now;

        const after = monitor.observe(now, { kind: "stable", node: event.node, record: { ...record } });
        return { ...after, had: withField(now.had, name, true) };
      }, before),
  };
}

/** Reservations, charges, shipments, releases and refunds, by order. */
export const effects = followEffects(nameOf);

function nameOf(node: NodeId, record: Plain): string | undefined {
  const command = commandOf(node, record);
  return command && `the ${command.type} of order ${command.order}`;
}

/** The service that has stored each effect, and the first effect that is missing from a log. */
const stored: Monitor<{ readonly all: PersistentRecord<NodeId>; readonly lost?: Diagnosis }> = {
  name: "stored effects",
  watches: ["stable", "compact", "send"],
  initial: () => ({ all: noFields }),
  observe: (before, event) => {
    const { node } = event;
    if (event.kind === "send") {
      const { type, command, order } = event.message as unknown as Reply;
      // A compensation may have had nothing to undo, so its `done` needs no log record.
      if (type !== "done" || command === "release" || command === "refund") return before;

      const name = nameOf(node, { type: command, order });
      if (!name || fieldOf(before.all, name)) return before;

      const sentence = `${node} replied done, but its log doesn't contain ${name}`;
      return { ...before, lost: { code: "done-without-record", sentence, subjects: [node] } };
    }

    if (node === "orchestrator") return before;
    const kept = new Set(effectsOf(event).map((command) => nameOf(node, { ...command })!));
    const replaced = event.kind === "compact" ? fieldsOf(before.all, (service) => service === node) : [];
    const lost = replaced.find(([name]) => !kept.has(name));
    if (lost)
      return {
        ...before,
        lost: {
          code: "record-lost",
          sentence: `${node} replaced its log, and the new log doesn't contain ${lost[0]}`,
          subjects: [node],
        },
      };

    return { ...before, all: [...kept].reduce((all, name) => withField(all, name, node), before.all) };
  },
};

/** A service stores an effect before it replies `done`, and keeps the effect when it replaces its log. */
export const effectsAreKept: Always = always("effects are kept", stored, ({ lost }) => lost);

const nameStock = (item: string) => `the stock of ${item}`;
const nameAccount = (account: string) => `the account of ${account}`;

/** Items in stock, reserved items, and shipped items. */
export function stockOf({ catalogue }: Shop) {
  const initial = Object.entries(catalogue).map(([item, { stock }]) => [nameStock(item), stock] as const);
  const stock = followAmounts("stock", Object.fromEntries(initial), (event) => effectsOf(event).flatMap(stockMoved));
  return withNewEffects(stock);

  function stockMoved(command: Command): Movement[] {
    const reservation = `the reservation for order ${command.order}`;
    if (command.type === "reserve") return transfer(nameStock(command.item), reservation, 1);
    if (command.type === "release") return transfer(reservation, nameStock(command.item), 1);
    return command.type === "ship" ? transfer(reservation, `the parcel of order ${command.order}`, 1) : [];
  }
}

/** Cents in each account, and cents paid for each order. */
export function moneyOf({ accounts }: Shop) {
  const initial = Object.entries(accounts).map(([account, cents]) => [nameAccount(account), cents] as const);
  const money = followAmounts("money", Object.fromEntries(initial), (event) =>
    effectsOf(event).flatMap((command) => {
      if (command.type !== "charge" && command.type !== "refund") return [];
      const account = nameAccount(command.account);
      const paid = `the payment for order ${command.order}`;
      return command.type === "charge"
        ? transfer(account, paid, command.cents)
        : transfer(paid, account, command.cents);
    }),
  );
  return withNewEffects(money);
}

function transfer(from: string, to: string, amount: number): Movement[] {
  return [
    { place: from, amount: -amount },
    { place: to, amount },
  ];
}

/** No account, stock level, payment or reservation is ever negative. */
export function nothingIsOverdrawn(shop: Shop): Always[] {
  const stockLevels = Object.keys(shop.catalogue).map(nameStock);
  const accounts = Object.keys(shop.accounts).map(nameAccount);
  return [
    explainOverdraft(stockOf(shop), stockLevels, (place) => `${place} is released or shipped, but it holds no item`),
    explainOverdraft(
      moneyOf(shop),
      accounts,
      (place, cents) => `${place} is refunded by ${cents} cents more than was charged`,
    ),
  ];
}

/** `neverNegative`, with another message for an order's payment or reservation, which isn't among the shop's places. */
function explainOverdraft(
  ledger: ReturnType<typeof moneyOf>,
  shopPlaces: readonly string[],
  describe: (place: string, excess: number) => string,
): Always {
  const { name, diagnose } = neverNegative(ledger);
  return always(name, ledger, (state) => {
    const { below } = state;
    if (!below || shopPlaces.includes(below.place)) return diagnose?.(state);
    return { code: "negative-amount", sentence: describe(below.place, -below.amount), subjects: [] };
  });
}
