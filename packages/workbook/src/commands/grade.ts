/**
 * The `grade` command, which checks each requirement of an exercise, and shows a counterexample if one fails. This file
 * declares its options, picks the mode (one grade, `--watch`, `--ui` or `--tests`), and sets the exit code.
 *
 * It normally grades the learner's code, but it can also grade one of the course's implementations, such as a *mutant*:
 * one with a deliberate bug.
 */

import { existsSync, statSync } from "node:fs";
import { constants } from "node:os";
import { dirname, join } from "node:path";
import { learnerFolder } from "@workbook/course/internal/installation";
import { requireReportFolder } from "@workbook/course/internal/json";
import { describeNext } from "@workbook/course/internal/next-exercise";
import type { GradeSettings } from "@workbook/grading";
import { isInside } from "@workbook/launcher/internal/paths";
import { Command, Option } from "commander";
import type { FinishedGrade } from "../grade/grade-listener.ts";
import { explainNothingGraded, gradeOnce, type OnceOptions, saveReport, writePages } from "../grade/grade-once.ts";
import { createGradePrinter } from "../grade/grade-printer.ts";
import { describeStop, keepFailures } from "../grade/stopped-grade.ts";
import { addTargetOptions, createGradeSettings } from "../options/targets.ts";
import { indented, print } from "../output/print.ts";
import { onFirstSignal } from "../processes/shutdown.ts";

interface Options extends OnceOptions {
  readonly ui?: boolean;
  readonly strict?: boolean;
  readonly tests?: boolean;
}

const interruptedExitCode = 128 + constants.signals.SIGINT;

export function gradeCommand(): Command {
  const command = new Command("grade")
    .description("Grade your code: check each requirement by exhaustive search within its bounds, or by fuzzing.")
    .argument("[NN...]", "exercises, by number or name (default: all)");
  return addTargetOptions(command)
    .option("--requirement <ID>", "grade only this requirement")
    .addOption(
      new Option(
        "--tests",
        "grade your own tests: which of the course's buggy implementations do they catch?",
      ).conflicts(["solution", "mutant", "variant", "ui", "watch", "all", "verbose"]),
    )
    .option("--json <FILE>", "write the report to this file; with --watch, after each grade")
    .option("--ui", "open the requirements in the Vitest UI")
    .option("--watch", "grade again whenever a file changes")
    .option("--all", "show the failing run of every requirement, not just the simplest one")
    .option("--verbose", "show how long each requirement and each search took")
    .option("--strict", "exit with 1 on a failure, even with --mutant, or in a terminal in an exercise's folder")
    .addOption(
      new Option("--executor <KIND>", "run your code in the grader's process, or in a child process")
        .choices(["in-process", "child"])
        .default("in-process"),
    )
    .action(grade);
}

async function grade(names: string[], options: Options): Promise<void> {
  const settings = createGradeSettings(withoutScriptDefault(names), selectTargetOptions(options));
  if (options.json !== undefined) requireWritable(options.json);

  if (options.tests) return gradeOwnTests(settings, options);
  // These are imported lazily, so that a plain grade starts sooner.
  if (options.ui) return (await import("../vitest-ui/ui-server.ts")).gradeInBrowser(settings);
  if (options.watch) return (await import("../watch/watch.ts")).watchAndGrade(settings, options);
  return gradeCode(settings, options);
}

/** The options that say which implementation to grade. With `--tests`, `--submission` names tests, so it isn't one. */
function selectTargetOptions(options: Options): Options {
  if (!options.tests) return options;

  const { submission: _, ...withoutSubmission } = options;
  return withoutSubmission;
}

