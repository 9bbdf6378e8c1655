/**
 * Runs one grade from start to finish. `npm run grade` calls this once, and watch mode after each save.
 *
 * 1. Run the requirements against the *target*: the learner's code, or one of the course's implementations. Each gives
 *    a *record* of its result. A `GradeRelay` turns these into feedback for the listener, which shows it.
 * 2. Add *remarks*: notes below the score, such as type errors in code that passes.
 * 3. Save the learner's progress, and the report for `--json`.
 */

import { readVersions, type Versions } from "@workbook/course/internal/graded-files";
import { root } from "@workbook/course/internal/installation";
import { formatJson } from "@workbook/course/internal/json";
import { PassingRemarks } from "@workbook/course/internal/passing-remarks";
import { recordGrade } from "@workbook/course/internal/progress";
import { save } from "@workbook/course/internal/save";
import { announceStarterChange } from "@workbook/course/internal/update/original-starter";
import { describeVanishedWork } from "@workbook/course/internal/update/vanished-work";
import { toHtml } from "@workbook/diagram";
import { type GradeSettings, type RequirementRecord, reportSchema } from "@workbook/grading";
import { readExercise, readRelease } from "@workbook/grading/course";
import { type Explanation, formatOpening, isSolved } from "@workbook/grading/feedback";
import { describeClaimedPoints } from "@workbook/grading/internal/test-files";
import type { GradeRun } from "@workbook/grading/run";
import { isLearnerWork } from "@workbook/grading-core";
import { writeAtomic } from "@workbook/launcher";
import { type GradeOptions, parseTargetOptions } from "../options/targets.ts";
import type { FinishedGrade, GradeListener } from "./grade-listener.ts";
import { GradeRelay } from "./grade-relay.ts";
import { runPagePath } from "./grade-text.ts";
import type { WatchPreview } from "./preview.ts";

export interface OnceOptions extends GradeOptions {
  readonly json?: string;
  readonly verbose?: boolean;
  readonly all?: boolean;
}

/**
 * @param signal cancels the grade: the listener gets no more calls, nothing is saved, and the result is `undefined`. It
 *   can fire during any `await`, which is why it's checked so often.
 * @param preview in watch mode, remembers the last failure, so that the next grade can check that first
 */
export async function gradeOnce(
  settings: GradeSettings,
  options: OnceOptions,
  signal: AbortSignal,
  listener: GradeListener,
  preview?: WatchPreview,
): Promise<FinishedGrade | undefined> {
  // Imported lazily, because it is slow to load.
  const { reportOf, runRequirements } = await import("@workbook/grading/run");
  const exercises = Object.keys(settings.targets);
  const target = parseTargetOptions(options);
  // Progress is saved along with the code that earned it. Read that now, because the learner may edit it meanwhile.
  const versions = isLearnerWork(target) ? readVersions(root, exercises) : undefined;

  const relay = new GradeRelay(settings, listener, signal);
  const passingRemarks = new PassingRemarks();
  const onRecord = (record: RequirementRecord) => {
    if (signal.aborted) return;
    relay.record(record);
    // The first requirement that passes starts a type check in the background.
    passingRemarks.notice(record, target);
  };

  const earlyListener = createEarlyListener(exercises, relay, preview);
  const run = await runRequirements(settings, onRecord, signal, earlyListener, preview?.plan(settings, relay));
  if (signal.aborted) return undefined;

  const results = await relay.listResults(run);
  const remarkLines = signal.aborted ? [] : await passingRemarks.describe(run.records, target);
  if (signal.aborted) return undefined;

  const remarks = [remarkLines.join("\n"), ...listRemarks(options, run, exercises)].filter(Boolean);
  const solved = isLearnerWork(target) ? exercises.filter((id) => isExerciseSolved(options, run, id)) : [];
  const grade = { run, results, remarks, solved };
  preview?.noteGrade(results);
  await relay.end(grade);
  if (signal.aborted) return undefined;

  if (versions) saveProgress(options, run, versions);
  saveReport(options, () => reportSchema.parse({ ...reportOf(run), ...readRelease(root) }));
  return grade;
}

