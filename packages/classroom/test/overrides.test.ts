import { expect, test } from "vitest";
import { pointsGiven } from "../src/index.ts";

test.each([
  ["80", 100, 80],
  ["16", 20, 80],
  ["80", 20, 80],
  ["80", 200, 80],
  ["0", 20, 0],
  ["16/20", 20, 80],
  ["16 / 20", 20, 80],
  ["80/100", 20, 80],
  ["16%", 20, 16],
  ["12,5 %", 20, 12.5],
  ["150", 200, 75],
  ["16,5", 20, 82.5],
  ["16.5 of 20", 20, 82.5],
  ["10/12,5", 12.5, 80],
  ["7.777", 10, 77.77],
  ["21/20", 20, 105],
  ["101%", 200, 101],
  ["105/100", 100, 105],
])("%s for a task worth %i is %f of 100", (text, worth, points) => {
  expect(pointsGiven(text, worth)).toBe(points);
});

test.each([
  ["16/30", 20, "write points as in 20/20, or a percentage as in 100%"],
  ["160", 20, "160 is above the maximum; if you mean that, write 160/20 or 160%"],
  ["-1", 100, "write points as in 100/100"],
  ["many", 100, "write points as in 100/100"],
])("%s for a task worth %i is refused", (text, worth, sentence) => {
  expect(() => pointsGiven(text, worth)).toThrow(sentence);
});

test("a bare number that is read as a percentage gets a warning", () => {
  const told: string[] = [];
  for (const text of ["25", "25%", "16", "16/20", "80/100"]) pointsGiven(text, 20, (sentence) => told.push(sentence));
  expect(told).toEqual([expect.stringMatching(/^25 counts as 25%\. .* write them as in 20\/20\.$/)]);
});

test("points above the maximum get a warning, because they may be a typo", () => {
  const told: string[] = [];
  for (const text of ["160/20", "20/20"]) pointsGiven(text, 20, (sentence) => told.push(sentence));
  expect(told).toEqual(["160/20 is above the maximum, and counts as 800%."]);
});
