/** A watch in a terminal: the latest grade on one screen, and the keys that act on it. The dashboard grades on the same screen. */
import { sep } from "node:path";
import { pathToFileURL } from "node:url";
import { findNext, readCourseStatus } from "@workbook/course/internal/course-status";
import type { GradeSettings } from "@workbook/grading";
import { readHints, shortName } from "@workbook/grading/course";
import { findLearnerStep } from "../checkpoints/access.ts";
import { bold, dim, green, yellow } from "../colours.ts";
import { describeError } from "../describe-error.ts";
import { gradeOnce, type OnceOptions, writePages } from "../grade-once.ts";
import { runPagePath } from "../grade-text.ts";
import { root } from "../installation.ts";
import { openInBrowser } from "../print.ts";
import { createGradeSettings } from "../targets.ts";
import { describeStep, hintLevels, revealHints, runForPage } from "../terminal/pages.ts";
import { describeKeys, readSize, Screen, type Size } from "../terminal/screen.ts";
import { GradeView } from "./grade-view.ts";
import { WatchPreview } from "./preview.ts";
import { GradeScheduler } from "./scheduler.ts";

/** Every key, as `?` lists them. */
const keyHelp = [
  ["enter", "grade again"],
  ["v", "view the failing run in your browser"],
  ["h", "show a hint; press it again for a stronger one"],
  ["l", "show your step of the lesson"],
  ["a", "show the full report, with its commands and paths"],
  ["d", "show how your code differs from the starter"],
  ["r", "reset your code to the starter, with a backup"],
  ["n", "go on to the next exercise"],
  ["↑ ↓", "scroll a long text; space shows the next page"],
  ["esc", "go back to the grade"],
  ["q", "go back, or quit"],
] as const;

/** A text that takes the grade's place until the learner goes back, or saves a file. */
interface Page {
  /** The key that has opened it. */
  readonly key: string;
  readonly draw: (room: Size) => string;
}

export interface DashboardContext {
  /** The URL of the course site, once it's running. */
  findSite(): string | undefined;
}

export class WatchSession {
  /** Resolves when the learner leaves. */
  readonly ended: Promise<"quit" | "interrupted">;
  leave: (how: "quit" | "interrupted") => void = () => {};
  private settings: GradeSettings;
  private options: OnceOptions;
  private readonly dashboard: DashboardContext | undefined;
  private readonly screen: Screen;
  private readonly clock: NodeJS.Timeout;
  private grades: GradeScheduler;
  private view: GradeView;
  private page: Page | undefined;
  /** The answer to the last key, above the list of keys. */
  private message = "";
  private lastKey = "";
  private hintLevel = 0;
  /** Resolves when the page of the last grade's run has been written. */
  private runPage: Promise<void> = Promise.resolve();

  /** Takes over the terminal, and starts the first grade. With `options.watch`, a change to the files starts another. */
  constructor(settings: GradeSettings, options: OnceOptions, dashboard?: DashboardContext) {
    this.settings = settings;
    this.options = options;
    this.dashboard = dashboard;
    this.ended = new Promise((resolve) => {
      this.leave = resolve;
    });

    this.screen = new Screen({ onKey: (key) => this.handleKey(key), onStderr: (text) => this.view.addStderr(text) });
    this.clock = setInterval(() => {
      if (!this.view.finished) this.screen.redraw();
    }, 1000);

    this.view = this.createView();
    this.grades = this.startGrading();
    this.showPage(undefined);
  }

  /** The exercise on the screen, which `n` changes. */
  get exercise(): string {
    return this.view.exercise;
  }

  /** The last grade, to leave in the terminal. */
  drawWithoutKeys(): string {
    const { columns, rows } = readSize();
    return this.view.draw({ columns, rows: rows - 2 }).trimEnd();
  }

  /** Gives the terminal back at once, and resolves when the workers are idle. */
  close(): Promise<void> {
    clearInterval(this.clock);
    this.screen.close();
    return this.grades.close();
  }

  private createView(changedFile = ""): GradeView {
    const edited = Object.keys(this.settings.targets).find((id) => changedFile.includes(`${sep}${id}${sep}`));
    return new GradeView(this.settings, this.options, edited, this.screen.redraw);
  }

  private startGrading(): GradeScheduler {
    const { options } = this;
    // The workers' progress line would overwrite the screen.
    const settings = { ...this.settings, isRepeated: true, columns: undefined };
    const preview = new WatchPreview();
    const grades = new GradeScheduler(async (signal) => {
      const view = this.createView(grades.lastChange);
      this.view = view;
      this.message = "";
      // A save brings the grade back into view. The output of a reset stays, although that has changed the files too.
      if (grades.lastChange && this.page?.key !== "r") this.showPage(undefined);
      else this.screen.redraw();

      try {
        const grade = await gradeOnce(settings, options, signal, view, preview);
        if (!grade) return;

        // The ending of a solved exercise depends on the progress, which has been saved only now.
        view.update();
        this.runPage = writePages(settings, grade);
        await this.runPage;
      } catch (error) {
        view.end({ run: { records: [], errors: [] }, solved: [], remarks: [yellow(describeError(error))] });
      }
    });

    if (options.watch) grades.watch(settings);
    grades.schedule();
    return grades;
  }

