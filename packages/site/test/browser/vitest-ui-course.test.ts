/** A learner takes the warm-up in the Vitest UI of `npm start`. */
import { type ChildProcess, spawn } from "node:child_process";
import { appendFileSync, cpSync, existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { WatchedProcess } from "@workbook/test-kit";
import { root } from "@workbook/workbook";
import { copyCourse } from "@workbook/workbook/internal/test/course-copy";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, it } from "vitest";
import { launch, recordOutput } from "./evidence.ts";
import { keep } from "./screenshots.ts";
import { longWait } from "./waits.ts";
import { watchedPage } from "./watched-page.ts";

let home: string;
let browser: Browser;
let dashboard: ChildProcess;
let url: string;

beforeAll(async () => {
  home = copyCourse("an installed course");
  const packages = join(home, "node_modules", "distributed-transactions-workbook", "packages");
  dashboard = recordOutput(spawn(process.execPath, [join(packages, "launcher", "bin.cjs"), "start"], { cwd: home }));
  const output = new WatchedProcess(dashboard);
  browser = await launch();
  url = await output.waitForOutput(/http\S+__vitest__\/\S+/);
});

afterAll(async () => {
  dashboard.kill();
  await browser.close();
});

it("the Vitest UI shows the current code's score, and nothing green until it passes", async () => {
  const { page, complaints } = await watchedPage(browser);
  const shop = join(home, "exercises", "00-warm-up", "src", "shop.ts");
  const shows = async (tone: string, words: string | RegExp) => {
    await page.locator(`#workbook-banner.${tone}`, { hasText: words }).waitFor(longWait);
    expect(await page.textContent("#app")).not.toMatch(/All tests passed|passed without any errors/);
    await keep(page, `vitest-ui-course-${tone}`);
  };
  await page.goto(url);
  await page.locator("#workbook-banner", { hasText: /00-warm-up: Step 1 of/ }).waitFor(longWait);
  await keep(page, "vitest-ui-opening");
  await page.getByText("exercises/00-warm-up").click();
  await shows("neutral", /To do: exercises\/00-warm-up\/src\/shop\.ts:\d+/);

  writeFileSync(shop, readFileSync(shop, "utf8").replace(/^ *todo\(.*\);\n/m, ""));
  await shows("failed", /00-warm-up: \d\d of 100 points/);
  await page.reload();
  await shows("failed", /00-warm-up: \d\d of 100 points/);
  expect(await page.locator(".task-error").first().textContent()).toMatch(
    /What must hold: .*\(rule 1.*\nIn this run, [\s\S]*►[\s\S]*Step \d[\s\S]*Hint: /,
  );

  // The same run with other code gets a new picture, without a reload.
  const picture = page.locator("#workbook-banner a img");
  // A save outdates the picture, so a request for it that's still under way would get a 404.
  const waitForPicture = () => picture.evaluate((image: HTMLImageElement) => image.decode());
  await waitForPicture();
  const oldUrl = await picture.getAttribute("src");
  writeFileSync(shop, readFileSync(shop, "utf8").replaceAll(/(?<=void \{)$/gm, " // new"));
  await picture.and(page.locator(`:not([src="${oldUrl}"])`)).waitFor(longWait);
  expect(await picture.evaluate(async ({ src }: HTMLImageElement) => (await fetch(src)).text())).toContain("// new");
  await waitForPicture();

  cpSync(join(root, "solutions", "00-warm-up", "src", "shop.ts"), shop);
  await shows("passed", /100 of 100 points\s+Next: 01/);
  await shows("passed", /Summary\s+Retrying makes/);
  const { exercises } = JSON.parse(readFileSync(join(home, ".workbook", "progress.json"), "utf8"));
  expect(exercises["00-warm-up"].solved).toBe(true);

  // The next save's run has to wait for this test, and meanwhile the old score must not stay green.
  const endlessTest = join(home, "exercises", "00-warm-up", "test", "mine.test.ts");
  writeFileSync(endlessTest, 'import { it } from "vitest";\nit("spins", () => { for (;;); });\n');
  await page.getByText("mine.test.ts").first().waitFor(longWait);
  appendFileSync(shop, "// edited\n");
  await page.locator("#workbook-banner.neutral").waitFor(longWait);
  await shows("passed", /100 of 100 points/);

  // Deleted tests leave the list.
  const writeTests = (...titles: string[]) =>
    writeFileSync(
      endlessTest,
      ['import { it } from "vitest";', ...titles.map((title) => `it("${title}", () => {});`)].join("\n"),
    );
  writeTests("is kept", "is deleted");
  await page.getByPlaceholder("Search").fill("is ");
  await page.getByText("is deleted").waitFor(longWait);
  writeTests("is kept");
  await page.getByText("is deleted").waitFor({ ...longWait, state: "detached" });
  await page.getByText("is kept").waitFor(longWait);
  await page.getByPlaceholder("Search").clear();
  rmSync(endlessTest);
  await page
    .getByText("mine.test.ts")
    .first()
    .waitFor({ ...longWait, state: "detached" });

  rmSync(shop);
  await shows("failed", "shop.ts is missing");
  expect(existsSync(shop)).toBe(false);
  expect(complaints).toEqual([]);
});
