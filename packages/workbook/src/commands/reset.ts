/** `reset`: restores an exercise's starter, and keeps the learner's work in a backup. */
import { cpSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { printJson } from "@workbook/course/internal/json";
import { nextNumberedPath } from "@workbook/course/internal/numbered-path";
import { isStarted, listPlaceholders, syncStarters } from "@workbook/course/internal/update/starters";
import { findExercises, workFolder } from "@workbook/grading/course";
import { Command } from "commander";
import { root } from "../installation.ts";

export function resetCommand(): Command {
  return new Command("reset")
    .description("Reset an exercise's src/ to the starter. Your code is backed up in a folder next to it.")
    .argument("<NN>", "the exercise's number")
    .option("--json", "print the result as JSON")
    .action(reset);
}

function reset(number: string, { json }: { readonly json?: boolean }): void {
  const [id] = findExercises(root, [number]);
  const work = workFolder(root, id!);
  if (!isStarted(root, id!)) {
    if (json) return printJson("reset", { exercise: id, backup: null });
    process.stdout.write(`exercises/${id}/src is already the starter; nothing was changed\n`);
    return;
  }
  const backup = restoreStarter(work, join(root, "exercises", id!, "starter"));
  syncStarters(root);
  if (json) return printJson("reset", { exercise: id, backup });
  process.stdout.write(`exercises/${id}/src was reset to the starter; your work is in ${backup}\n`);
}

/**
 * Replaces the work with the starter, and returns the backup folder. The starter is copied first, so a full disk leaves the work in place.
 */
export function restoreStarter(work: string, starter: string): string {
  const draft = `${work}.${process.pid}`;
  const backup = nextNumberedPath(`${work}.backup`);
  try {
    cpSync(starter, draft, { recursive: true });
    for (const name of listPlaceholders(work)) cpSync(join(work, name), join(draft, name));
  } catch (error) {
    rmSync(draft, { recursive: true, force: true });
    throw error;
  }
  renameSync(work, backup);
  renameSync(draft, work);
  return backup;
}
