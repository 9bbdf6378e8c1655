/**
 * Payments and requests with easily confused names, and with amounts that are zero, equal, or too large for 32 bits.
 */
import { lookalike } from "@workbook/harness";
import type { Charge, Request } from "./messages.ts";
import type { Payment } from "./payments.ts";

const amounts = [500, 0, 2 ** 32 + 1, 1, 1999];

/** Each sender's payments. All sagas have the same steps, and neighboring steps differ only in their names. */
export function lookalikeOrders(sagas: number, payments: number): Record<string, Payment[]> {
  const paymentsOf = (saga: number) =>
    // The eleventh saga has nothing to pay. The twelfth has the same names as the first, split at a different hyphen.
    Array.from({ length: saga === 10 ? 0 : payments }, (_, step) => ({
      saga: saga === 11 ? "order" : lookalike("order", saga),
      step: `${saga === 11 ? "1-" : ""}${lookalike("step", step)}`,
      // Halving the index gives each pair of steps the same account and amount.
      account: lookalike("account", step >> 1),
      cents: amounts[(step >> 1) % amounts.length]!,
    }));

  const senders = Array.from({ length: sagas }, (_, saga) => (saga === 0 ? "sender" : `sender-${saga + 1}`));
  return Object.fromEntries(senders.map((sender, saga) => [sender, paymentsOf(saga)]));
}

/**
 * A client makes several passes over its keys. In each pass it sends a charge, a refund, or arbitrary requests for each
 * key.
 */
export type Passes = {
  readonly keys: number;
  /** The number of keys in one round. */
  readonly atOnce: number;
  readonly passes: readonly (Request["type"] | "any")[];
};

/**
 * The client's requests, grouped into rounds that it sends together. An extra pass at the end requests a refund for
 * every key, so that the receiver has to finish each charge that it has begun.
 */
export function lookalikeRounds({ keys, atOnce, passes }: Passes, random: () => number): Request[][] {
  const oneOf = <T>(items: readonly T[]) => items[Math.floor(random() * items.length)]!;

  const requestsOf = (pass: Passes["passes"][number], index: number): Request[] => {
    const key = lookalike("key", index);
    const cents = amounts[index % amounts.length]!;
    const charge: Charge = { type: "charge", key, account: lookalike("account", index % 10), cents };
    const refund: Request = { type: "refund", key };
    if (pass !== "any") return [pass === "charge" ? charge : refund];

    // These reuse the key with a similar account or amount. `^ 1` picks the neighboring account name, and adding
    // 2 ** 32 gives an amount that is equal if it's truncated to 32 bits.
    const otherAccount = { ...charge, account: lookalike("account", oneOf([(index % 10) ^ 1, 0, 2, 4])) };
    const otherCents = { ...charge, cents: oneOf([0, cents + 1, cents + 2 ** 32]) };
    return oneOf([[charge], [charge, refund], [charge, otherAccount], [otherAccount], [otherCents], [refund]]);
  };

  const indexes = Array.from({ length: keys }, (_, index) => index);
  const groups = indexes.filter((index) => index % atOnce === 0).map((first) => indexes.slice(first, first + atOnce));
  return [...passes, "refund" as const].flatMap((pass) =>
    groups.map((group) => group.flatMap((index) => requestsOf(pass, index))),
  );
}
