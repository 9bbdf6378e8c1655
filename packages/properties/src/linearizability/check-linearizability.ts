/**
 * A linearizability checker for registers: each operation must appear to take effect at one instant between its
 * invocation and its return. Linearizability is compositional, so each key is checked separately (see `search.ts`).
 * [HW90, WG93, Lowe17]
 *
 * Equal timestamps are an exception: they leave the order open, and two keys may need incompatible orders. Such a
 * history passes, but a linearizable history is never rejected.
 *
 * With little concurrency, the time is linear in the history. In general the problem is NP-complete, so a budget bounds
 * the search.
 */
import { itemAt } from "@workbook/harness/internal";
import {
  describeOperation,
  formatValue,
  type RegisterHistory,
  type RegisterOperation,
  type RegisterValue,
  validate,
} from "./history.ts";
import { type KeyHistory, LinearizationSearch, none, prepareKey, stateAfter } from "./search.ts";

/** The largest budget that fits the search's tables. */
const maxSteps = 16_000_000;

/** Options of a check. */
export interface LinearizabilityOptions {
  /**
   * The maximum number of search steps per key. A step linearizes one operation. Default: 1,000,000; at most
   * 16,000,000.
   */
  readonly budget?: number;
  /** The initial values of keys; `null` for a key that is left out. */
  readonly initial?: Readonly<Record<string, RegisterValue>>;
}

/** A verdict, with the number of search steps over all keys. */
export type LinearizabilityVerdict = { readonly steps: number } & (
  | {
      readonly verdict: "linearizable";
      /** A linearization for each key. It omits operations that failed, and those that need not have taken effect. */
      readonly orders: ReadonlyMap<string, readonly RegisterOperation[]>;
    }
  | {
      readonly verdict: "not linearizable";
      /** The violation of the first key that shows one. */
      readonly violation: LinearizabilityViolation;
    }
  | {
      readonly verdict: "undecided";
      /** The keys for which the budget was too small; the others are linearizable. */
      readonly keys: readonly string[];
    }
);

/**
 * Checks whether a history is linearizable. [HW90, WG93, Lowe17]
 *
 * @throws Error when the history is malformed, for example when an operation returns before it is invoked
 * @throws RangeError when the budget isn't an integer from 1 to 16,000,000
 */
export function checkLinearizability(
  history: RegisterHistory,
  { budget = 1_000_000, initial = {} }: LinearizabilityOptions = {},
): LinearizabilityVerdict {
  if (!Number.isInteger(budget) || budget < 1 || budget > maxSteps)
    throw new RangeError(`the budget is ${budget}, but it must be an integer from 1 to ${maxSteps}`);
  validate(history);

  let steps = 0;
  const orders = new Map<string, readonly RegisterOperation[]>();
  const undecided: string[] = [];
  for (const [key, operations] of groupByKey(history)) {
    const initialValue = Object.hasOwn(initial, key) ? initial[key]! : null;
    const keyHistory = prepareKey(key, operations, initialValue);
    const result = new LinearizationSearch(keyHistory).run(budget);
    steps += result.steps;

    if (result.found === "none") {
      const violation = explainViolation(keyHistory, operations, result.longest, result.blocked);
      return { steps, verdict: "not linearizable", violation };
    }
    if (result.found === "undecided") undecided.push(key);
    else {
      const order = result.order.map((number) => itemAt(keyHistory.operations, number).operation);
      orders.set(key, order);
    }
  }

  if (undecided.length > 0) return { steps, verdict: "undecided", keys: undecided };
  return { steps, verdict: "linearizable", orders };
}

function groupByKey(history: RegisterHistory): Map<string, RegisterOperation[]> {
  const keys = new Map<string, RegisterOperation[]>();
  for (const operation of history) {
    const group = keys.get(operation.key);
    if (group) group.push(operation);
    else keys.set(operation.key, [operation]);
  }
  return keys;
}

/** A key whose operations have no linearization. */
export interface LinearizabilityViolation {
  readonly key: string;
  /** The longest partial linearization, by the number of operations that are known to have taken effect. */
  readonly prefix: readonly RegisterOperation[];
  /** The operation that can't follow it: the first of the remaining ones to return. */
  readonly blocked: RegisterOperation;
  /** The explanation for the learner. */
  readonly sentence: string;
}

/** The search numbers a register's values, starting with the initial one. */
const initialState = 0;

function explainViolation(
  history: KeyHistory,
  allOperations: RegisterHistory,
  longest: readonly number[],
  blockedNumber: number,
): LinearizabilityViolation {
  const { key, operations, values } = history;
  const state = longest.reduce((before, number) => stateAfter(itemAt(operations, number), before), initialState);
  const prefix = longest.map((number) => itemAt(operations, number).operation);
  const { operation: blocked, needs } = itemAt(operations, blockedNumber);

  const toValue = (number: number) => values[number]!;
  const origin = needs === none ? "" : explainMissingValue(toValue(needs), toValue(initialState), allOperations);
  const sentence = [
    `No sequential order explains the operations on ${key}.`,
    describePrefix(key, prefix, formatValue(toValue(state))),
    `${describeOperation(blocked)} cannot take effect before it returns${origin}.`,
  ].join(" ");
  return { key, prefix, blocked, sentence };
}

function describePrefix(key: string, prefix: readonly RegisterOperation[], value: string): string {
  const last = prefix.at(-1);
  if (!last) return `At the start, when ${key} is ${value},`;
  const order = prefix.length === 1 ? "only" : `${prefix.length} operations and ends with`;
  return `The longest valid order contains ${order} ${describeOperation(last)}. After it, ${key} is ${value}, and`;
}

/** Explains why no operation can have written a value, or returns "" if one can. */
function explainMissingValue(value: RegisterValue, initial: RegisterValue, allOperations: RegisterHistory): string {
  const writers = allOperations.filter((operation) => operation.kind !== "read" && operation.value === value);
  if (value === initial || writers.some(mayHaveWritten)) return "";
  if (writers.length === 0) return `: no operation wrote ${formatValue(value)}`;
  return `: every write of ${formatValue(value)} failed`;
}

function mayHaveWritten(operation: RegisterOperation): boolean {
  const isFailedCompare = operation.kind === "cas" && operation.outcome === "ok" && !operation.result;
  return operation.outcome !== "failed" && !isFailedCompare;
}
