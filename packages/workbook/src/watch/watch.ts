/**
 * Watch mode: regrades whenever an exercise's files change. A terminal gets a screen with keys, and a pipe gets one
 * report after another.
 */
import type { GradeSettings } from "@workbook/grading";
import { gradeOnce, type OnceOptions, writePages } from "../grade/grade-once.ts";
import { createGradePrinter, type GradePrinter } from "../grade/grade-printer.ts";
import { WatchPreview } from "../grade/preview.ts";
import { keepFailures } from "../grade/stopped-grade.ts";
import { print, setStatusLine } from "../output/print.ts";
import { closeAndExit, waitForSignal } from "../processes/shutdown.ts";
import { describeAfterword } from "./grade-view.ts";
import { GradeScheduler } from "./scheduler.ts";
import { WatchSession } from "./session.ts";

/** Grades now and after each change, until the user quits. */
export async function watchAndGrade(settings: GradeSettings, options: OnceOptions): Promise<void> {
  const interrupted = waitForSignal();
  if (!process.stdin.isTTY || !process.stdout.isTTY) return watchInPipe(settings, options, interrupted);

  const session = new WatchSession(settings, options);
  const ending = await Promise.race([interrupted, session.ended]);
  // In raw mode, Ctrl-C sends no SIGINT.
  if (ending === "interrupted") process.exitCode = 130;

  const closing = session.close();
  print(`${session.drawWithoutKeys(session.keepFailure())}\n`);
  await closeAndExit(closing);
}

async function watchInPipe(settings: GradeSettings, options: OnceOptions, interrupted: Promise<void>): Promise<void> {
  const repeatedSettings = { ...settings, isRepeated: true };
  const preview = new WatchPreview();
  let running: { printer: GradePrinter; signal: AbortSignal } | undefined;
  const grades = new GradeScheduler(async (signal) => {
    const printer = createGradePrinter(settings, options);
    running = { printer, signal };
    const grade = await gradeOnce(repeatedSettings, options, signal, printer, preview);
    running = undefined;
    if (!grade) return setStatusLine("");

    print(`${describeAfterword(grade)}\nWatching. Press Ctrl-C to stop.\n`);
    if (!options.all) writePages(grade);
  });

  grades.watch(settings);
  grades.schedule();

  await interrupted;
  // If a save has cancelled the grade, its failure is about code that is gone.
  if (running && !running.signal.aborted)
    running.printer.stop(keepFailures(running.printer.listShownFailures(), options));
  await closeAndExit(grades.close());
}
