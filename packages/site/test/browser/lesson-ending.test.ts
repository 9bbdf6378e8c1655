/** A lesson folds its recipes, and ends with questions, more practice and, at the end of a track, the other tracks. */
import { readTracks } from "@workbook/grading/course";
import { sampleForGate } from "@workbook/test-kit";
import { root } from "@workbook/workbook";
import { expect, it } from "vitest";
import { findA11yViolations } from "./accessibility.ts";
import { openLesson, openPart, passExperiments, replaceLine } from "./one-lesson.ts";
import { keep } from "./screenshots.ts";
import { storeGrade } from "./stored-grade.ts";
import { longWait } from "./waits.ts";
import { watchedPage } from "./watched-page.ts";
import { type Visit, visitSite } from "./whole-site.ts";

const lesson = "/exercises/20-fencing-tokens/";

let visit: Visit;
visitSite((begun) => {
  visit = begun;
});

it("a step's old URL shows its goal, and its recipe only on request", async () => {
  const { page } = await watchedPage(visit.browser);
  await page.goto(visit.site.at(`${lesson}#step-5-a-read-raises-the-fence-too`));
  const step = page.getByRole("tabpanel", { name: "Lesson" });
  await step.getByText("once a worker has seen the list").waitFor();

  const recipe = step.getByText("check and raise the fence");
  expect(await recipe.isVisible()).toBe(false);
  await step.getByText("Show me how").click();
  expect(await recipe.isVisible()).toBe(true);
  await keep(page, "recipe");
  await page.close();
});

const questionViews = [
  { view: ".split", width: 1280, anchor: "step-7-the-servers-crash-too" },
  { view: "main", width: 390, anchor: "what-if" },
];
for (const [cases, options] of sampleForGate(questionViews, ({ view }) => view === ".split"))
  it.each(cases)(
    "in $view, a broken change shows its run, and a working one says what holds",
    options,
    async ({ view, width, anchor }) => {
      const { page, complaints } = await watchedPage(visit.browser, { width });
      await page.goto(visit.site.at(`${lesson}#${anchor}`));
      if (view === ".split") {
        await page.getByRole("link", { name: "Summary", exact: true }).click();
        await page.locator(".further").getByText("What if?").click();
      }

      const broken = page.locator(`${view} .what-if`, { hasText: "sends the same list again" });
      await broken.locator("summary").first().click();
      expect(await broken.getByText("The answer is").isVisible()).toBe(false);
      await broken.getByRole("button", { name: "It works" }).click();
      await broken.locator(".drawing > svg").waitFor();
      expect(await page.locator(":focus").textContent()).toBe("Not quite");
      expect(await broken.locator("ol .right").textContent()).toContain("erases another worker");
      await keep(page, `what-if-${width}`);

      const safe = page.locator(`${view} .what-if`, { hasText: "replies to every read" });
      await safe.locator("summary").first().click();
      await safe.getByRole("button", { name: "It works" }).press("Enter");
      expect(await page.locator(":focus").textContent()).toBe("That's right");
      expect(await safe.getByText("Still holds:").isVisible()).toBe(true);
      await keep(page, `what-if-safe-${width}`);

      expect([...complaints, ...(await findA11yViolations(page))]).toEqual([]);

      // The question stays open.
      await page.reload();
      await broken.getByText("Not quite").waitFor();
      expect(await broken.locator("ol .wrong").textContent()).toContain("It works");
      expect(await page.locator(`${view} .what-if.answered`).count()).toBe(2);
      await page.close();
    },
  );

const historyViews = [
  { view: ".split", width: 1280, anchor: "step-7-two-empty-scans-double-book-a-room" },
  { view: "main", width: 360, anchor: "what-if" },
];
for (const [cases, options] of sampleForGate(historyViews, ({ view }) => view === "main"))
  it.each(cases)(
    "in $view, a history fits, and its graph appears only with the answer",
    options,
    async ({ view, width, anchor }) => {
      const { page, complaints } = await watchedPage(visit.browser, { width, height: 720 });
      await page.goto(visit.site.at(`/exercises/16-isolation-levels/#${anchor}`));
      if (view === ".split") await openPart(page, "Judge a history");

      const question = page.locator(`${view} .what-if`, { hasText: "T2 changes what T1 has read" });
      await question.locator("summary").first().click();
      await question.getByRole("img", { name: "T1 reads x: 0. T2 writes x = 2." }).waitFor();
      const graph = question.getByRole("img", { name: "No cycle: serializable as T1, T2" });
      expect(await graph.isVisible()).toBe(false);

      await question.getByRole("button", { name: "Yes, as T2, T1" }).click();
      await graph.waitFor();
      expect(await page.locator(":focus").textContent()).toBe("Not quite");
      expect(await question.locator("ol .right").textContent()).toContain("Yes, as T1, T2");
      await keep(page, `history-${width}`);

      const overflows = await question
        .locator(".picture")
        .evaluateAll((all) => all.map((box) => box.scrollWidth - box.clientWidth));
      expect(overflows).toEqual([0, 0]);
      expect([...complaints, ...(await findA11yViolations(page))]).toEqual([]);
      await page.close();
    },
  );

