/** Grades the submission that a platform has put into this container, by the code that grades a class, and writes the results where the platform reads them. */
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { exerciseIds, findRoot, type Level } from "@workbook/grading";
import { versionOf } from "@workbook/grading/course";
import { type CollectedSubmission, collectOne, openSource, readData, readStarter, zoneOf } from "@workbook/intake";
import { gradeOf } from "../../grade/make-gradebook.ts";
import { chooseLevel, type Job, Pool, resultOf } from "../../grade/pool.ts";
import type { Result } from "../../grade/results.ts";
import { classRulesSchema, closeFolders, type Platform, rulesFile, sites } from "./platforms.ts";

/** Seconds that remain for writing the results. */
const reserveSeconds = 20;
/** Milliseconds of the wall clock for one answer of a submission. Platforms give a container half a processor. */
const patienceMs = 20_000;

const [platform, ...words] = process.argv.slice(2);
const root = findRoot(import.meta.dirname);
const rules = readData(join(root, rulesFile), classRulesSchema);
const site = sites[platform as Platform](rules, ...words);
const [{ task }, { settings, from, receivedAt }] = [rules, site];
// Students' code cannot reach this folder.
const scratch = mkdtempSync(join(tmpdir(), "autograder-"));
const dir = join(scratch, "submission");
// These results stay if the platform ends the whole container, as when its memory is full.
site.write(undefined);
try {
  closeFolders([root, ...site.private]);
  const { level, sentence, missing } = await chooseLevel(undefined, false);
  say(`Students' code runs at level ${level}: ${sentence}.`, ...missing.map((line) => `  not available here: ${line}`));
  // A process of another user cannot start in a folder that is closed to it.
  process.chdir("/");
  const submission = await collected();
  const result =
    submission.status === "collected" ? await graded({ key: submission.hash, task, dir }, level) : undefined;
  const grade = gradeOf(submission, { settings, resultOf: () => result })!;
  site.write({ submission, grade, result });
  say(...submission.problems, result?.sentence ?? "", `${grade.status}: ${grade.points} of 100 points`);
  if (grade.status === "fault")
    say(
      "If the reason is a lack of memory or time, give the container more memory and processors. Then grade this work again.",
    );
} catch (error) {
  // The exit code stays 0: PrairieLearn would not read the results otherwise.
  say(`Nothing was graded: ${(error as Error).message}`);
} finally {
  rmSync(scratch, { recursive: true, force: true });
}

async function collected(): Promise<CollectedSubmission> {
  // The platform knows the student. Here, one name stands for all.
  const source = { student: "student", task, path: from, isDownload: true, isLate: false, at: receivedAt };
  const opened = existsSync(from) ? await openSource(source, zoneOf(settings)) : { places: [], problems: [] };
  const tasks = {
    known: exerciseIds(root),
    ofClass: [task],
    told: task,
    starterOf: (id: string) => readStarter(root, id),
  };
  const deadline = { due: settings.tasks[task]?.due, isExtended: false, late: settings.late, hasMarks: false };
  const wanted = { student: source.student, task, tasks, deadline, folder: dir, earlier: undefined };
  const submission = await collectOne(wanted, [{ source, ...opened }]);
  // The dates of files say when they were packed or copied, and only the platform knows when it received them.
  return receivedAt === undefined ? { ...submission, handedIn: undefined } : submission;
}

/** A platform that ends the grader at its own limit would show a 0, so the grader ends before. */
async function graded(job: Job, level: Level): Promise<Result> {
  const jobMs = (site.seconds - reserveSeconds) * 1000 - performance.now();
  const pool = new Pool({ root, version: versionOf(root), level, patienceMs, jobMs }, 1);
  const late = setTimeout(() => pool.end(), jobMs);
  const result = await pool.grade(job);
  clearTimeout(late);
  pool.end();
  const sentence = `was not graded within ${Math.round(jobMs / 60_000)} minutes`;
  return result ?? resultOf(job, { kind: "unanswered", sentence }, { level, attempts: 1, elapsedMs: jobMs });
}

/** Writes to the log, which only instructors read. */
function say(...lines: readonly string[]): void {
  for (const line of lines.filter((line) => line !== "")) process.stdout.write(`${line}\n`);
}
