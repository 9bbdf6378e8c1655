/**
 * Completes a history's `versions`. The isolation checker takes a key's list for its whole order, so where a list
 * leaves values out, this enumerates the orders that they may have had.
 */
import type { History, Transaction } from "@workbook/properties";

type Versions = NonNullable<History["versions"]>;
type Order = Versions[string];

/** The maximum number of operations to check, summed over all orders. */
const maxWork = 2_000_000;

/** A key whose list leaves out values that took effect. */
export interface Gap {
  readonly key: string;
  readonly missing: Order;
}

export function findGaps({ transactions, versions = {} }: History): Gap[] {
  const operations = transactions.flatMap(({ outcome, operations }) => (outcome === "aborted" ? [] : operations));
  const read = new Set(operations.flatMap((use) => (use.kind === "read" ? JSON.stringify([use.key, use.value]) : [])));
  const listed = new Map(Object.entries(versions).map(([key, order]) => [key, new Set(order)]));

  const missing = new Map<string, Order[number][]>();
  for (const { outcome, operations } of transactions) {
    const lastWrites = new Map(operations.flatMap((use) => (isWrite(use) ? [[use.key, use.value]] : [])));
    for (const [key, value] of lastWrites) {
      const tookEffect = outcome === "committed" || (outcome === "unknown" && read.has(JSON.stringify([key, value])));
      if (!tookEffect || listed.get(key)?.has(value) !== false) continue;

      if (!missing.has(key)) missing.set(key, []);
      missing.get(key)!.push(value);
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
  const choices = gaps.flatMap(({ key, missing }) => missing.map((_, index) => versions[key]!.length + index + 1));
  const work = choices.reduce((product, count) => product * count, operations.length);
  const hasList = gaps.some((gap) => operations.some(({ kind, key }) => kind === "append" && key === gap.key));
  if (work > maxWork || hasList) return [];

  let completions = [versions];
  for (const { key, missing } of gaps) {
    const pairs = transactions.flatMap((transaction) => listOverwrites(transaction, key));
    const known = pairs.filter((pair) => pair.some((value) => missing.includes(value)));
    const isPossible = (order: Order) =>
      known.every(([before, after]) => !order.includes(after) || order.indexOf(before) < order.indexOf(after));

    const orders = missing.reduce(insertEverywhere, [versions[key]!]);
    // If no order fits the reads, then each of them shows an anomaly.
    const possible = orders.some(isPossible) ? orders.filter(isPossible) : orders;
    completions = completions.flatMap((others) => possible.map((order) => ({ ...others, [key]: order })));
  }
  return completions;
}

function insertEverywhere(orders: readonly Order[], value: Order[number]): Order[] {
  return orders.flatMap((order) => Array.from({ length: order.length + 1 }, (_, at) => order.toSpliced(at, 0, value)));
}

/** Each value that a transaction has read or written, with each that it wrote to the same key afterwards. */
function listOverwrites({ outcome, operations }: Transaction, key: string): [Order[number], Order[number]][] {
  const uses = operations.flatMap((use) =>
    use.key === key && use.kind !== "list" && outcome !== "aborted" ? use : [],
  );
  return uses.flatMap((write, index) =>
    write.kind === "write"
      ? uses.slice(0, index).flatMap(({ value }) => (value === null ? [] : [[value, write.value]]))
      : [],
  ) as [Order[number], Order[number]][];
}
