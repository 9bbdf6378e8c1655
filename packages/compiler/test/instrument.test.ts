import { awaits, captureHooks } from "@workbook/harness/internal";
import { parse } from "acorn";
import { describe, expect, test } from "vitest";
import { type InstrumentOptions, instrument } from "../src/instrument/instrument.ts";

const own = { name: "coordinator.ts", own: true };
const ofTheCourse = { name: "given/cluster.ts", own: false };

function instrumented(code: string, mappings: InstrumentOptions["map"]["mappings"] = [], pausable = false) {
  const program = parse(code, { ecmaVersion: "latest", locations: true, ranges: true });
  return instrument({
    code,
    program,
    map: { sources: [own, ofTheCourse], mappings },
    tick: "T",
    pausable,
  });
}

/** The number of calls of the counter while the code runs. */
function ticksOf(code: string): number {
  let ticks = 0;
  const counted = new Function("T", "TWaits", "TKeeps", instrumented(code).code);
  counted(() => ticks++, awaits, captureHooks);
  return ticks;
}

describe("a debug bundle", () => {
  const code = "function f() { for (;;) break; }\nfunction g() {}\nconst h = () => 1;";
  const mappings = [[[0, 0, 0, 0]], [[0, 1, 0, 0]], [[0, 0, 2, 0]]] as const;

  test("can pause on entry to the submission's own functions, but not to given ones", () => {
    expect(instrumented(code, mappings, true).code.replace(/\n.*$/, "")).toBe(
      "function f() {if(T(true))debugger; for (;;) {T();break;} }\nfunction g() {T();}\nconst h = () => (T(), 1);",
    );
  });

  test("can pause after an `await`, without changing its value", async () => {
    const { code } = instrumented("T.run = async () => { return 1 + await 2; }", [[[0, 0, 0, 0]]], true);
    const asked: unknown[] = [];
    const counter = Object.assign((own: unknown) => asked.push(own) > 9, { run: async () => 0 });
    new Function("T", "TWaits", code)(counter, awaits);
    expect([await counter.run(), asked]).toEqual([3, [true, true]]);
  });

  test("is the only kind with debugger statements, so grading never pauses", () => {
    expect(instrumented(code, mappings).code).not.toContain("debugger");
  });
});

test("only a function that may create a promise reports that on entry", () => {
  const code =
    "async function f() {}\nfunction g() { Promise.resolve(); }\nconst h = (x) => x.then();\nfunction k() {}";
  expect(instrumented(code).code.split("\n")).toEqual([
    expect.stringContaining("{T();TWaits.promises();}"),
    "function g() {T();TWaits.promises(); (TWaits.track(Promise)).resolve(); }",
    "const h = (x) => (T(), TWaits.promises(), TWaits.chain((x)).then());",
    "function k() {T();}",
  ]);
});

describe("a step counter", () => {
  test.each([
    ["for (let i = 0; i < 5; i++) { i; }", 5],
    ["for (let i = 0; i < 5; i++) i;", 5],
    ["for (let i = 0; i < 5; i++);", 5],
    ["for (let i = 0; i < 5; i++) var x = i;", 5],
    ["for (const x of [1, 2]) for (const y of [1, 2]) x + y;", 6],
    ["for (const x in { a: 1, b: 2 }) x;", 2],
    ["let i = 0; while (i < 3) i++;", 3],
    ["let i = 0; do i++; while (i < 3)", 3],
    ["let i = 0; outer: while (i < 3) { i++; continue outer; }", 3],
  ])("counts each loop iteration: %s", (code, ticks) => {
    expect(ticksOf(code)).toBe(ticks);
  });

  test.each([
    ["function f() {} f(); f();", 2],
    ["const f = () => () => ({ a: 1 }); if (f()().a !== 1) throw f;", 2],
    ["const f = (a) => (a, 2); if (f(1) !== 2) throw f;", 1],
    ["const f = (a, b = () => a) => b(); if (f(1) !== 1) throw f;", 2],
    ["class A { constructor() {} m() {} get g() { return 1; } static s() {} } new A().m(); new A().g; A.s();", 5],
    ["class A { f = () => 1; } new A().f();", 1],
    ["class A { constructor() {} } class B extends A { constructor() { super(); } } new B();", 2],
    ["const o = { m() {}, n: function () {} }; o.m(); o.n();", 2],
    ["function* g() { yield 1; yield 2; } [...g()];", 1],
    ["(async () => {})();", 1],
  ])("counts each function call: %s", (code, ticks) => {
    expect(ticksOf(code)).toBe(ticks);
  });

  test("adds no line, and shifts the source map's columns", () => {
    const before = "const f = (a) => a;\nwhile (f(0)) f(1);";
    const { code, map } = instrumented(before, [
      [[0], [17, 0, 0, 17], [18, 0, 0, 18]],
      [
        [0, 0, 1, 0],
        [13, 0, 1, 13],
      ],
    ]);
    expect(code.split("\n")).toEqual(["const f = (a) => (T(), a);", "while (f(0)) {T();f(1);}"]);
    const [first, second] = code.split("\n");
    expect(map.mappings.map((line) => line.map(([column]) => column))).toEqual([
      [0, first!.lastIndexOf("a"), first!.lastIndexOf(";")],
      [0, second!.indexOf("f(1)")],
    ]);
  });
});

test("values that may be large are measured where the code retains them", () => {
  expect(instrumented("let all = [1, f()];\nall = [...all, 2];\nall.push(new Set(all), 3);\nf().first;").code).toBe(
    "let all = [1, TWeighs(f())];\nall = TWeighs([...all, 2]);\nall.push(TWeighs(new Set(all)), 3);\nf().first;",
  );
});
