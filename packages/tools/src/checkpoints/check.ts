/**
 * A checkpoint is the code as it stands after one step of a lesson. This test grades each one, to check that a learner
 * who does what a step says moves forward by exactly one step, and then gets a report that helps with the next.
 */
import { type RequirementRecord, readExercise } from "@workbook/grading";
import { type Files, readCheckpoints, writeFiles } from "@workbook/grading/checkpoints";
import { readLesson, versionOf } from "@workbook/grading/course";
import { createFeedback, findStage } from "@workbook/grading/feedback";
import { type CheckResult, inReportOrder, runRequirements } from "@workbook/grading/run";
import { sum } from "@workbook/grading-core";
import { findStepOnPage } from "@workbook/site/testing/shown-step";
import { findShownSteps } from "@workbook/workbook/internal/checkpoints/shown-steps";
import { toResult } from "../cli/tally.ts";
import { withTempDir } from "../cli/temp-dir.ts";
import { findReportProblems, type NextReport, readReport } from "./next-report.ts";
import { describeSize, isSmallStep, measureStep, type StepSize, stepLimits } from "./step-size.ts";

type Verdict = Pick<RequirementRecord, "id" | "status" | "points" | "message" | "visibility">;

/** The grade of one checkpoint. */
export interface CheckpointGrade {
  readonly records: readonly Verdict[];
  /** The step that each front end shows; `undefined` if it shows none. */
  readonly shownSteps: Readonly<Record<string, number | undefined>>;
  /** The report for the next step. Only a strict exercise is held to it. */
  readonly report?: NextReport | undefined;
}

/** Everything that the test knows about one step. */
export interface StepEvidence {
  /** The step's number; 0 for the starter. */
  readonly step: number;
  /** For each step of the lesson, the ids of the requirements that it promises, including the hidden ones. */
  readonly promises: readonly (readonly string[])[];
  readonly size: StepSize;
  readonly before: readonly Verdict[];
  readonly after: CheckpointGrade;
}

/** Grades the starter and every checkpoint, or only one checkpoint and the one before it. */
export async function checkCheckpoints(root: string, id: string, onlyStep?: number): Promise<CheckResult[]> {
  const checkpoints = readCheckpoints(root, id, onlyStep);
  const promises = (readExercise(root, id).steps ?? []).map(({ requirements }) => Object.keys(requirements));
  const results: CheckResult[] = [];
  let before = onlyStep ? (await gradeCheckpoint(root, id, checkpoints[onlyStep - 1]!, onlyStep)).records : [];
  for (let step = onlyStep ?? 0; step < checkpoints.length; step++) {
    const files = checkpoints[step]!;
    const after = await gradeCheckpoint(root, id, files, step + 1);
    const size = measureStep(checkpoints[step - 1] ?? files, files);
    const name = `${id}, ${step === 0 ? "the starter" : `checkpoint ${step}`}: ${countPoints(after.records)} points`;
    const problems = findStepProblems({ step, promises, size, before, after });
    const nextFiles = checkpoints[step + 1];
    if (after.report && nextFiles) problems.push(...findReportProblems(after.report, files, nextFiles));
    results.push(toResult(name, problems));
    before = after.records;
  }
  const count = checkpoints.length - 1;
  if (onlyStep || count === promises.length) return results;
  return [...results, toResult(`${id} has one checkpoint per step`, [`it has ${count} for ${promises.length} steps`])];
}

/** What is wrong with a step, one sentence each. */
export function findStepProblems({ step, promises, size, before, after }: StepEvidence): string[] {
  const promisingStep = (id: string) => promises.findIndex((ids) => ids.includes(id)) + 1 || promises.length;
  // A hidden requirement of a later step may pass by accident, but what a learner has seen turn green has to stay
  // green.
  const wasGreen = (id: string) =>
    before.some((record) => record.id === id && record.status === "passed" && record.visibility !== "hidden");
  const unpassed = after.records.filter(({ status }) => status !== "passed");
  const nextStep = step < promises.length ? step + 1 : undefined;
  const nameStep = (number: number | undefined) => (number === undefined ? "no step" : `step ${number}`);
  const pointsBefore = countPoints(before);
  const points = countPoints(after.records);
  const limits = `${stepLimits.methods} methods or ${stepLimits.lines} lines`;
  return [
    ...unpassed.flatMap(({ id, message }) => {
      if (wasGreen(id)) return `${id} passed before this step, and no longer does: ${message}`;
      const promised = promisingStep(id);
      return promised <= step ? `step ${promised} promises ${id}, which doesn't pass: ${message}` : [];
    }),
    ...(points < pointsBefore ? [`the points fall from ${pointsBefore} to ${points}`] : []),
    ...Object.entries(after.shownSteps)
      .filter(([, shown]) => shown !== nextStep)
      .map(([frontEnd, shown]) => `${frontEnd} shows ${nameStep(shown)}, and should show ${nameStep(nextStep)}`),
    ...(isSmallStep(size) ? [] : [`the step takes ${describeSize(size)}; split it into steps of at most ${limits}`]),
  ];
}

function gradeCheckpoint(root: string, id: string, files: Files, nextStep: number): Promise<CheckpointGrade> {
  return withTempDir("checkpoint-", async (dir) => {
    writeFiles(dir, files);
    const target = { kind: "submission", dir } as const;
    const targets = { [id]: [{ target }] };
    const settings = { root, version: versionOf(root), executor: "in-process", targets } as const;
    const run = await runRequirements(settings);
    if (run.errors.length > 0) throw new Error(run.errors.join("\n"));
    // Ignore any personal tests that the maintainer has added to the exercise. They're the ones worth no points.
    const records = inReportOrder(run.records.filter(({ outOf }) => outOf > 0));
    const { steps = [], strict } = readExercise(root, id);
    const shownSteps = { ...findShownSteps(id, records, target), "the page": findStepOnPage(steps, records) };
    if (!strict) return { records, shownSteps };

    const reachedRecords = records.filter((record) => findStage(steps, record) <= nextStep);
    const feedback = createFeedback(readLesson(root, id), reachedRecords);
    return { records, shownSteps, report: await readReport(feedback, settings) };
  });
}

function countPoints(records: readonly Verdict[]): number {
  return sum(records, ({ points }) => points);
}
