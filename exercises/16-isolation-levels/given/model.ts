/**
 * The course's model database: how each isolation level responds to an operation, and which anomalies a history shows.
 * [BBG95]
 */
import {
  type Answer,
  covers,
  type History,
  horizonOf,
  isCommitted,
  isQuery,
  keysOf,
  type Operation,
  type Query,
  readAndWritten,
  sourceOf,
  type Transaction,
  transactionOf,
  writtenByBoth,
} from "./history.ts";
import type { Rows, TxId } from "./store.ts";

/** The model's response. Unlike a store, the model keeps no rows and searches the whole history every time. */
export function answerOf(history: History, tx: TxId, operation: Operation): Answer {
  const transaction = transactionOf(history, tx);
  if (isQuery(operation)) return { type: "found", rows: visibleRows(history, transaction, operation) };
  if (operation.type === "write") return { type: "written" };
  if (operation.type === "abort") return { type: "aborted" };

  const concurrentCommits = history.ended.slice(transaction.began).filter(isCommitted);
  const hasWriteConflict = concurrentCommits.some((writer) => writtenByBoth(transaction, writer));
  const hasWrites = Object.keys(transaction.writes).length > 0;
  const hasStaleRead = hasWrites && concurrentCommits.some((writer) => readAndWritten(transaction, writer));

  const refuses = {
    "read committed": false,
    "repeatable read": hasWriteConflict,
    serializable: hasWriteConflict || hasStaleRead,
  };
  return { type: refuses[history.level] ? "refused" : "committed" };
}

/** The rows that a query must return. */
export function visibleRows(history: History, transaction: Transaction, query: Query): Rows {
  const seen = [...history.ended.slice(0, horizonOf(history, transaction)).filter(isCommitted), transaction];
  const all: Rows = Object.assign({}, history.rows, ...seen.map(({ writes }) => writes));
  return Object.fromEntries(Object.entries(all).filter(([key]) => covers(query, key)));
}

/** The anomalies covered in this exercise. */
export const anomalies = ["lost update", "read skew", "phantom", "write skew"] as const;
/** An anomaly. */
export type Anomaly = (typeof anomalies)[number];

/** Explains how two committed transactions show this anomaly, or returns `undefined` if no two do. */
export function evidenceOf(anomaly: Anomaly, history: History): string | undefined {
  const committed = history.ended.filter(isCommitted);
  for (const reader of committed) {
    for (const writer of committed) {
      if (writer === reader) continue;

      const evidence = patterns[anomaly](history, reader, writer);
      if (evidence !== undefined) return evidence;
    }
  }
  return undefined;
}

type Pattern = (history: History, reader: Transaction, writer: Transaction) => string | undefined;

const patterns: Readonly<Record<Anomaly, Pattern>> = {
  "lost update": (history, reader, writer) => {
    const isLater = history.ended.indexOf(reader) > history.ended.indexOf(writer);
    const key = classifyReads(history, reader, writer).missed.find((key) => Object.hasOwn(reader.writes, key));
    if (!isLater || !key) return undefined;
    return `${reader.tx} overwrote ${writer.tx}'s write to ${key} after reading an older value`;
  },

  "read skew": (history, reader, writer) => {
    const { missed, seen } = classifyReads(history, reader, writer);
    const [skew] = missed.flatMap((oldKey) =>
      seen.filter((key) => key !== oldKey).map((newKey) => ({ oldKey, newKey })),
    );
    if (!skew) return undefined;
    return `${reader.tx} read ${skew.oldKey} from before ${writer.tx}, and ${skew.newKey} from after ${writer.tx}`;
  },

  phantom: (history, reader, writer) => {
    const scans = reader.looks.filter(({ query }) => query.type === "scan");
    const isNew = (key: string) => scans.some(({ query, found }) => covers(query, key) && !Object.hasOwn(found, key));
    const key = classifyReads(history, { ...reader, looks: scans }, writer).seen.find(isNew);
    if (!key) return undefined;
    return `one scan by ${reader.tx} did not find ${key}, but a later one did, because ${writer.tx} had inserted it`;
  },

  "write skew": (history, left, right) => {
    const [first] = classifyReads(history, left, right).missed;
    const [second] = classifyReads(history, right, left).missed;
    if (!first || !second || writtenByBoth(left, right)) return undefined;
    return `${left.tx} did not see ${right.tx}'s write to ${first}, and ${right.tx} did not see ${left.tx}'s write to ${second}`;
  },
};

/**
 * Splits a writer's keys into those where the reader found an older value or none, and those where it saw the writer's
 * value.
 */
function classifyReads(
  history: History,
  reader: Transaction,
  writer: Transaction,
): { missed: string[]; seen: string[] } {
  const writerIndex = history.ended.indexOf(writer);
  const reads = reader.looks.flatMap((look) =>
    keysOf(history, look)
      .filter((key) => Object.hasOwn(writer.writes, key))
      .map((key) => ({ key, source: sourceOf(history, look, key) })),
  );

  return {
    missed: reads.filter(({ source }) => source < writerIndex).map(({ key }) => key),
    seen: reads.filter(({ source }) => source === writerIndex).map(({ key }) => key),
  };
}
