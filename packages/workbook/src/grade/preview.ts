/**
 * Gives watch mode quick feedback. A full grade starts with the lesson's first step, so after a save we first replay
 * the last failing run and check the current step's requirements. This class remembers those between saves.
 */
import type { GradeSettings, RequirementRecord } from "@workbook/grading";
import { readExercise } from "@workbook/grading/course";
import { failedToLoad, findReachedStep } from "@workbook/grading/feedback";
import type { runRequirements } from "@workbook/grading/run";
import type { ExerciseResult } from "./grade-listener.ts";
import type { GradeRelay } from "./grade-relay.ts";

type Preview = Parameters<typeof runRequirements>[4];

export class WatchPreview {
  private lastFailure: RequirementRecord | undefined;
  /** The last finished grade of code that loads. */
  private lastRecords: readonly RequirementRecord[] = [];
  /** True once the current grade has a failure on the screen. */
  private hasShownFailure = false;

  /** Remembers a failure as soon as it's shown, because the next save may cancel its grade. */
  noteFailure(failure: RequirementRecord): void {
    this.hasShownFailure = true;
    if (!failedToLoad(failure)) this.lastFailure = failure;
  }

  noteGrade([result]: readonly ExerciseResult[]): void {
    if (!result || result.records.some(failedToLoad)) return;

    const { records, feedback } = result;
    this.lastFailure = records.find(({ id }) => id === feedback.failure?.record.id);
    this.lastRecords = records;
  }

  /** Plans the next grade. There's no preview for several exercises, whose output must stay grouped. */
  plan({ root, targets }: GradeSettings, relay: GradeRelay): Preview {
    this.hasShownFailure = false;
    const { lastFailure, lastRecords } = this;
    const exercise = (lastFailure ?? lastRecords[0])?.exercise;
    if (exercise === undefined || Object.keys(targets).length > 1) return undefined;

    const { steps = [] } = readExercise(root, exercise);
    const reached = findReachedStep(steps, lastRecords, relay.histories.get(exercise)?.reached);
    const inStep = lastRecords
      .filter(({ id, visibility }) => visibility !== "hidden" && id in (steps[reached - 1]?.requirements ?? {}))
      .sort((left, right) => left.elapsedMs - right.elapsedMs);

    return {
      lastFailure,
      requirements: [...(lastFailure ? [lastFailure] : []), ...inStep].map(({ id }) => id),
      onRetry: (retry) => {
        relay.retry(lastFailure!, retry.outcome);
        if (retry.outcome !== "fails" || this.hasShownFailure) return;
        // Don't call `noteFailure`: the next save should replay the original failing run, and not this replay of it.
        this.hasShownFailure = true;
        // A run that now fails in another way has no token of its own, but the original one has the same schedule.
        const trace = retry.failure.trace || lastFailure!.trace;
        relay.failure([{ ...retry.failure, trace }], { isPreview: true });
      },
      onFailure: (failure) => {
        if (failedToLoad(failure) || this.hasShownFailure) return;
        this.noteFailure(failure);
        relay.failure([failure], { isPreview: true });
      },
    };
  }
}