/** The default mode: grades once, prints the report, and points to the next exercise if this one is solved. */
async function gradeCode(settings: GradeSettings, options: Options): Promise<void> {
  const signal = abortOnInterrupt();
  const printer = createGradePrinter(settings, options);
  const finishedGrade = await gradeOnce(settings, options, signal, printer);
  if (!finishedGrade) {
    printer.stop(keepFailures(printer.listShownFailures(), options));
    process.exitCode = interruptedExitCode;
    return;
  }

  if (!options.all) writePages(finishedGrade);

  const { run, solved } = finishedGrade;
  const isMissingPoints = run.records.some(({ points, outOf }) => points < outOf);
  const lastSolved = solved.at(-1);
  if (lastSolved && !isMissingPoints) print(`\n${indented(describeNext(lastSolved), 2)}\n`);
  if (run.records.length === 0) throw new Error(explainNothingGraded(options, run, Object.keys(settings.targets)));

  setExitCode(summarizeOutcome(finishedGrade), options);
}

interface Outcome {
  /** Something couldn't be checked, such as a test file that doesn't load. */
  readonly hasErrors: boolean;
  /** Something didn't pass. */
  readonly hasFailures: boolean;
}

function summarizeOutcome({ run }: FinishedGrade): Outcome {
  // `ownErrors` and `ownTests` come from the tests that the learner has written.
  const { records, errors, ownErrors, ownTests = [] } = run;
  return {
    hasErrors: errors.length > 0 || ownErrors.length > 0 || records.some(({ status }) => status === "error"),
    hasFailures: records.some(({ status }) => status !== "passed") || ownTests.some(({ failure }) => failure),
  };
}

function setExitCode({ hasErrors, hasFailures }: Outcome, options: Options): void {
  if (hasErrors || (hasFailures && exitsOnFailure(options))) process.exitCode = 1;
}

/** A failure means an exit code of 1, as in any test runner. There are two exceptions, which `--strict` turns off. */
function exitsOnFailure({ strict, mutant }: Options): boolean {
  if (strict) return true;

  // A mutant is supposed to fail.
  if (mutant !== undefined) return false;

  // In an exercise's folder, npm would add seven lines of errors, which push the report off the learner's screen.
  const isInExercise = isInside(join(learnerFolder, "exercises"), dirname(process.cwd()));
  return !(process.stdout.isTTY && isInExercise);
}

/**
 * In an exercise's folder, the `grade` script passes that exercise as the first argument. Drop it if the learner names
 * others, so that `npm run grade -- 02` in the folder of 01 grades only 02.
 */
function withoutScriptDefault(names: readonly string[]): readonly string[] {
  const isInExercise = dirname(process.cwd()) === join(learnerFolder, "exercises");
  // npm puts the text of the running script in this variable, so it shows whether the first name came from there.
  const script = process.env["npm_lifecycle_script"];
  const startsWithDefault = isInExercise && script?.endsWith(` grade ${names[0]}`);
  return startsWithDefault && names.length > 1 ? names.slice(1) : names;
}

/** `--tests`: grades the learner's tests instead of their implementation, by how many mutants they catch. */
async function gradeOwnTests(settings: GradeSettings, options: Options): Promise<void> {
  const { gradeTests } = await import("../grade/grade-tests.ts");
  const report = await gradeTests(settings, options, abortOnInterrupt());
  if (!report) return reportInterrupted(options);
  saveReport(options, () => report);

  const { tests, wrong: mutants, errors } = report;
  const hasErrors = errors.length > 0 || tests.some(({ status }) => status === "error");
  const hasFailures = mutants.caught < mutants.outOf || tests.some(({ status }) => status === "refused");
  setExitCode({ hasErrors, hasFailures }, options);
}

/** The first Ctrl-C aborts the grade gracefully, and a second one kills the process. */
function abortOnInterrupt(): AbortSignal {
  const controller = new AbortController();
  onFirstSignal("SIGINT", () => controller.abort());
  return controller.signal;
}

/** Reports a stopped grade of the learner's tests. It is incomplete, so it has no score, and nothing is saved. */
function reportInterrupted(options: Options): void {
  print(`\n${describeStop(options)}\n`);
  process.exitCode = interruptedExitCode;
}

/** Checks the path of `--json` up front, so that a long grade doesn't end with a report that can't be written. */
function requireWritable(file: string): void {
  requireReportFolder(file);
  if (existsSync(file) && statSync(file).isDirectory())
    throw new Error(`--json ${file} is a folder; name a file in it`);
}
