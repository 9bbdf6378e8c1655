/** Assertions on histories that were recorded from a real system. */
import type { History, RegisterOperation, Transaction } from "@workbook/properties";
import { checkIsolation, checkLinearizability, levels, permits } from "@workbook/properties";
import * as z from "zod";
import { isJepsen, type JepsenOperation, toRegisterHistory, toTransactionHistory } from "./jepsen.ts";
import { parse, strictObject } from "./validation.ts";
import { ViolationError } from "./violation.ts";

const key = z.string();
const value = z.union([z.string(), z.number()]);
const time = z.number().optional();
const operationSchema = z.discriminatedUnion("kind", [
  strictObject({ kind: z.enum(["append", "write"]), key, value }),
  strictObject({ kind: z.literal("read"), key, value: value.nullable() }),
  strictObject({ kind: z.literal("list"), key, values: z.array(value) }),
]);
const transactionSchema = strictObject({
  id: z.string(),
  session: z.string().optional(),
  beganAt: time,
  endedAt: time,
  outcome: z.enum(["committed", "aborted", "unknown"]),
  operations: z.array(operationSchema),
});
const historySchema = strictObject({
  transactions: z.array(transactionSchema).min(1, "the history is empty"),
  versions: z.record(key, z.array(value)).optional(),
});

/**
 * Asserts that a history of transactions shows no anomaly that an isolation level forbids.
 *
 * Appends to lists reveal every dependency. A key with plain writes needs its order in `versions`, unless each write but the first
 * follows a read of the key.
 *
 * @param recorded what the clients saw, as transactions or as Jepsen's operations. Each value may be written to a key only once. Keys
 * start empty: write any initial values in a first transaction.
 * @param level the level that the system claims. Strict serializability needs `beganAt` and `endedAt`.
 * @throws ViolationError that names and explains the anomalies
 * @example
 * ```ts
 * import { assertIsolation } from "@workbook/checker";
 *
 * assertIsolation(
 *   {
 *     transactions: [
 *       { id: "t1", outcome: "committed", operations: [{ kind: "append", key: "x", value: 1 }] },
 *       { id: "t2", outcome: "committed", operations: [{ kind: "list", key: "x", values: [1] }] },
 *     ],
 *   },
 *   "serializability",
 * );
 * ```
 */
export function assertIsolation(
  recorded: History | readonly JepsenOperation[],
  level: "strict serializability" | "serializability" | "snapshot isolation" | "read committed" | "read uncommitted",
): void {
  const history = isJepsen(recorded) ? toTransactionHistory(recorded) : recorded;
  const { transactions } = parse(historySchema, history, "the history");
  parse(z.enum(levels), level, "the isolation level");

  const untimed = transactions.find(
    ({ outcome, beganAt, endedAt }) => outcome === "committed" && (beganAt === undefined || endedAt === undefined),
  );
  if (untimed && level === "strict serializability")
    throw new TypeError(`${untimed.id} needs beganAt and endedAt, because ${level} depends on real time`);
  requireUniqueValues(history);

  const anomalies = checkIsolation(history).anomalies.filter(({ name }) => !permits(level, name));
  const lines = anomalies.map(({ name, sentence }) => `  ${name}: ${sentence}`);
  if (lines.length > 0) throw new ViolationError(`The history violates ${level}:\n${lines.join("\n")}`, level);

  const blindWrites = history.transactions.flatMap(findBlindWrites);
  const unordered = findRepeated(blindWrites.filter((key) => !history.versions?.[key]));
  if (unordered !== undefined)
    throw new Error(`The order of the writes to ${unordered} is unknown, which can hide anomalies. ${orderAdvice}`);
}

const orderAdvice = "List its values in versions, read it before each write, or append to a list";

function requireUniqueValues({ transactions }: History): void {
  const operations = transactions.flatMap((transaction) => transaction.operations);
  const writes = operations.flatMap((operation) => {
    const isWrite = operation.kind === "write" || operation.kind === "append";
    return isWrite ? [`${JSON.stringify(operation.value)} is written to ${operation.key}`] : [];
  });

  const repeated = findRepeated(writes);
  if (repeated)
    throw new TypeError(
      `${repeated} twice, so a read can't tell which write it saw. Record unique values, such as "100 by t1"`,
    );
}

const findRepeated = (texts: string[]) => texts.sort().find((text, index) => text === texts[index + 1]);

/** The keys that a transaction may have written without first reading a value, which would put its write after that value's. */
function findBlindWrites({ outcome, operations }: Transaction): string[] {
  if (outcome === "aborted") return [];

  const uses = operations.filter((operation) => operation.kind !== "read" || operation.value !== null);
  const firstUses = new Map(uses.toReversed().map(({ key, kind }) => [key, kind]));
  return [...firstUses.keys()].filter((key) => firstUses.get(key) === "write");
}

/**
 * Asserts that each read, write and compare-and-set in a history appears to take effect at one instant between its call and its return.
 *
 * @param recorded what the clients saw: whole operations in any order, or Jepsen's operations in the order in which they happened
 * @param options the initial state of the registers, and the limit of the search
 * @throws ViolationError that names the first operation that no order explains
 * @throws Error if the budget runs out before there is a verdict
 * @example
 * ```ts
 * import { assertLinearizable } from "@workbook/checker";
 *
 * assertLinearizable([
 *   { session: "a", kind: "write", key: "x", value: 1, invokedAt: 0, returnedAt: 5, outcome: "ok" },
 *   { session: "b", kind: "read", key: "x", result: 1, invokedAt: 3, returnedAt: 8, outcome: "ok" },
 * ]);
 * ```
 */
export function assertLinearizable(
  recorded: readonly RegisterOperation[] | readonly JepsenOperation[],
  options: {
    /** The values that keys start with. Default: `null`. The only key of a Jepsen history is `register`. */
    readonly initial?: Readonly<Record<string, string | number | null>>;
    /** The maximum number of search steps for each key. Default: 1,000,000. */
    readonly budget?: number;
  } = {},
): void {
  const history = isJepsen(recorded) ? toRegisterHistory(recorded) : recorded;
  const operation = z.object({ session: z.string(), key, invokedAt: z.number(), returnedAt: time });
  parse(z.array(operation).min(1, "the history is empty"), history, "the history");
  parse(strictObject({ initial: z.unknown().optional(), budget: z.unknown().optional() }), options, "the options");

  const result = checkLinearizability(history, options);
  if (result.verdict === "not linearizable") throw new ViolationError(result.violation.sentence, "linearizability");
  if (result.verdict === "undecided")
    throw new Error(`There is no verdict on ${result.keys.join(", ")}. Raise budget, or use fewer concurrent clients`);
}
