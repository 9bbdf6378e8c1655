import { canonical, copyPlain, deepFreeze, isSame, type Plain, Refusal } from "@workbook/harness";
import { describe, expect, it } from "vitest";

const copy = (value: unknown) => copyPlain(value, "a message");
const refusal = (value: unknown): string => {
  try {
    copy(value);
  } catch (error) {
    expect(error).toBeInstanceOf(Refusal);
    return `${(error as Refusal).rule}: ${(error as Refusal).message}`;
  }
  throw new Error("nothing was refused");
};

class Vote {
  vote = "yes";
}
class List extends Array<number> {}

const cycle: { self?: unknown; list?: unknown[] } = {};
cycle.list = [cycle];
const deep = (levels: number): unknown => (levels === 0 ? 1 : { next: deep(levels - 1) });
/** A value with two to the power of `levels` values in it, made of only `levels` arrays. */
const doubling = (levels: number) => {
  let value: unknown = 1;
  for (let level = 0; level < levels; level++) value = [value, value];
  return value;
};

describe("plain data", () => {
  it.each([
    [null],
    [true],
    [0],
    ["text, “also” this"],
    [[]],
    [{}],
    [{ a: [{ b: null }, [1, "2"]] }],
    [Object.assign(Object.create(null), { a: 1 })],
  ])("is copied as it is: %j", (value) => {
    expect(copy(value)).toEqual(value);
  });

  it("is deeply copied and deeply frozen", () => {
    const value = { list: [{ n: 1 }] };
    const copied = copy(value) as unknown as typeof value;
    expect(copied.list[0]).not.toBe(value.list[0]);
    for (const part of [copied, copied.list, copied.list[0]]) expect(Object.isFrozen(part)).toBe(true);
  });

  it("loses aliasing: two references to one object become two copies", () => {
    const shared = { n: 1 };
    const copied = copy([shared, shared]) as object[];
    expect(copied[0]).not.toBe(copied[1]);
  });

  it("leaves out fields that are undefined, as JSON does", () => {
    expect(Object.keys(copy({ a: undefined, b: 1 }) as object)).toEqual(["b"]);
  });

  it("normalizes -0 to 0, and keeps a field named __proto__", () => {
    expect(Object.is(copy(-0), 0)).toBe(true);
    const odd = JSON.parse('{"__proto__": {"a": 1}}');
    expect(JSON.stringify(copy(odd))).toBe('{"__proto__":{"a":1}}');
  });

  it("is copied with a single read of each getter", () => {
    let reads = 0;
    const value = {
      get n() {
        return ++reads;
      },
    };
    expect(copy(value)).toEqual({ n: 1 });
    expect(reads).toBe(1);
  });
});

describe("copyPlain's validation", () => {
  it.each<[string, unknown]>([
    ["a cycle", cycle],
    ["a function", { a: [() => 1] }],
    ["undefined itself", undefined],
    ["undefined in an array", { list: [1, undefined] }],
    ["a hole in an array", Object.assign([1], { 2: 3 })],
    ["a symbol", { s: Symbol("s") }],
    ["BigInt", { deep: { n: 10n } }],
    ["NaN", { n: Number.NaN }],
    ["Infinity", [[-Infinity]]],
    ["a class instance", { v: new Vote() }],
    ["a Set", { s: new Set() }],
    ["a Map", new Map()],
    ["a Date", { at: new Date(0) }],
    ["an Error", { e: new TypeError("x") }],
    ["a promise", [Promise.resolve()]],
    ["a subclass of Array", { l: new List() }],
    ["a boxed number", [Object(1)]],
    ["an object with inherited fields", [Object.create({ a: 1 })]],
  ])("rejects %s, and gives its path", (_, value) => {
    expect(refusal(value)).toMatchSnapshot();
  });

  it.each<[string, unknown]>([
    ["more than 100 levels", deep(1000)],
    ["too many nested values", doubling(40)],
    ["a huge array", new Array(1e9)],
    ["a huge string", { t: "x".repeat(2e6) }],
  ])("rejects %s with a short message", (_, value) => {
    expect(refusal(value)).toMatchSnapshot();

    expect(refusal(value).length).toBeLessThan(200);
  });

  it("passes on an error that reading the value throws", () => {
    const lying = new Proxy({}, { ownKeys: () => Reflect.getPrototypeOf(null as never) as never });
    expect(() => copy({ lying })).toThrow(TypeError);
  });

  it("accepts data just below the limits", () => {
    expect(copy(deep(99))).toEqual(deep(99));
    expect((copy(new Array(99_999).fill(0)) as unknown[]).length).toBe(99_999);
  });
});

describe("the canonical text", () => {
  it("is equal for equal data, whatever the order of fields", () => {
    expect(canonical({ b: [1, "x"], a: { d: null, c: true } })).toBe(
      canonical({ a: { c: true, d: null }, b: [1, "x"] }),
    );
    expect(canonical({ b: 1, a: "ü" })).toBe('{"a":"ü","b":1}');
  });

  it("differs for different data", () => {
    const values = [null, 0, "0", "", [], {}, [0], ["0"], { a: 0 }, { a: null }, [[]], "null", [null]];
    expect(new Set(values.map((value) => canonical(value))).size).toBe(values.length);
  });

  it("omits undefined fields, and writes undefined itself as null", () => {
    expect(canonical({ a: undefined, b: 1 })).toBe('{"b":1}');
    expect(canonical(undefined)).toBe("null");
  });
});

describe("isSame", () => {
  const values: (Plain | undefined)[] = [
    undefined,
    null,
    0,
    1,
    "0",
    "",
    [],
    {},
    [0],
    ["0"],
    [[0]],
    [undefined as never],
    [null],
    [null, null],
    { a: 0 },
    { a: null },
    { a: undefined },
    { a: undefined, b: 1 },
    { a: 0, b: 1 },
    { b: 1, a: 0 },
    { b: undefined, a: 0 },
    { a: { b: [1] } },
    { toString: 1 },
    { constructor: {} },
    JSON.parse('{"__proto__":{}}'),
    JSON.parse('{"__proto__":{},"a":0}'),
  ];

  it("is true exactly when the canonical texts are equal", () => {
    const pairs = values.flatMap((one) => values.map((other) => [one, structuredClone(other)] as const));
    const wrong = pairs.filter(([left, right]) => isSame(left, right) !== (canonical(left) === canonical(right)));
    expect(wrong).toEqual([]);
    expect(pairs.filter(([left, right]) => isSame(left, right)).length).toBeGreaterThan(values.length);
  });
});

describe("deepFreeze", () => {
  it("freezes in place, and skips the contents of objects that are already frozen", () => {
    const value = { list: [{ n: 1 }] };
    expect(deepFreeze(value)).toBe(value);
    expect(Object.isFrozen(value.list[0])).toBe(true);

    const inner = { n: 1 };
    deepFreeze(Object.freeze({ inner }));
    expect(Object.isFrozen(inner)).toBe(false);
  });
});
