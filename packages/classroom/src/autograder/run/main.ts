/**
 * The autograder's entry point: grades the submission in this container with the class grader, and writes the results
 * for the platform.
 */

import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { exerciseIds, findRoot, type SandboxLevel } from "@workbook/grading";
import { versionOf } from "@workbook/grading/course";
import { type CollectedSubmission, collectOne, openSource, readData, readStarter, zoneOf } from "@workbook/intake";
import { latePolicyOf } from "@workbook/intake/internal";
import type { GradedSubmission } from "../../feedback/results-files.ts";
import { computeGrade, roundPoints } from "../../grade/make-gradebook.ts";
import { chooseLevel, createResult, type Job, Pool } from "../../grade/pool.ts";
import type { Result } from "../../grade/results.ts";
import { applyWeights } from "../../grade/weights.ts";
import { drawReports } from "./draw-reports.ts";
import { adapters, classRulesSchema, type Platform, restrictFolders, rulesFile } from "./platforms.ts";

const reserveSeconds = 20;
/** The wall-clock timeout for one response from the submission. Platforms give a container only half a CPU. */
const responseTimeoutMs = 20_000;
/** How long a student waits for the reports, once the score is known. */
const maxReportsMs = 60_000;

const [platform, ...argv] = process.argv.slice(2);
const root = findRoot(import.meta.dirname);
const rules = readData(join(root, rulesFile), classRulesSchema);
const adapter = adapters[platform as Platform](rules, ...argv);
const { task } = rules;
const { settings, from, receivedAt } = adapter;

// Students' code cannot reach this folder.
const scratch = mkdtempSync(join(tmpdir(), "autograder-"));
const dir = join(scratch, "submission");

// Write a fallback first, in case the platform kills the container, as when it runs out of memory.
adapter.write(undefined);

try {
  restrictFolders([root, ...adapter.private]);
  const { level, sentence, missing } = await chooseLevel(undefined, false);
  log(`Students' code runs at level ${level}: ${sentence}.`, ...missing.map((line) => `  not available here: ${line}`));

  // A process running as another user can't start in a folder that it may not enter.
  process.chdir("/");

  const submission = await collectSubmission();
  const result =
    submission.status === "collected"
      ? await gradeBeforeTimeout({ key: submission.hash, task, dir }, level)
      : undefined;
  const grade = computeGrade(submission, { settings, resultOf: () => result })!;
  const graded = { submission, grade, result: applyWeights(result, settings.tasks[task]?.weights) };
  adapter.write(graded);

  log(...submission.problems, result?.sentence ?? "", `${grade.status}: ${roundPoints(grade.points)} of 100 points`);
  if (grade.status === "fault")
    log(
      "If the reason is a lack of memory or time, give the container more memory and processors. Then grade this work again.",
    );

  // The score is saved, so nothing that goes wrong from here on can cost it.
  if (result?.verdict === "graded")
    await addReports(graded, result, level).catch(({ message }) => log(`The results have no reports: ${message}`));
} catch (error) {
  // The exit code stays 0: PrairieLearn would not read the results otherwise.
  log(`Nothing was graded: ${(error as Error).message}`);
} finally {
  rmSync(scratch, { recursive: true, force: true });
}

async function collectSubmission(): Promise<CollectedSubmission> {
  // The platform knows who the student is, so a placeholder will do.
  const source = { student: "student", task, path: from, isDownload: true, isLate: false, at: receivedAt };
  const openedSource = existsSync(from) ? await openSource(source, zoneOf(settings)) : { locations: [], problems: [] };

  const tasks = {
    known: exerciseIds(root),
    ofClass: [task],
    defaultTask: task,
    starterOf: (id: string) => readStarter(root, id),
  };
  const deadline = {
    due: settings.tasks[task]?.due,
    isExtended: false,
    late: latePolicyOf(settings, task),
    hasMarks: false,
  };
  const request = { student: source.student, task, tasks, deadline, folder: dir, earlier: undefined };

  const submission = await collectOne(request, [{ source, ...openedSource }]);
  // File dates only say when the files were packed or copied. Only the platform knows when it received them.
  return receivedAt === undefined ? { ...submission, handedIn: undefined } : submission;
}

/** Gives up before the platform's own timeout, which would show the student a 0. */
async function gradeBeforeTimeout(job: Job, level: SandboxLevel): Promise<Result> {
  const jobMs = measureTimeLeftMs();
  const pool = new Pool({ root, version: versionOf(root), level, responseTimeoutMs, jobMs, skipsPaths: true }, 1);

  const timer = setTimeout(() => pool.end(), jobMs);
  const result = await pool.grade(job);
  clearTimeout(timer);
  pool.end();

  const sentence = `was not graded within ${Math.round(jobMs / 60_000)} minutes`;
  return (
    result ??
    createResult(job, { kind: "unanswered", code: "job-timed-out", sentence }, { level, attempts: 1, elapsedMs: jobMs })
  );
}

/**
 * Writes the results again, with a report on each failure that the student may see.
 *
 * @param result the result without weights, because a failure reads the same whatever it's worth
 */
async function addReports(graded: GradedSubmission, result: Result, level: SandboxLevel): Promise<void> {
  const request = { root, task, dir, level, records: adapter.listShown(result) };
  const reports = await drawReports(request, Math.min(maxReportsMs, measureTimeLeftMs()));
  adapter.write({ ...graded, reports });
}

function measureTimeLeftMs(): number {
  return Math.max(0, (adapter.seconds - reserveSeconds) * 1000 - performance.now());
}

/** Writes to the log, which only instructors read. */
function log(...lines: readonly string[]): void {
  for (const line of lines.filter((line) => line !== "")) process.stdout.write(`${line}\n`);
}
