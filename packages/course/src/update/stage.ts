/** Stages an update in its own folder, as a redo log. Nothing in the course changes until the log is complete. */
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { contentHash, updateFinisher } from "@workbook/launcher";
import { renameWithRetry } from "@workbook/launcher/internal/files";
import type { Files } from "./files.ts";
import type { UpdateStep } from "./plan.ts";
import { type CourseRecord, recordFile, recordText, settledFile } from "./record.ts";

/** A step, with the backup path for the learner's version of the file if it needs one. */
export interface StagedStep extends UpdateStep {
  readonly aside?: string;
}

export interface StagedUpdate {
  readonly steps: readonly StagedStep[];
  readonly files: Files;
  readonly record: CourseRecord;
  /** The message to show when the update is complete. */
  readonly text: string;
}

/**
 * Writes the new files and the steps, then renames their folder to `.workbook/update`. That rename is the commit point:
 * from then on, any command finishes the update, even if this process is killed.
 */
export function stageUpdate(root: string, { steps, files, record, text }: StagedUpdate): void {
  const folder = join(root, ".workbook");
  mkdirSync(folder, { recursive: true });
  // Remove the leftovers of updates that were killed before they committed.
  for (const name of readdirSync(folder))
    if (/^update-\d+$/.test(name)) rmSync(join(folder, name), { recursive: true });
  const draft = join(folder, `update-${process.pid}`);
  const writeDraft = (path: string, contents: Buffer | string) => {
    mkdirSync(dirname(join(draft, path)), { recursive: true });
    writeFileSync(join(draft, path), contents);
  };
  for (const { path, next } of steps) if (next !== undefined) writeDraft(`files/${path}`, files.get(path)!());
  const recordBytes = Buffer.from(recordText(record));
  const recordSteps = [recordFile, settledFile].map((path): UpdateStep => {
    writeDraft(`files/${path}`, recordBytes);
    const before = existsSync(join(root, path)) ? { untouched: contentHash(readFileSync(join(root, path))) } : {};
    return { path, next: contentHash(recordBytes), ...before };
  });
  writeDraft("steps.json", JSON.stringify({ steps: [...sortSteps(steps), ...recordSteps], text }));
  copyFileSync(updateFinisher, join(draft, "finish.cjs"));
  renameWithRetry(draft, join(folder, "update"));
}

/**
 * The launcher comes first, then the `package.json` that calls it, since with those any command can finish the update.
 * Removals come before the remaining files, which may need their paths.
 */
function sortSteps(steps: readonly StagedStep[]): StagedStep[] {
  const rank = ({ path, next }: UpdateStep) => {
    if (next !== undefined && path.startsWith("packages/launcher/")) return 0;
    if (path === "package.json") return 1;
    return next === undefined ? 2 : 3;
  };
  return [...steps].sort((a, b) => rank(a) - rank(b));
}
