/**
 * A class's report, as an instructor and a student have it: from files, on a wide screen and on a narrow one, by day
 * and by night.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { classFolder, Results, writeReport } from "@workbook/classroom";
import { loadSolutionsPage } from "@workbook/classroom/internal";
import { gradedClass, keyFor } from "@workbook/classroom/internal/test/graded-class";
import { explore } from "@workbook/explorer";
import { findRoot } from "@workbook/grading";
import { inProcessExecutor, macrotaskEnvironment, sourceOf } from "@workbook/harness";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { launch } from "./evidence.ts";
import { hasty, hastyOptions } from "./hasty.ts";

declare const axe: { run(): Promise<{ violations: { id: string; nodes: { html: string }[] }[] }> };
const axeSource = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const pages = ["index.html", "similarity.html", "students/ann.html", "students/bob.html", "instructor/ann.html"];

let browser: Browser;
/** One page shows all of them: to open a window takes a browser longer than to show a page. */
let page: Page;
/** The messages, errors and requests of the pages. */
const noted: string[] = [];
let report: string;
beforeAll(async () => {
  browser = await launch();
  // The pages let no script run, but the one that looks for faults has to.
  page = await browser.newPage({ bypassCSP: true });
  page.on("console", (message) => noted.push(message.text()));
  page.on("pageerror", ({ message }) => noted.push(message));
  page.on("request", (request) => /^(file|data):/.test(request.url()) || noted.push(request.url()));
  const dir = gradedClass();
  const executor = inProcessExecutor(sourceOf(hasty), macrotaskEnvironment(setImmediate));
  const run = (await explore(hasty, { ...hastyOptions, executor })).violation!.trace;
  const results = new Results(classFolder(dir).results);
  const result = results.get(keyFor("ann"))!;
  const records = result.records.map((record) => (record.status === "failed" ? { ...record, run } : record));
  results.put({ ...result, records });
  writeReport(findRoot(import.meta.dirname), dir);
  report = classFolder(dir).report;
});
afterAll(() => browser.close());

describe("a class's report", () => {
  it.each(pages)("%s asks nobody, says nothing, fits a narrow screen, and can be read by all", async (path) => {
    for (const [width, colorScheme] of [
      [1280, "light"],
      [390, "dark"],
    ] as const) {
      await page.setViewportSize({ width, height: 900 });
      await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
      await page.goto(pathToFileURL(join(report, path)).href);
      expect(noted.splice(0)).toEqual([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true);
      await page.addScriptTag({ content: axeSource });
      const { violations } = await page.evaluate(() => axe.run());
      expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
    }
  });

  it("shows the run in which a student's work breaks, and leads from the overview to the student", async () => {
    const page = await browser.newPage(); // One on which the report's own rules hold.
    await page.goto(pathToFileURL(join(report, "index.html")).href);
    await page.locator("#roster").getByRole("link", { name: /Ann/ }).first().click();
    await page.getByRole("listbox", { name: "The run" }).first().press("Home");
    expect(await page.locator(".where").first().textContent()).toContain("Start");
    await page.close();
  });

  it("draws the run of a known bug when it's opened, and prints it", async () => {
    const file = join(report, "known-bugs.html");
    writeFileSync(file, await loadSolutionsPage(findRoot(import.meta.dirname), "00-warm-up"));
    const page = await browser.newPage();
    await page.goto(pathToFileURL(file).href);
    await page.locator(".misconception > summary").first().click();
    const run = page.getByRole("listbox", { name: "The run" }).first();
    await run.waitFor();

    await page.emulateMedia({ media: "print" });
    expect(await run.isVisible()).toBe(true);
    await page.close();
  });

  it("shows a student's run as a picture where no script runs", async () => {
    const page = await browser.newPage({ javaScriptEnabled: false });
    await page.goto(pathToFileURL(join(report, "students/ann.html")).href);
    const picture = page.getByRole("img", { name: /A failing run/ }).first();
    expect((await picture.boundingBox())?.height).toBeGreaterThan(100);
    await page.close();
  });
});
