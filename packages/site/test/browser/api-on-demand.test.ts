/**
 * `npm start` generates the API reference on demand. The course is a copy of the tracked files, so it has no docs/api.
 *
 * @module-tag release
 * @module-tag repository
 */

import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { appendFileSync, cpSync, existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { createTempFolder } from "@workbook/test-kit";
import { root } from "@workbook/workbook";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { findA11yViolations } from "./accessibility.ts";
import { linkPackages } from "./class-site.ts";
import { launch, recordOutput } from "./evidence.ts";
import { longWait } from "./waits.ts";

const course = createTempFolder("api-on-demand-");
let dashboard: ChildProcess;
let browser: Browser;
let page: Page;
let site: string;

beforeAll(async () => {
  const files = execFileSync("git", ["ls-files", "-z"], { cwd: root, encoding: "utf8" }).split("\0").filter(Boolean);
  for (const file of files) cpSync(join(root, file), join(course, file));
  linkPackages(course);
  const args = ["packages/launcher/src/run-source.js", "packages/workbook/src/main.ts", "start"];
  dashboard = recordOutput(spawn(process.execPath, args, { cwd: course, stdio: ["ignore", "pipe", "pipe"] }));
  site = await new Promise((resolve, reject) => {
    let output = "";
    dashboard.once("exit", () => reject(new Error(`the dashboard did not stay up: ${output}`)));
    dashboard.stdout?.on("data", (text) => {
      const [, url] = /^Course site: (http\S+)$/m.exec((output += text)) ?? [];
      if (url) resolve(new URL("/", url).href);
    });
  });
  browser = await launch();
  page = await browser.newPage();
  // Any page of this server may have to wait for TypeDoc or for a restart.
  page.setDefaultTimeout(longWait.timeout);
});

afterAll(async () => {
  await browser?.close();
  if (dashboard?.kill()) await new Promise((resolve) => dashboard.once("exit", resolve));
  rmSync(course, { recursive: true, force: true });
});

test("a lesson's link generates the reference and opens it, with its sidebar and search", async () => {
  await page.goto(`${site}exercises/02-coordinator-recovery/#your-task`);
  const link = page.locator('.vp-doc a[href$="#uses-ctx-log-force"]').first();
  await link.waitFor();
  expect(existsSync(join(course, "docs", "api"))).toBe(false);
  await link.click();
  await page.getByRole("heading", { name: "Generating the API reference" }).waitFor();
  expect(await findA11yViolations(page)).toEqual([]);
  await page.locator("#uses-ctx-log-force").waitFor({ state: "attached" });
  await page.locator(".VPSidebar").getByRole("link", { name: "API reference" }).click();
  await page.getByRole("heading", { level: 2, name: "Checking your own protocol" }).first().waitFor();
  await page.getByRole("button", { name: "Search" }).click();
  await page.locator("#localsearch-input").fill("ctx.sleep");
  expect(await page.locator(".result").first().getAttribute("href")).toBe("/api/harness/context.html#sleep");
  expect((await fetch(`${site}api/`)).status).toBe(200);
  expect(await (await fetch(`${site}progress.json`)).json()).toBeInstanceOf(Array);
});

test("a change in the sources generates it again, and an undescribed parameter is reported", async () => {
  appendFileSync(
    join(course, "packages", "checker", "src", "cluster.ts"),
    "/** Counts the nodes. */\nexport function size(cluster: Cluster): number { return cluster.nodes.length; }\n",
  );
  appendFileSync(join(course, "packages", "checker", "src", "index.ts"), 'export { size } from "./cluster.ts";\n');
  await page.goto(`${site}api/`);
  expect(await page.locator("pre").textContent()).toContain('checker/cluster: size needs "@param cluster …"');
});