/** Passes on the news that shouldn't wait until the grade ends: the failure to show, and why the grade is slow. */
function createEarlyListener(exercises: readonly string[], relay: GradeRelay, preview: WatchPreview | undefined) {
  return {
    onFailure: (failure: RequirementRecord, recordsSoFar: readonly RequirementRecord[]) => {
      preview?.noteFailure(failure);
      relay.failure(recordsSoFar);
    },
    // Which failure is shown depends on the step of the lesson that the learner has reached.
    reachedSteps: new Map(exercises.map((id) => [id, relay.histories.get(id)?.reached])),
    onSlow: relay.slow.bind(relay),
  };
}

/** The remarks that apply whether or not the code passes. */
function listRemarks(options: OnceOptions, run: GradeRun, exercises: readonly string[]): string[] {
  const remarks: string[] = [];

  // Outside of watch mode, an empty grade is an error, which the command reports.
  if (options.watch && run.records.length === 0) remarks.push(explainNothingGraded(options, run, exercises));

  // Files may be missing from the learner's `src`, or the starter code that they began with may have changed.
  const learnerExercises = isLearnerWork(parseTargetOptions(options)) ? exercises : [];
  for (const id of learnerExercises) {
    const remark = describeVanishedWork(root, [id]) ?? announceStarterChange(root, id);
    if (remark) remarks.push(remark);
  }

  // A learner's own tests may declare points, which don't count.
  for (const id of exercises) {
    const remark = describeClaimedPoints(root, id);
    if (remark) remarks.push(remark);
  }
  return remarks;
}

function isExerciseSolved(options: OnceOptions, run: GradeRun, id: string): boolean {
  const records = run.records.filter(({ exercise }) => exercise === id);
  return isSolved({ records, isComplete: isCompleteGrade(options, run) });
}

/** For each exercise with a failing run, writes the HTML page that steps through it. The report links to that page. */
export function writePages({ results }: FinishedGrade): void {
  for (const { feedback } of results) if (feedback.failure) writePage(feedback.failure);
}

export function writePage(failure: Explanation): void {
  const { exercise, run } = failure.record;
  if (!run) return;

  const page = toHtml(run, formatOpening(failure));
  const file = runPagePath(exercise);
  save(file, () => writeAtomic(file, page));
}

/** Requirements without points are the learner's own, and don't count. */
function saveProgress(options: OnceOptions, run: GradeRun, versions: Versions): void {
  const scoredRecords = run.records.filter(({ outOf }) => outOf > 0);
  recordGrade(root, scoredRecords, isCompleteGrade(options, run), versions);
}

/** Writes the report to the file that `--json` names, if any. */
export function saveReport({ json }: OnceOptions, createReport: () => unknown): void {
  if (json !== undefined) save(json, () => writeAtomic(json, formatJson(createReport())));
}

/** True if every requirement was graded. */
function isCompleteGrade({ requirement }: OnceOptions, { errors }: GradeRun): boolean {
  return requirement === undefined && errors.length === 0;
}

/** Says why no requirement was graded. */
export function explainNothingGraded(
  { requirement }: Pick<OnceOptions, "requirement">,
  { errors, ownErrors }: Pick<GradeRun, "errors" | "ownErrors">,
  exercises: readonly string[],
): string {
  if (errors.length + ownErrors.length > 0) return "nothing was graded";
  if (requirement === undefined) return "there are no requirements to grade";

  // The learners' edition of the course lacks the hidden requirements, but its `exercise.json` still names them.
  const steps = exercises.flatMap((id) => readExercise(root, id).steps ?? []);
  const isHidden = steps.some(({ requirements }) => Object.hasOwn(requirements, requirement));
  if (isHidden) return `${requirement} is hidden in this edition. Continue with the next step.`;
  return `there is no requirement "${requirement}" here; grade without --requirement to list them all`;
}
