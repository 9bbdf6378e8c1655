/**
 * Keeps the failures that a grade has shown when the learner stops it, so that `hint` and `replay` work on them. The
 * grade is incomplete, so it records no score.
 */
import { root } from "@workbook/course/internal/installation";
import { recordStoppedGrade } from "@workbook/course/internal/progress";
import type { RequirementRecord, Target } from "@workbook/grading";
import type { Feedback } from "@workbook/grading/feedback";
import { isLearnerWork } from "@workbook/grading-core";
import { indented } from "../output/print.ts";
import { type OnceOptions, writePage } from "./grade-once.ts";

/** What a running grade has shown of one exercise. */
export interface ShownFailures {
  readonly exercise: string;
  readonly target: Target;
  /** Absent if the failures were only listed. */
  readonly feedback?: Feedback | undefined;
  /** The failures that `--all` has listed. */
  readonly listed?: readonly RequirementRecord[];
}

/** Saves the failures, and returns the sentence that says what was kept. */
export function keepFailures(shown: readonly ShownFailures[], options: OnceOptions): string {
  let count = 0;
  for (const { exercise, target, feedback, listed = [] } of shown) {
    const failure = feedback?.failure;
    const records = [...(failure ? [failure.record] : []), ...listed.filter(({ id }) => id !== failure?.record.id)];
    if (records.length === 0) continue;

    count += records.length;
    if (failure && !options.all) writePage(failure);
    if (isLearnerWork(target)) {
      const step = feedback?.position?.number ?? failure?.verdict.step;
      recordStoppedGrade(root, exercise, { step, failures: records.map(({ id, trace }) => ({ id, trace })) });
    }
  }
  return describeStop(options, count);
}

/** @param keptCount the number of failures that were kept */
export function describeStop({ json }: OnceOptions, keptCount = 0): string {
  if (keptCount === 0) {
    const consequence = json === undefined ? "nothing was saved" : `${json} was not written`;
    return `stopped: the rest was not graded, and ${consequence}`;
  }

  const failures = keptCount === 1 ? "This failure is" : "These failures are";
  const report = json === undefined ? "" : `, and ${json} was not written`;
  return indented(`stopped: no score was recorded${report}. ${failures} kept for hint and replay.`, 0);
}
