/** Watch mode: regrades whenever an exercise's files change. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { emitKeypressEvents, type Key } from "node:readline";
import { pathToFileURL } from "node:url";
import { findNext, readCourseStatus } from "@workbook/course/internal/course-status";
import type { GradeSettings, RequirementRecord } from "@workbook/grading";
import { homeOf, readHints } from "@workbook/grading/course";
import { adviseOn } from "@workbook/grading/feedback";
import { type GradeRun, runRequirements } from "@workbook/grading/run";
import { watch } from "chokidar";
import { bold, dim, green } from "./colours.ts";
import { runWorkbook } from "./dashboard/run-workbook.ts";
import { runPagePath, sortFailures } from "./grade-text.ts";
import { root } from "./installation.ts";
import { pollEvery } from "./polling.ts";
import { indented, openUrl, print } from "./print.ts";
import { closeAndExit, waitForSignal } from "./shutdown.ts";

/** Receives the results of a watch. */
export interface Watcher {
  /** Called when a grade begins. */
  onBegin?(): void;
  /** Called when a requirement has ended; visible requirements come before hidden ones. */
  onRecord(record: RequirementRecord): void;
  /** Called when a grade has ended. */
  onGrade(run: GradeRun): Promise<void>;
}

/** Editors save a file in several steps, so changes are debounced. */
const debounceMs = 50;

/** Grades now and after each change, until the user quits. */
export async function watchAndGrade(settings: GradeSettings, watcher: Watcher): Promise<void> {
  const keys = new WatchKeys(Object.keys(settings.targets));
  const grades = new GradeScheduler(settings, watcher, keys);
  const files = watch(listWatchedFolders(settings), {
    ...pollEvery(100),
    ignoreInitial: true,
    ignored: /\.gitignore$/,
  });
  files.on("all", () => grades.schedule());
  keys.onGrade = () => grades.schedule();
  grades.schedule();
  await Promise.race([waitForSignal(), keys.quit]);
  keys.end();
  await closeAndExit(files.close(), grades.stop());
}

/** The folders whose files a grade depends on: a learner's own, and those of the course. */
function listWatchedFolders({ root, targets }: GradeSettings): string[] {
  const folders = Object.entries(targets).flatMap(([id, gradedTargets]) => {
    const dirs = gradedTargets.flatMap(({ target: { dir } }) => dir ?? []);
    const exerciseFolders = [homeOf(root), root].map((folder) => join(folder, "exercises", id));
    const parts = ["src", "test", "given", "grading"];
    return [...dirs, ...exerciseFolders.flatMap((folder) => parts.map((part) => join(folder, part)))];
  });
  return [...new Set(folders)].filter((folder) => existsSync(folder));
}

/** Runs one grade at a time. A change cancels the running one, whose result would be stale. */
class GradeScheduler {
  private readonly settings: GradeSettings;
  private readonly watcher: Watcher;
  private readonly keys: WatchKeys;
  private timer: NodeJS.Timeout | undefined;
  private controller = new AbortController();
  private running: Promise<void> = Promise.resolve();

  constructor(settings: GradeSettings, watcher: Watcher, keys: WatchKeys) {
    this.settings = settings;
    this.watcher = watcher;
    this.keys = keys;
  }

  schedule(): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      this.running = this.stop().then(() => this.grade());
    }, debounceMs);
  }

  async stop(): Promise<void> {
    clearTimeout(this.timer);
    this.controller.abort();
    await this.running;
  }

  private async grade(): Promise<void> {
    this.controller = new AbortController();
    const { signal } = this.controller;
    this.keys.clear();
    this.watcher.onBegin?.();
    const onRecord = (record: RequirementRecord) => {
      if (!signal.aborted) this.watcher.onRecord(record);
    };
    const run = await runRequirements({ ...this.settings, isRepeated: true }, onRecord, signal);
    if (signal.aborted) return;
    const reporting = this.watcher.onGrade(run);
    print(`${describeCached(run)}\n${this.keys.prepareAdvice(run)}\n`);
    await reporting;
  }
}

/** Says which results came from the cache, if any. */
function describeCached({ records, remembered = [] }: GradeRun): string {
  if (remembered.length === 0) return "";
  const which = remembered.length === records.length ? "all results" : remembered.join(", ");
  return `${dim(indented(`cached: ${which}, because the code that they ran has not changed`, 2))}\n`;
}

/** The help line below each grade. */
const keyHelp = "enter grade · v view the run · h hint · l lesson · d diff · r reset · n next · q quit";

