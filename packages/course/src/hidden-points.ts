/** What a learner's edition says about the requirements that it lacks. */
import type { RequirementRecord } from "@workbook/grading";
import { sum } from "@workbook/grading-core";
import { indented } from "./indented.ts";

/** Explains the points that a learner's edition can't award: an exercise is worth 100, including its hidden requirements. */
export function hiddenPointsText(records: readonly RequirementRecord[]): string {
  const outOf = sum(records, (record) => record.outOf);
  return indented(
    `the other ${100 - outOf} points are for hidden requirements, which check only what the lesson asks for
docs/OWN-SCHEDULES.md shows how to write your own tests`,
    2,
  );
}
