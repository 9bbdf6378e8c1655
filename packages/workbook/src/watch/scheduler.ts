/** Decides when a watch grades: whenever an exercise's files change, and one grade at a time. */
import { listGradedFolders } from "@workbook/course/internal/graded-files";
import { type SourceWatcher, watchSources } from "@workbook/course/internal/watch-sources";
import type { GradeSettings } from "@workbook/grading";

/** Editors save a file in several steps, so changes are debounced. */
const debounceMs = 50;

/** A change cancels the running grade, whose result would be stale. */
export class GradeScheduler {
  /** The file that changed last. */
  lastChange = "";
  private readonly grade: (signal: AbortSignal) => Promise<void>;
  private files: SourceWatcher | undefined;
  private timer: NodeJS.Timeout | undefined;
  /** Cancels the latest grade, whether it is running or still waiting for its turn. */
  private controller = new AbortController();
  private running: Promise<void> = Promise.resolve();

  constructor(grade: (signal: AbortSignal) => Promise<void>) {
    this.grade = grade;
  }

  /** Starts watching from the files' current state. Calling it again discards changes that weren't reported yet. */
  watch(settings: GradeSettings, onSave = () => this.schedule()): void {
    this.files?.close();
    const folders = Object.keys(settings.targets).flatMap((id) => listGradedFolders(settings, id));
    this.files = watchSources(folders, (changes) => {
      this.lastChange = changes.at(-1)?.file ?? "";
      onSave();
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
    this.files?.close();
    await this.running;
  }

  private cancel(): void {
    clearTimeout(this.timer);
    this.controller.abort();
  }
}
