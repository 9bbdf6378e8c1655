/** Assertions on histories that were recorded from a real system. */
import type { History, RegisterOperation, Transaction } from "@workbook/properties";
import { checkIsolation, checkLinearizability, levels, permits } from "@workbook/properties";
import * as z from "zod";
import { CannotCheckError, locateCall } from "./cannot-check.ts";
import { HistoryValues } from "./history-values.ts";
import { isJepsen, type JepsenOperation, toRegisterHistory, toTransactionHistory } from "./jepsen.ts";
import { parse, strictObject } from "./validation.ts";
import { findGaps, listCompletions } from "./version-orders.ts";
import { ViolationError } from "./violation.ts";

const key = z.string();
const value = z.custom((value) => value !== undefined && value !== null, "expected a value");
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
 * Appends to lists reveal every dependency. A key with plain writes needs its order in `versions`, unless each write
 * but the first follows a read of the key. Objects count as one value if their contents are equal. If no transaction
 * has committed, it prints a warning.
 *
 * @param recorded what the clients saw, as transactions or as Jepsen's operations. Each value may be written to a key
 * only once. Keys start empty: write any initial values in a first transaction.
 * @param level the level that the system claims. Strict serializability needs `beganAt` and `endedAt`.
 * @throws ViolationError that names and explains the anomalies
 * @throws CannotCheckError if the history leaves out something that could change the verdict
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
  recorded: History<unknown> | readonly JepsenOperation[],
  level: "strict serializability" | "serializability" | "snapshot isolation" | "read committed" | "read uncommitted",
): void {
  locateRefusal(assertIsolation, () => {
    const history = readTransactions(isJepsen(recorded) ? toTransactionHistory(recorded) : recorded);
    parse(z.enum(levels), level, "the isolation level");
    requireTimes(history, level);
    requireUniqueValues(history);

    const lines = findAnomalies(history, level).map(({ name, sentence }) => `  ${name}: ${sentence}`);
    if (lines.length > 0) throw new ViolationError(`The history violates ${level}:\n${lines.join("\n")}`, level);

    if (!history.transactions.some(({ outcome }) => outcome === "committed")) warnOfFailures("transaction");
  });
}

/** Gives a `CannotCheckError` the line that has called the assertion. */
function locateRefusal(assertion: CallableFunction, check: () => void): void {
  try {
    check();
  } catch (error) {
    if (!(error instanceof CannotCheckError)) throw error;
    const call = new Error();
    Error.captureStackTrace(call, assertion);
    throw Object.assign(error, { location: locateCall(call) });
  }
}

function warnOfFailures(noun: string): void {
  console.warn(
    `Warning: No ${noun} in the history succeeded, so it passes whatever the store does. Check that the clients could reach it.`,
  );
}

function readTransactions(recorded: History<unknown>): History {
  parse(historySchema, recorded, "the history");

  const { intern, internFields } = new HistoryValues();
  const transactions = recorded.transactions.map((transaction) => ({
    ...transaction,
    operations: transaction.operations.map(internFields),
  }));
  const orders = Object.entries(recorded.versions ?? {}).map(([key, order]) => [key, order.map(intern)]);
  return { transactions, versions: Object.fromEntries(orders) };
}

/**
 * Finds the anomalies that the level forbids. If `versions` omits some written values, the order of writes is partly
 * unknown. A verdict must then be the same for every possible order, or follow from the reads alone.
 */
function findAnomalies(history: History, level: (typeof levels)[number]) {
  const check = (versions: History["versions"] = {}) =>
    checkIsolation({ ...history, versions }).anomalies.filter(({ name }) => !permits(level, name));

  const gaps = findGaps(history);
  const wholeOrders = Object.entries(history.versions ?? {}).filter(([key]) => !gaps.some((gap) => gap.key === key));
  const [versions = Object.fromEntries(wholeOrders), ...alternatives] = listCompletions(history, gaps);

  const anomalies = check(versions);
  const isViolated = anomalies.length > 0;
  const mayMatter = alternatives.some((alternative) => check(alternative).length > 0 !== isViolated);
  if (isViolated && !mayMatter) return anomalies;

  const blindWrites = history.transactions.flatMap(findBlindWrites);
  const unordered = mayMatter ? gaps[0]!.key : findRepeated(blindWrites.filter((key) => !Object.hasOwn(versions, key)));
  if (unordered === undefined) return [];

  const [missing] = gaps.find(({ key }) => key === unordered)?.missing ?? [];
  const cause = missing === undefined ? "" : ` Its list in versions lacks the ${typeof missing} ${missing}.`;
  throw new CannotCheckError(
    "ERR_INCOMPLETE",
    `The order of the writes to ${unordered} is unknown, which can hide anomalies.${cause} ${orderAdvice}`,
  );
}

