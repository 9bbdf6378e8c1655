/** Decides when a learner may see a checkpoint, which is the finished code for one step of a lesson. */

import { isHandout, root } from "@workbook/course/internal/installation";
import {
  hasPassed,
  listVerdicts,
  progressOf,
  readProgress,
  recordReferenceShown,
} from "@workbook/course/internal/progress";
import { describeStarterEdits } from "@workbook/course/internal/update/original-starter";
import { countCheckpoints, type Files, readCheckpoints } from "@workbook/grading/checkpoints";
import { npmRun, readExercise, shortName } from "@workbook/grading/course";
import { findPosition } from "@workbook/grading/feedback";
import { InvalidArgumentError } from "commander";

/** A step, with the code before and after it. */
export interface StepChange {
  readonly step: number;
  readonly title: string;
  readonly before: Files;
  readonly after: Files;
}

export function parseStep(text: string): number {
  if (/^[1-9]\d*$/.test(text)) return Number(text);
  throw new InvalidArgumentError("give the number of a step, such as 2.");
}

/**
 * Opens a step's checkpoint, if the learner has read a hint's last level, solved the exercise, or passed `--show-me`.
 * @throws Error for anyone else, and when there is no such checkpoint
 */
export function openCheckpoint(id: string, step: number, showMe: boolean): StepChange {
  const count = countCheckpoints(root, id);
  const hintCommand = `${npmRun(root, "hint")} -- ${shortName(root, id)}`;
  if (count === 0)
    throw new Error(`${isHandout ? "this edition of the course" : id} has no checkpoints. For a hint: ${hintCommand}`);
  if (step > count) throw new Error(`${id} has no checkpoint for step ${step}; its last one is for step ${count}`);

  const progress = progressOf(readProgress(root), id);
  const hasReadWholeHint = Object.values(progress.hints).includes(3);
  if (!hasPassed(progress) && !hasReadWholeHint) {
    if (!showMe)
      throw new Error(
        `checkpoints open after the third level of a hint, so try those first: ${hintCommand}. To skip them, add --show-me; your progress will record that you looked`,
      );
    recordReferenceShown(root, id);
  }

  const checkpoints = applyCheckpoints(id, step);
  const title = readExercise(root, id).steps?.[step - 1]?.title ?? "";
  return { step, title, before: checkpoints[step - 1]!, after: checkpoints[step]! };
}

/** Checkpoints are patches to `starter/`, so they may not fit one that the learner has edited. */
function applyCheckpoints(id: string, step: number): Files[] {
  try {
    return readCheckpoints(root, id, step);
  } catch (cause) {
    const starterEdits = describeStarterEdits(root, id);
    if (starterEdits === undefined) throw cause;
    throw new Error(`checkpoint ${step} doesn't fit the edited starter\n${starterEdits}`, { cause });
  }
}

/** The step to offer a checkpoint for; `undefined` if the learner's step has none. */
export function findStepToOffer(id: string): number | undefined {
  const step = findLearnerStep(id);
  return step <= countCheckpoints(root, id) ? step : undefined;
}

/** The step that the last grade left the learner at, even if they stopped it. */
export function findLearnerStep(id: string): number {
  const progress = progressOf(readProgress(root), id);
  if (progress.stopped?.step !== undefined) return progress.stopped.step;

  const verdicts = listVerdicts(progress);
  const unpassed = verdicts.filter(({ status }) => status !== "passed");
  const { steps = [] } = readExercise(root, id);

  // Once all visible requirements pass, a hidden one says which step is missing something.
  const hiddenStep = steps.findIndex((step) => unpassed.some((verdict) => verdict.id in step.requirements)) + 1;
  return findPosition({ steps }, verdicts, progress.reached)?.number ?? Math.max(hiddenStep, 1);
}
