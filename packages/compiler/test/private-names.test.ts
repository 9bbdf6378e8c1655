import { inspect } from "@workbook/harness";
import { captureHooks } from "@workbook/harness/internal";
import { parse } from "acorn";
import { expect, it } from "vitest";
import { instrument } from "../src/instrument/instrument.ts";

/** Instruments a function's body, and runs it. */
function run(body: string): unknown {
  const program = parse(body, {
    ecmaVersion: "latest",
    allowReturnOutsideFunction: true,
    locations: true,
    ranges: true,
  });
  const map = { sources: [], mappings: [] };
  const counted = instrument({ code: body, program, map, tick: "T", pausable: false });
  return new Function("T", "TKeeps", "TWeighs", counted.code)(
    () => {},
    captureHooks,
    (value: unknown) => value,
  );
}

it("a private field is visible to the checker", () => {
  const node = run(
    "return new (class Counter { #votes = 1; get #two() { return 2 } add() { this.#votes += this.#two; return this } })().add()",
  );
  expect(inspect(node)).toBe("Counter { #votes: 3 }");
});

it("private methods, private statics and `#id in object` keep their behavior", () => {
  const body = `
    class A { static #made = 0; #id; constructor() { this.#id = ++A.#made; } #next() { return this.#id + 1; }
      static is(one) { return #id in one; } next() { return this?.#next(); } }
    return [new A().next(), new A().next(), A.is(new A()), A.is({})];`;
  expect(run(body)).toEqual([2, 3, true, false]);
});

it("private fields with the same name stay distinct in subclasses and nested classes", () => {
  const body = `
    class Base { #state = "base"; base() { return this.#state; } }
    class Own extends Base { #state = "own"; own() { return this.#state; }
      inner() { const outer = this; return new (class extends Own { #state = "inner"; all() { return [this.#state, outer.own()]; } })().all(); } }
    const one = new Own();
    return [one.base(), one.own(), ...one.inner()];`;
  expect(run(body)).toEqual(["base", "own", "inner", "own"]);
});
