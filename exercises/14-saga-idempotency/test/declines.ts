/**
 * A decline has to survive a restart. A search with a crash needs the bank that recognizes keys, and that bank repeats
 * its decline, so the responses alone wouldn't show that the receiver has forgotten it.
 */
import { type Always, always, type Monitor, type Observed } from "@workbook/harness";
import type { Answer, Debit } from "#given/messages.ts";

/** How far the receiver has got with a charge. It has an `intent` if it stored a record before it called the bank. */
type Progress = "unknown" | "received" | "intent" | "at the bank" | "refused" | "at the bank again";

const progress: Monitor<Progress> = {
  name: "the declined charge",
  watches: ["deliver", "stable", "compact", "send"],
  initial: () => "unknown",
  observe: (before, event) => (event.node === "receiver" ? advance(before, event) : before),
};

function advance(before: Progress, event: Observed): Progress {
  if (event.kind === "deliver") return before === "unknown" ? "received" : before;
  if (event.kind !== "send") return before === "received" ? "intent" : before;

  const { type } = event.message as unknown as Answer | Debit;
  if (type === "debit" && before === "received") return "at the bank";
  if (type === "refused" && before === "at the bank") return "refused";
  if (type === "debit" && before === "refused") return "at the bank again";
  return before;
}

/**
 * The receiver doesn't take a charge that it has refused for a new one. With an intent record, it still knows the key
 * after a crash, and rule 4 lets it ask the bank for the result. Use this only for a conversation with one key.
 */
export const declineIsStored: Always = always("a stored decline", progress, (state) => {
  if (state !== "at the bank again") return undefined;

  return {
    code: "decline-forgotten",
    sentence: "the receiver sent a charge to the bank again, although it had already responded refused",
    subjects: ["receiver"],
  };
});
