/**
 * When a download or a worker fails, a grade either recovers or ends with a message and no score.
 *
 * @module-tag release
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { waitUntil } from "@workbook/test-kit";
import { root } from "@workbook/workbook";
import type { Page, Route } from "playwright-core";
import { beforeEach, expect, it } from "vitest";
import { longWait, shortWait } from "./waits.ts";
import { type Visit, visitSite } from "./whole-site.ts";

const solution = readFileSync(join(root, "solutions", "00-warm-up", "src", "shop.ts"));
const assets = { wasm: /\/assets\/esbuild.*\.bin$/, bundler: /\/assets\/bundler.*\.bin$/ };

let visit: Visit;
let page: Page;
visitSite((given) => {
  visit = given;
});
beforeEach(async () => {
  page = await visit.browser.newPage();
  // Unlike an `afterEach`, this runs after a failure's screenshot.
  return () => page.close();
});

async function openSolution(): Promise<void> {
  await page.goto(visit.site.at("/exercises/00-warm-up/"));
  await page.getByRole("button", { name: "Write it here" }).first().click();
  await page.locator(".cm-content").waitFor();
  const input = page.locator(".file-menu input[type=file]");
  await input.setInputFiles({ name: "shop.ts", mimeType: "text/plain", buffer: solution });
  // The page empties the input when it has read the files.
  const element = await input.elementHandle();
  await waitUntil("the page to read the file", async () => (await element!.inputValue()) === "", shortWait);
}

const clickGrade = () => page.locator("button.grade").click();
const findSummary = (text: string | RegExp) => page.locator(".summary", { hasText: text });

async function readOutcome() {
  const summary = await findSummary(/points|no new score/).textContent(longWait);
  const problem = (await page.locator(".broken[role=alert]").allTextContents()).join();
  const isStored = await page.evaluate(() => Object.keys(localStorage).some((key) => key.endsWith(":grade")));
  return { summary, problem, isStored };
}

async function expectFullScore(): Promise<void> {
  expect(await readOutcome()).toEqual({ summary: expect.stringContaining("100 of 100"), problem: "", isStored: true });
}

async function expectNoScore(problem: RegExp): Promise<void> {
  const summary = expect.stringContaining("no new score");
  expect(await readOutcome()).toEqual({ summary, problem: expect.stringMatching(problem), isStored: false });
}

it("says that a download is damaged, and downloads it again for the next grade", async () => {
  await page.route(assets.wasm, (route) => route.fulfill({ body: gzipSync("a truncated file").subarray(0, -9) }));
  await openSolution();
  await clickGrade();
  await expectNoScore(/^A download arrived damaged\. Check your connection, and grade again\.$/);

  await page.unroute(assets.wasm);
  await clickGrade();
  await expectFullScore();
});

it("names the size of a download that hangs, and then gives up on it", async () => {
  const requests: Route[] = [];
  await page.clock.install();
  await page.route(assets.wasm, (route) => void requests.push(route));
  await openSolution();
  await clickGrade();
  await findSummary(/^Downloading the checker \(\d+ MB\)…$/).waitFor();

  await waitUntil("the page to give up on the download", async () => {
    const hasGivenUp = (await findSummary("no new score").count()) > 0;
    if (!hasGivenUp) await page.clock.runFor(5_000);
    return hasGivenUp;
  });
  await expectNoScore(/^A download stalled\./);
  expect(requests.length).toBeGreaterThanOrEqual(2);
});

it("quotes a compiler that throws as it starts", async () => {
  await page.route(assets.bundler, (route) => route.fulfill({ body: gzipSync("throw new Error('boom')") }));
  await openSolution();
  await clickGrade();
  await expectNoScore(/^The compiler couldn't start \(.*boom\)\./);
});

it("says that WebAssembly is turned off", async () => {
  await page.addInitScript(() => Reflect.deleteProperty(globalThis, "WebAssembly"));
  await openSolution();
  await clickGrade();
  await expectNoScore(/^The compiler needs WebAssembly/);
});

it("says that the host forbids workers", async () => {
  await page.route("**/exercises/00-warm-up/", async (route) => {
    const headers = { "content-type": "text/html", "content-security-policy": "worker-src 'none'" };
    await route.fulfill({ response: await route.fetch(), headers });
  });
  await openSolution();
  await clickGrade();
  await expectNoScore(/couldn't start.*blocking web workers/);
});

it("grades although one worker never starts, and another crashes in a requirement", async () => {
  await page.addInitScript(() => {
    Object.defineProperty(navigator, "hardwareConcurrency", { value: 2 });
    const srcdoc = Object.getOwnPropertyDescriptor(HTMLIFrameElement.prototype, "srcdoc")!;
    const crash = `addEventListener('message', ({ data }) => { if (data.kind === 'grade') throw new Error('boom'); });`;
    let count = 0;
    Object.defineProperty(HTMLIFrameElement.prototype, "srcdoc", {
      set(text: string) {
        const broken = [text.replace("[script]", `["${crash}", script]`), "<p>"];
        srcdoc.set!.call(this, broken[count++] ?? text);
        document.body.dataset["frames"] = `${count}`;
      },
    });
  });
  await openSolution();
  await clickGrade();
  await expectFullScore();
  expect(Number(await page.locator("body").getAttribute("data-frames"))).toBeGreaterThanOrEqual(3);
});
