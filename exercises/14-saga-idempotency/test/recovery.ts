/** The receiver's recovery: it asks the bank about interrupted charges, and serves other keys meanwhile. */
import { type Goal, type Monitor, type Observed, sometimes } from "@workbook/harness";
import type { Debit, Request } from "#given/messages.ts";
import { entriesOf } from "./ledger.ts";

interface Recovery {
  /** The keys that had come to the receiver before it crashed. */
  readonly old: readonly string[];
  readonly crashed: boolean;
  /**
   * The keys of charges for which the receiver has asked the bank since it started, and which are not in its ledger.
   */
  readonly open: readonly string[];
}

const recovery: Monitor<Recovery> = {
  name: "recovery",
  watches: ["deliver", "crash", "send", "stable", "compact"],
  initial: () => ({ old: [], crashed: false, open: [] }),
  observe: (before, event) => (event.node === "receiver" ? next(before, event) : before),
};

function next(before: Recovery, event: Observed): Recovery {
  if (event.kind === "crash") return { ...before, crashed: true, open: [] };
  if (event.kind === "deliver")
    return before.crashed || event.from === "bank" ? before : { ...before, old: withKeyOf(before.old, event.message) };
  if (event.kind === "send")
    return event.to === "bank" ? { ...before, open: withKeyOf(before.open, event.message) } : before;

  const entered = entriesOf(event).map(({ key }) => key);
  return { ...before, open: before.open.filter((key) => !entered.includes(key)) };
}

function withKeyOf(keys: readonly string[], message: unknown): readonly string[] {
  const { key } = message as Request | Debit;
  return keys.includes(key) ? keys : [...keys, key].sort();
}

/** In some run, the restarted receiver sends a new charge to the bank before it has finished an interrupted one. */
export const servesWhileItRecovers: Goal = sometimes("a new charge while another is recovered", recovery, (state) => {
  const isOld = (key: string) => state.old.includes(key);
  return state.crashed && state.open.some(isOld) && !state.open.every(isOld);
});
