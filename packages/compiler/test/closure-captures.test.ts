import { inspect } from "@workbook/harness";
import { awaits, captureHooks } from "@workbook/harness/internal";
import { parse } from "acorn";
import { describe, expect, it } from "vitest";
import { instrument } from "../src/instrument/instrument.ts";

/** Instruments a module so that its closures expose their variables, and calls its function `make`. */
function runMake(module: string): unknown {
  const body = `return (() => {\n${module}\nreturn make;\n})()();`;
  const program = parse(body, {
    ecmaVersion: "latest",
    allowReturnOutsideFunction: true,
    locations: true,
    ranges: true,
  });
  const sources = [{ name: "node.ts", own: true }];
  const map = { sources, mappings: body.split("\n").map((_, line) => [[0, 0, line, 0] as const]) };
  const { code } = instrument({ code: body, program, map, tick: "T", pausable: false });
  return new Function("T", "TKeeps", "TWaits", "TWeighs", code)(
    () => {},
    captureHooks,
    awaits,
    (value: unknown) => value,
  );
}

describe("a closure in a node's field", () => {
  it("exposes the current values of its captured variables", () => {
    const node = runMake(`
function make() {
  let votes = 0;
  const unused = 1;
  const node = { vote: () => { votes++; } };
  node.vote(); node.vote();
  return node;
}`);
    expect(inspect(node)).toBe("{ vote: <function node.ts:6> { votes: 2 } }");
  });

  it("doesn't expose module-level variables", () => {
    expect(inspect(runMake("let count = 0;\nfunction make() { return { add: () => count++ }; }"))).toBe(
      "{ add: <function> }",
    );
  });

  it("exposes the `this` of an arrow function", () => {
    const node = runMake(`
class Round { votes = ["p1"]; teller() { return () => this.votes; } }
function make() { return { tell: new Round().teller() }; }`);
    expect(inspect(node)).toBe('{ tell: <function node.ts:3> { this: Round { votes: ["p1"] } } }');
  });

  it("shows a back reference if it captures itself", () => {
    const node = runMake("function make() { const again = () => again; return { again }; }");
    expect(inspect(node)).toBe("{ again: <function node.ts:2> { again: *1 } }");
  });

  it("exposes a variable that is declared after it", () => {
    const node = runMake(`
function make() { const node = { read: () => later, text: "" }; node.text = String(node.read.name); let later = 1; return node; }`);
    expect(inspect(node)).toContain("later: 1");
  });
});

it("object methods, function declarations and curried functions expose their captured variables", () => {
  const node = runMake(`
function make() {
  let round = 1;
  function next() { return ++round; }
  const held = { decide() { return round; }, get open() { return round > 1; } };
  const nested = (a) => (b) => a + b + round;
  next();
  return { next, held, adder: nested(5) };
}`);
  expect(inspect(node)).toContain("next: <function node.ts:5> { round: 2 }");
  expect(inspect(node)).toContain("with <methods node.ts:6> { round: 2 }");
  expect(inspect(node)).toContain("adder: <function node.ts:7> { a: 5, round: 2 }");
});

it("closures on the same line get different labels, and keep their behavior", () => {
  const node = runMake(`
function make() { const n = 2; return { double: (x) => x * n, add: (x) => x + n, async *count() { yield n; }, sum: [1, 2].map((x) => x * n) }; }`);
  const { double, add, sum } = node as { double: (x: number) => number; add: (x: number) => number; sum: number[] };
  expect([double(4), add(4), ...sum]).toEqual([8, 6, 2, 4]);
  const [one, other] = [...inspect(node).matchAll(/<function ([^>]+)>/g)].map(([, place]) => place);
  expect(one).not.toBe(other);
});
