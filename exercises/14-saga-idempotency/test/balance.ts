/** When a shorter log replaces a longer one, it accounts for the same money: that in the ledger, and that which is still to be entered. */
import { type Always, always, type Monitor } from "@workbook/harness";
import { fieldOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import type { Movement } from "#given/bank.ts";
import { centsIn, entriesOf, recordsOf } from "./ledger.ts";

interface Kept {
  /** All entries so far. */
  readonly entries: PersistentRecord<true>;
  readonly cents: number;
  readonly lost?: string;
}

const balance: Monitor<Kept> = {
  name: "the ledger's balance",
  watches: ["stable", "compact"],
  initial: () => ({ entries: noFields, cents: 0 }),
  observe: (kept, event) => {
    const added = entriesOf(event).filter(({ kind, key }) => !fieldOf(kept.entries, `${kind} ${key}`));
    const entries = added.reduce((all, { kind, key }) => withField(all, `${kind} ${key}`, true), kept.entries);
    const cents = kept.cents + centsIn(added);
    const now = event.kind === "compact" && event.node === "receiver" ? centsIn(recordsOf(event)) : cents;
    const lost = `the ledger held ${cents} cents, and after its log was replaced it holds ${now}`;
    return { ...kept, entries, cents, ...(now === cents ? {} : { lost }) };
  },
};

/** The balance stays the same when keys are forgotten. */
export const balanceIsKept: Always = always("the ledger's balance", balance, ({ lost }) => lost);

interface Open {
  /** The keys under which the bank has taken money that the receiver has not entered yet. */
  readonly keys: readonly string[];
  readonly forgotten?: string;
}

const open: Monitor<Open> = {
  name: "debits without an entry",
  watches: ["stable", "compact"],
  initial: () => ({ keys: [] }),
  observe: (state, event) => {
    if (event.node === "bank" && event.kind === "stable") {
      const movement = event.record as unknown as Movement;
      return movement.type === "debit" ? { ...state, keys: [...state.keys, movement.key] } : state;
    }
    const entries = entriesOf(event);
    const keys = state.keys.filter((key) => !entries.some((entry) => entry.key === key));
    if (event.node !== "receiver" || event.kind !== "compact" || keys.length === 0) return { ...state, keys };
    // The record of a begun charge may have any shape, but it holds the key: the bank has to be asked under that key again.
    const log = JSON.stringify(event.records);
    const forgotten = keys.find((key) => !log.includes(key));
    return { ...state, keys, ...(forgotten === undefined ? {} : { forgotten }) };
  },
};

/** A charge that the bank has made stays in the log at least until it is entered. */
export const begunIsKept: Always = always("begun charges", open, ({ forgotten }) => {
  return (
    forgotten &&
    `the receiver forgot the key ${forgotten}, but the bank has taken money under it that the ledger does not show`
  );
});
