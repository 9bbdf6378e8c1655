import { describe, expect, it } from "vitest";
import { checkLinearizability, type RegisterOperation, type RegisterValue } from "../../src/index.ts";
import { isWitness } from "./all-orders.ts";
import { history, operation } from "./histories.ts";

type Initial = Record<string, RegisterValue>;

const linearizable: [about: string, operations: string, initial?: Initial][] = [
  ["nothing", ""],
  ["a read of nothing", "a[0-1] r x -"],
  ["a read of the initial value", "a[0-1] r x 7", { x: 7 }],
  ["an initial value that is written over", "a[0-1] w x 1, b[2-3] r x 1", { x: 7 }],
  ["a key by the name of what every object has", "a[0-1] r toString -"],
  ["one after the other", "a[0-1] w x 1, b[2-3] r x 1, a[4-5] w x 2, b[6-7] r x 2"],
  ["a history that is told backwards", "b[6-7] r x 2, a[4-5] w x 2, b[2-3] r x 1, a[0-1] w x 1"],
  ["a read beside a write that sees it", "a[0-9] w x 1, b[2-3] r x 1"],
  ["a read beside a write that does not see it yet", "a[0-9] w x 1, b[2-3] r x -"],
  ["a read that begins first and sees the write", "a[3-4] w x 1, b[0-9] r x 1"],
  ["reads before and after a write takes effect", "a[0-9] w x 1, b[1-2] r x -, b[3-4] r x 1"],
  ["two writes at once, of which the first invoked is the last", "a[0-5] w x 1, b[1-4] w x 2, c[6-7] r x 1"],
  ["two writes at once, of which the last invoked is the last", "a[0-5] w x 1, b[1-4] w x 2, c[6-7] r x 2"],
  [
    "three writes at once, of which the longest is the last",
    "a[0-9] w x 1, b[0-9] w x 2, c[1-8] w x 3, d[10-11] r x 1",
  ],
  ["writes at once that reads put in order", "a[0-9] w x 1, b[0-9] w x 2, c[1-2] r x 2, c[3-4] r x 1"],
  ["a value that comes back", "a[0-1] w x 1, a[2-3] w x 2, b[0-9] w x 1, c[4-5] r x 1"],
  ["a long write that takes effect last", "a[0-9] w x 1, b[1-2] w x 2, b[3-4] r x 2, b[5-6] w x 3, c[10-11] r x 1"],
  ["a failed write that nobody sees", "a![0-1] w x 1, b[2-3] r x -"],
  ["a failed cas that nobody sees", "a![0-1] c x - 1, b[2-3] r x -"],
  ["a failed read, whatever it found", "a![0-1] r x 9, b[2-3] r x -"],
  ["an unknown read", "a?[0] r x, b[2-3] r x -"],
  ["an unknown write that took effect", "a?[0] w x 1, b[2-3] r x 1"],
  ["an unknown write that never took effect", "a?[0] w x 1, b[2-3] r x -, b[4-5] r x -"],
  ["an unknown write that took effect late", "a?[0-1] w x 1, b[2-3] r x -, b[4-5] w x 2, b[6-7] r x 2, b[8-9] r x 1"],
  [
    "two unknown writes of one value that both took effect",
    "a?[0] w x 1, b?[0] w x 1, c[1-2] w x 2, c[3-4] r x 1, c[5-6] w x 3, c[7-8] r x 1",
  ],
  ["an unknown write whose session goes on", "a?[0-1] w x 1, a[2-3] w x 2, a[4-5] r x 1"],
  ["an unknown cas that took effect", "a[0-1] w x 1, b?[2] c x 1 2, c[4-5] r x 2"],
  ["an unknown cas that found something else", "a[0-1] w x 3, b?[2] c x 1 2, c[4-5] r x 3"],
  ["unknown operations that need each other", "a?[0] w x 1, b?[0] c x 1 2, c?[0] c x 2 3, d[4-5] r x 3"],
  ["an unknown write that somebody's cas needs", "a?[0] w x 1, b[2-3] c x 1 5, b[4-5] r x 5"],
  ["an unknown write for which a cas is refused", "a?[0] w x 1, b[2-3] n x - 5, b[4-5] r x 1"],
  ["an unknown write that a refused cas alone tells of", "a?[0] w x 1, b[2-3] n x - 5, c[4-5] w x 4, b[6-7] r x 4"],
  ["a chain of cas", "a[0-1] c x - 1, b[2-3] c x 1 2, c[4-5] r x 2"],
  ["a cas race with one winner", "a[0-5] c x - 1, b[1-4] n x - 2, c[6-7] r x 1"],
  ["cas at once, of which the last invoked is the first", "a[0-5] c x 2 3, b[0-5] c x 1 2, c[0-5] c x - 1"],
  ["a cas that puts what was there", "a[0-1] w x 1, b[2-3] c x 1 1, c[4-5] r x 1"],
  ["a refused cas that writes nothing", "a[0-1] w x 1, b[2-3] n x 2 3, c[4-5] r x 1"],
  ["two keys", "a[0-1] w x 1, a[2-3] w y 2, b[4-5] r y 2, b[6-7] r x 1"],
  ["times that are equal in two sessions", "a[0-5] w x 1, b[5-6] r x -"],
  ["times that are equal in one session", "a[0-5] w x 1, a[5-6] r x 1, a[6-6] w x 2, a[6-7] r x 2"],
  ["calls of one session that begin at the same time, listed backwards", "a[5-6] r x 1, a[5-5] w x 1"],
  ["nothing that is written", "a[0-1] w x 1, a[2-3] w x -, b[4-5] r x -"],
  ["texts and numbers", "a[0-1] w x one, b[2-3] r x one, b[4-5] c x one 1, b[6-7] r x 1"],
];

