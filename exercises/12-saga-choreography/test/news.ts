/** A service may publish a change, such as `paymentTaken`, only after forcing it to its log (its "ledger"). */
import { type Always, always, type Monitor, type Observed, type Plain } from "@workbook/harness";
import { fieldOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import type { ShopEvent } from "#given/events.ts";
import type { EffectType, Entry } from "#given/ledger.ts";
import type { Publish } from "#given/messages.ts";

/** The effect that each event reports. An event that is not listed reports no effect. */
const effects: Partial<Readonly<Record<ShopEvent["type"], EffectType>>> = {
  stockReserved: "reserve",
  stockReleased: "release",
  paymentTaken: "charge",
  paymentRefunded: "refund",
  orderShipped: "ship",
};

interface LedgerEntries {
  /** The entries of the ledgers. */
  readonly entries: PersistentRecord<true>;
  readonly untrue?: string | undefined;
}

const ledgerEntries: Monitor<LedgerEntries> = {
  name: "events and ledgers",
  watches: ["send", "stable", "compact"],
  initial: () => ({ entries: noFields }),
  observe: (state, event) => {
    if (event.kind === "send") {
      const message = event.message as unknown as Publish;
      if (message.type !== "publish") return state;
      return { ...state, untrue: state.untrue ?? findFalseEvent(state, message.event) };
    }

    const entries = storedRecords(event).map((record) => nameOf(record as unknown as Entry));
    return { ...state, entries: entries.reduce((all, entry) => withField(all, entry, true), state.entries) };
  },
};

function storedRecords(event: Observed): readonly Plain[] {
  if (event.kind === "compact") return event.records;
  return event.kind === "stable" ? [event.record] : [];
}

function nameOf({ type, saga }: Entry): string {
  return `${type} ${saga}`;
}

function findFalseEvent({ entries }: LedgerEntries, { type, saga }: ShopEvent): string | undefined {
  const effect = effects[type];
  if (!effect || fieldOf(entries, nameOf({ type: effect, saga }))) return undefined;
  return `${type} was published for ${saga}, but no ledger has a ${effect} record for it`;
}

/** Each event that reports an effect is published after that effect. */
export const truthfulNews: Always = always(
  "events tell what was done",
  ledgerEntries,
  ({ untrue }) => untrue && { code: "event-without-effect", sentence: untrue, subjects: [] },
);
