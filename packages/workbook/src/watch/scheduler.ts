/** Decides when a watch grades: whenever an exercise's files change, and one grade at a time. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { GradeSettings } from "@workbook/grading";
import { homeOf } from "@workbook/grading/course";
import { type FSWatcher, watch } from "chokidar";
import { pollEvery } from "../polling.ts";

/** Editors save a file in several steps, so changes are debounced. */
const debounceMs = 50;

/** A change cancels the running grade, whose result would be stale. */
export class GradeScheduler {
  /** The file that changed last. */
  lastChange = "";
  private readonly grade: (signal: AbortSignal) => Promise<void>;
  private files: FSWatcher | undefined;
  private timer: NodeJS.Timeout | undefined;
  /** Cancels the latest grade, whether it is running or still waiting for its turn. */
  private controller = new AbortController();
  private running: Promise<void> = Promise.resolve();

  constructor(grade: (signal: AbortSignal) => Promise<void>) {
    this.grade = grade;
  }

  watch(settings: GradeSettings): void {
    this.files = watch(listWatchedFolders(settings), {
      ...pollEvery(100),
      ignoreInitial: true,
      ignored: /\.gitignore$/,
    });
    this.files.on("all", (_, path = "") => {
      this.lastChange = path;
      this.schedule();
    });
  }

  schedule(): void {
    this.cancel();
    this.controller = new AbortController();
    const { signal } = this.controller;
    this.timer = setTimeout(() => {
      this.running = this.running.then(() => (signal.aborted ? undefined : this.grade(signal)));
    }, debounceMs);
  }

  /** Stops watching and grading, and resolves when the workers are idle. */
  async close(): Promise<void> {
    this.cancel();
    await Promise.all([this.files?.close(), this.running]);
  }

  private cancel(): void {
    clearTimeout(this.timer);
    this.controller.abort();
  }
}

/** The folders whose files a grade depends on: a learner's own, and those of the course. An edit in `starter/` gets a warning. */
function listWatchedFolders({ root, targets }: GradeSettings): string[] {
  const folders = Object.entries(targets).flatMap(([id, gradedTargets]) => {
    const dirs = gradedTargets.flatMap(({ target: { dir } }) => dir ?? []);
    const exerciseFolders = [homeOf(root), root].map((folder) => join(folder, "exercises", id));
    const parts = ["src", "test", "given", "grading", "starter"];
    return [...dirs, ...exerciseFolders.flatMap((folder) => parts.map((part) => join(folder, part)))];
  });
  return [...new Set(folders)].filter((folder) => existsSync(folder));
}