const violations: [about: string, blocked: string, operations: string, initial?: Initial][] = [
  ["a stale read", "b[2-3] r x -", "a[0-1] w x 1, b[2-3] r x -"],
  ["a stale read of an older write", "b[4-5] r x 1", "a[0-1] w x 1, a[2-3] w x 2, b[4-5] r x 1"],
  ["a read of what is written later", "b[0-1] r x 1", "a[2-3] w x 1, b[0-1] r x 1"],
  ["a value that nobody wrote", "b[2-3] r x 9", "a[0-1] w x 1, b[2-3] r x 9"],
  ["a value that was written to another key", "b[2-3] r y 1", "a[0-1] w x 1, b[2-3] r y 1"],
  ["nothing where there is an initial value", "a[0-1] r x -", "a[0-1] r x -", { x: 7 }],
  ["an initial value after it was written over", "b[2-3] r x 7", "a[0-1] w x 1, b[2-3] r x 7", { x: 7 }],
  ["a lost write", "b[6-7] r x 1", "a[0-1] w x 1, a[2-3] w x 2, b[4-5] r x 2, b[6-7] r x 1"],
  ["a write that is lost, and found again", "d[6-7] r x 2", "a[0-2] w x 1, b[0-2] w x 2, c[3-4] r x 1, d[6-7] r x 2"],
  ["a new-old inversion", "c[3-4] r x -", "a[0-9] w x 1, b[1-2] r x 1, c[3-4] r x -"],
  [
    "a new-old inversion of two writes",
    "c[7-8] r x 2",
    "a[0-9] w x 1, b[1-2] w x 2, c[3-4] r x 1, c[5-6] r x 1, c[7-8] r x 2",
  ],
  [
    "two readers that see two writes in two orders",
    "d[5-6] r x 1",
    "a[0-9] w x 1, b[0-9] w x 2, c[1-2] r x 1, d[3-4] r x 2, d[5-6] r x 1",
  ],
  ["what a failed write wrote", "b[2-3] r x 1", "a![0-1] w x 1, b[2-3] r x 1"],
  ["what a failed cas wrote", "b[2-3] r x 1", "a![0-1] c x - 1, b[2-3] r x 1"],
  ["an unknown write seen before it was asked for", "b[0-1] r x 1", "a?[2] w x 1, b[0-1] r x 1"],
  ["an unknown write that was seen, and is gone", "b[4-5] r x -", "a?[0] w x 1, b[2-3] r x 1, b[4-5] r x -"],
  [
    "an unknown write that would have to take effect twice",
    "c[7-8] r x 1",
    "a?[0] w x 1, c[1-2] w x 2, c[3-4] r x 1, c[5-6] w x 3, c[7-8] r x 1",
  ],
  [
    "an unknown cas that cannot have found what it expects",
    "c[4-5] r x 2",
    "a[0-1] w x 3, b?[2] c x 1 2, c[4-5] r x 2",
  ],
  [
    "an unknown cas that would have to take effect twice",
    "c[6-7] r x 2",
    "a[0-1] w x 1, b?[0] c x 1 2, c[2-3] r x 2, c[4-5] w x 1, c[6-7] r x 2",
  ],
  ["a cas race with two winners", "b[1-4] c x - 2", "a[0-5] c x - 1, b[1-4] c x - 2"],
  ["a cas race without a winner", "b[1-4] n x - 2", "a[0-5] n x - 1, b[1-4] n x - 2"],
  ["a cas that replaces what is no longer there", "b[4-5] c x 1 3", "a[0-1] w x 1, a[2-3] c x 1 2, b[4-5] c x 1 3"],
  ["a cas that is refused what is there", "b[2-3] n x 1 2", "a[0-1] w x 1, b[2-3] n x 1 2"],
  ["what a refused cas would have written", "c[4-5] r x 3", "a[0-1] w x 1, b[2-3] n x 2 3, c[4-5] r x 3"],
  ["a lost update", "b[3-4] c x 1 3", "a[0-1] w x 1, a[2-5] c x 1 2, b[3-4] c x 1 3, c[6-7] r x 3"],
  ["a session that does not see its own write", "a[2-3] r x -", "a[0-1] w x 1, a[2-3] r x -"],
  ["a session that does not see its own write of the same time", "a[5-6] r x -", "a[0-5] w x 1, a[5-6] r x -"],
  [
    "a session's unknown write that comes before the one before it",
    "b[8-9] r x 1",
    "a[0-5] w x 1, a?[5] w x 2, b[5-5] r x 2, b[8-9] r x 1",
  ],
  ["one bad key of two", "b[6-7] r y -", "a[0-1] w x 1, a[2-3] w y 2, b[4-5] r x 1, b[6-7] r y -"],
  [
    "values that go in a circle",
    "d[7-8] r x 1",
    "a[0-9] w x 1, b[0-9] w x 2, c[0-9] w x 3, d[1-2] r x 1, d[3-4] r x 2, d[5-6] r x 3, d[7-8] r x 1",
  ],
  ["a read that sees neither of two writes", "c[4-5] r x -", "a[0-1] w x 1, b[0-9] w x 2, c[4-5] r x -"],
  [
    "a read of a write over which another was made",
    "d[4-5] r x 1",
    "a[0-1] w x 1, b[2-3] w x 2, c[2-9] w x 3, d[4-5] r x 1",
  ],
];

