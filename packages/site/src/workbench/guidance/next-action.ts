/** Decides what the workbench's primary button does: it is always the next thing to do. */
import type { LessonPanes } from "../lesson/lesson-panes.ts";
import type { LessonPart } from "../lesson/lesson-parts.ts";
import { findNextStop } from "../lesson/lesson-path.ts";
import type { Workbench } from "../workbench.ts";

export interface Action {
  readonly kind: "grade" | "go" | "wait";
  readonly label: string;
  run(): void;
}

/** What the learner is doing, apart from the grade. */
export interface Situation {
  /** Absent in an experiment. */
  readonly panes: LessonPanes | undefined;
  readonly atTests: boolean;
  /** Where to go once the exercise is solved. */
  readonly whenSolved: Action;
}

/** What fits the button on a phone. */
const maxLabelLength = 16;
const wait: Action = { kind: "wait", label: "Grading…", run: () => {} };

export function findNextAction(bench: Workbench, { panes, atTests, whenSolved }: Situation): Action {
  const { tests, isGrading, isOutdated, results } = bench;
  if (atTests && tests)
    return tests.isGrading.value ? wait : { kind: "grade", label: "Grade tests", run: () => void tests.grade() };

  const grade: Action = { kind: "grade", label: "Grade", run: () => void bench.grade() };
  // The learner may ask for a grade that has already started by itself.
  const defaultAction = isGrading.value && !isOutdated.value ? { ...wait, run: grade.run } : grade;
  if (!panes) return defaultAction;

  const { experiment, ending } = panes;
  if (experiment.canUndo.value) return { kind: "go", label: "Undo the change", run: experiment.undo };
  if (results.isSolved.value && !isOutdated.value) {
    const next = ending.next.value;
    if (next && next === experiment.part.value) return defaultAction;
    return next ? goTo(next, panes) : whenSolved;
  }
  if (experiment.isUnderWay.value) return defaultAction;

  const { parts, steps } = panes.position;
  const step = steps.value[findStepToOpen(bench, panes)];
  return step ? goTo(findNextStop(parts.value, panes.lessonPart.value ?? step, step), panes) : defaultAction;
}

function goTo(part: LessonPart, panes: LessonPanes): Action {
  const run = () => panes.open(part);
  const number = panes.position.steps.value.indexOf(part) + 1;
  if (number > 0) return { kind: "go", label: `Go to step ${number}`, run };

  const [name = ""] = part.title.split(":");
  return { kind: "go", label: name.length > maxLabelLength ? "Read on" : name, run };
}

/** The index of the step to open next; -1 if the learner is already there, or has code to grade first. */
function findStepToOpen({ results, files, isOutdated, isGrading }: Workbench, panes: LessonPanes): number {
  const { stage, viewedStep, viewedNumber, failure, nextIndex, verdict } = results;
  const hasNewCode = stage.value === "none" ? !files.isStarter.value : isOutdated.value;
  if (hasNewCode) return -1;

  const viewedIndex = viewedNumber.value - 1;
  const isPassed = viewedStep.value?.isPassed && !failure.value;
  if (isPassed) {
    // Until a grade has ended, the later steps are unknown.
    if (isGrading.value) return viewedIndex + 1;
    return nextIndex.value === viewedIndex ? -1 : nextIndex.value;
  }

  const isReadingElsewhere = panes.lessonPart.value?.kind !== "step" && panes.tab.value !== "result";
  return isReadingElsewhere && !isGrading.value ? (verdict.value?.step ?? viewedIndex + 1) - 1 : -1;
}