  private showPage(page: Page | undefined): void {
    this.page = page;
    this.screen.show({
      drawBody: (room) => (page ? page.draw(room) : this.view.draw(room)),
      drawFooter: (columns) =>
        [this.message || this.describeStatus(), this.describeKeys(columns)].filter(Boolean).join("\n"),
    });
  }

  private describeStatus(): string | undefined {
    const showsSolvedGrade = !this.page && this.view.finished?.solved.includes(this.exercise);
    const next = showsSolvedGrade ? this.findNextExercise() : undefined;
    if (next) return `${green("Solved.")} ${bold("n")} opens the next exercise: ${next.id}`;
    return this.view.describeProgress();
  }

  private describeKeys(columns: number): string {
    const hasStrongerHint = this.page?.key === "h" && this.hintLevel < hintLevels && this.listHints().length > 0;
    if (this.page)
      return describeKeys([...(hasStrongerHint ? [["h", "stronger hint"] as const] : []), ["q", "back"]], columns);

    const hasRun = this.view.feedback?.failure?.record.run !== undefined;
    return describeKeys(
      [
        ["enter", "grade"],
        ...(hasRun ? [["v", "view the run", "optional"] as const] : []),
        ["h", "hint", "optional"],
        ["l", "lesson", "optional"],
        ["a", "full report"],
        ["d", "diff", "optional"],
        ["?", "more keys"],
        ["q", this.dashboard ? "back" : "quit"],
      ],
      columns,
    );
  }

  private handleKey(key: string): void {
    const isRepeated = key === this.lastKey;
    this.lastKey = key;
    this.message = "";

    const hasSecondPress = key === "h" || key === "r";
    const goesBack = ["q", "escape", "backspace"].includes(key) || (key === this.page?.key && !hasSecondPress);
    if (this.page && goesBack) return this.showPage(undefined);

    const actions: Readonly<Record<string, () => void>> = {
      "ctrl-c": () => this.leave("interrupted"),
      q: () => this.leave("quit"),
      return: () => this.gradeAgain(),
      a: () => this.showPage({ key, draw: (room) => this.view.drawFullReport(room) }),
      l: () => this.showStep(),
      h: () => this.showHint(),
      v: () => void this.viewRun(),
      d: () => this.runCommand(key, "diff"),
      r: () => this.reset(isRepeated),
      n: () => this.openNext(),
      "?": () => this.showPage({ key, draw: listKeys }),
    };
    if (Object.hasOwn(actions, key)) actions[key]!();
    this.screen.redraw();
  }

  private gradeAgain(): void {
    // The old grade mustn't pass for the new one while that waits for its turn.
    this.view = this.createView(this.grades.lastChange);
    this.showPage(undefined);
    this.grades.schedule();
  }

  private showStep(): void {
    const number = this.view.feedback?.position?.number ?? findLearnerStep(this.exercise);
    const { text } = describeStep(this.exercise, number, this.dashboard?.findSite());
    this.showPage({ key: "l", draw: () => text });
  }

  /** The hints for the failure to fix, or else that of the requirement with the `todo`. */
  private listHints() {
    const { next, failure, todo } = this.view.feedback ?? {};
    if (next === "fix") return failure!.hints;
    return readHints(root, this.exercise).filter(({ name }) => name === todo?.hint);
  }

  private showHint(): void {
    this.hintLevel = this.page?.key === "h" ? Math.min(this.hintLevel + 1, hintLevels) : 1;
    const text = revealHints(this.exercise, this.listHints(), this.hintLevel);
    this.showPage({ key: "h", draw: () => text });
  }

  private async viewRun(): Promise<void> {
    const { finished, feedback } = this.view;
    const url = pathToFileURL(runPagePath(this.exercise)).href;
    if (!finished) this.message = "The run's page will be ready when the grade ends.";
    else if (!feedback?.failure?.record.trace) this.message = "There's no failing run to show.";
    else {
      this.message = `${dim("Opening")} ${url}`;
      await this.runPage;
      await openInBrowser(url);
    }
  }

  private runCommand(key: string, command: string): void {
    this.showPage({ key, draw: runForPage([command, shortName(root, this.exercise)], this.screen.redraw) });
  }

  private reset(isConfirmed: boolean): void {
    if (isConfirmed) {
      this.lastKey = "";
      this.runCommand("r", "reset");
    } else
      this.message = yellow(`Press r again to reset ${this.exercise}/src to the starter. Your code will be backed up.`);
  }

  private findNextExercise() {
    return findNext(readCourseStatus(root).tracks, Object.keys(this.settings.targets));
  }

  private openNext(): void {
    const next = this.findNextExercise();
    if (!next) {
      this.message = "There are no other unsolved exercises.";
      return;
    }

    const { watch = false, executor } = this.options;
    try {
      this.settings = createGradeSettings([next.id], { watch, executor });
    } catch (error) {
      this.message = yellow(describeError(error));
      return;
    }

    void this.grades.close();
    this.options = { watch, executor };
    this.view = this.createView();
    this.grades = this.startGrading();
    this.showPage(undefined);
  }
}

function listKeys(): string {
  return `${keyHelp.map(([key, action]) => `${bold(key.padStart(6))}  ${action}`).join("\n")}\n`;
}
