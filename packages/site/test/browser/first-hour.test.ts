/** What a newcomer meets in the first lessons, with the primary button as the only guide. */
import { expect, it } from "vitest";
import { findA11yViolations } from "./accessibility.ts";
import { allowLanguageService } from "./language-service.ts";
import { openFileMenu, openLesson, openWorkbench, replaceLine } from "./one-lesson.ts";
import { keep } from "./screenshots.ts";
import { longWait } from "./waits.ts";
import { watchedPage } from "./watched-page.ts";
import { type Visit, visitSite } from "./whole-site.ts";

const laptop = { width: 1280, height: 720 };

let visit: Visit;
visitSite((begun) => {
  visit = begun;
});

it("an experiment opens its file, shows the run that the lesson describes, and can be undone after a reload", async () => {
  const { page, bench, complaints } = await openLesson(visit.browser, visit.site, laptop);
  const button = page.locator("button.next");
  const code = bench.locator(".cm-content");
  await replaceLine(bench, "todo(", "this.shipped.add(id);");
  await page.keyboard.press("Control+Enter");
  await button.getByText("Experiment 1").waitFor(longWait);
  await bench.locator(".file-tabs").getByRole("button", { name: "customer.ts" }).click();

  await button.click();
  await code.getByText("onOrder").waitFor();
  expect(await page.locator("#lesson-pane").textContent()).not.toContain("Break a copy here");
  expect(await button.textContent()).toMatch(/^Grade/);
  await keep(page, "experiment");

  await replaceLine(bench, "this.shipped.has(id)", "if (this.shipped.has(id)) return; {");
  await button.click();
  await button.getByText("Undo the change").waitFor(longWait);
  expect(await page.locator("#result-pane").textContent()).toContain("never files the receipt for order 1");
  await bench.locator(".cm-running", { hasText: "onOrder(" }).waitFor();
  await keep(page, "experiment-fails");

  await page.reload();
  await button.getByText("Undo the change").click(longWait);
  await button.getByText("Experiment 2").click(longWait);
  await code.getByText("onReceipt").waitFor();
  await bench.locator(".file-tabs").getByRole("button", { name: "shop.ts" }).click();
  expect(await code.textContent()).toMatch(/if \(!this\.shipped\.has\(id\)\).*this\.shipped\.add\(id\)/s);

  await openFileMenu(bench);
  await bench.getByRole("button", { name: "Start over" }).click();
  expect(await button.textContent()).toBe("Go to step 1");
  expect(complaints).toEqual([]);
  await page.close();
});

it("on the single page, a copy opens below its instruction, at the file to change", async () => {
  const { page } = await watchedPage(visit.browser, laptop);
  await page.goto(visit.site.at("/exercises/00-warm-up/#break-it-on-purpose"));
  await page.getByRole("button", { name: "Break a copy here" }).click();

  const copy = page.getByRole("region", { name: "An experiment" });
  await copy.locator(".cm-content").getByText("onOrder").waitFor();
  const instruction = await page.locator("main p", { hasText: "move the line that sends the receipt" }).boundingBox();
  expect(instruction!.y).toBeGreaterThan(0);
  expect(instruction!.y).toBeLessThan((await copy.boundingBox())!.y);
  await page.close();
});

it("a step that repeats an earlier exercise offers its code in place", async () => {
  const { page, complaints } = await watchedPage(visit.browser, laptop);
  await page.goto(visit.site.at("/exercises/02-coordinator-recovery/"));
  await openWorkbench(page);
  await page.getByRole("navigation", { name: "Steps" }).getByRole("link", { name: "Step 1" }).click();

  const step = page.locator("#lesson-pane");
  await step.getByText("See its finished code").click();
  await step.getByRole("button", { name: "Take the code after step 1" }).click();
  await keep(page, "repeated-step");
  expect([...complaints, ...(await findA11yViolations(page))]).toEqual([]);

  await page.locator("button.next").click();
  await page.getByRole("heading", { name: "Step 1 passes" }).waitFor(longWait);
  await page.close();
});

it("completion preselects a call that the lesson uses", async () => {
  const { page } = await watchedPage(visit.browser, laptop);
  await allowLanguageService(page);
  await page.goto(visit.site.at("/exercises/01-two-phase-commit/"));
  const { bench } = await openWorkbench(page);
  await replaceLine(bench, 'todo("1a', "missing;");
  await bench.getByText("Cannot find name 'missing'").waitFor(longWait);

  await page.keyboard.type("this.ctx.");
  const selected = page.locator(".cm-tooltip-autocomplete [aria-selected]");
  expect(await selected.textContent(longWait)).toMatch(/^(send|decide)$/);
  await keep(page, "first-completion");
  await page.close();
});

it("the home page's run says nothing about storage or a field that repeats the decision", async () => {
  // Below the page's title, only a taller window than a laptop's has room for the fields.
  const { page } = await watchedPage(visit.browser, { width: 1440, height: 900 });
  await page.goto(visit.site.at("/"));
  await page.locator('[role=slider][aria-valuetext^="Event 6:"]').waitFor();
  await page.locator(".run").getByText("count: 1 → 2").first().waitFor();

  expect(
    await page
      .locator(".run")
      .getByText(/stores nothing|outcome:/)
      .count(),
  ).toBe(0);
  await keep(page, "first-screen");
  await page.close();
});
