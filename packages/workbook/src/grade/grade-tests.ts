/**
 * `grade --tests`: mutation testing of a learner's own tests, against the course's correct and buggy implementations.
 */

import { existsSync, readFileSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { simplifyViolation } from "@workbook/adversary";
import { replayRun } from "@workbook/compiler";
import { root } from "@workbook/course/internal/installation";
import { type BlackBox, type GradeSettings, nodeHostEnvironment, openBlackBox, sourcesIn } from "@workbook/grading";
import { readExercise } from "@workbook/grading/course";
import { judgeTests, protocolsOf, type TestsGrade } from "@workbook/grading/run";
import {
  describeCopies,
  describeRejection,
  missedMutantText,
  shortestMissed,
  summarizeTests,
  type TestRecord,
} from "@workbook/grading-core";
import type { Trace } from "@workbook/harness";
import { decodeToken } from "@workbook/token";
import { firstTest, readOwnTests } from "../exercise/own-tests.ts";
import { bold, dim, red, yellow } from "../output/colours.ts";
import { indented, print, setStatusLine } from "../output/print.ts";
import { drawRun } from "../output/run-diagram.ts";

/** The report of `--tests`, as `--json` writes it. */
export interface TestsReport extends Pick<TestsGrade, "right" | "wrong" | "errors" | "copies"> {
  readonly schema: "workbook.tests/1";
  readonly exercise: string;
  /** A test that isn't `accepted` rejects a correct implementation or fails to run, and gets no credit for bugs. */
  readonly tests: readonly {
    readonly id: string;
    readonly title: string;
    readonly status: "accepted" | "refused" | "error";
    readonly message: string;
  }[];
}

interface TestSelection {
  /** Only the test with this id. */
  readonly requirement?: string | undefined;
  /** A student's test file, or a folder with such files; the learner's own when left out. */
  readonly submission?: string | undefined;
}

/**
 * Grades the tests for one exercise, and prints which bugs they catch.
 *
 * @returns undefined if aborted
 * @throws Error when there are no tests to grade
 */
export async function gradeTests(
  settings: GradeSettings,
  { requirement, submission }: TestSelection,
  signal: AbortSignal,
): Promise<TestsReport | undefined> {
  const [exercise = "", ...others] = Object.keys(settings.targets);
  if (others.length > 0) throw new Error("specify an exercise, as in: npm run grade -- 01 --tests");
  // This throws if the exercise has no implementations to run tests against.
  protocolsOf(root, exercise);

  const isUntrusted = submission !== undefined;
  const files = isUntrusted ? readSubmittedTests(submission) : readOwnTests(root, exercise);
  if (files.size === 0) throw new Error(explainFirstTest(exercise));

  print(`\n${indented(`${bold(exercise)}  ${readExercise(root, exercise).title}`, 0)}\n\n`);
  const showProgress = (text: string) => setStatusLine(text && `  ${text}`);
  const grade = await judgeTests({ ...settings, exercise, requirement, files, isUntrusted }, signal, showProgress);
  showProgress("");
  return signal.aborted ? undefined : printReport(exercise, grade, requirement);
}

/**
 * Reads submitted tests, by path below `test`: from one file, a folder, or the `test` folder inside it.
 * @throws Error when there are no tests
 */
function readSubmittedTests(submission: string): ReadonlyMap<string, Buffer> {
  if (!existsSync(submission)) throw new Error(`--submission ${submission}: there is no such file or folder`);
  // Platforms rename files, as in `ann_mine.test-1.ts`.
  if (!statSync(submission).isDirectory()) return new Map([["handed-in.test.ts", readFileSync(submission)]]);

  const sourcePaths = sourcesIn(submission);
  const test = sourcePaths.find((path) => path.endsWith(".test.ts") && basename(path) !== "visible.test.ts");
  if (test === undefined) throw new Error(`${submission} has no test files`);

  const folder = test.slice(0, -basename(test).length);
  const testPaths = sourcePaths.filter((path) => path.startsWith(folder));
  return new Map(testPaths.map((path) => [path.slice(folder.length), readFileSync(join(submission, path))]));
}

async function printReport(exercise: string, grade: TestsGrade, requirement: string | undefined): Promise<TestsReport> {
  for (const error of grade.errors) print(`${indented(yellow(error), 2)}\n\n`);
  if (grade.copies.length > 0) print(`${indented(yellow(describeCopies(grade.copies)), 2)}\n\n`);
  else if (grade.tests.length === 0) throw new Error(explainNoTests(grade, requirement));
  print(`${indented(testsText(grade, await replayMissedBug(exercise, grade.missed)), 2)}\n`);

  const tests = grade.tests.map(({ isRight, record: { id, title, status, message } }) => {
    const rejection = status === "failed" ? "refused" : "error";
    return { id, title, status: isRight ? "accepted" : rejection, message } as const;
  });
  const { right, wrong, errors, copies } = grade;
  return { schema: "workbook.tests/1", exercise, tests, right, wrong, errors, copies };
}

function explainNoTests({ errors }: TestsGrade, requirement: string | undefined): string {
  if (errors.length > 0) return "nothing was graded; fix the files above";
  if (requirement !== undefined) return `you have no test with the id "${requirement}"`;
  return "your test files don't define any requirements of their own; docs/OWN-SCHEDULES.md shows one";
}

const maxLines = 60;

/** Lists the tests that reject a correct implementation, then the bugs that were missed. */
function testsText(grade: TestsGrade, shortestRun: Trace | undefined): string {
  const rejectingTests = grade.tests.flatMap(({ isRight, record }) => (isRight ? [] : [record]));
  const rejections = rejectingTests.map((record, index) => rejectionText(record, index === 0));
  if (rejections.length > 0 && rejections.length === grade.tests.length) return rejections.join("\n\n");

  const missedSection =
    grade.missed.length === 0 ? [] : [shortestRun ? missedText(shortestRun) : missedMutantText.withoutRun];
  return [...rejections, bold(summarizeTests(grade)), ...missedSection].join("\n\n");
}

function rejectionText(record: TestRecord, withDiagram: boolean): string {
  const { heading, message, advice } = describeRejection(record);
  const line = `${bold(red(`✗ ${heading}:`))} ${message}`;
  if (!withDiagram) return line;
  return [line, ...(record.run ? [drawRun(record.run, 2, maxLines)] : []), advice].join("\n\n");
}

function missedText(run: Trace): string {
  return [
    `${missedMutantText.heading}:`,
    `${bold(red(`✗ ${run.violation?.sentence ?? ""}`))}\n${drawRun(run, 2, maxLines)}`,
    dim(`${missedMutantText.advice} docs/OWN-SCHEDULES.md shows how.`),
  ].join("\n\n");
}

/** Replays the shortest known run that shows one of the missed bugs. */
async function replayMissedBug(exercise: string, missed: readonly BlackBox[]): Promise<Trace | undefined> {
  const box = shortestMissed(missed);
  if (!box) return undefined;

  const token = decodeToken(box.run);
  const violation = token.violation && simplifyViolation(token.violation);
  const bundle = await openBlackBox(root, exercise, box);
  const { trace } = await replayRun(bundle, { ...token, violation }, nodeHostEnvironment());
  return trace;
}

function explainFirstTest(exercise: string): string {
  const file = `exercises/${exercise}/test/mine.test.ts`;
  return `You haven't written any tests for this exercise yet. Put this in ${file}, and change its cluster, its faults or its properties:\n\n${firstTest(root, exercise)}`;
}
