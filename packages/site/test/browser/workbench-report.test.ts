/** A grade in the browser says what the command line says. */

import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { readSources } from "@workbook/grading/course";
import { createTempFolder, sampleForGate } from "@workbook/test-kit";
import { root } from "@workbook/workbook";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, it } from "vitest";
import { launch } from "./evidence.ts";
import { gradedInBrowser, gradingPage } from "./graded-in-browser.ts";
import { gradedInNode, withoutTimes } from "./graded-in-node.ts";

type Files = Readonly<Record<string, string>>;

let browser: Browser;
let page: Page;
beforeAll(async () => {
  browser = await launch();
  page = await gradingPage(browser);
});
afterAll(() => browser.close());

const [warmUp, twoPhase] = ["00-warm-up", "01-two-phase-commit"] as const;
const right = { [warmUp]: referenceOf(warmUp), [twoPhase]: referenceOf(twoPhase) };
const added = "this.shipped.add(id);";

/** The solved warm-up with a text in its shop replaced. */
function shopWith(line: string, instead = added): Files {
  const { "shop.ts": shop = "", ...others } = right[warmUp];
  expect(shop).toContain(instead);
  return { ...others, "shop.ts": shop.replace(instead, line) };
}

/** A shop that keeps its orders outside the node. */
function shopWithModuleVariable(): Files {
  const { "shop.ts": shop = "", ...others } = shopWith(
    "const shipped = new Set<number>();\nexport class",
    "export class",
  );
  return { ...others, "shop.ts": shop.replaceAll("this.shipped", "shipped") };
}

/** A shop that waits from its start, and ships something else once the first order has come. */
function shopWithKeptResolve(): Files {
  const { "shop.ts": shop = "", ...others } = shopWith(`${added} this.wake?.();`);
  const waits =
    "async onStart() { await new Promise((wake) => { this.wake = wake; }); this.ctx.emit({ shipped: 1 }); }";
  return { ...others, "shop.ts": shop.replace(/\}\s*$/, `${waits} }`) };
}

const submissions: [name: string, id: string, files: Files][] = [
  ["the warm-up, solved", warmUp, right[warmUp]],
  ["the warm-up as it is given", warmUp, readSources(join(root, "exercises", warmUp, "starter"))],
  ["a shop that forgets what it has shipped", warmUp, shopWith("")],
  ["two-phase commit as it is given", twoPhase, readSources(join(root, "exercises", twoPhase, "starter"))],
  ["a syntax error", warmUp, shopWith("this.shipped.add(id;")],
  ["an import of a file that is not there", warmUp, { ...shopWith(added), "customer.ts": 'import "./order.ts";' }],
  ["a missing file", warmUp, { "shop.ts": right[warmUp]["shop.ts"]! }],
  [
    "an import of a package",
    warmUp,
    shopWith('import { readFileSync } from "node:fs";\nreadFileSync("/");\nexport class', "export class"),
  ],
  ["a missing export", warmUp, shopWith("class", "export class")],
  ["a variable of a module", warmUp, shopWithModuleVariable()],
  ["the machine's chance", warmUp, shopWith("if (Math.random() < 2) this.shipped.add(id);")],
  ["the machine's clock", warmUp, shopWith("this.shipped.add(id); Date.now();")],
  ["a network of its own", warmUp, shopWith('this.shipped.add(id); fetch("/");')],
  ["an endless loop", warmUp, shopWith("for (;;) this.shipped.add(id);")],
  ["lists without end", warmUp, shopWith(`const all: unknown[] = []; for (;;) all.push(new Array(1e6).fill(0));`)],
  ["an error that is thrown", warmUp, shopWith('throw new Error("full");')],
  ["a rejection that nothing awaits", warmUp, shopWith('void (async () => { throw new Error("lost"); })();')],
  ["a handler that waits", warmUp, shopWith("void (async () => { await null; this.shipped.add(id); })();")],
  ["a promise that a later step resolves", warmUp, shopWithKeptResolve()],
  ["a change to what all nodes share", warmUp, shopWith("Array.prototype.map = () => [];")],
];

/** Code that both runners share decides these, and the sandbox's tests cover it. A browser's own part is in the others. */
const decidedBySharedCode = [
  "two-phase commit as it is given",
  "a missing export",
  "a variable of a module",
  "lists without end",
  "an error that is thrown",
  "a promise that a later step resolves",
];

for (const [cases, options] of sampleForGate(submissions, ([name]) => !decidedBySharedCode.includes(name)))
  it.each(cases)("%s: the report matches that of Node.js except for timings", options, async (_, id, files) => {
    const inBrowser = await gradedInBrowser(page, id, files);
    expect(withoutTimes(inBrowser)).toEqual(withoutTimes(await filesGradedInNode(id, files)));
  });

async function filesGradedInNode(id: string, files: Files) {
  const dir = createTempFolder();
  try {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(dir, path)), { recursive: true });
      writeFileSync(join(dir, path), text);
    }
    return await gradedInNode(id, dir);
  } finally {
    rmSync(dir, { recursive: true });
  }
}

function referenceOf(id: string): Files {
  return readSources(join(root, "solutions", id, "src"));
}
