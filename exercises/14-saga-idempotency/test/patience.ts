/** The sender's retry limit: it gives up on a payment only after `patience` requests. */
import { type Always, always, type Monitor } from "@workbook/harness";
import { fieldOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import type { Request } from "#given/messages.ts";
import { patience } from "#given/payments.ts";

interface RequestCounts {
  /** The number of requests for each charge, up to `patience`. */
  readonly charges: PersistentRecord<number>;
  /**
   * The number of the sender's crashes. A sender that stores its count may have counted a request, and crashed before
   * it sent it.
   */
  readonly crashes: number;
  /** The key of a charge that was given up too early. */
  readonly hasty?: string;
}

const requestCounts: Monitor<RequestCounts> = {
  name: "requests for each charge",
  watches: ["send", "crash"],
  initial: () => ({ charges: noFields, crashes: 0 }),
  observe: (before, event) => {
    if (event.node !== "sender" || before.hasty !== undefined) return before;
    if (event.kind === "crash") return { ...before, crashes: before.crashes + 1 };
    if (event.kind !== "send") return before;

    const { type, key } = event.message as unknown as Request;
    const count = fieldOf(before.charges, key) ?? 0;
    if (type === "charge") return { ...before, charges: withField(before.charges, key, Math.min(count + 1, patience)) };
    return count + before.crashes < patience ? { ...before, hasty: key } : before;
  },
};

/** The sender asks for a refund only if it has asked for the charge often enough. */
export const givesUpAtPatience: Always = always("patience with each payment", requestCounts, ({ hasty }) => {
  return (
    hasty !== undefined && {
      code: "gave-up-early",
      sentence: `the sender gave up on ${hasty} after fewer than ${patience} requests for this charge`,
      subjects: ["sender"],
    }
  );
});
