/** The order in which a sender makes its payments. */
import { type Always, always, type Monitor } from "@workbook/harness";
import type { Answer, Request } from "#given/messages.ts";
import { orderOf } from "#given/payments.ts";

interface Turns {
  /** The sender has had a definite answer, so the first payment may have ended. */
  readonly answered: boolean;
  readonly early: boolean;
}

const turns: Monitor<Turns> = {
  name: "turns",
  watches: ["deliver", "send"],
  initial: () => ({ answered: false, early: false }),
  observe: (before, event) => {
    if (event.node !== "sender" || before.answered || before.early) return before;
    if (event.kind === "deliver")
      return (event.message as unknown as Answer).type === "conflict" ? before : { ...before, answered: true };

    const request = event.kind === "send" ? (event.message as unknown as Request) : undefined;
    const isSecond = request?.type === "charge" && request.cents === orderOf(2)[1]!.cents;
    return isSecond ? { ...before, early: true } : before;
  },
};

/** The sender does not ask for the second payment of an order before it has an answer about the first. */
export const oneAfterAnother: Always = always("one payment after another", turns, ({ early }) => {
  if (!early) return undefined;

  return {
    code: "payments-overlap",
    sentence: "the sender asked for the second payment before it had a response for the first",
    subjects: ["sender"],
  };
});
