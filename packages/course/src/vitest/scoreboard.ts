/**
 * A Vitest reporter that adds up the points of each exercise, saves them with the learner's progress, and prints them
 * after a run.
 */

import { type GradeSettings, type RequirementRecord, type Target, targetIn } from "@workbook/grading";
import { exerciseIds, locateSources, readLesson, readTracks } from "@workbook/grading/course";
import { listVisibleTests } from "@workbook/grading/edition";
import {
  failedToLoad,
  formatCauseLine,
  formatOpening,
  formatVerdict,
  isSolved,
  listCauseLines,
  todoAdvice,
} from "@workbook/grading/feedback";
import { describeClaimedPoints, findScoredIds, isOwnTestFile } from "@workbook/grading/internal/test-files";
import {
  describeReplay,
  describeTodo,
  formatPosition,
  listCoverageNotes,
  locateVerdict,
} from "@workbook/grading/report-text";
import { inReportOrder } from "@workbook/grading/run";
import { isLearnerWork } from "@workbook/grading-core";
import type { Reporter, SerializedError, TestCase, TestModule, TestRunEndReason, Vitest } from "vitest/node";
import { readFeedback, replayFailure } from "../feedback.ts";
import { describeHiddenPoints } from "../hidden-points-note.ts";
import { indented } from "../indented.ts";
import { isHandout, root } from "../installation.ts";
import { describeNext } from "../next-exercise.ts";
import { PassingRemarks } from "../passing-remarks.ts";
import { recordGrade } from "../progress.ts";
import { describeStarterEdits } from "../update/original-starter.ts";
import { describeVanishedWork } from "../update/vanished-work.ts";
import { fitSummary } from "./fit-summary.ts";
import { findExercise, findGradedCode, rememberGradedCode } from "./graded-versions.ts";
import { listPassedSlips } from "./passed-slips.ts";
import { findUiOrigin } from "./run-pages.ts";

/** The results of an exercise's requirements. */
export interface Score {
  readonly exercise: string;
  readonly settings: GradeSettings;
  readonly target: Target;
  readonly records: readonly RequirementRecord[];
  /** False if some requirements were filtered out, or did not get to run. */
  readonly isComplete: boolean;
}

/** Reporters that write data to standard output, where a score would corrupt it. */
const dataReporters = ["json", "junit", "tap", "tap-flat"];

const maxSkippedLines = 3;

export class Scoreboard implements Reporter {
  private readonly vitest: Vitest;
  private remarks = new PassingRemarks();
  private isCancelled = false;
  /** With `--bail`, Vitest cancels a run itself, and the results up to the failure are what the learner asked for. */
  private readonly onCancel = (reason: string) => {
    if (reason !== "test-failure") this.isCancelled = true;
  };

  constructor(vitest: Vitest) {
    this.vitest = vitest;
  }

  onTestModuleQueued(module: TestModule): void {
    // Register here, because Vitest clears its cancel listeners after it has reported the start of a run.
    this.vitest.onCancel(this.onCancel);
    rememberGradedCode(module);
  }

  onTestCaseResult(test: TestCase): void {
    const record = test.meta().requirement;
    const { grade } = test.project.getProvidedContext();
    if (record) this.remarks.notice(record, targetIn(grade, record.exercise, record.target));
  }

  /**
   * Saves each exercise as soon as it ends, so that cancelling a long run loses only the exercises that were running.
   */
  onTestModuleEnd(module: TestModule): void {
    if (this.isCancelled) return;
    const code = findGradedCode(module) ?? { version: "", files: new Map() };
    for (const score of tallyScores([module])) {
      if (!isLearnerWork(score.target)) continue;
      // An author may have split the requirements among several files.
      const modules = listExerciseModules(this.vitest.state.getTestModules(), score.exercise);
      const [combinedScore] = tallyScores(modules);
      const isOneVersion = modules.every((other) => findGradedCode(other)?.version === code.version);
      const versions = new Map([[score.exercise, code]]);
      if (combinedScore?.isComplete && isOneVersion) recordGrade(root, combinedScore.records, true, versions);
      else recordGrade(root, score.records, false, versions);
    }
  }

