/** Lookups that throw instead of returning `undefined`. */
import { expect, it } from "vitest";
import { firstOf, itemAt, lastOf, valueAt } from "../src/spec/lookups.ts";

it("a lookup returns falsy values like any others", () => {
  const items = [0, null, ""];
  expect([firstOf(items), itemAt(items, 1), lastOf(items)]).toEqual(items);
  expect(valueAt(new Map([["p1", false]]), "p1")).toBe(false);
});

it("a failed lookup names the index or the key", () => {
  expect(() => itemAt(["p1"], 1)).toThrow("index 1 in a list of 1");
  expect(() => itemAt(["p1"], -1)).toThrow("index -1");
  expect(() => valueAt(new Map(), "p2")).toThrow('"p2"');
});