describe("a history of registers", () => {
  it.each(linearizable)("with %s is linearizable", (_, words, initial = {}) => {
    const operations = history(words);
    const verdict = checkLinearizability(operations, { initial });
    if (verdict.verdict !== "linearizable") throw new Error(JSON.stringify(verdict));
    for (const key of new Set(operations.map((one) => one.key))) {
      const own = operations.filter((one) => one.key === key);
      const value = Object.hasOwn(initial, key) ? initial[key]! : null;
      expect(isWitness(verdict.orders.get(key)!, own, value)).toBe(true);
    }
  });

  it.each(violations)("with %s is not linearizable for %s", (_, blocked, words, initial = {}) => {
    const verdict = checkLinearizability(history(words), { initial });
    expect(verdict).toMatchObject({ verdict: "not linearizable", violation: { blocked: operation(blocked) } });
  });

  it("distinguishes a number from the same digits as a string", () => {
    const [write, read] = history("a[0-1] w x 1, b[2-3] r x 1");
    expect(checkLinearizability([{ ...write!, value: "1" } as never, read!]).verdict).toBe("not linearizable");
  });

  it("is accepted if tied timestamps allow an order for each key, although none fits both keys", () => {
    const operations = history("p[0-5] r y 1, p[5-6] w x 1, q[0-5] r x 1, q[5-6] w y 1");
    expect(checkLinearizability(operations).verdict).toBe("linearizable");
    const apart = operations.map((one) => (one.invokedAt === 5 ? { ...one, invokedAt: 5.5 } : one));
    expect(checkLinearizability(apart).verdict).toBe("not linearizable");
  });

  it("is linearizable if every operation failed", () => {
    const verdict = checkLinearizability(history("a![0-1] w x 1, a![2-3] r x 2"));
    expect(verdict).toEqual({ verdict: "linearizable", steps: 0, orders: new Map([["x", []]]) });
  });

  it("is linearized without the indeterminate operations that needn't have taken effect", () => {
    const operations = history("a?[0] w x 1, b?[0] w x 2, c[1-2] r x 2");
    const verdict = checkLinearizability(operations);
    expect(verdict).toMatchObject({ orders: new Map([["x", [operations[1], operations[2]]]]) });
  });
});

