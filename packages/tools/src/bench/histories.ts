/**
 * Long histories for benchmarking the consistency checkers. They are correct by construction: operations overlap in
 * time, but take effect one at a time.
 */
import {
  checkIsolation,
  checkLinearizability,
  type History,
  type Operation,
  type RegisterOperation,
  type RegisterValue,
  type Transaction,
  type Value,
} from "@workbook/properties";
import type { Counts } from "./counts.ts";

const concurrency = 10;
const opsPerTransaction = 4;
/** A list with this many appends is retired, and a new key replaces it. */
const maxListLength = 32;

/** Generates a strictly serializable history. The returned function checks it, and throws on an anomaly. */
export function prepareIsolationCheck(transactions: number): () => Promise<Counts> {
  const history = generateHistory(transactions);
  return async () => {
    const { anomalies, keeps: satisfiedLevels } = checkIsolation(history);
    if (satisfiedLevels[0] !== "strict serializability")
      throw new Error(anomalies[0]?.sentence ?? "the history satisfies no isolation level");
    return { distinct: transactions, generated: transactions * opsPerTransaction, executions: 0 };
  };
}

function generateHistory(count: number): History {
  const lists = new Map<string, Value[]>();
  let appendCount = 0;
  const transactions = Array.from({ length: count }, (_, number): Transaction => {
    const ops = Array.from({ length: opsPerTransaction }, (_, index): Operation => {
      // A multiplicative hash, so that every run gets the same history.
      const hash = Math.imul(number * opsPerTransaction + index + 1, 2_654_435_761) >>> 0;
      const key = `k${Math.floor(appendCount / (8 * maxListLength)) * 8 + (hash % 8)}`;
      const list = lists.get(key) ?? [];
      lists.set(key, list);
      if (hash & 256) return { kind: "list", key, values: [...list] };
      list.push(appendCount++);
      return { kind: "append", key, value: appendCount - 1 };
    });
    const beganAt = number * 10;
    return {
      id: `t${number}`,
      session: `s${number % concurrency}`,
      outcome: "committed",
      operations: ops,
      beganAt,
      endedAt: beganAt + 10 * concurrency - 5,
    };
  });
  return { transactions };
}

interface RegisterLoad {
  readonly operations: number;
  readonly keys: number;
  /** The number of concurrent sessions. */
  readonly concurrency: number;
  /** One in this many operations has an unknown outcome, on average. */
  readonly unknownOneIn: number;
}

/** Generates a linearizable history. The returned function checks it, and throws on any other verdict. */
export function prepareLinearizabilityCheck(load: RegisterLoad): () => Promise<Counts> {
  const history = generateOperations(load);
  return async () => {
    const { verdict, steps } = checkLinearizability(history);
    if (verdict !== "linearizable") throw new Error(`the history is ${verdict}`);
    return { distinct: history.length, generated: steps, executions: 0 };
  };
}

function generateOperations({ operations, keys, concurrency, unknownOneIn }: RegisterLoad): RegisterOperation[] {
  const state = new Map<string, RegisterValue>();
  return Array.from({ length: operations }, (_, index): RegisterOperation => {
    const hash = mix(index);
    const key = `k${hash % keys}`;
    // Round robin, so that each operation returns before its session starts the next.
    const times = { invokedAt: 10 * index, returnedAt: 10 * (index + concurrency) - 5 };
    const isUnknown = mix(index + operations) % unknownOneIn === 0;
    const call = { session: `s${index % concurrency}`, key, outcome: isUnknown ? "unknown" : "ok", ...times } as const;
    const currentValue = state.get(key) ?? null;
    if (hash & 256) return { ...call, kind: "read", result: currentValue };
    // Half of the operations with an unknown outcome take effect.
    if (!isUnknown || hash & 512) state.set(key, index);
    return hash & 1024
      ? { ...call, kind: "write", value: index }
      : { ...call, kind: "cas", expected: currentValue, value: index, result: true };
  });
}

/** An integer hash, used as a deterministic source of randomness. */
function mix(number: number): number {
  const product = Math.imul(number + 1, 2_654_435_761);
  return Math.imul(product ^ (product >>> 15), 2_246_822_519) >>> 0;
}