  async onTestRunEnd(
    modules: readonly TestModule[],
    _errors: readonly SerializedError[],
    reason: TestRunEndReason,
  ): Promise<void> {
    const { remarks } = this;
    this.remarks = new PassingRemarks();
    this.isCancelled = false;
    const scores = tallyScores(modules);
    const skipped = modules.filter((module) => module.meta().firstTodo !== undefined);
    if (reason === "interrupted" || scores.length + skipped.length === 0) return;

    const notes = scores.flatMap(({ records }) => [
      ...listPassedSlips(records),
      ...listCoverageNotes(records).map((note) => `note: ${note}`),
    ]);
    for (const { records, target } of scores) notes.push(...(await remarks.describe(records, target)));
    const learnerScores = scores.filter(({ target }) => isLearnerWork(target));
    notes.push(...learnerScores.flatMap(({ exercise }) => describeStarterEdits(root, exercise) || []));
    notes.push(...scores.flatMap(({ exercise }) => describeClaimedPoints(root, exercise) ?? []));

    const { config, logger } = this.vitest;
    const summary =
      scores.length === 1 ? await summarize(scores[0]!, notes, config) : [...scores.map(describeScore), ...notes, ""];
    const printsData = config.reporters.some((entry) => Array.isArray(entry) && dataReporters.includes(entry[0]));
    const hasOneScreen = config.ui || process.stdout.isTTY;
    const origin = findUiOrigin(this.vitest);
    const lines = [
      ...(hasOneScreen ? abridgeSkipped(skipped) : skipped.map(describeSkipped).sort()),
      ...summary,
      // Repeat the UI's URL, because the line on which Vitest printed it has scrolled away.
      ...(origin ? [`Vitest UI: ${origin}${config.uiBase}`] : []),
    ];
    logger[printsData ? "error" : "log"](indented(lines.join("\n"), 0));
  }
}

/** The line of an exercise that was skipped as untouched, and so has no score. */
function describeSkipped(module: TestModule): string {
  return `${findExercise(module)}: not started. To do: ${module.meta().firstTodo}`;
}

/** Describes the skipped exercises. If there are many, it names only the first in track order, to fit the screen. */
function abridgeSkipped(modules: readonly TestModule[]): string[] {
  if (modules.length <= maxSkippedLines) return modules.map(describeSkipped).sort();

  const ids = listInTrackOrder();
  const rank = (module: TestModule) => ids.indexOf(findExercise(module) ?? "");
  const first = modules.toSorted((left, right) => rank(left) - rank(right)).slice(0, 1);
  return [...first.map(describeSkipped), `${modules.length - 1} more exercises aren't started either.`];
}

/** Falls back to numerical order, so that one broken `exercise.json` doesn't hide the other exercises' scores. */
function listInTrackOrder(): string[] {
  try {
    return readTracks(root).flatMap(({ exercises }) => exercises.map(({ id }) => id));
  } catch {
    return exerciseIds(root);
  }
}

/** The test files that have requirements of this exercise. */
export function listExerciseModules(modules: readonly TestModule[], exercise: string | undefined): TestModule[] {
  const isOwnTest = ({ moduleId }: TestModule) => isOwnTestFile({ scoredIds: findScoredIds(root, moduleId) });
  return modules.filter((module) => findExercise(module) === exercise && !isOwnTest(module));
}

/**
 * The score of each exercise that has results in these test files. An exercise that was stopped in a search has none.
 */
