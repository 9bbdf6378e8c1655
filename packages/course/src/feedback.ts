/** The feedback on a grade in this course, with what the learner's progress knows about earlier grades. */
import type { RequirementRecord, Target } from "@workbook/grading";
import { readLesson } from "@workbook/grading/course";
import { createFeedback, type Feedback, type History } from "@workbook/grading/feedback";
import { isOwnWork } from "@workbook/grading-core";
import { root } from "./installation.ts";
import { progressOf, readHistory, readProgress } from "./progress.ts";

/** @param records at least one, all of one exercise */
export function readFeedback(records: readonly RequirementRecord[], target: Target): Feedback {
  const { exercise } = records[0]!;
  return createFeedback(readLesson(root, exercise), records, recallHistory(exercise, target));
}

/** Only the learner's own work has a history. */
export function recallHistory(exercise: string, target: Target): History | undefined {
  return isOwnWork(target) ? readHistory(root, exercise, progressOf(readProgress(root), exercise)) : undefined;
}
