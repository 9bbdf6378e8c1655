/**
 * A reader goes through a lesson step by step: a pass looks like one, each part has a URL, and the panes can be
 * resized.
 */

import { sampleForGate } from "@workbook/test-kit";
import type { Browser, Locator, Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import type { ServedSite } from "../../src/testing/built-site.ts";
import { findA11yViolations } from "./accessibility.ts";
import { findRun, openedWorkbench, openFileMenu, openLesson, openWorkbench, replaceLine } from "./one-lesson.ts";
import { keep } from "./screenshots.ts";
import { longWait } from "./waits.ts";
import { watchedPage } from "./watched-page.ts";
import { visitSite } from "./whole-site.ts";

const answer = "      this.shipped.add(id);";

let browser: Browser;
let site: ServedSite;
visitSite((visit) => {
  ({ browser, site } = visit);
});

const heading = (page: Page, name: string) => page.getByRole("heading", { level: 1, name }).waitFor();
const countViolated = (page: Page) => page.locator("#result-pane .row.bad:not([inert])").count();
const button = (page: Page) => page.locator("button.next");
const openTab = (page: Page) => page.getByRole("tab", { selected: true }).textContent();

/** Whatever is open below the editor, the code and the marigold button must stay in view. */
async function expectRoomForCode(page: Page): Promise<void> {
  const lines = await page.locator(".split .cm-scroller").evaluate((code) => {
    code.scrollTo(0, 0);
    const { bottom } = code.getBoundingClientRect();
    return [...code.querySelectorAll(".cm-line")].filter((line) => line.getBoundingClientRect().bottom <= bottom)
      .length;
  });
  expect(lines).toBeGreaterThanOrEqual(20);
  const { y, height } = (await button(page).boundingBox())!;
  expect(y + height).toBeLessThanOrEqual(720);
}

describe("a step that passes", () => {
  it("replays the schedule that broke it, even after a reload, and no longer counts after an edit", async () => {
    const { page, bench, summary, complaints } = await openLesson(browser, site, { width: 1280, height: 720 });
    const outcome = page.getByRole("tabpanel", { name: "Result" });
    await replaceLine(bench, "todo(", "      this.shipped.clear();");
    await page.keyboard.press("Control+Enter");
    await summary.getByText("Your score: 30 of 100 points.").waitFor(longWait);
    await expect.poll(() => countViolated(page)).toBe(1);
    await expectRoomForCode(page);
    await bench.getByRole("button", { name: "Hint", exact: true }).click();
    await bench.getByRole("button", { name: "Give me a bigger hint" }).click();
    expect(await bench.locator(".hint.own code").count()).toBeGreaterThan(0);
    expect((await bench.locator(".hints, .failure").allTextContents()).join()).not.toContain("`");
    await bench.getByText("Other hints").click();
    await expectRoomForCode(page);

    await replaceLine(bench, "clear()", answer);
    await page.keyboard.press("Control+Enter");
    for (const colorScheme of ["light", "dark"] as const) {
      await summary.getByText("All requirements pass").waitFor(longWait);
      await outcome.getByRole("button", { name: "Replay the run" }).click();
      await outcome.getByText(/Replayed on your code: the schedule that broke your earlier.* holds/).waitFor();
      await findRun(outcome).waitFor();
      expect(await countViolated(page)).toBe(0);
      expect(await findA11yViolations(page)).toEqual([]);
      await keep(page, `solved-1280-${colorScheme}`);
      await page.emulateMedia({ colorScheme: "dark" });
      if (colorScheme === "light") await page.reload();
    }
    await expectRoomForCode(page);

    await replaceLine(bench, answer, "      this.shipped.clear();");
    await outcome.getByText("Your edit breaks this run").waitFor();
    expect(await summary.textContent()).toContain("You've changed your files since they got 100 of 100 points.");
    expect(await page.locator(".solved, .holds, .steps ol:not(.outdated) .passed").count()).toBe(0);
    const entry = page.locator('.VPSidebar a[href="/exercises/00-warm-up/"]').first();
    await expect.poll(() => entry.getAttribute("data-progress")).toBe("changed since");

    // No schedule can be replayed on code that doesn't compile, so the step tries again after the next edit.
    await replaceLine(bench, "clear()", "      this.shipped.add(id;");
    await page.reload();
    await openedWorkbench(page);
    await outcome.getByText("You've edited your code since this step passed").waitFor();
    await outcome.getByText("Replaying the failing schedule").waitFor({ state: "detached" });
    await replaceLine(bench, "add(id;", `${answer} // again`);
    await outcome.getByText(/Replayed on your code|Your code takes a different path/).waitFor();
    expect(complaints).toEqual([]);
    await page.close();
  });

  // In the gate: `step-replay.test.ts`, and the tests before and after this one.
  it("replays the lesson's schedule if the code failed without the step's fault", { tags: "release" }, async () => {
    const { page, bench, summary } = await openLesson(browser, site);
    await replaceLine(bench, "todo(", '      throw new Error("not yet");');
    await page.keyboard.press("Control+Enter");
    await summary.getByText("Your score").waitFor(longWait);
    await bench.locator(".row.bad").waitFor();
    const verdicts = bench.getByText("threw Error: not yet").filter({ visible: true });
    expect(await verdicts.count()).toBe(1);
    await keep(page, "thrown-error");
    await replaceLine(bench, "not yet", answer);
    await page.keyboard.press("Control+Enter");
    await summary.getByText("All requirements pass").waitFor(longWait);
    const outcome = page.getByRole("tabpanel", { name: "Result" });
    await outcome.getByRole("button", { name: "Replay the run" }).click();
    await outcome.getByText("the schedule that broke").waitFor();
    expect(await outcome.textContent()).toContain("the lesson's buggy code");
    await page.close();
  });

  it("replays the lesson's schedule if the code never failed, and the exercise says what was proved", async () => {
    const { page, bench, summary } = await openLesson(browser, site, { width: 390 });
    const outcome = page.getByRole("tabpanel", { name: "Result" });
    await replaceLine(bench, "todo(", answer);
    await page.keyboard.press("Control+Enter");
    await summary.getByText("All requirements pass").waitFor(longWait);
    await outcome.getByRole("button", { name: "Replay the run" }).click();
    await outcome.getByText("Replayed on your code: the schedule that broke the lesson's").waitFor();
    await outcome.getByRole("button", { name: "Hide the replay" }).click();
    const solved = bench.getByRole("region", { name: "What was proved" });
    const states = await page.evaluate(() => {
      const { judged } = JSON.parse(localStorage.getItem("workbook:/:00-warm-up:grade")!);
      return (judged as [string, { record: { states: number } }][]).reduce(
        (sum, [, one]) => sum + one.record.states,
        0,
      );
    });
    expect(await outcome.locator("h2 + .proved").textContent()).toContain(`(${states.toLocaleString("en-US")} states)`);
    expect(await solved.textContent()).toContain(`${states.toLocaleString("en-US")} states`);
    expect(await solved.textContent()).toContain("any number of lost messages; 1 duplicated message; 2 early timeouts");
    expect(await solved.locator("dt").allTextContents()).toEqual(["Proved", "Faults", "Only sampled"]);
    const findTarget = (name: string) => solved.getByRole("link", { name }).getAttribute("href");
    expect(await findTarget("first chapter")).toContain("/first-chapter");
    expect(await findTarget("Or skip to")).toBe("/exercises/01-two-phase-commit/");
    await solved.getByText("Compare with the reference solution").click();
    await solved
      .getByText(/No differences|shop\.ts/)
      .first()
      .waitFor();
    expect(await countViolated(page)).toBe(0);
    expect(await page.locator(".further a").allTextContents()).toEqual([
      "The rules",
      "The messages",
      "How your code is checked",
    ]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
    await page.close();
  });
});

describe("a reader who is stuck", () => {
  it("sees the step's change after the third hint, takes its checkpoint, and can go back", async () => {
    const { page, complaints } = await watchedPage(browser, { width: 1440 });
    await page.goto(site.at("/exercises/01-two-phase-commit/"));
    // The lesson opens with its own text, and not with the home page's demo.
    await heading(page, "Two-phase commit");
    const { bench, summary } = await openWorkbench(page);
    await page.getByRole("link", { name: "Next: Step 1" }).click();
    await replaceLine(bench, "1a:", "    // my own attempt");
    await bench.getByRole("button", { name: "Hint", exact: true }).click();
    await bench.getByText("the first phase", { exact: true }).click();
    await bench.getByRole("button", { name: "Give me a bigger hint" }).click();
    expect(await bench.getByText("Still stuck?").count()).toBe(0);
    await bench.getByRole("button", { name: "Show me the code" }).click();
    await bench.getByText("Still stuck? See what step 1 changes").click();
    await bench.locator(".checkpoint .added", { hasText: "this.yes.add(from);" }).waitFor();
    await keep(page, "checkpoint-diff");
    await bench.getByRole("button", { name: "Take the code after step 1" }).click();
    await bench.getByText("Your files now have this code").waitFor();
    expect(await findA11yViolations(page)).toEqual([]);
    await keep(page, "checkpoint-taken");

    await bench.getByRole("button", { name: "Grade", exact: true }).click();
    await summary.getByText("Your score: 25 of 100 points.").waitFor(longWait);
    const outcome = page.getByRole("tabpanel", { name: "Result" });
    await outcome.getByRole("heading", { name: "Step 1 passes" }).waitFor();
    await outcome.getByRole("heading", { name: "Commit only if everyone votes Yes" }).waitFor();
    await outcome.getByRole("heading", { name: "Why this works" }).waitFor();
    expect(await button(page).textContent()).toBe("Go to step 2");
    expect(await bench.getByRole("region", { name: "Hints" }).count()).toBe(0);
    expect(await findA11yViolations(page)).toEqual([]);
    await keep(page, "passed-step");

    // The lesson's run needs a timer that this participant doesn't set.
    await outcome.getByRole("button", { name: "Replay the run" }).click();
    await outcome.getByText("There is no single schedule to replay").waitFor();
    await page.keyboard.press("Control+Enter");
    await heading(page, "Commit only if everyone votes Yes");
    expect([await openTab(page), await button(page).textContent()]).toEqual(["Lesson", "Grade"]);

    await page.getByRole("link", { name: "Silence is a No" }).click();
    await page.keyboard.press("Control+.");
    await bench.getByText("This belongs to step 3, and step 2 doesn't pass yet.").waitFor();
    await keep(page, "later-step");

    await openFileMenu(bench);
    await bench.getByRole("button", { name: "Restore the version" }).click();
    await bench.locator(".cm-line", { hasText: "my own attempt" }).waitFor();
    expect(complaints).toEqual([]);
    await page.close();
  });
});

describe("a grade that fails", () => {
  it("names a slip, and says after an edit whether its run still fails", async () => {
    const { page, bench, summary } = await openLesson(browser, site, { width: 1280, height: 720 });
    await replaceLine(bench, "todo(", "      this.ctx.sleep(1);");
    await page.keyboard.press("Control+Enter");
    await summary.getByText("Your score").waitFor(longWait);
    expect(await bench.locator(".slip").textContent()).toMatch(/shop\.ts:\d+: sleep\(\) returns a promise/);
    await bench.locator(".cm-running").waitFor();
    await keep(page, "slip");

    await replaceLine(bench, "sleep(1)", "      this.shipped.clear();");
    await page.getByText("This run still fails.").waitFor();
    await page.close();
  });

  it("opens the failing line after Ctrl+Enter in another file, with a run or without", async () => {
    const { page, bench } = await openLesson(browser, site, { width: 1280, height: 720 });
    const gradeInOtherFile = async (line: string) => {
      await bench.getByRole("button", { name: "customer.ts" }).click();
      await bench.locator(".cm-content").press("Control+Enter");
      await bench.locator(".cm-content:focus .cm-activeLine", { hasText: line }).waitFor(longWait);
    };

    await replaceLine(bench, "todo(", "      this.shipped.add(id;");
    await gradeInOtherFile("add(id;");
    await replaceLine(bench, "add(id;", "      this.shipped.clear();");
    await gradeInOtherFile("onOrder(");
    await replaceLine(bench, "clear()", '      todo("1: what now?");');
    await gradeInOtherFile("what now?");
    await page.close();
  });

  it("opens the file of the selected event, and leaves the cursor alone until the reader presses Enter", async () => {
    const { page, bench } = await openLesson(browser, site, { width: 1280, height: 720 });
    const openFile = () => bench.locator(".files [aria-pressed=true]").textContent();
    await replaceLine(bench, "todo(", "      this.shipped.clear();");
    await bench.getByRole("button", { name: "customer.ts" }).click();
    await button(page).click();
    await bench.locator(".cm-running").waitFor(longWait);
    expect([await openTab(page), await openFile()]).toEqual(["Result: fails", "shop.ts"]);

    const board = findRun(bench);
    await board.press("Home");
    await board.press("ArrowDown");
    await board.press("End");
    expect(await openFile()).toBe("shop.ts");
    expect(await bench.locator(".cm-running .badge.selected").getAttribute("data-number")).toBe("3");
    expect(await bench.locator(".cm-running.cm-activeLine").count()).toBe(0);

    const notes = await bench.locator(".cm-ran").evaluateAll((lines) => lines.map((line) => line.dataset["note"]));
    expect(notes).toEqual(expect.arrayContaining(["true", expect.stringMatching(/^sends .* to customer$/)]));

    // Selecting hides none of the later events.
    await board.press("ArrowUp");
    expect(await bench.locator(".row.later").count()).toBe(0);
    await board.press("Home");
    await board.press(" ");
    await bench.locator(".row.later").first().waitFor();
    await board.press("End");
    await board.press("t");
    await bench.getByText("Effects and nodes").waitFor();
    await board.press("f");
    await expect.poll(async () => (await bench.locator(".run-view").boundingBox())!.width).toBe(1280);
    await page.goBack();
    await bench.getByRole("button", { name: "Enlarge" }).click();
    await bench.getByRole("button", { name: "Close" }).waitFor();
    await board.press("Escape");
    await bench.getByRole("button", { name: "Enlarge" }).waitFor();

    await board.press("End");
    await board.press("Enter");
    await bench.locator(".cm-content:focus .cm-running.cm-activeLine").waitFor();
    await page.keyboard.press("F6");
    await bench.locator(".run-view:focus-within").waitFor();
    await page.keyboard.press("F6");
    await bench.locator(".cm-content:focus").waitFor();
    await page.keyboard.press("Control+.");
    await page.keyboard.press("F6");
    await bench.locator(".run-view:focus-within").waitFor();
    await bench.getByRole("link", { name: /^\(rule \d/ }).click();
    expect(await openTab(page)).toBe("Rules");
    await page.close();
  });
});

describe("a grade that passes", () => {
  it("says where the output of console.log is", async () => {
    const { page, bench, summary } = await openLesson(browser, site);
    await replaceLine(bench, "todo(", `${answer} console.log("shipping", id);`);
    await page.keyboard.press("Control+Enter");
    await summary.getByText("All requirements pass").waitFor(longWait);
    expect(await bench.locator(".outcome").textContent()).toContain("console.log prints nothing during a grade");
    await bench.getByRole("button", { name: "Replay the run" }).click();
    await findRun(bench).press("Home");
    const stepOn = async () => {
      await page.keyboard.press("ArrowDown");
      return bench.locator("ul.printed").filter({ visible: true }).allTextContents();
    };
    await expect.poll(stepOn).toEqual(["shipping 1"]);
    await keep(page, "solved-with-logs");
    await page.close();
  });
});

describe("a part of a lesson", () => {
  const widths = [1280, 390];
  for (const [cases, options] of sampleForGate(widths, (width) => width === 1280))
    it.each(cases)("is where a fresh link lands before the pictures have loaded, at %i px", options, async (width) => {
      const { page } = await watchedPage(browser, { width });
      const url = site.at("/exercises/01-two-phase-commit/#the-rules");
      const measure = (one: Page) =>
        one.locator("#the-rules").evaluate((rules) => Math.round(rules.getBoundingClientRect().top + scrollY));
      const prerendered = await browser.newPage({ javaScriptEnabled: false, viewport: page.viewportSize() });
      await prerendered.route("**/*.svg", () => {});
      await prerendered.goto(url, { waitUntil: "domcontentloaded" });
      await page.goto(url, { waitUntil: "networkidle" });
      await page.getByRole("button", { name: "Open this protocol" }).first().waitFor();
      expect((await page.locator("#the-rules").boundingBox())!.y).toBeLessThan(200);
      await expect.poll(() => measure(prerendered)).toBe(await measure(page));
      await Promise.all([page.close(), prerendered.close()]);
    });

  it("has no blank space below it on a phone, however long its failing run is", async () => {
    const { page, bench } = await openLesson(browser, site, { width: 390, height: 500 });
    await replaceLine(bench, "todo(", "      this.shipped.clear();");
    await page.keyboard.press("Control+Enter");
    await bench.locator(".row.marked").first().waitFor(longWait);

    const expectNoBlank = async (run: Locator) => {
      // As in later lessons, most of the run is scrolled out of its window.
      await run.evaluate((drawing) => drawing.style.setProperty("margin-top", "2000px"));
      const measureOverflow = (selector: string) =>
        bench.locator(selector).evaluate((box) => box.scrollHeight - box.clientHeight);
      expect(await measureOverflow(".window:visible")).toBeGreaterThan(1900);
      expect(await measureOverflow(".stage"), "how far the run reaches out of its window").toBeLessThanOrEqual(1);

      const blank = await page
        .locator(".split")
        .evaluate((split) => document.documentElement.scrollHeight - split.getBoundingClientRect().bottom - scrollY);
      expect(blank).toBeLessThan(1);
      expect(await page.locator("#result-pane").evaluate(({ scrollHeight }) => scrollHeight)).toBeLessThan(1000);
    };
    await expectNoBlank(findRun(bench));
    await bench.getByRole("button", { name: "Play on from here" }).click();
    await bench.getByRole("group", { name: "Your move" }).waitFor();
    await expectNoBlank(findRun(bench));
    await page.close();
  });

  it("has a URL that survives a reload, and works with Back and Forward", async () => {
    const { page, complaints } = await watchedPage(browser);
    await page.goto(site.at("/exercises/01-two-phase-commit/#step-5-the-first-decision-stands"));
    await heading(page, "The first decision is final");
    await page.getByRole("link", { name: "The rules", exact: true }).click();
    expect(new URL(page.url()).hash).toBe("#the-rules");
    await page.reload();
    await heading(page, "The rules");
    expect(await findA11yViolations(page)).toEqual([]);
    await page.goBack();
    await heading(page, "The first decision is final");
    await page.goForward();
    await heading(page, "The rules");
    await page.getByRole("button", { name: "Open this protocol" }).first().click();
    await page.getByRole("region", { name: "An experiment" }).waitFor();
    await page.goBack();
    await heading(page, "The rules");
    expect(complaints).toEqual([]);
    await page.close();
  });
});

describe("the editor", () => {
  it("goes to the first todo of the step that the reader opens", async () => {
    const { page } = await watchedPage(browser);
    await page.goto(
      site.at("/exercises/01-two-phase-commit/#step-4-retransmit-the-decision-until-everyone-acknowledges-it"),
    );
    const { bench } = await openWorkbench(page);
    const readLine = () => bench.locator(".cm-activeLine").textContent();
    expect(await readLine()).toContain('todo("4:');

    await page.getByRole("link", { name: "Step 1:" }).click();
    await expect.poll(readLine).toContain('todo("1a');
    await page.close();
  });

  it("has 80 columns and the window's height, and a divider that is remembered until a double click", async () => {
    const { page, bench } = await openLesson(browser, site, { width: 1280 });
    const size = async () => (await bench.locator(".editor").boundingBox())!;
    await replaceLine(bench, "todo(", `// ${"eighty ".repeat(10)}columns`);
    const lines = await bench
      .locator(".cm-line")
      .evaluateAll((all) => all.map((line) => [line.textContent.length, line.clientHeight]));
    expect(lines.find(([length]) => length === 80)![1]).toBe(lines.find(([length]) => length === 0)![1]);
    const { width, height } = await size();
    expect(height).toBeGreaterThan(600);

    const divider = page.getByRole("separator", { name: "Width of the lesson" });
    const { x, y } = (await divider.boundingBox())!;
    await page.mouse.move(x + 5, y + 100);
    await page.mouse.down();
    await page.mouse.move(x + 105, y + 100);
    await page.mouse.up();
    expect((await size()).width).toBeCloseTo(width - 100, 0);
    await divider.press("ArrowLeft");
    const resized = (await size()).width;
    expect(resized).toBeCloseTo(width - 100 + 0.02 * 1280, 0);
    await page.reload();
    await openedWorkbench(page);
    expect((await size()).width).toBeCloseTo(resized, 0);
    await divider.dblclick();
    expect((await size()).width).toBe(width);
    await page.close();
  });
});
