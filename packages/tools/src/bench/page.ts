/**
 * `npm run bench -- --page`: compares grading in the browser with grading on the command line.
 *
 * `ratio` is the page's wall time as a multiple of the command line's. `of processor` is the same for CPU time, which
 * is more reliable on a busy machine.
 */

import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { findExercises } from "@workbook/grading";
import { readSources, shortName } from "@workbook/grading/course";
import { buildLessons, type ServedSite, serveSite } from "@workbook/site/testing/built-site";
import { hasChromium, noChromium } from "@workbook/site/testing/chromium";
import { launch } from "@workbook/site/testing/launch-chromium";
import { root } from "@workbook/workbook";
import type { Browser, CDPSession, Page } from "playwright-core";
import { formatRow, print, showProgress } from "../cli/terminal.ts";
import { gradeCommand } from "./grades.ts";
import { timeCommand } from "./timed-command.ts";

/** The fastest round counts, because other programs can only slow a grade down. */
const rounds = 3;
/** A grade that takes this many seconds is measured only once, because noise at startup no longer matters. */
const longSeconds = 20;

/**
 * Grades reference solutions alternately in the browser and on the command line, and prints the times.
 *
 * @param numbers the exercises by number; all if there are none
 * @throws Error when there is no Chromium, or when a reference does not get all points
 */
export async function compareWithPage(numbers: readonly string[]): Promise<void> {
  if (!hasChromium()) throw new Error(noChromium);
  const ids = findExercises(root, numbers);
  showProgress("building the lessons");
  const site = await serveSite(await buildLessons(ids));
  const browser = await launch({ optimizesWasm: true });
  try {
    print(formatRow("seconds for the reference", "command line", "page", "ratio", "CPU ratio"));
    for (const id of ids) {
      const gradingPage = await openOnPage(browser, site, id);
      const [cli, page] = await runAlternately(
        () => gradeOnCommandLine(id),
        () => gradingPage.grade(),
        (round) => showProgress(`${id}, round ${round}`),
      );
      await gradingPage.close();
      const ratios = [page.seconds / cli.seconds, page.cpuSeconds / cli.cpuSeconds];
      print(formatRow(id, ...[cli.seconds, page.seconds, ...ratios].map((figure) => figure.toFixed(2))));
    }
  } finally {
    await browser.close();
    site.close();
  }
}

/** Runs both alternately, and returns the minimum times of each. */
async function runAlternately(
  one: () => Promise<Times>,
  other: () => Promise<Times>,
  onRound: (round: number) => void,
): Promise<readonly [Times, Times]> {
  const samples: (readonly [Times, Times])[] = [];
  while (samples.length < rounds && samples.every(([{ seconds }]) => seconds < longSeconds)) {
    onRound(samples.length + 1);
    samples.push([await one(), await other()]);
  }
  return [minTimes(samples.map(([times]) => times)), minTimes(samples.map(([, times]) => times))];
}

function minTimes(samples: readonly Times[]): Times {
  return {
    seconds: Math.min(...samples.map(({ seconds }) => seconds)),
    cpuSeconds: Math.min(...samples.map(({ cpuSeconds }) => cpuSeconds)),
  };
}

async function gradeOnCommandLine(id: string): Promise<Times> {
  const args = [...gradeCommand, shortName(root, id), "--solution", "--strict"];
  const { exit, output, elapsedMs, processorSeconds } = await timeCommand(args, { cwd: root });
  if (exit !== 0) throw new Error(`the reference solution for ${id} didn't get full points:\n${output}`);
  return { seconds: elapsedMs / 1_000, cpuSeconds: processorSeconds };
}

interface Times {
  readonly seconds: number;
  /** Seconds of processor time, in all processes. */
  readonly cpuSeconds: number;
}

/** A lesson's page with the reference in its workbench. */
interface GradingPage {
  /**
   * Loads the page, opens the workbench, presses Grade, and waits for the last verdict. Returns the time from the
   * press.
   * @throws Error when the reference does not get all points
   */
  grade(): Promise<Times>;
  close(): Promise<void>;
}

/** Opens a lesson in a new window. */
async function openOnPage(browser: Browser, site: ServedSite, id: string): Promise<GradingPage> {
  const time = new ProcessorTime(await browser.newBrowserCDPSession());
  const page = await browser.newPage();
  await page.goto(site.at(`/exercises/${id}/`));
  await page.evaluate(([name, draft]) => localStorage.setItem(`workbook:${name}`, draft), [id, makeDraft(id)] as const);
  let isOpen = false;
  return {
    async grade() {
      // A page that has graded before is warmed up, whereas the command line always starts cold.
      await page.reload();
      // After the first time, the page reopens the workbench by itself.
      if (!isOpen) await page.getByRole("button", { name: "Write it here" }).click();
      isOpen = true;
      await page.locator(".workbench .requirements li").first().waitFor({ state: "attached" });
      // Loading isn't timed, because it finishes before a reader has written anything.
      await time.waitUntilIdle();
      const verdict = pressGrade(page);
      const cpuSeconds = await time.measureDuring(verdict);
      const { seconds, summary } = await verdict;
      if (!summary.includes("100 of 100 points"))
        throw new Error(`the reference solution for ${id} didn't get full points in the browser: ${summary}`);
      return { seconds, cpuSeconds };
    },
    close: () => page.close(),
  };
}

/** Serializes the reference solution as a learner's draft. */
function makeDraft(id: string): string {
  const files = readSources(join(root, "solutions", id, "src"));
  return JSON.stringify({ files, basis: {} });
}

/** Measures inside the page, because polling from outside would add time. */
function pressGrade(page: Page): Promise<{ readonly seconds: number; readonly summary: string }> {
  return page.evaluate(() => {
    const summary = document.querySelector(".workbench .summary")!;
    const startMs = performance.now();
    return new Promise((resolve) => {
      const checkSummary = () => {
        const text = summary.textContent ?? "";
        if (/^(All requirements pass|Your score|Stopped)/.test(text))
          resolve({ seconds: (performance.now() - startMs) / 1_000, summary: text });
      };
      new MutationObserver(checkSummary).observe(summary, { characterData: true, childList: true, subtree: true });
      document.querySelector<HTMLButtonElement>(".workbench .grade")!.click();
    });
  });
}

/** The sampling interval. The time that an exiting process used since the last sample is lost. */
const sampleMs = 250;

/** Reads the processor time of a browser. */
class ProcessorTime {
  /** The latest sample of each process, by process id. */
  private readonly secondsByProcess = new Map<number, number>();
  private readonly session: CDPSession;

  constructor(session: CDPSession) {
    this.session = session;
  }

  /** Seconds of processor time up to now. */
  async now(): Promise<number> {
    const { processInfo } = await this.session.send("SystemInfo.getProcessInfo");
    for (const { id, cpuTime } of processInfo) this.secondsByProcess.set(id, cpuTime);
    return [...this.secondsByProcess.values()].reduce((sum, seconds) => sum + seconds, 0);
  }

  /** The CPU seconds that the browser uses until the promise settles. */
  async measureDuring(work: Promise<unknown>): Promise<number> {
    const before = await this.now();
    const sampler = setInterval(() => void this.now(), sampleMs);
    await work.finally(() => clearInterval(sampler));
    return (await this.now()) - before;
  }

  /** Waits until the browser uses less than a tenth of a processor. */
  async waitUntilIdle(): Promise<void> {
    for (let last = -1, now = 0; now - last > 0.2; ) {
      last = await this.now();
      await sleep(2_000);
      now = await this.now();
    }
  }
}
