/** Shrinking and formatting the input of a failing call. */
import { expect, it } from "vitest";
import { formatCall } from "../src/calls/format-value.ts";
import type { Reduction } from "../src/calls/function-test.ts";
import { shrinkInput } from "../src/calls/shrink-input.ts";

const numbers = Array.from({ length: 500 }, (_, index) => index);
const removeItems: Reduction<number[]> = {
  countParts: (items) => items.length,
  apply: (items, isChosen) => items.filter((_, index) => !isChosen(index)),
};

it("shrinking keeps only the items that the failure needs", async () => {
  const attempt = async (items: number[]) => (items.includes(7) && items.includes(311) ? "fails" : "passes");
  expect(await shrinkInput(numbers, [removeItems], attempt)).toEqual([7, 311]);
});

it("shrinking makes no further call once it's told to stop", async () => {
  let calls = 0;
  const attempt = async () => (++calls === 1 ? "stop" : "fails");
  expect(await shrinkInput(numbers, [removeItems], attempt)).toBe(numbers);
});

it("a formatted call evaluates to its whole input", () => {
  const input = { lists: [numbers, []], states: [{ up: true }, { up: null }], "node-1 ": 'a "quoted"\nline' };
  const lines = formatCall("Array.of", [input, 3], ["states"]);

  expect(new Function(`return ${lines.join("\n")}`)()).toEqual([input, 3]);
  expect(lines).toContain("    {up: null}, // 1");
  expect(lines.filter((line) => line.length > 96)).toEqual([]);
});
