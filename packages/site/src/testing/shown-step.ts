/**
 * Which step a lesson's page shows after a grade. The checkpoint test compares it with the lesson, without a browser.
 */
import type { RequirementRecord } from "@workbook/grading-core";
import { GradeState } from "../grader/grade-state.ts";
import type { WorkbenchExercise } from "../grader/messages.ts";

/** The number of the step at which the page opens, or `undefined` if it marks all as passed. */
export function findStepOnPage(
  steps: WorkbenchExercise["steps"],
  records: readonly RequirementRecord[],
): number | undefined {
  const outer = { texts: {}, imports: {} };
  const state = new GradeState("", {
    id: "",
    version: "",
    steps,
    rules: {},
    hints: [],
    starter: {},
    given: {},
    outer,
    tests: [],
  });

  state.requirements.value = records;
  for (const record of records) state.receive({ record });
  state.stage.value = "ended";

  return state.openIndex.value < 0 ? undefined : state.openIndex.value + 1;
}
