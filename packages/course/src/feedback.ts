/** Builds the feedback on a grade, taking into account which step of the lesson the learner has reached before. */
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

/** Reads how far earlier grades got in the lesson. That's only saved for the learner's own code. */
export function recallHistory(exercise: string, target: Target): History | undefined {
  return isOwnWork(target) ? readHistory(root, exercise, progressOf(readProgress(root), exercise)) : undefined;
}
