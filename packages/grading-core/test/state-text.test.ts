import { expect, it } from "vitest";
import { blankValues, readValues } from "../src/state-text.ts";

it.each([
  ["a nested number", "A { state: { round: 3 }, n: 1 }", "round", "A { state: { round: _ }, n: 1 }"],
  ["a Map", 'A { m: Map {"a, b" → 1, "}" → 2} }', "m", "A { m: _ }"],
  ["a suspended function's variable", '[{ at: "a.ts:1 9", "n =": 4 }]', '"n ="', '[{ at: "a.ts:1 9", "n =": _ }]'],
  ["nothing inside a string", 'A { text: "n: 1", n: 2 }', "n", 'A { text: "n: 1", n: _ }'],
  [
    "objects, and renumbers later references",
    "A { log: [{ n: 1 }], x: {}, y: *3 }",
    "log",
    "A { log: _, x: {}, y: *1 }",
  ],
])("blanks %s", (_, text, name, expected) => {
  expect(blankValues(text, new Set([name]))).toBe(expected);
});

it("reads every field with the same name", () => {
  expect(readValues("A { list: [{ n: 1 }, { n: 2 }] }").get("n")).toEqual(["1", "2"]);
});
