/**
 * Concurrent writers whose values are equal. The isolation checker tells versions apart by their values, so these tests
 * try every serial order instead.
 */
import type { RequirementTools } from "@workbook/grading";
import { always, lasting } from "@workbook/harness";
import type { Transaction } from "@workbook/properties";
import { calm, uniform } from "@workbook/simulator";
import { expect } from "vitest";
import { store } from "#given/cluster.ts";
import { historyOf, seen } from "#given/history.ts";

type Data = Readonly<Record<string, unknown>>;

/** The data after a transaction, or `undefined` if it would have read something else. */
function replay({ operations }: Transaction, before: Data): Data | undefined {
  const data = { ...before };
  for (const operation of operations) {
    if (operation.kind === "write") data[operation.key] = operation.value;
    if (operation.kind === "read" && operation.value !== (data[operation.key] ?? null)) return undefined;
  }
  return data;
}

/**
 * Whether the `pending` transactions can run one at a time from `data`, in an order that respects real time, and read
 * what they really read. A transaction whose outcome is still unknown may be left out.
 */
function hasSerialOrder(pending: readonly Transaction[], data: Data): boolean {
  if (pending.every(({ outcome }) => outcome !== "committed")) return true;

  return pending.some((next) => {
    const others = pending.filter((other) => other !== next);
    const isTooEarly = others.some(({ endedAt = Infinity }) => endedAt < (next.beganAt ?? 0));
    const after = isTooEarly ? undefined : replay(next, data);
    return after !== undefined && hasSerialOrder(others, after);
  });
}

const serialOrder = always("strict serializability", seen, (state) => {
  const transactions = historyOf(state).transactions.filter(({ outcome }) => outcome !== "aborted");
  if (hasSerialOrder(transactions, {})) return undefined;

  const sentence = "no serial order of the committed transactions explains the values that they have read";
  return { code: "no-serial-order", sentence, subjects: [] };
});

/** Delays a transaction by padding it with reads of y, which nobody writes. */
const wait = (reads: number) => "r y, ".repeat(reads);

const workloads = [
  "r x, w x 1 | r x, w x 1",
  // T2 writes the value that T1 has committed. T3 tries to change it before T2 ends.
  `w x 1 | ${wait(4)}w x 1, ${wait(8)}r z | ${wait(5)}w x 2, w z 2`,
];

/** Checks that a write is isolated even if it equals another, or leaves the value as it was. */
export async function checkEqualValues({ simulate }: RequirementTools): Promise<void> {
  // These runs have no faults to remove, so shrinking them gains little.
  const options = {
    seeds: 4,
    latency: uniform(4, 6),
    faults: calm,
    shrinkingEvents: 2_000,
    always: [lasting(serialOrder)],
  };
  for (const transactions of workloads) expect(await simulate(store({ transactions, last: "r x" }), options)).toHold();
}
