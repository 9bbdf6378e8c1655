/** The rules of the lesson. Every search checks all of them. */
import { eventually, type Faults, sometimes } from "@workbook/harness";
import {
  effect,
  effectOnlyAfter,
  effectOnlyWith,
  effectWithEach,
  everyRequestAnswered,
  noEffectTwice,
  repeatsOnlyAfterWaiting,
} from "@workbook/properties";
import { reword, verdicts } from "./verdicts.ts";

const shipped = { node: "shop", field: "shipped" };
const received = { node: "customer", field: "received" };
const receipts = { node: "shop", request: "order", answer: "receipt", key: "id" };

/** A search with these faults that checks a customer with this number of orders. */
export function rules(orders: number, faults: Faults) {
  const ids = Array.from({ length: orders }, (_, index) => index + 1);
  return {
    network: "multiset" as const,
    faults,
    always: [
      reword(noEffectTwice, verdicts.twice),
      reword(effectOnlyWith(shipped, ids), verdicts.unwanted),
      reword(effectOnlyAfter(received, shipped), verdicts.earlyReceipt),
      reword(repeatsOnlyAfterWaiting(receipts), verdicts.needlessRetry),
    ],
    sometimes: [effect(sometimes, `order ${orders} is shipped`, "shop", { shipped: orders })],
    eventually: [
      reword(effectWithEach(eventually, "the shipping of each order", shipped, ids), verdicts.neverShipped),
      reword(effectWithEach(eventually, "the receipt of each order", received, ids), verdicts.noReceipt),
      everyRequestAnswered(receipts),
    ],
  };
}
