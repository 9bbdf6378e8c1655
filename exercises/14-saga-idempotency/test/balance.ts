/** When a shorter log replaces a longer one, it accounts for the same money: that in the ledger, and that which is still to be entered. */
import { type Always, always, eventually, type Goal, type Monitor } from "@workbook/harness";
import { fieldOf, fieldsOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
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

/** The keys under which the bank has taken money that the receiver has not entered yet. */
const open: Monitor<PersistentRecord<true>> = {
  name: "debits without an entry",
  watches: ["stable", "compact"],
  initial: () => noFields,
  observe: (keys, event) => {
    const movement = event.node === "bank" && event.kind === "stable" && (event.record as unknown as Movement);
    if (movement) return movement.type === "debit" ? withField(keys, movement.key, true) : keys;
    return entriesOf(event).reduce((now, { key }) => withField(now, key, undefined), keys);
  },
};

/** Each charge that the bank has made is entered in the end. A receiver may wait for the next request under its key, so one has to come. */
export const debitsAreEntered: Goal = eventually(
  "an entry for each debit of the bank",
  open,
  (keys) => keys === noFields,
  (keys) => `the bank has taken money under ${fieldsOf(keys)[0]?.[0]}, and the receiver has forgotten that charge`,
);