export function tallyScores(modules: readonly TestModule[]): Score[] {
  const exercises = new Set(modules.flatMap((module) => findExercise(module) ?? []));
  return [...exercises].sort().flatMap((exercise) => {
    const exerciseModules = listExerciseModules(modules, exercise);
    const results = exerciseModules.flatMap(({ children }) =>
      [...children.allTests()].map((test) => test.meta().requirement),
    );
    const records = inReportOrder(results.flatMap((record) => (record && record.outOf > 0 ? record : [])));
    if (!records[0] || records.some(({ code }) => code === "stopped")) return [];
    const suites = exerciseModules.flatMap((module) => [module, ...module.children.allSuites()]);
    const isComplete =
      exerciseModules.length === listVisibleTests(root, exercise).length &&
      suites.every((suite) => suite.errors().length === 0) &&
      !results.includes(undefined);
    const settings = exerciseModules[0]!.project.getProvidedContext().grade;
    return { exercise, settings, target: targetIn(settings, exercise, records[0].target), records, isComplete };
  });
}

/** A score in one line. */
export function describeScore({ exercise, records, isComplete }: Score): string {
  const sum = (field: "points" | "outOf") => records.reduce((total, record) => total + record[field], 0);
  const notStartedCount = records.filter(({ status }) => status === "not-started").length;
  const part = isComplete ? "" : " for the requirements that ran";
  const rest = notStartedCount === 0 ? "" : `, ${notStartedCount} of ${records.length} requirements not started`;
  return `${exercise}: ${sum("points")} of ${sum("outOf")} points${part}${rest}`;
}

/**
 * What to do next: the learner's step with the failure to fix or the `todo` to write, or the next exercise.
 *
 * @param run the lines of the failure's run, which go below its three lines
 */
export function advise(
  { exercise, target, records, isComplete }: Omit<Score, "settings">,
  run: readonly string[] = [],
): string[] {
  const feedback = readFeedback(records, target);
  const { next, failure } = feedback;
  if (next === "move on") {
    if (!isSolved({ records, isComplete }) || !isLearnerWork(target)) return [];
    const hiddenPoints = isHandout ? describeHiddenPoints(records) : undefined;
    return [...(hiddenPoints ? [hiddenPoints] : []), ...describeNext(exercise).split("\n")];
  }

  if (next === "write")
    return [feedback.position?.step, `To do: ${describeTodo(root, feedback.todo, target)}`, todoAdvice].filter(isText);

  const { record, verdict } = failure;
  const location = locateVerdict(root, record, target)?.place;
  const fileLines = location ? [`File: ${location}`] : [];
  const vanishedWork = isLearnerWork(target) ? describeVanishedWork(root, [exercise]) : undefined;
  if (failedToLoad(record)) return [`${verdict.text}: ${record.message}`, ...fileLines, vanishedWork].filter(isText);

  const heading = formatVerdict({ ...verdict, text: `${verdict.text} (${record.id})` });
  const hints = listCauseLines(failure).filter(({ kind }) => kind === "hint");
  const opening = formatOpening(failure);
  return [heading, ...opening, ...fileLines, ...run, ...hints.map(formatCauseLine)];
}

/** The summary of a single exercise, with the run to fix. Vitest's own report has pushed that run off the screen. */
async function summarize(score: Score, notes: readonly string[], { ui, watch }: Vitest["config"]) {
  const { exercise, records, target, isComplete } = score;
  const { next, failure, position } = readFeedback(records, target);
  const steps =
    isComplete && next !== "move on" ? formatPosition(readLesson(root, exercise).steps, records, position) : "";
  const standing = `${describeScore(score)}     ${steps}`.trimEnd();
  const summaryWith = (run: readonly string[]) => [standing, ...advise(score, run), ...notes];

  // The UI shows the run as a picture.
  if (ui || next !== "fix" || !failure.record.run) return [...summaryWith([]), ""];

  const replay = describeReplay(root, failure.record, score.target);
  const run = await replayFailure(failure.record.run, failure.record, score.settings);
  const folder = locateSources(root, exercise, target);
  return fitSummary(summaryWith, run, { replay, folder, isWatching: watch });
}

function isText(line: string | undefined): line is string {
  return line !== undefined;
}
