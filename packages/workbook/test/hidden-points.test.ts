/** A learner's edition knows what its hidden requirements are worth, whatever the exercise's total. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { countHiddenPoints } from "@workbook/grading/course";
import { expect, it, onTestFinished } from "vitest";
import { addHiddenPoints } from "../src/handout/hidden-points.ts";
import { root } from "../src/installation.ts";

const id = "00-warm-up";
const description = `exercises/${id}/exercise.json`;

function createCourse(files: Record<string, string>): string {
  const course = mkdtempSync(join(tmpdir(), "points-"));
  onTestFinished(() => rmSync(course, { recursive: true }));
  for (const [path, text] of Object.entries({ [description]: readFileSync(join(root, description)), ...files })) {
    mkdirSync(dirname(join(course, path)), { recursive: true });
    writeFileSync(join(course, path), text);
  }
  return course;
}

it.each([
  { visible: 35, hidden: ["10", "5"], expected: 15 },
  { visible: 150, hidden: ["50"], expected: 50 },
  { visible: 50, hidden: [], expected: 0 },
  { visible: 80, hidden: ["5", "3 * share"], expected: 20 },
])(
  "an edition with $visible visible points and $hidden hidden ones lacks $expected",
  ({ visible, hidden, expected }) => {
    const calls = hidden.map((points, index) => `requirement("holds", { id: "r${index}", points: ${points} }, check);`);
    const course = createCourse({ [`exercises/${id}/grading/hidden.test.ts`]: calls.join("\n") });
    const edition = createCourse(addHiddenPoints(course));
    expect(countHiddenPoints(edition, id, [{ outOf: visible }])).toBe(expected);
  },
);

it("the full course lacks no points of an exercise without hidden requirements", () => {
  expect(countHiddenPoints(createCourse({ "solutions/README.md": "" }), id, [{ outOf: 50 }])).toBe(0);
});
