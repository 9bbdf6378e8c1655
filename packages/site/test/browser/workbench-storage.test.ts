/** The browser keeps the files of several courses apart, and loses none of them. */
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import type { Browser, BrowserContext, Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import type * as Drafts from "../../src/files/drafts.ts";
import { launch } from "./evidence.ts";

const source = fileURLToPath(new URL("../../src/files/drafts.ts", import.meta.url));
const exercise = "00-warm-up";
/** The globals of a page that can read and write drafts. */
type Globals = { readonly drafts: typeof Drafts };

let browser: Browser;
let context: BrowserContext;
beforeAll(async () => {
  browser = await launch();
});
afterAll(() => browser.close());
beforeEach(async () => {
  context = await browser.newContext();
  await context.route("**/*", (route) => route.fulfill({ contentType: "text/html", body: "<!doctype html>" }));
  return () => context.close();
});

/** Opens a page of a course that lies at this path of its host. */
async function pageOf(course: string): Promise<Page> {
  const page = await context.newPage();
  await page.goto(`http://localhost:5173${course}`);
  const define = { "import.meta.env.BASE_URL": JSON.stringify(course) };
  const options = { bundle: true, write: false, format: "iife", globalName: "drafts", define } as const;
  const { outputFiles } = await build({ ...options, entryPoints: [source] });
  await page.addScriptTag({ content: outputFiles[0]!.text });
  return page;
}

/** Opens such a page as the dashboard of the course with this id serves it. */
async function pageOfDesk(course: string): Promise<Page> {
  const page = await pageOf("/");
  await page.evaluate(`window.workbookDashboard = { course: "${course}", formerName: "workbook" }`);
  return page;
}

/** The text of the shop's file. */
function shopOn(page: Page): Promise<string | undefined> {
  return page.evaluate((name) => {
    const { drafts } = globalThis as unknown as Globals;
    return drafts.readDraft(name)?.files.get("shop.ts");
  }, exercise);
}

/** Writes the shop's file, and returns the reason if it is not kept. */
function writeOn(page: Page, text: string): Promise<string | undefined> {
  return page.evaluate(
    ([name, shop]) => {
      const { drafts } = globalThis as unknown as Globals;
      drafts.saveDraft(name, { files: new Map([["shop.ts", shop]]), basis: {} });
      return drafts.getSaveError(name);
    },
    [exercise, text] as const,
  );
}

/** Puts a value into the storage, as another version of the page could have done it. */
function store(page: Page, key: string, value: object): Promise<void> {
  return page.evaluate(([name, text]) => localStorage.setItem(name, text), [key, JSON.stringify(value)] as const);
}

it.each([
  ["on one host", pageOf, ["/autumn/", "/spring/"]],
  ["whose dashboards have the same port in turns", pageOfDesk, ["autumn", "spring"]],
] as const)("two courses %s store their files separately, and can find each other's", async (_, open, [one, other]) => {
  const autumn = await open(one);
  await writeOn(autumn, "autumn");
  const spring = await open(other);
  expect(await shopOn(spring)).toBeUndefined();
  const elsewhere = await spring.evaluate((name) => {
    const { drafts } = globalThis as unknown as Globals;
    return [...drafts.readOtherCoursesDrafts(name)].map(([course, { files }]) => [course, files.get("shop.ts")]);
  }, exercise);
  expect(elsewhere).toEqual([[expect.stringContaining("autumn"), "autumn"]]);
  await writeOn(spring, "spring");
  expect(await shopOn(await open(one))).toBe("autumn");
});

it("a course with an id keeps the files that were stored under its folder's name", async () => {
  const page = await pageOfDesk("autumn");
  await store(page, `workbook:/workbook:${exercise}`, { files: { "shop.ts": "earlier" }, basis: {} });
  expect(await shopOn(page)).toBe("earlier");
});

it("files stored without a course's name are used until the course has its own, and starting over doesn't bring them back", async () => {
  const page = await pageOf("/autumn/");
  await store(page, `workbook:${exercise}`, { files: { "shop.ts": "old" }, basis: {} });
  expect(await shopOn(page)).toBe("old");
  await writeOn(page, "new");
  expect(await shopOn(page)).toBe("new");
  await page.evaluate((name) => (globalThis as unknown as Globals).drafts.deleteDraft(name), exercise);
  expect(await shopOn(page)).toBeUndefined();
  expect(await shopOn(await pageOf("/spring/"))).toBe("old");
});

it("unreadable files from a newer version of the page are left intact", async () => {
  const page = await pageOf("/");
  const key = `workbook:/:${exercise}`;
  await store(page, key, { parts: ["shop"] });
  expect(await writeOn(page, "mine")).toBe("newer");
  expect(await page.evaluate((name) => localStorage.getItem(name), key)).toBe('{"parts":["shop"]}');
  expect(await shopOn(page)).toBe("mine");
  await store(page, `workbook:/:${exercise}`, { files: {}, basis: {}, cursor: 7 });
  expect(await writeOn(page, "mine")).toBeUndefined();
  expect(await page.evaluate((name) => localStorage.getItem(name), key)).toContain('"cursor":7');
});

it("a full storage evicts grades first, then keeps files in memory and warns before the page closes", async () => {
  const page = await pageOf("/");
  await page.evaluate(() => {
    localStorage.setItem("workbook:01-two-phase-commit:grade", "x".repeat(2_000_000));
    for (let size = 2 ** 22; size >= 1; size /= 2)
      try {
        localStorage.setItem(`other ${size}`, "x".repeat(size));
      } catch {
        // The rest is smaller.
      }
  });
  expect(await writeOn(page, "a".repeat(1_000_000))).toBeUndefined();
  expect(await writeOn(page, "b".repeat(3_000_000))).toBe("full");
  expect((await shopOn(page))?.length).toBe(3_000_000);
  const asked = page.waitForEvent("dialog");
  // A browser asks only for pages that the reader has touched.
  await page.mouse.click(10, 10);
  const closing = page.close({ runBeforeUnload: true });
  const dialog = await asked;
  expect(dialog.type()).toBe("beforeunload");
  await dialog.accept();
  await closing;
});

it("files are kept in memory if storage is disabled", async () => {
  await context.addInitScript(() => {
    Object.defineProperty(globalThis, "localStorage", {
      get() {
        throw new DOMException("Access is denied for this document.", "SecurityError");
      },
    });
  });
  const page = await pageOf("/");
  expect(await shopOn(page)).toBeUndefined();
  expect(await writeOn(page, "mine")).toBe("forbidden");
  expect(await shopOn(page)).toBe("mine");
});
