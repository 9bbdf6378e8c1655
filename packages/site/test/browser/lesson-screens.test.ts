/**
 * On a laptop's screen, every step of every lesson has its button in view, and its run whole or at least its marked
 * events.
 */
import type { NarratedRun } from "@workbook/diagram/board";
import { exerciseIds } from "@workbook/grading";
import { root } from "@workbook/workbook";
import type { Page } from "playwright-core";
import { expect, it } from "vitest";
import { measureScreen } from "./run-on-screen.ts";
import { type Visit, visitSite } from "./whole-site.ts";

let visit: Visit;
visitSite((begun) => {
  visit = begun;
});

it("at 1280×720, the button is always in view, 95% of the steps' runs are whole, and the rest keep their marked events", async () => {
  const page = await visit.browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" });
  // Nothing is graded here, so the checker's downloads stay pending.
  await page.route(/assets\/(esbuild|bundler|grader)[^/]*\.bin$/, () => {});

  const steps = [];
  for (const id of exerciseIds(root)) {
    await page.goto(visit.site.at(`/exercises/${id}/`));
    await page.getByRole("button", { name: "Write it here" }).click();
    await page.locator(".cm-content").waitFor();
    const count = await page.locator(".steps a").count();
    for (let index = 0; index < count; index++)
      steps.push({ name: `${id}, step ${index + 1}`, ...(await inspectStep(page, index)) });
  }
  await page.close();

  const runs = steps.filter(({ missing }) => missing);
  const cut = runs.filter(({ missing }) => missing!.length > 0);
  console.log(`${steps.length} steps; ${runs.length - cut.length} of their ${runs.length} runs are whole`);
  expect(steps.filter(({ isButtonInView }) => !isButtonInView)).toEqual([]);
  expect(runs.length).toBeGreaterThan(130);
  expect(cut.length / runs.length, cut.map(({ name }) => name).join("; ")).toBeLessThanOrEqual(0.05);
  expect(cut.filter(({ missing }) => missing!.some(({ isKey, isBroken }) => isKey || isBroken))).toEqual([]);
});

/** Opens a step, and lists the rows of its run that aren't in view. */
async function inspectStep(page: Page, index: number) {
  const picture = await page.evaluate(openStep, index);
  const run = picture === undefined ? undefined : await fetchRun(picture);
  const { isButtonInView, events = [] } = await page.evaluate(measureScreen);
  const missing = run?.rows.filter(({ number = 0 }) => !events.includes(number));
  return { isButtonInView, missing: missing?.map(({ number, isKey, isBroken }) => ({ number, isKey, isBroken })) };
}

/** Runs in the page. Returns the URL of the step's picture, once its board has been fitted. */
async function openStep(index: number): Promise<string | undefined> {
  const nextFrame = () => new Promise(requestAnimationFrame);
  document.querySelectorAll<HTMLElement>(".steps a")[index]!.click();
  do await nextFrame();
  while (document.querySelector("#lesson-pane .step-run.loading"));
  for (let frame = 0; frame < 3; frame++) await nextFrame();
  return document.querySelector<HTMLElement>("#lesson-pane .step-run")?.dataset["picture"];
}

/** A chart has no run. */
async function fetchRun(url: string): Promise<NarratedRun | undefined> {
  const json = /<metadata[^>]*>(.*)<\/metadata>/s.exec(await (await fetch(url)).text())?.[1];
  return json === undefined ? undefined : JSON.parse(json);
}
