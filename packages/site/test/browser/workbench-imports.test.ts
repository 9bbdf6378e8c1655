/** The lesson's page resolves a submission's imports as the command line does, although its files are on no disk. */
import { join } from "node:path";
import { readSources } from "@workbook/grading/course";
import { root } from "@workbook/workbook";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, it } from "vitest";
import { launch } from "./evidence.ts";
import { gradedInBrowser, gradingPage } from "./graded-in-browser.ts";

const id = "00-warm-up";
const reference = readSources(join(root, "solutions", id, "src"));

let browser: Browser;
let page: Page;
beforeAll(async () => {
  browser = await launch();
  page = await gradingPage(browser);
});
afterAll(() => browser.close());

const gradeWith = (top: string, files: Record<string, string> = {}) =>
  gradedInBrowser(page, id, { ...reference, ...files, "shop.ts": `${top}\n${reference["shop.ts"]}` });

it("an import loads in every spelling that tsc accepts", async () => {
  const records = await gradeWith('import "./util"; import "./lib/"; import "../given/messages";', {
    "util.ts": 'import "."; import "./esm.mjs"; import "#given/messages.js"; import "../src/data.json";',
    "lib/index.ts": 'import ".."; import "../util.js";',
    "index.ts": "",
    "esm.mts": "",
    "data.json": "{}",
  });
  expect(records.reduce((sum, { points }) => sum + points, 0)).toBe(100);
});

it.each([
  ['import "..";', "which is outside your submission"],
  ['import "#submission/../given/messages";', "which is outside your submission"],
  ['import "node:assert";', "throw new Error(message)"],
  ['Buffer.from("");', "Buffer isn't available in the simulation; use strings and arrays"],
])("%s is rejected with the command line's message", async (top, message) => {
  const [first] = await gradeWith(top);
  expect(first?.message).toContain(message);
});
