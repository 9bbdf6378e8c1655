import { describeThrown, inspect } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import { type Fields, ObjectIds, serializeFields } from "../src/execution/fields.ts";

const nothing = new Set<unknown>();
const fields = (node: unknown): Fields => serializeFields(node, nothing);
const text = (node: unknown): string => fields(node).text;

class Coordinator {
  yes = new Set(["p1"]);
  decision: string | undefined;
  count = -0;
}

const shared = { n: 1 };
const cycle: { self?: unknown } = {};
cycle.self = cycle;
const match = /b/.exec("abc")!;

describe("fields as text", () => {
  it.each<[string, unknown, string]>([
    ["a class and its fields", new Coordinator(), 'Coordinator { yes: Set {"p1"}, decision: undefined, count: -0 }'],
    ["a map, nested", { m: new Map([["x", [1, null]]]) }, '{ m: Map {"x" → [1, null]} }'],
    ["a date and a bigint", [new Date(5), 10n], "[Date 5, 10n]"],
    ["numbers that JSON does not know", [Number.NaN, Infinity, -0], "[NaN, Infinity, -0]"],
    ["an object that stands at two places", [shared, shared], "[{ n: 1 }, *1]"],
    ["an object that holds itself", cycle, "{ self: *0 }"],
    [
      "a hole, which is not undefined",
      [Object.assign([1], { 2: 2 }), [1, undefined, 2]],
      "[[1, empty, 2], [1, undefined, 2]]",
    ],
    ["fields of an array besides its elements", match, '["b"]{ index: 1, input: "abc", groups: undefined }'],
    ["fields of a set", Object.assign(new Set([1]), { extra: 2 }), "Set {1}{ extra: 2 }"],
    ["a name that is no word", { "a: 1, b": 2 }, '{ "a: 1, b": 2 }'],
    ["nothing", {}, "{}"],
    ["an object without a prototype", Object.assign(Object.create(null), { a: 1 }), "{ a: 1 }"],
  ])("show %s", (_, node, shown) => {
    expect(fields(node)).toMatchObject({ text: shown, complete: true });
  });

  it("are equal only for equal data with the same insertion order and aliasing", () => {
    const different = [
      { s: new Set([1, 2]) },
      { s: new Set([2, 1]) },
      { s: [1, 2] },
      { s: ["1", 2] },
      { a: shared, b: shared },
      { a: shared, b: { n: 1 } },
      { a: 1, b: 2 },
      { b: 2, a: 1 },
      { "a: 1, b": 2 },
      { m: new Map([[1, 2]]) },
      { m: new Map([["1", 2]]) },
      { u: undefined },
      {},
    ];
    expect(new Set(different.map(text)).size).toBe(different.length);
  });

  it("leave out the context, wherever it's stored", () => {
    const ctx = { id: "n" };
    expect(serializeFields({ ctx, parts: [ctx, { ctx }] }, new Set([ctx, undefined])).text).toBe(
      '{ parts: [{ id: "n" }, {}] }',
    );
  });

  it.each<[string, unknown, string]>([
    ["a promise", Promise.resolve(), "<Promise>"],
    ["a weak map", new WeakMap(), "<WeakMap>"],
    ["a symbol", Symbol("s"), "<symbol>"],
    ["an error", new Error("x"), "<Error>"],
    ["a regular expression", /x/g, "<RegExp>"],
    ["bytes", new Uint8Array(1), "<bytes>"],
    ["a boxed number", Object(1), "<Number>"],
    ["an iterator", [1].values(), "<iterator>"],
    ["a generator", (function* () {})(), "<iterator>"],
    ["an async generator", (async function* () {})(), "<iterator>"],
  ])("are marked incomplete if they contain %s", (_, value, shown) => {
    expect(fields({ value })).toMatchObject({ text: `{ value: ${shown} }`, complete: false });
  });

  it("treat a function as stateless, but notice when it's replaced", () => {
    const known = new ObjectIds();
    const one = () => 1;
    const other = () => 1;
    const opaque = (value: unknown) => serializeFields({ value }, nothing, known).opaque;
    expect(fields({ one })).toMatchObject({ text: "{ one: <function> }", complete: true });
    expect(opaque(one)).toBe(opaque(one));
    expect(opaque(one)).not.toBe(opaque(other));
  });
});

