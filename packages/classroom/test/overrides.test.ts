import { expect, test } from "vitest";
import { parseCommentPoints, pointsGiven } from "../src/grade/typed-points.ts";

test.each([
  ["80", 100, 80],
  ["16", 20, 80],
  ["80", 200, 40],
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
  [
    "22",
    20,
    "22 is above the maximum of 20. For extra credit, write 22/20; for a percentage, which gives 4.4, write 22%",
  ],
  ["80", 20, "80 is above the maximum of 20"],
  ["101", 100, /For extra credit, write 101\/100$/],
  ["-1", 100, "write points as in 100/100"],
  ["many", 100, "write points as in 100/100"],
])("%s for a task worth %i is refused", (text, worth, sentence) => {
  expect(() => pointsGiven(text, worth)).toThrow(sentence);
});

test.each([
  ["-2", -10],
  ["−2", -10],
  [" – 0,5 ", -2.5],
  ["+1.5", 7.5],
  ["-.5", -2.5],
  ["-10%", -10],
  ["0", 0],
  ["", 0],
])("a comment's %j for a task worth 20 is %f of 100", (text, points) => {
  expect(parseCommentPoints(text, 20)).toBe(points);
});

test.each([
  ["2", "write -2 to deduct points, or +2 to add them"],
  ["-21", "the whole task is worth only 20"],
  ["--2", "write points as in -2 or +1.5"],
  ["-", "write points as in -2 or +1.5"],
  ["+3/5", "write points as in -2 or +1.5"],
])("a comment's %j is refused", (text, sentence) => {
  expect(() => parseCommentPoints(text, 20)).toThrow(sentence);
});

test("points above the maximum get a warning, because they may be a typo", () => {
  const told: string[] = [];
  for (const text of ["160/20", "20/20"]) pointsGiven(text, 20, (sentence) => told.push(sentence));
  expect(told).toEqual(["160/20 is above the maximum, and counts as 800%."]);
});