it("an answer that an earlier version stored is still shown", async () => {
  const { page } = await watchedPage(visit.browser, { width: 390 });
  await page.addInitScript(() => {
    // The fingerprints of the first question, and of its option that began with "It's safe".
    localStorage["workbook:/:20-fencing-tokens:what-if"] = '{"1lb7doo":"cjt1vy"}';
  });
  await page.goto(visit.site.at(`${lesson}#what-if`));
  expect(await page.locator("main .what-if > ol .wrong").textContent()).toContain("It works: the fence never falls");
  await page.close();
});

// In the gate: `recipes-and-endings.test.ts` of the workbook package, and `lesson-path.test.ts`.
it("the last exercise of a track names the track, and offers the last chapter, the other tracks and a hunt", {
  tags: "release",
}, async () => {
  const { page, bench, complaints } = await openLesson(visit.browser, visit.site, { width: 1280, height: 720 });
  await replaceLine(bench, "todo(", "this.shipped.add(id);");
  await page.keyboard.press("Control+Enter");
  await bench.getByRole("link", { name: "Hunt a bug" }).waitFor(longWait);
  const headline = bench.getByText("You've finished the Core track.");
  expect(await headline.count()).toBe(0);

  await passExperiments(page);
  await bench.getByRole("button", { name: "Summary" }).click();
  await page.getByRole("navigation", { name: "Steps" }).getByRole("link", { name: "Step 1" }).click();

  await storeGrade(page, "01-two-phase-commit", "failed");
  await page.reload();
  await page.locator("button.next").getByText("Next exercise").waitFor();

  const coreIds = readTracks(root)[0]!.exercises.map(({ id }) => id);
  await page.evaluate((ids) => {
    for (const id of ids) localStorage[`workbook:/:${id}:grade`] = localStorage["workbook:/:00-warm-up:grade"];
  }, coreIds);
  await page.reload();
  await headline.waitFor();
  expect(await bench.getByRole("link", { name: "Theory" }).getAttribute("href")).toContain("/03-three-phase-commit/");
  const paneTop = (await page.locator("#result-pane").boundingBox())!.y;
  for (const news of [headline, bench.getByRole("heading", { name: "Summary" })]) {
    const { y } = (await news.boundingBox())!;
    expect(y, "the news is below the pane's top edge").toBeGreaterThanOrEqual(paneTop);
    expect(y, "the news is in the screen's upper half").toBeLessThan(360);
  }
  expect(await page.locator("#result-pane").evaluate((pane) => pane.scrollTop)).toBe(0);
  expect(await page.locator("button.next").textContent()).toMatch(/^Last chapter/);
  expect(await bench.getByRole("link", { name: "the last chapter" }).getAttribute("href")).toBe("/last-chapter.html");
  await keep(page, "track-ending");

  await bench.getByRole("link", { name: "Hunt a bug" }).click();
  await page.waitForURL(/hunts\.html#00-\d+$/);
  await page.locator(".play").waitFor();
  expect(complaints).toEqual([]);
  await page.close();
});

it("a solved exercise offers its interview questions, whose page opens with the track", async () => {
  const { page, bench, complaints } = await openLesson(visit.browser, visit.site, { width: 1280, height: 720 });
  await replaceLine(bench, "todo(", "this.shipped.add(id);");
  await page.keyboard.press("Control+Enter");
  const question = bench.locator(".solved").getByRole("link", { name: "a call that timed out" });
  await question.waitFor(longWait);
  await question.scrollIntoViewIfNeeded();
  await keep(page, "interview-questions");

  await question.click();
  await page.waitForURL(/interview\.html#timed-out-call$/);
  await page.getByRole("link", { name: "its recovery" }).click();
  await page.waitForURL(/02-coordinator-recovery/);
  expect(await page.evaluate(() => localStorage["workbook:/:track"])).toBe('"Interview"');
  expect(complaints).toEqual([]);
  await page.close();
});
