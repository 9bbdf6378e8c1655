/** @module-tag classes */
import type { RequirementRecord } from "@workbook/grading";
import { reviewOf } from "@workbook/tools/review";
import { root } from "@workbook/workbook";
import { expect, it } from "vitest";

it("a review page asks the question that the solution's QUESTIONS.md has for a mutant", () => {
  const exercise = "00-warm-up";
  const common = { exercise, id: "heard", title: "", message: "", searches: [], steps: 0 };
  const records = ["solution", "mutant:orders-once"].map((target) => ({ ...common, target }));
  const { pages } = reviewOf(root, [exercise], records as unknown as RequirementRecord[]);
  expect(pages.get(exercise)).toMatch(/<strong>Ask:<\/strong> .+\?<\/p>/);
});
