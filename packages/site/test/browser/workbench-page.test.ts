/** A reader solves the first exercise on its lesson's page, and loses nothing on the way. */
import { readFileSync } from "node:fs";
import type { Browser } from "playwright-core";
import { describe, expect, it } from "vitest";
import { extractSources } from "../../src/files/archive.ts";
import type { ServedSite } from "../../src/testing/built-site.ts";
import { findA11yViolations } from "./accessibility.ts";
import {
  findRun,
  openedWorkbench,
  openFileMenu,
  openLesson,
  openPart,
  openWorkbench,
  replaceLine,
} from "./one-lesson.ts";
import { keep } from "./screenshots.ts";
import { longWait } from "./waits.ts";
import { visitSite } from "./whole-site.ts";

const answer = "      this.shipped.add(id);";

let browser: Browser;
let site: ServedSite;
visitSite((visit) => {
  ({ browser, site } = visit);
});

describe("the workbench on a lesson's page", () => {
  it("grades what is typed, and has files and results after a reload", async () => {
    const { page, bench, summary, complaints, departures } = await openLesson(browser, site);
    await replaceLine(bench, "todo(", answer);
    await page.keyboard.press("Control+Enter");
    await summary.getByText("All requirements pass: 100 of 100 points.").waitFor(longWait);
    expect(await bench.locator(".requirements .passed").count()).toBe(4);
    // The course's progress follows a grade after a short delay.
    await bench.getByText("Or skip to Two-phase commit").waitFor();
    await page.reload();
    await openedWorkbench(page);
    expect(await summary.textContent()).toContain("All requirements pass");
    expect(await bench.locator(".requirements .passed").count()).toBe(4);
    const steps = page.getByRole("navigation", { name: "Steps" }).getByRole("link");
    expect(await steps.allTextContents()).toEqual(["Step 1: A message can arrive twice, passes", "Summary"]);
    expect(await page.locator(".score").textContent()).toBe("100 of 100 points");
    expect(await page.evaluate(() => localStorage.getItem("workbook:/:00-warm-up"))).toContain(answer.trim());
    await keep(page, "workbench-1280-light");
    expect([...complaints, ...departures]).toEqual([]);
    expect(await findA11yViolations(page)).toEqual([]);
    await page.close();
  });

  // In the gate: the marked events in `workbench-failure.test.ts`, also on a phone.
  it("shows a failing run with its line of code, even in a narrow window in dark mode", {
    tags: "release",
  }, async () => {
    const { page, bench, summary } = await openLesson(browser, site, { width: 390, colorScheme: "dark" });
    await replaceLine(bench, "todo(", "");
    await bench.getByRole("button", { name: "Grade" }).click();
    await summary.getByText(/^Your score: \d\d of 100 points/).waitFor(longWait);
    expect(await bench.locator(".failure").textContent()).toContain("The shop shipped order 1 twice");
    const events = findRun(bench);
    await events.press("End");
    await bench.locator(".strip").getByRole("button", { name: "shop.ts:15" }).waitFor();
    expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
    expect(await findA11yViolations(page)).toEqual([]);
    await events.press("Home");
    expect(await bench.locator(".strip .where").textContent()).toBe("Start");
    await keep(page, "failed-run-390-dark");

    await events.press("End");
    await bench.locator(".strip").getByRole("button", { name: "shop.ts:15" }).click();
    await bench.locator(".cm-running.cm-activeLine").waitFor();
    await page.close();
  });

  it("marks an error at its line while the reader types", async () => {
    const { page, bench } = await openLesson(browser, site);
    await replaceLine(bench, "todo(", "this.shipped.add(id;");
    const sentence = bench.locator(".compile-error");
    await sentence.getByText('Expected ")" but found ";"').waitFor();
    await bench.getByRole("button", { name: "customer.ts" }).click();
    await sentence.getByRole("button", { name: "shop.ts:18:20" }).click();
    expect(await bench.locator(".cm-activeLine").textContent()).toContain("this.shipped.add(id;");
    expect(await bench.locator(".cm-lint-marker-error").count()).toBe(1);
    await page.close();
  });

  it("supports the usual editor shortcuts, and lets the keyboard leave the editor", async () => {
    const { page, bench } = await openLesson(browser, site);
    await replaceLine(bench, "todo(", answer.trim());
    await page.keyboard.press("ArrowUp");
    for (const key of ["Tab", "Tab", "Tab", "Tab", "Shift+Tab"]) await page.keyboard.press(key);
    expect(await bench.locator(".cm-activeLine").textContent()).toBe(answer);
    await page.keyboard.press("Control+s");
    await bench
      .getByRole("status")
      .getByText(/^Saved at/)
      .waitFor();
    const help = await page.locator(".cm-content:focus").getAttribute("aria-describedby");
    expect(await page.locator(`[id="${help}"]`).textContent()).toContain("press Escape and then Tab");
    await page.keyboard.press("Escape");
    await page.keyboard.press("Tab");
    expect(await page.locator(".editor :focus").count()).toBe(0);
    await page.close();
  });

  it("offers the files of another course on the host, and says where the work is if the dashboard's port has changed", async () => {
    const context = await browser.newContext();
    await context.addInitScript(
      'window.workbookDashboard = { course: "spring-1", formerName: "spring", takenPort: 5173 }',
    );
    await context.addInitScript((line) => {
      const draft = { files: { "shop.ts": line }, basis: { "starter/shop.ts": "old" } };
      localStorage.setItem("workbook:/autumn:00-warm-up", JSON.stringify(draft));
    }, answer);
    const { bench } = await openLesson(context, site);
    await bench.getByText("Port 5173 was in use when the dashboard started").waitFor();
    await bench.getByRole("button", { name: "Copy my files from /autumn" }).click();
    await bench.locator(".cm-line", { hasText: answer }).waitFor();
    await bench.getByText("You started this exercise from an older version of the starter.").waitFor();
    await context.close();
  });

  it("offers a backup once there is work to lose, and another browser restores all of it", async () => {
    const { page, bench, summary } = await openLesson(browser, site);
    await page.evaluate(() => {
      const draft = { files: { "coordinator.ts": "mine" }, basis: {} };
      localStorage.setItem("workbook:01-two-phase-commit", JSON.stringify(draft));
    });
    const backup = bench.getByRole("button", { name: "Back up" });
    expect(await backup.count()).toBe(0);
    await replaceLine(bench, "todo(", answer);
    await page.keyboard.press("Control+Enter");
    await summary.getByText("All requirements pass").waitFor(longWait);
    const [archive] = await Promise.all([page.waitForEvent("download"), backup.click()]);
    const file = { name: archive.suggestedFilename(), content: readFileSync(await archive.path()) };
    expect(extractSources("00-warm-up", [file]).get("shop.ts")).toContain(answer);
    expect(extractSources("01-two-phase-commit", [file])).toEqual(new Map([["coordinator.ts", "mine"]]));
    await page.close();

    const other = await openLesson(browser, site);
    await other.page.evaluate(() => {
      const draft = { files: { "coordinator.ts": "newer" }, basis: {} };
      localStorage.setItem("workbook:/:01-two-phase-commit", JSON.stringify(draft));
    });
    await openFileMenu(other.bench);
    await other.bench.getByLabel("Open…").setInputFiles({ name: file.name, mimeType: "", buffer: file.content });
    await other.bench.getByText("Opened: 00-warm-up, 01-two-phase-commit.").waitFor();
    await keep(other.page, "backup-restored");

    const stored = await other.page.evaluate(() => ({ ...localStorage }));
    expect(await other.summary.textContent()).toContain("All requirements pass");
    expect(stored["workbook:/:01-two-phase-commit"]).toContain("mine");
    expect(stored["workbook:/:01-two-phase-commit:earlier"]).toContain("newer");
    await other.page.close();
  });

  it("stops immediately on request, even in the middle of a step, and can grade again", async () => {
    const { page, bench, summary } = await openLesson(browser, site);
    // A step of this handler takes longer than a reader waits, and meanwhile the worker hears nothing.
    await replaceLine(bench, "todo(", 'for (let i = 0; i < 1e5; i++) "a".repeat(1e6).indexOf("ab");');
    await bench.getByRole("button", { name: "Grade" }).click();
    await summary.getByText("Checking 4 requirements").waitFor();
    await bench.getByRole("button", { name: "Stop" }).click();
    await summary.getByText("Stopped. Click Grade to check your code.").waitFor();
    await replaceLine(bench, "indexOf", answer);
    await bench.getByRole("button", { name: "Grade" }).click();
    await summary.getByText("All requirements pass").waitFor(longWait);
    await page.close();
  });

  it("has the same files and the same score in two tabs", async () => {
    const context = await browser.newContext();
    const one = await openLesson(context, site);
    const other = await openLesson(context, site);
    await replaceLine(one.bench, "todo(", answer);
    await other.bench.locator(".cm-line", { hasText: answer }).waitFor();
    await replaceLine(other.bench, answer, `${answer} // twice`);
    await one.bench.locator(".cm-line", { hasText: "// twice" }).waitFor();
    await other.page.keyboard.press("Control+Enter");
    await one.page.locator(".score").getByText("100 of 100").waitFor();
    await context.close();
  });

  it("warns if the browser can't store the files", async () => {
    const { page, bench } = await openLesson(browser, site);
    await page.evaluate(() => {
      Storage.prototype.setItem = () => {
        throw new DOMException("no room", "QuotaExceededError");
      };
    });
    await replaceLine(bench, "todo(", answer);
    await bench.getByText("This browser can't save your files because its storage is full.").waitFor();
    await page.close();
  });

  it("keeps a learner's files when the course has changed, and reports the change once", async () => {
    const { page, bench } = await openLesson(browser, site);
    await replaceLine(bench, "todo(", answer);
    // The draft of a reader who began with an earlier starter, and with other messages.
    await page.evaluate(() => {
      const draft = JSON.parse(localStorage.getItem("workbook:/:00-warm-up")!);
      Object.assign(draft.basis, { "starter/shop.ts": "old", "given/messages.ts": "old" });
      localStorage.setItem("workbook:/:00-warm-up", JSON.stringify(draft));
    });
    await page.reload();
    await openedWorkbench(page);
    const news = bench.locator(".news");
    expect(await news.textContent()).toContain("You started this exercise from an older version of the starter.");
    expect(await news.textContent()).toContain("These provided files have changed: messages.ts.");
    expect(await bench.locator(".cm-line", { hasText: answer }).count()).toBe(1);
    await news.getByRole("button", { name: "Got it" }).click();
    await page.reload();
    await openedWorkbench(page);
    expect(await news.count()).toBe(0);
    await page.close();
  });

  it("can start over, and then restore the previous version", async () => {
    const { page, bench } = await openLesson(browser, site);
    await replaceLine(bench, "todo(", answer);
    await openFileMenu(bench);
    await bench.getByRole("button", { name: "Start over" }).click();
    await bench.locator(".cm-line", { hasText: "todo(" }).last().waitFor();
    await bench.getByRole("button", { name: "Restore the version" }).click();
    await bench.locator(".cm-line", { hasText: answer }).waitFor();
    await page.close();
  });

  it("shows the run beside the code, and updates it as the reader types", async () => {
    const { page, bench } = await openLesson(browser, site, { width: 1280 });
    await replaceLine(bench, "todo(", "      this.shipped.clear();");
    await page.keyboard.press("Control+Enter");
    const result = page.getByRole("tabpanel", { name: "Result" });
    await result.locator(".row.bad").waitFor(longWait);
    await bench.locator(".cm-running").waitFor();
    const run = (await result.boundingBox())!;
    const code = (await bench.locator(".editor").boundingBox())!;
    expect(run.x + run.width).toBeLessThanOrEqual(code.x);

    await replaceLine(bench, "clear()", answer);
    await result.getByText("With your change, this run passes").waitFor();
    await result.locator(".row.bad").waitFor({ state: "detached" });
    await page.close();
  });

  it("lets the reader continue a run, and offers crashes only if nodes may crash", async () => {
    const { page, bench, summary } = await openLesson(browser, site, { width: 1280 });
    await replaceLine(bench, "todo(", "      this.shipped.clear();");
    await page.keyboard.press("Control+Enter");
    await summary.getByText("Your score").waitFor(longWait);
    const lose = bench.getByRole("button", { name: /^lose / }).first();
    await findRun(bench).press("Home");
    expect(await lose.count()).toBe(0);

    await bench.getByRole("button", { name: "Play on from here" }).click();
    await lose.waitFor();
    expect(await bench.getByRole("button", { name: /crash/ }).count()).toBe(0);
    await keep(page, "playing-on");
    await lose.click();
    await bench.getByText("You're now exploring your own run").waitFor();
    await bench.locator(".row.bad").waitFor({ state: "detached" });
    await bench.getByRole("button", { name: "Back to the failing run" }).click();
    await bench.locator(".row.bad").waitFor();
    await page.close();
  });

  it("shows no empty paragraph for a retitled heading's old anchor, and a link to it opens that section", async () => {
    const { page } = await openLesson(browser, site);
    const lesson = page.getByRole("tabpanel", { name: "Lesson" });
    await page.goto(site.at("/exercises/01-two-phase-commit/"));
    await openWorkbench(page);
    // Step 3 is followed by the old anchor of step 4.
    await openPart(page, "Silence is a No");
    expect(await lesson.locator(".step .vp-doc > p").allTextContents()).not.toContain("");
    await lesson
      .locator(".step .vp-doc")
      .first()
      .evaluate((step) => {
        step.insertAdjacentHTML("beforeend", '<a href="#what-the-checker-does-to-your-code">an old link</a>');
      });
    await lesson.getByRole("link", { name: "an old link" }).click();
    expect(await lesson.locator("h1").allTextContents()).toEqual(["How your code is checked"]);
    await page.close();
  });

  it("can be read as one page, as can the next lesson from then on", async () => {
    const { page } = await openLesson(browser, site);
    const rules = page.getByRole("heading", { name: "The rules" });
    expect(await rules.count()).toBe(0);
    await page.getByRole("button", { name: "Read as one page" }).click();
    await rules.waitFor();
    await page.goto(site.at("/exercises/01-two-phase-commit/"));
    await rules.waitFor();
    await page.getByRole("button", { name: "Write it here" }).click();
    await page.getByRole("region", { name: "Your protocol" }).waitFor();
    await page.close();
  });
});