const orderAdvice = "List its values in versions, read it before each write, or append to a list";

function requireTimes({ transactions }: History, level: string): void {
  const untimed = transactions.find(
    ({ outcome, beganAt, endedAt }) => outcome === "committed" && (beganAt === undefined || endedAt === undefined),
  );
  if (untimed && level === "strict serializability")
    throw new CannotCheckError(
      "ERR_INCOMPLETE",
      `${untimed.id} needs beganAt and endedAt, because ${level} depends on real time`,
    );
}

function requireUniqueValues({ transactions }: History): void {
  const operations = transactions.flatMap((transaction) => transaction.operations);
  const writes = operations.flatMap((operation) => {
    const isWrite = operation.kind === "write" || operation.kind === "append";
    if (!isWrite) return [];

    const { key, value } = operation;
    return `${typeof value === "string" ? JSON.stringify(value) : value} is written to ${key}`;
  });

  const repeated = findRepeated(writes);
  if (repeated)
    throw new CannotCheckError(
      "ERR_UNSUPPORTED",
      `${repeated} twice, so a read can't tell which write it saw. Record unique values, such as "100 by t1"`,
    );
}

const findRepeated = (texts: string[]) => texts.sort().find((text, index) => text === texts[index + 1]);

/** The keys that a transaction may have written without reading a value first. No read reveals those writes' order. */
function findBlindWrites({ outcome, operations }: Transaction): string[] {
  if (outcome === "aborted") return [];

  const uses = operations.filter((operation) => operation.kind !== "read" || operation.value !== null);
  const firstUses = new Map(uses.toReversed().map(({ key, kind }) => [key, kind]));
  return [...firstUses.keys()].filter((key) => firstUses.get(key) === "write");
}

/**
 * Asserts that each read, write and compare-and-set in a history appears to take effect at one instant between its call
 * and its return.
 *
 * Objects count as one value if their contents are equal. If no operation has succeeded, it prints a warning.
 *
 * @param recorded what the clients saw: whole operations in any order, or Jepsen's operations in the order in which
 * they happened
 * @param options the initial state of the registers, and the limit of the search
 * @throws ViolationError that names the first operation that no order explains
 * @throws CannotCheckError if the budget runs out before there is a verdict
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
  recorded: readonly RegisterOperation<unknown>[] | readonly JepsenOperation[],
  options: {
    /** The values that keys start with. Default: `null`. The only key of a Jepsen history is `register`. */
    readonly initial?: Readonly<Record<string, unknown>>;
    /** The maximum number of search steps for each key. Default: 1,000,000. */
    readonly budget?: number;
  } = {},
): void {
  const history = isJepsen(recorded) ? toRegisterHistory(recorded) : recorded;
  const operation = z.object({ session: z.string(), key, invokedAt: z.number(), returnedAt: time });
  parse(z.array(operation).min(1, "the history is empty"), history, "the history");
  parse(strictObject({ initial: z.unknown().optional(), budget: z.unknown().optional() }), options, "the options");

  locateRefusal(assertLinearizable, () => {
    const { intern, internFields } = new HistoryValues();
    const initial = Object.entries(options.initial ?? {}).map(([key, value]) => [key, intern(value)]);
    const result = checkLinearizability(history.map(internFields), {
      ...options,
      initial: Object.fromEntries(initial),
    });

    if (result.verdict === "not linearizable") throw new ViolationError(result.violation.sentence, "linearizability");
    if (result.verdict === "undecided") {
      const message = `There is no verdict on ${result.keys.join(", ")}. Raise budget, or use fewer concurrent clients`;
      throw new CannotCheckError("ERR_INCOMPLETE", message);
    }
    if (!history.some(({ outcome }) => outcome === "ok")) warnOfFailures("operation");
  });
}
