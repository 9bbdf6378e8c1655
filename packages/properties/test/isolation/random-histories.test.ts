/**
 * Random histories: the checker agrees with one that tries all orders, and never takes an anomaly back.
 *
 * @module-tag thorough
 */
import { describe, expect, it } from "vitest";
import { checkIsolation, type History, type Operation, type Transaction, type Value } from "../../src/index.ts";
import { rng } from "../support.ts";

describe("the checker", () => {
  const keys = ["x", "y"];

  /**
   * Up to four transactions on two lists. Each read sees some list that appends could have made, whether isolation
   * permits it or not.
   */
  function randomHistory(seed: number): History {
    const roll = rng(seed);
    const orders = new Map(keys.map((key) => [key, [] as Value[]]));
    const shapes = Array.from({ length: 2 + roll(3) }, (_, number) =>
      Array.from({ length: 1 + roll(3) }, (_, at) => ({
        append: roll(2) === 0,
        key: keys[roll(2)]!,
        value: 10 * number + at,
      })),
    );
    for (const { append, key, value } of shapes.flat()) {
      const order = orders.get(key)!;
      if (append) order.splice(roll(order.length + 1), 0, value);
    }
    const transactions = shapes.map((shape, number): Transaction => {
      const operations = shape.map(({ append, key, value }): Operation => {
        if (append) return { kind: "append", key, value };
        const order = orders.get(key)!;
        return { kind: "list", key, values: order.slice(0, roll(order.length + 1)) };
      });
      return { id: `T${number}`, outcome: "committed", operations };
    });
    // A last transaction reads everything, so that all orders are known.
    const all = keys.map((key): Operation => ({ kind: "list", key, values: orders.get(key)! }));
    return { transactions: [...transactions, { id: "T9", outcome: "committed", operations: all }] };
  }

  /** Tells whether the transactions, in some order and one at a time, do what the history says. */
  function isSerializable({ transactions }: History): boolean {
    const tries = (left: readonly Transaction[], state: ReadonlyMap<string, readonly Value[]>): boolean => {
      if (left.length === 0) return true;
      return left.some((one) => {
        const after = run(one, state);
        return (
          after !== undefined &&
          tries(
            left.filter((other) => other !== one),
            after,
          )
        );
      });
    };
    return tries(transactions, new Map());
  }

  function run(
    { operations }: Transaction,
    before: ReadonlyMap<string, readonly Value[]>,
  ): ReadonlyMap<string, readonly Value[]> | undefined {
    const state = new Map(before);
    for (const operation of operations) {
      const now = state.get(operation.key) ?? [];
      if (operation.kind === "append") state.set(operation.key, [...now, operation.value]);
      else if (operation.kind === "list" && operation.values.join() !== now.join()) return undefined;
    }
    return state;
  }

  it("finds an anomaly exactly if no serial order explains the history", () => {
    const verdicts = { serializable: 0, not: 0 };
    for (let seed = 1; seed <= 3_000; seed++) {
      const history = randomHistory(seed);
      const serializable = isSerializable(history);
      verdicts[serializable ? "serializable" : "not"]++;
      expect([seed, checkIsolation(history).keeps.includes("serializability")]).toEqual([seed, serializable]);
    }
    expect(Math.min(verdicts.serializable, verdicts.not)).toBeGreaterThan(100);
  });
});

describe("the checker", () => {
  /** A transaction that is still under way. Its reads are left out, since no client has seen them yet. */
  function underWay({ id, session, beganAt, operations }: Transaction): Transaction {
    const writes = operations.filter(({ kind }) => kind === "write");
    return { id, session: session!, beganAt: beganAt!, outcome: "unknown", operations: writes };
  }

  /**
   * A random run of three clients on two registers, as known after each beginning and each end. Reads find any written
   * value, or nothing.
   */
  function* growingHistory(seed: number): Generator<History> {
    const roll = rng(seed);
    const values: Record<string, (number | null)[]> = { x: [null], y: [null] };
    const transactions: Transaction[] = [];
    const open = new Map<number, number>();
    const operationsOn = (key: string, value: number): Operation[] => {
      const known = values[key]!;
      const found = roll(3) === 0 ? known[roll(known.length)]! : known.at(-1)!;
      const read = { kind: "read", key, value: found } as const;
      const write = { kind: "write", key, value } as const;
      return [[], [read], [write], [read, write]][roll(4)]!;
    };
    for (let at = 1; at <= 16; at++) {
      const client = roll(3);
      const number = open.get(client);
      if (number === undefined) {
        const operations = [...operationsOn("x", at), ...operationsOn("y", at)];
        for (const it of operations) if (it.kind === "write") values[it.key]!.push(it.value as number);
        open.set(client, transactions.length);
        transactions.push({ id: `T${at}`, session: `c${client}`, beganAt: at, outcome: "unknown", operations });
      } else {
        open.delete(client);
        const outcome = roll(5) === 0 ? "aborted" : "committed";
        transactions[number] = { ...transactions[number]!, outcome, endedAt: at };
      }
      yield { transactions: transactions.map((it) => (it.outcome === "unknown" ? underWay(it) : it)) };
    }
  }

  it("still finds an anomaly in every extension of an anomalous history", () => {
    const ends = { broken: 0, whole: 0 };
    for (let seed = 1; seed <= 3_000; seed++) {
      const verdicts = [...growingHistory(seed)].map((history) => checkIsolation(history).anomalies.length > 0);
      expect([seed, verdicts]).toEqual([seed, [...verdicts].sort((left, right) => Number(left) - Number(right))]);
      ends[verdicts.at(-1) ? "broken" : "whole"]++;
    }
    expect(Math.min(ends.broken, ends.whole)).toBeGreaterThan(500);
  });
});
