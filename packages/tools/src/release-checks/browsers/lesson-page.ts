/** A lesson's editor in a tab of any engine. */
import type { RequirementRecord } from "@workbook/grading";
import { type Tab, waitFor } from "./engines.ts";

export class LessonPage {
  private readonly tab: Tab;
  private readonly exercise: string;

  constructor(tab: Tab, exercise: string) {
    this.tab = tab;
    this.exercise = exercise;
  }

  async open(url: string): Promise<void> {
    await this.tab.goto(url);
    await this.click(".split button", "Write it here");
    await this.waitForText(".results .summary", "Click Grade");
  }

  /** Opens files as a learner does, grades them, and returns the records by id. */
  async grade(files: Readonly<Record<string, string>>): Promise<RequirementRecord[]> {
    await this.tab.evaluate(chooseFiles, files);
    await this.waitFor("the files to open", () => this.tab.evaluate(hasOpenedFiles, null));

    // Opening files stores the last grade again, so it can be removed only now.
    const key = `workbook:/:${this.exercise}:grade`;
    await this.tab.evaluate((name) => localStorage.removeItem(name), key);
    await this.click(".split button.grade", "Grade");
    const stored = await this.waitFor("the grade", async () => {
      const { grade, hasFailed } = await this.tab.evaluate(readGrade, key);
      if (hasFailed) throw new Error("the grade ended without a score");
      return grade;
    });

    const results: [string, { record: RequirementRecord }][] = JSON.parse(stored).judged;
    return results.map(([, { record }]) => record).sort((left, right) => left.id.localeCompare(right.id));
  }

  /** Goes through a hint to the step's answer, and counts its lines that are in view. */
  async openAnswer(): Promise<number> {
    await this.click(".bar button", "Hint");
    await this.click(".hint.own button", "Give me a bigger hint");
    await this.click(".hint.own button", "Show me the code");
    await this.click(".hint.own .checkpoint > summary", "See what step");
    await this.waitForText(".hint.own .checkpoint .changes", "+");

    return this.tab.evaluate(() => {
      const pane = document.querySelector(".split .hints")!.getBoundingClientRect();
      const lines = Array.from(document.querySelectorAll(".checkpoint pre span"), (line) =>
        line.getBoundingClientRect(),
      );
      return lines.filter(({ top, bottom }) => top >= pane.top && bottom <= pane.bottom).length;
    }, null);
  }

  async waitForText(selector: string, text: string): Promise<void> {
    const read = () => this.tab.evaluate((query) => document.querySelector(query)?.textContent, selector);
    await this.waitFor(`"${text}" in ${selector}`, async () => (await read())?.includes(text));
  }

  private async click(selector: string, text: string): Promise<void> {
    await this.waitFor(`"${text}" to click`, () => this.tab.evaluate(tryClick, { selector, text }));
  }

  /** @throws Error that quotes the page when the wait fails */
  private async waitFor<T>(what: string, read: () => Promise<T | false | null | undefined>): Promise<T> {
    try {
      return await waitFor(what, read);
    } catch (error) {
      const status = await this.tab.evaluate(readStatus, null).catch((reason) => `nothing readable (${reason})`);
      throw new Error(`${(error as Error).message}; the page said: ${status}`, { cause: error });
    }
  }
}

// These run in the page.

function tryClick({ selector, text }: { selector: string; text: string }): boolean {
  const element = Array.from(document.querySelectorAll<HTMLElement>(selector)).find((each) =>
    each.textContent.includes(text),
  );
  element?.click();
  return element !== undefined;
}

/** A grade has failed if it's over, and has left an alert instead of a result. */
function readGrade(key: string): { grade: string | null; hasFailed: boolean } {
  const grade = localStorage.getItem(key);
  const isGrading = Array.from(document.querySelectorAll("button")).some((each) => each.textContent.trim() === "Stop");
  return { grade, hasFailed: !grade && !isGrading && document.querySelector(".broken[role=alert]") !== null };
}

/** The page's status lines, alerts and progress bars. */
function readStatus(): string {
  const elements = document.querySelectorAll(".summary, .progress, progress, [role=alert]");
  const texts = Array.from(elements, (element) =>
    element instanceof HTMLProgressElement ? `${element.value} of ${element.max}` : element.textContent.trim(),
  );
  return texts.filter(Boolean).join(" | ") || "nothing";
}

function chooseFiles(files: Readonly<Record<string, string>>): void {
  const transfer = new DataTransfer();
  for (const [path, text] of Object.entries(files)) transfer.items.add(new File([text], path));

  const input = document.querySelector<HTMLInputElement>(".file-menu input[type=file]")!;
  input.files = transfer.files;
  input.dispatchEvent(new Event("change"));
}

/** The page empties the input when it has read the files. */
function hasOpenedFiles(): boolean {
  return document.querySelector<HTMLInputElement>(".file-menu input[type=file]")!.value === "";
}
