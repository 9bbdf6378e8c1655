/** The status line of a grade. */
import type { Workbench } from "./workbench.ts";

/** It doesn't change while requirements are being graded, so that a screen reader announces it only once. */
export function summarizeGrade(bench: Workbench): string {
  const { results, isReady, isOutdated } = bench;
  if (results.stage.value !== "grading")
    return `${results.wasCancelled.value ? "Stopped. " : ""}${summarizeLastGrade(bench)}`;
  if (isOutdated.value) return "You've changed your files since this grade started.";
  return isReady.value ? `Checking ${results.requirements.value.length} requirements…` : "Loading the checker…";
}

function summarizeLastGrade({ exercise, results, isReady, isOutdated, problem, experiment }: Workbench): string {
  const { passedCount, points, outOf, stage, exerciseChanged } = results;
  const count = results.requirements.value.length;
  if (stage.value === "ended" && isOutdated.value)
    return `You've changed your files since they got ${points.value} of ${outOf.value} points. Grade them again.`;
  if (stage.value === "ended" && experiment?.requirementId)
    return passedCount.value === count
      ? "Fixed: the failing run is gone, and the checker found no other."
      : "The bug is still there. Here's a run that shows it:";
  if (stage.value === "ended") {
    const verdict = passedCount.value === count ? "All requirements pass" : "Your score";
    const hiddenNote = exercise.hiddenPoints
      ? ` Hidden requirements account for the other ${exercise.hiddenPoints}.`
      : "";
    return `${verdict}: ${points.value} of ${outOf.value} points.${hiddenNote}`;
  }
  if (exerciseChanged.value) return "This exercise has changed since you last graded it. Grade it again.";
  if (!isReady.value) return problem.value ? "" : "Loading the checker…";
  return `Click Grade to check your code.${experiment ? "" : " Your files are saved only in this browser."}`;
}
