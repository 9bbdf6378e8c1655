/** Log compaction loses no money: neither the ledger's balance, nor a debit that has no ledger entry yet. */
import { type Always, always, type Monitor } from "@workbook/harness";
import { fieldOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import type { Movement } from "#given/bank.ts";
import type { Answer } from "#given/messages.ts";
import { centsIn, entriesOf, recordsOf } from "./ledger.ts";

interface LedgerTotal {
  /** Every ledger entry so far, as `KIND KEY`, so that one that a compaction rewrites isn't counted again. */
  readonly entries: PersistentRecord<true>;
  readonly cents: number;
  readonly lost?: string;
}

const balance: Monitor<LedgerTotal> = {
  name: "the ledger's balance",
  watches: ["stable", "compact"],
  initial: () => ({ entries: noFields, cents: 0 }),
  observe: (kept, event) => {
    const added = entriesOf(event).filter(({ kind, key }) => !fieldOf(kept.entries, `${kind} ${key}`));
    const entries = added.reduce((all, { kind, key }) => withField(all, `${kind} ${key}`, true), kept.entries);
    const cents = kept.cents + centsIn(added);

    const centsInLog = event.kind === "compact" && event.node === "receiver" ? centsIn(recordsOf(event)) : cents;
    const lost = `the ledger held ${cents} cents, but after the log was compacted it holds ${centsInLog}`;
    return { ...kept, entries, cents, ...(centsInLog === cents ? {} : { lost }) };
  },
};

/** The balance stays the same when keys are forgotten. */
export const balanceIsKept: Always = always(
  "the ledger's balance",
  balance,
  ({ lost }) => lost && { code: "balance-changed", sentence: lost, subjects: [] },
);

interface UnrecordedDebits {
  /** The keys that the bank has debited, but that have no entry in the receiver's ledger yet. */
  readonly keys: PersistentRecord<true>;
  readonly forgotten?: string;
}

const unrecordedDebits: Monitor<UnrecordedDebits> = {
  name: "debits without an entry",
  watches: ["stable", "compact", "send"],
  initial: () => ({ keys: noFields }),
  observe: (before, event) => {
    if (event.kind === "send") {
      const { type, key } = event.message as unknown as Answer;
      return type === "refunded" && fieldOf(before.keys, key) ? { ...before, forgotten: key } : before;
    }

    const movement = event.node === "bank" && event.kind === "stable" && (event.record as unknown as Movement);
    if (movement && movement.type === "debit") return { ...before, keys: withField(before.keys, movement.key, true) };
    return {
      ...before,
      keys: entriesOf(event).reduce((keys, { key }) => withField(keys, key, undefined), before.keys),
    };
  },
};

/**
 * The receiver never expires a key that the bank has debited but that isn't in the ledger yet. If it did, it would
 * respond `refunded` to a late refund without returning the money.
 */
export const begunIsKept: Always = always("begun charges", unrecordedDebits, ({ forgotten }) => {
  if (!forgotten) return undefined;

  return {
    code: "key-forgotten",
    sentence: `the receiver forgot the key ${forgotten}, but the bank has taken money for it that the ledger does not show`,
    subjects: ["receiver"],
  };
});
