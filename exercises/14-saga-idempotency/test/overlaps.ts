/** Rule 2 for refunds: a bank call for one key doesn't hold up another key. */
import { type Goal, type Monitor, type Observed, sometimes } from "@workbook/harness";
import type { Credit, Debit, Request } from "#given/messages.ts";

type Call = (Debit | Credit)["type"];

interface Calls {
  /** The calls since the bank last replied, or since the receiver restarted. */
  readonly open: readonly Call[];
  /** The requests that arrived before any crash, such as `charge k`. */
  readonly early: readonly string[];
  readonly hasCrashed: boolean;
}

function observe(calls: Calls, event: Observed): Calls {
  if (event.kind === "crash") return { ...calls, open: [], hasCrashed: true };
  if (event.kind === "send" && event.node === "bank") return { ...calls, open: [] };
  if (event.kind === "send" && event.to === "bank")
    return { ...calls, open: [...calls.open, (event.message as unknown as Debit | Credit).type].slice(-2) };

  if (event.kind !== "deliver" || event.node !== "receiver" || calls.hasCrashed) return calls;

  const { type, key } = event.message as unknown as Request;
  return { ...calls, early: [...new Set([...calls.early, `${type} ${key}`])].sort() };
}

const calls: Monitor<Calls> = {
  name: "calls to the bank",
  watches: ["send", "deliver", "crash"],
  initial: () => ({ open: [], early: [], hasCrashed: false }),
  observe,
};

/** In some run, the receiver makes the second call before the bank has replied to the first. */
export function callsOverlap(first: Call, second: Call): Goal {
  return sometimes(
    `a ${second} during another key's ${first}`,
    calls,
    ({ open }) => open[0] === first && open[1] === second,
  );
}

/**
 * In some run, a crash interrupts the charge with key `l`. After the restart, the receiver starts a new refund for key
 * `k` without waiting for that charge to finish.
 */
export const refundsWhileItRecovers: Goal = sometimes(
  "a credit during another key's recovery",
  calls,
  ({ open, early, hasCrashed }) => {
    const isOnlyChargeInterrupted = hasCrashed && early.includes("charge l") && !early.includes("refund k");
    return isOnlyChargeInterrupted && open.includes("debit") && open.includes("credit");
  },
);