describe("x", () => {
  function violation(words: string) {
    const verdict = checkLinearizability(history(words));
    if (verdict.verdict !== "not linearizable") throw new Error(`it is ${verdict.verdict}`);
    return verdict.violation;
  }

  describe("a violation", () => {
    it("is explained by the longest linearizable prefix, and the operations that can't follow it", () => {
      const operations = "a[0-1] w x 1, a[2-3] w x 2, b[4-5] r x 1, b[6-7] r x 2";
      const { key, prefix, blocked, sentence } = violation(operations);
      expect({ key, prefix, blocked }).toEqual({
        key: "x",
        prefix: history("a[0-1] w x 1, a[2-3] w x 2"),
        blocked: operation("b[4-5] r x 1"),
      });
      expect(sentence).toBe(
        "No sequential order explains the operations on x. The longest valid order contains 2 operations and ends with a's write of 2 [2, 3]. " +
          "After it, x is 2, and b's read of 1 [4, 5] cannot take effect before it returns.",
      );
    });

    it("reports the longest prefix among all orders that were tried", () => {
      // Placing b first fails immediately. Placing a first gets as far as a's read.
      const words = "a[0-2] w x 1, b[0-2] w x 2, c[3-4] r x 2, d[5-6] r x 2, d[7-8] r x 1";
      expect(violation(words).prefix).toEqual(history(words).slice(0, 4));
      expect(violation(words.replace("x 1, b[0-2] w x 2", "x 2, b[0-2] w x 1")).prefix).toHaveLength(4);
    });

    it("reports an operation that can't even come first", () => {
      expect(violation("a[0-1] r x 3").sentence).toBe(
        "No sequential order explains the operations on x. " +
          "At the start, when x is nothing, a's read of 3 [0, 1] cannot take effect before it returns: no operation wrote 3.",
      );
    });

    it.each([
      ["a![0-1] w x 1, b[2-3] r x 1", ": every write of 1 failed."],
      ["a[0-1] n x 5 1, b[2-3] r x 1", ": every write of 1 failed."],
      ["a?[4] w x 1, b[2-3] r x 1", "cannot take effect before it returns."],
      [
        "a[0-1] w x one, b[2-3] n x one 1",
        `b's refused cas from "one" to 1 [2, 3] cannot take effect before it returns.`,
      ],
      [
        "a?[0] w x 1, b[2-3] r x 1, b[4-5] r x -",
        "x is 1, and b's read of nothing [4, 5] cannot take effect before it returns.",
      ],
      [
        "a[0-1] w x 1, b[2-3] c x 2 3",
        "contains only a's write of 1 [0, 1]. After it, x is 1, and b's cas from 2 to 3 [2, 3] cannot take effect before it returns: no operation wrote 2.",
      ],
    ])("of %s says %s", (words, end) => {
      expect(violation(words).sentence).toContain(end);
    });
  });

  describe("the validation of a history", () => {
    const ok = { session: "a", key: "x", outcome: "ok", invokedAt: 1, returnedAt: 2 } as const;
    const faulty: [RegisterOperation, string][] = [
      [{ ...ok, kind: "write", value: 1, returnedAt: 0 }, "a's write of x, returned before it was invoked"],
      [{ ...ok, kind: "write", value: 1, invokedAt: Number.NaN }, "has no invocation time"],
      [{ ...ok, kind: "write", value: 1, returnedAt: Infinity }, "has a return time that isn't a number"],
      [{ ...ok, kind: "write" } as never, "has no value to write"],
      [{ ...ok, kind: "cas", value: 1 } as never, "needs both an expected value and a new value"],
      [{ ...ok, kind: "read" }, "is ok, but has no result"],
      [{ ...ok, kind: "cas", expected: 1, value: 2 }, "is ok, but doesn't say whether it replaced the value"],
      [{ session: "a", key: "x", outcome: "ok", invokedAt: 1, kind: "write", value: 1 }, "has no return time"],
      [{ ...ok, kind: "append" } as never, `has the kind "append", but it must be read, write or cas`],
      [{ ...ok, kind: "write", value: 1, outcome: "committed" } as never, `has the outcome "committed"`],
    ];

    it.each(faulty)("rejects %j, because it %s", (one, words) => {
      expect(() => checkLinearizability([operation("b[0-1] w x 1"), one])).toThrow(words);
      expect(() => checkLinearizability([operation("b[0-1] w x 1"), one])).toThrow("operation 1 of the history");
    });

    it("rejects a session with two concurrent operations", () => {
      expect(() => checkLinearizability(history("a[0-3] w x 1, a[2-5] r y -"))).toThrow(
        "a's read of nothing [2, 5] begins before a's write of 1 [0, 3] of the same session has ended",
      );
    });

    it("accepts a session that continues after an unknown outcome", () => {
      expect(checkLinearizability(history("a?[0] w x 1, a[2-5] r x -")).verdict).toBe("linearizable");
    });
  });

  describe("a budget", () => {
    const words = "a[0-1] w x 1, b[2-3] r x 1, a[4-5] w y 1, b[6-7] r y 1, b[8-9] r y 1";

    it("counts steps separately for each key", () => {
      expect(checkLinearizability(history(words), { budget: 3 })).toMatchObject({ verdict: "linearizable", steps: 5 });
      expect(checkLinearizability(history(words), { budget: 2 })).toEqual({
        verdict: "undecided",
        keys: ["y"],
        steps: 4,
      });
      expect(checkLinearizability(history(words), { budget: 1 })).toMatchObject({ keys: ["x", "y"] });
    });

    it("that is too small for one key hides no violation of another", () => {
      const bad = history(`${words}, c[0-1] r z 1`);
      expect(checkLinearizability(bad, { budget: 1 })).toMatchObject({ violation: { key: "z" } });
    });

    it.each([0, -1, 1.5, Number.NaN, 16_000_001])("of %d is rejected", (budget) => {
      expect(() => checkLinearizability([], { budget })).toThrow(RangeError);
    });
  });
});
