/** The common entry point of this package's commands. */
import { isMergeDue } from "@workbook/course/internal/update/merge-state";
import { readyCourse, root } from "@workbook/workbook";
import { restoreSwallowedOptions } from "@workbook/workbook/internal/swallowed-options";
import { mergeAdditions } from "@workbook/workbook/internal/update/merge-additions";
import type { Command } from "commander";
import { exitOnInterrupt } from "./interrupt.ts";
import { clearProgress } from "./terminal.ts";

/**
 * Parses `process.argv` and runs the command. `usesWork` says whether it needs the learner's `src/` folders to be up to
 * date.
 */
export async function runCommand(command: Command, { usesWork = true } = {}): Promise<void> {
  exitOnInterrupt();
  try {
    const argv = restoreSwallowedOptions(command, process.argv.slice(2));
    if (usesWork) readyCourse(root);
    if (usesWork && isMergeDue(root)) await mergeAdditions(root);
    await command.parseAsync(argv, { from: "user" });
  } catch (error) {
    reportError(error);
  }
}

/** Prints the message without a stack trace, and sets the exit code. */
export function reportError(error: unknown): void {
  clearProgress();
  process.stderr.write(`${error instanceof Error ? error.message : error}\n`);
  process.exitCode = 1;
}
