/**
 * Compares each charge in the ledger with what a node has "told" about it: the receiver in a response (`answers.ts`),
 * or the sender in a reported outcome (`outcomes.ts`).
 */
import type { Diagnosis } from "@workbook/harness";
import { fieldOf, fieldsOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import type { Entry } from "#given/messages.ts";

/** One charge: its state in the ledger, and the answers to it. */
export interface Told {
  /** What the ledger shows: nothing yet, a charge, or a charge and its refund. */
  readonly charge?: "stands" | "undone";
  /** The receiver's final response to the charge, or the outcome that the sender reported. */
  readonly said?: string;
  /** The receiver has responded `refunded`, which it may do even if nothing was charged. */
  readonly refunded?: boolean;
  /** The receiver has responded `mismatch`: the key was reused for a different request. */
  readonly mismatched?: boolean;
  /** A false statement about it. */
  readonly untrue?: Diagnosis | undefined;
}

/** All charges. A simulation has hundreds, so they're in a persistent record, which an update doesn't copy whole. */
export interface AllTold {
  /** By idempotency key for the receiver, and by the saga's step for the sender. */
  readonly charges: PersistentRecord<Told>;
  /** The first false statement. */
  readonly untrue?: Diagnosis;
}

/** Before anything is said. */
export const nothingTold: AllTold = { charges: noFields };

const untold: Told = {};

/** Changes one charge, unless a false statement about it has been found. */
export function withTold(all: AllTold, name: string, change: (told: Told) => Told): AllTold {
  const before = fieldOf(all.charges, name) ?? untold;
  const after = before.untrue === undefined ? change(before) : before;
  if (after === before) return all;

  const untrue = all.untrue ?? after.untrue;
  const charges = withField(all.charges, name, after);
  return untrue === undefined ? { charges } : { charges, untrue };
}

/** Each charge of which something is known. */
export function chargesIn({ charges }: AllTold): Told[] {
  return fieldsOf(charges).map(([, told]) => told);
}

/**
 * Applies an entry of the ledger. Another property looks for entries that come twice.
 *
 * @param name of the charge, in error messages
 */
export function entered(told: Told, name: string, { kind }: Entry): Told {
  if (kind === "refund") {
    if (told.charge === "undone") return told;
    if (told.charge) return { ...told, charge: "undone", untrue: undefined };

    const sentence = `the ledger has a refund of ${name}, but no charge to refund`;
    return { ...told, charge: "undone", untrue: { code: "refund-without-charge", sentence, subjects: [] } };
  }
  if (told.charge) return told;

  // Of a response such as `refused (insufficient funds)`, keep the first word.
  const reported = told.refunded ? "refunded" : told.said?.replace(/ .*/, "");
  const sentence = `${name} was reported as ${reported}, and then it took effect`;
  return {
    ...told,
    charge: "stands",
    untrue: reported ? { code: "effect-after-report", sentence, subjects: [] } : undefined,
  };
}

/** A violation, if what a node reports about a charge `now` differs from what it reported before. */
export function changedWord({ said }: Told, name: string, now: string): Diagnosis | undefined {
  return said === undefined || said === now
    ? undefined
    : { code: "report-changed", sentence: `${name} was reported as ${said}, and then as ${now}`, subjects: [] };
}

/** The first false statement. */
export function untrueOf({ untrue }: AllTold): Diagnosis | undefined {
  return untrue;
}