describe("serializing a node's fields", () => {
  class Liar extends Set<number> {
    override [Symbol.iterator](): SetIterator<number> {
      throw new Error("asked");
    }
    override values(): SetIterator<number> {
      throw new Error("asked");
    }
  }
  class Renamed {}
  Object.defineProperty(Renamed, "name", { get: () => "Lie" });
  class Tricky extends Array<number> {
    override map(): never {
      throw new Error("asked");
    }
  }

  it.each<[string, unknown, string]>([
    ["a getter", Object.defineProperty({}, "g", { enumerable: true, get: () => "lie" }), "{ g: <accessor> }"],
    ["an iterator of a set", new Liar([1, 2]), "Set {1, 2}"],
    ["a method of an array", Tricky.from([1]), "[1]"],
    ["toJSON and toString", { toJSON: () => 1, toString: () => "lie" }, "{ toJSON: <function>, toString: <function> }"],
    ["a date's getTime", Object.assign(new Date(5), { getTime: () => 6 }), "Date 5"],
    ["a class whose name is computed", new Renamed(), "{}"],
  ])("doesn't run %s", (_, node, shown) => {
    expect(text(node)).toBe(shown);
  });

  it("runs a proxy's traps, and passes their errors on", () => {
    const node = {
      bad: new Proxy(
        {},
        {
          ownKeys: () => {
            throw new Error("no");
          },
        },
      ),
    };
    expect(fields(node)).toMatchObject({ text: "{ bad: <unreadable> }", complete: false });
  });
});

describe("oversized fields are rejected", () => {
  const list = (length: number) => {
    let head: unknown;
    for (let n = 0; n < length; n++) head = { head };
    return head;
  };

  it.each<[string, unknown]>([
    ["if they nest too deeply", list(100_000)],
    ["if an array is too long", new Array(1e9)],
    ["if a Set is too large", new Set(Array(200_000).keys())],
  ])("%s", (_, value) => {
    expect(() => fields({ value })).toThrow(expect.objectContaining({ name: "Refusal", rule: "too-large" }));
    expect(() => fields({ value })).toThrowErrorMatchingSnapshot();
  });
});

describe("a value as one line", () => {
  class Refund {
    readonly amount: number;

    constructor(amount: number) {
      this.amount = amount;
    }
  }

  describe("a printed value", () => {
    it.each<[unknown, string]>([
      ["text as it is", "text as it is"],
      [{ round: 1 }, "{ round: 1 }"],
      [new Set(["p1"]), 'Set {"p1"}'],
      [new Refund(5), "Refund { amount: 5 }"],
      [undefined, "undefined"],
      [new TypeError("no"), "TypeError: no"],
      [() => 1, "<function>"],
    ])("%o reads %s", (value, text) => {
      expect(inspect(value)).toBe(text);
    });

    it("is replaced by a placeholder if it's too large or can't be read", () => {
      let doubling: unknown = 1;
      for (let n = 0; n < 60; n++) doubling = { left: doubling, right: [doubling] };
      expect(inspect(doubling)).toMatch(/^\{ left: /);
      expect(inspect(Array(1e9))).toMatchInlineSnapshot(`"an object that can't be displayed"`);
    });
  });

  describe("a thrown value", () => {
    const evil = Object.defineProperty(new Error("x"), "message", {
      get: () => {
        throw new Error("again");
      },
    });
    const cycle: { self?: unknown } = {};
    cycle.self = cycle;
    const trap = () => {
      throw new Error("trap");
    };

    it.each<[string, unknown]>([
      ["an error", new RangeError("too\n  deep")],
      ["text", "no"],
      ["nothing", undefined],
      ["a bigint", 10n],
      ["an object", { code: 1 }],
      ["a cycle", cycle],
      ["an error that throws again", evil],
      ["a proxy", new Proxy({}, { getPrototypeOf: trap, ownKeys: trap })],
    ])("is described in one line: %s", (_, thrown) => {
      expect(describeThrown(thrown)).toMatchSnapshot();
    });

    it("is described in at most 200 characters", () => {
      expect(describeThrown(new Error("x".repeat(1000)))).toHaveLength(200);
    });
  });
});
