/**
 * Each reference gets all points on the lesson's page, with the command line's report. Some references take minutes, so
 * they are graded only on demand: `EXERCISES=all npx vitest run --project browser workbench-references`, or
 * `EXERCISES="05 15"` for some of them.
 *
 * @module-tag release
 */
import { join } from "node:path";
import { findExercises } from "@workbook/grading";
import { readSources } from "@workbook/grading/course";
import { root } from "@workbook/workbook";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, it } from "vitest";
import { launch } from "./evidence.ts";
import { gradedInBrowser, gradingPage } from "./graded-in-browser.ts";
import { gradedInNode, withoutTimes } from "./graded-in-node.ts";

const quick = ["01", "07", "13"];
const { EXERCISES: asked = quick.join(" ") } = process.env;
const exercises = findExercises(root, asked === "all" ? [] : asked.split(" "));

let browser: Browser;
let page: Page;
beforeAll(async () => {
  browser = await launch();
  page = await gradingPage(browser);
});
afterAll(() => browser.close());

it.each(exercises)(
  "%s: the reference gets all points, and the report matches that of Node.js except for timings",
  async (id) => {
    const folder = join(root, "solutions", id, "src");
    const records = await gradedInBrowser(page, id, readSources(folder));
    expect(records.reduce((sum, { points }) => sum + points, 0)).toBe(100);
    expect(withoutTimes(records)).toEqual(withoutTimes(await gradedInNode(id, folder)));
  },
);