/** The keyboard shortcuts of watch mode. They are off unless stdin and stdout are a TTY. */
class WatchKeys {
  /** Called when the user asks for a grade. */
  onGrade: () => void = () => {};
  /** Resolves when the user leaves the watch. */
  readonly quit: Promise<void>;
  private leaveWatch: () => void = () => {};
  private readonly isTerminal = Boolean(process.stdin.isTTY && process.stdout.isTTY);
  private readonly exercises: readonly string[];
  /** The hint that the first failure cites. Without one, `h` lists all hints. */
  private hint = "";
  private hasFailingRun = false;
  private isResetPending = false;

  /** @param exercises the ids of the watched exercises */
  constructor(exercises: readonly string[]) {
    this.exercises = exercises;
    this.quit = new Promise((resolve) => {
      this.leaveWatch = resolve;
    });
    if (!this.isTerminal) return;
    emitKeypressEvents(process.stdin);
    this.setListening(true);
    process.stdin.on("keypress", (_, key: Key) => void this.handleKey(key));
  }

  /** Leaves raw mode. */
  end(): void {
    if (this.isTerminal) this.setListening(false);
  }

  /** Clears the terminal for a new grade. The last grade stays above, for readers who scroll. */
  clear(): void {
    if (this.isTerminal) print(`${"\n".repeat(process.stdout.rows ?? 0)}\x1b[H\x1b[J`);
  }

  /** The lines below a grade: the time, and what to do next. */
  prepareAdvice({ records }: GradeRun): string {
    const [failure] = sortFailures(records);
    this.hasFailingRun = Boolean(failure?.trace);
    const firstUnpassed = failure ?? records.find(({ status }) => status !== "passed");
    this.hint = (failure ? adviseOn(root, failure).hint : firstUnpassed?.hint) ?? "";
    if (!this.isTerminal) return "Watching. Press Ctrl-C to stop.";
    const next = this.findNextExercise();
    const isSolved = records.length > 0 && records.every(({ status }) => status === "passed");
    const solvedLine = isSolved && next ? `${green("Solved.")} ${bold("n")} opens the next exercise: ${next.id}\n` : "";
    const time = new Date().toLocaleTimeString("en-GB", { hour: "2-digit", minute: "2-digit" });
    return `${solvedLine}${dim(`${time}  ${keyHelp}`)}`;
  }

  private setListening(on: boolean): void {
    process.stdin.setRawMode(on);
    if (on) process.stdin.resume();
    else process.stdin.pause();
  }

  private async handleKey({ name = "", ctrl }: Key): Promise<void> {
    // In raw mode, Ctrl-C sends no SIGINT.
    if (ctrl && name === "c") return void process.kill(process.pid, "SIGINT");
    const [id = ""] = this.exercises;
    const number = id.slice(0, 2);
    const isConfirmed = this.isResetPending;
    this.isResetPending = false;
    if (name === "return") return this.onGrade();
    if (name === "q") return this.leaveWatch();
    if (name === "n") return this.openNext();
    if (name === "l") return print(`\n${homeOf(root)}/exercises/${id}/README.md\n`);
    if (name === "d") return this.runAndShowHelp("diff", number);
    if (name === "v") return this.view(id);
    if (name === "h") return this.runAndShowHelp("hint", number, ...this.hintName(id));
    if (name !== "r") return;
    if (isConfirmed) return this.runAndShowHelp("reset", number);
    this.isResetPending = true;
    print(`\nPress r again to reset ${id}/src to the starter. Your code will be backed up.\n`);
  }

  private async view(id: string): Promise<void> {
    if (this.hasFailingRun) await openUrl(pathToFileURL(runPagePath(id)).href);
    else print("\nThere's no failing run to show.\n");
  }

  private hintName(id: string): string[] {
    const names = readHints(root, id).map(({ name }) => name);
    return names.includes(this.hint) ? [this.hint] : [];
  }

  private findNextExercise() {
    return findNext(readCourseStatus(root).tracks, this.exercises);
  }

  private async openNext(): Promise<void> {
    const next = this.findNextExercise();
    if (!next) return print("\nThere are no other unsolved exercises.\n");
    await this.run("grade", next.number, "--watch");
    this.leaveWatch();
  }

  /** Runs a command, and prints the key help again, because long output scrolls it away. */
  private async runAndShowHelp(...argv: string[]): Promise<void> {
    await this.run(...argv);
    print(`\n${dim(keyHelp)}\n`);
  }

  /** Runs a command, which has the terminal until it ends. */
  private async run(...argv: string[]): Promise<void> {
    this.setListening(false);
    print("\n");
    await runWorkbook(argv);
    this.setListening(true);
  }
}
