/**
 * Completes a history's `versions`. The isolation checker treats a key's list as its whole order, so where a list
 * leaves values out, this enumerates the orders that they may have had.
 */

import { valueAt } from "@workbook/harness/internal";
import type { History, Transaction } from "@workbook/properties";

type Versions = NonNullable<History["versions"]>;
type Order = Versions[string];
type Value = Order[number];

/** The maximum number of operations to check, summed over all orders. */
const maxWork = 2_000_000;

/** A key whose list leaves out values that took effect. */
export interface Gap {
  readonly key: string;
  readonly missing: Order;
}

export function findGaps({ transactions, versions = {} }: History): Gap[] {
  const operations = transactions.flatMap(({ outcome, operations }) => (outcome === "aborted" ? [] : operations));
  const identify = (key: string, value: Value | null) => JSON.stringify([key, value]);
  const reads = operations.filter((operation) => operation.kind === "read");
  const readVersions = new Set(reads.map(({ key, value }) => identify(key, value)));
  const listed = new Map(Object.entries(versions).map(([key, order]) => [key, new Set(order)]));

  const missing = new Map<string, Value[]>();
  for (const { outcome, operations } of transactions) {
    const lastWrites = new Map(operations.filter(isWrite).map(({ key, value }) => [key, value]));
    for (const [key, value] of lastWrites) {
      const tookEffect = outcome === "committed" || (outcome === "unknown" && readVersions.has(identify(key, value)));
      const isLeftOut = listed.get(key)?.has(value) === false;
      if (!tookEffect || !isLeftOut) continue;

      if (!missing.has(key)) missing.set(key, []);
      valueAt(missing, key).push(value);
    }
  }
  return [...missing].map(([key, values]) => ({ key, missing: values }));
}

type Operation = Transaction["operations"][number];

function isWrite(operation: Operation): operation is Extract<Operation, { kind: "write" | "append" }> {
  return operation.kind === "write" || operation.kind === "append";
}

/**
 * Returns every way to fill the gaps, or none if there are too many, or if a key holds a list, whose reads show its
 * order.
 */
export function listCompletions({ transactions, versions = {} }: History, gaps: readonly Gap[]): Versions[] {
  const operations = transactions.flatMap((transaction) => transaction.operations);
  const listedOrder = (key: string) => versions[key] ?? [];

  // Each missing value has one more position to go to than the one before it.
  const positionCounts = gaps.flatMap(({ key, missing }) =>
    missing.map((_, index) => listedOrder(key).length + index + 1),
  );
  const work = positionCounts.reduce((product, count) => product * count, operations.length);
  const hasList = gaps.some((gap) => operations.some(({ kind, key }) => kind === "append" && key === gap.key));
  if (work > maxWork || hasList) return [];

  let completions = [versions];
  for (const { key, missing } of gaps) {
    const overwrites = transactions
      .flatMap((transaction) => listOverwrites(transaction, key))
      .filter(({ before, after }) => missing.includes(before) || missing.includes(after));
    const isPossible = (order: Order) =>
      overwrites.every(({ before, after }) => !order.includes(after) || order.indexOf(before) < order.indexOf(after));

    const orders = missing.reduce(insertEverywhere, [listedOrder(key)]);
    // If no order fits the reads, then each of them shows an anomaly.
    const possible = orders.some(isPossible) ? orders.filter(isPossible) : orders;
    completions = completions.flatMap((others) => possible.map((order) => ({ ...others, [key]: order })));
  }
  return completions;
}

function insertEverywhere(orders: readonly Order[], value: Value): Order[] {
  return orders.flatMap((order) => Array.from({ length: order.length + 1 }, (_, at) => order.toSpliced(at, 0, value)));
}

/** A value that a transaction has read or written, and one that it wrote to the same key afterwards. */
interface Overwrite {
  readonly before: Value;
  readonly after: Value;
}

function listOverwrites({ outcome, operations }: Transaction, key: string): Overwrite[] {
  if (outcome === "aborted") return [];

  const overwrites: Overwrite[] = [];
  const earlierValues: Value[] = [];
  for (const operation of operations) {
    if (operation.key !== key || operation.kind === "list") continue;

    if (operation.kind === "write") {
      for (const before of earlierValues) overwrites.push({ before, after: operation.value });
    }
    if (operation.value !== null) earlierValues.push(operation.value);
  }
  return overwrites;
}
