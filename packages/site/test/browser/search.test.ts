/** The site's search: a concept finds its lesson, a name its API page, and a question its answer. */
import { readFileSync } from "node:fs";
import { sampleForGate } from "@workbook/test-kit";
import type { Page } from "playwright-core";
import { beforeAll, describe, expect, it } from "vitest";
import { toSitePath } from "../../src/urls.ts";
import { watchedPage } from "./watched-page.ts";
import { type Visit, visitSite } from "./whole-site.ts";

let visit: Visit;
let page: Page;
visitSite((started) => (visit = started));
beforeAll(async () => {
  ({ page } = await watchedPage(visit.browser));
  await page.clock.install();
  await page.goto(visit.site.at("/course.html"), { waitUntil: "networkidle" });
  await page.getByRole("button", { name: "Search" }).click();
  await page.locator("#localsearch-input").fill("commit");
  await page.locator(".result").first().waitFor();
});

/** The URLs of the results, best first. */
async function search(query: string): Promise<string[]> {
  await page.locator("#localsearch-input").fill(query);
  // The search box waits for a pause in typing.
  await page.clock.fastForward(1_000);
  return page.locator(".result").evaluateAll((results) => results.map((result) => result.getAttribute("href")!));
}

const readText = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8");

const lessons = {
  "00": ["warm-up"],
  "01": ["2PC", "2pc", "two-phase commit", "two phase commit", "atomic commit", "01"],
  "02": ["presumed abort", "WAL", "write-ahead log", "coordinator recovery"],
  "03": ["3PC", "three-phase commit"],
  "04": ["saga", "Sagas", "compensation"],
  "05": ["2PL", "two-phase locking", "deadlock", "wait-die", "sharding", "ACID"],
  "08": ["CAP", "split brain", "network partition"],
  "10": ["Paxos", "consensus", "ballot", "acceptor"],
  "12": ["choreography"],
  "13": ["orchestration", "dead letter queue", "backoff"],
  "14": ["idempotency key", "idempotency keys", "exactly once"],
  "15": ["semantic lock"],
  "16": ["MVCC", "SSI", "OCC", "write skew", "snapshot isolation", "phantom", "repeatable read", "lost update"],
  "17": ["CDC", "change data capture", "outbox", "transactional outbox", "dual write", "Debezium", "LSN"],
  "18": ["Temporal", "durable execution", "workflow", "determinism"],
  "19": ["Percolator"],
  "24": ["resharding"],
};

const apiNames = {
  defineCluster: "definecluster",
  "defineCluster()": "definecluster",
  setTimer: "settimer",
  "ctx.setTimer": "settimer",
  "how does setTimer work?": "settimer",
  "ctx.send": "send",
  "ctx.log.force": "force",
  "ctx.restarted": "property-restarted",
  exactlyOnce: "exactlyonce",
  always: "always",
  sometimes: "sometimes",
  eventually: "eventually",
  explore: "explore",
  simulate: "simulate",
  requirement: "requirement",
  Context: "context",
  NodeId: "nodeid",
  Vote: "vote",
  toHold: "tohold",
  fuzz: "fuzz",
  outlast: "outlast",
  Observations: "observations",
  emittedBy: "emittedby",
  agreement: "agreement",
  OutlastToolOptions: "outlasttooloptions",
  pauseMs: "pausems",
  setTim: "settimer",
  settim: "settimer",
  "ctx.setT": "settimer",
  "ctx.log.fo": "force",
  defineClu: "definecluster",
  assertIs: "assertisolation",
  RequirementT: "requirementtools",
  simul: "simulate",
};

describe("the search", () => {
  it.each(Object.entries(lessons).flatMap(([number, queries]) => queries.map((query) => [query, number] as const)))(
    "for %j ranks lesson %s first",
    async (query, number) => {
      expect((await search(query))[0]).toMatch(`/exercises/${number}-`);
    },
  );

  it.each([
    "reset",
    "replay",
    "npm run reset",
    "start over",
    "console.log",
    "hand in",
    "pack",
    "doctor",
    "hint",
    "breakpoint",
    "npm run grade -- 01",
  ])("for %j ranks the page of commands first", async (query) => {
    expect((await search(query))[0]).toMatch("/commands.html");
  });

  it.each(Object.entries(apiNames))("for %j ranks its section of the API reference first", async (query, anchor) => {
    expect((await search(query))[0]).toMatch(new RegExp(`^/api/.*#${anchor}(-\\d+)?$`));
  });

  it.each(["quorum", "vote", "timeout", "decision", "commi"])(
    "for the word %j finds lessons, and no API page",
    async (word) => {
      const urls = await search(word);
      expect(urls[0]).toMatch("/exercises/");
      expect(urls.join()).not.toContain("/api/");
    },
  );

  it.each([
    ["glossary", "/glossary.html"],
    ["install", "/install.html"],
    ["--watch", "/tools.html#watch-mode"],
    ["interview", "/interview.html"],
    ["instructors", "/instructors"],
    ["protocols compared", "/comparison.html"],
    ["comparison", "/comparison.html"],
    ["Spanner", "/real-databases.html#spanner"],
    ["API", "/api/"],
  ])("for %j ranks the page %s first", async (query, url) => {
    expect((await search(query))[0]).toMatch(url);
  });

  it.each([
    ["timer", /#settimer/],
    ["sleep", /#sleep/],
    ["random", /#random/],
    ["send message", /#send/],
    ["timeout", /\/api\//],
    ["crash", /\/api\//],
  ])("for %j from the API reference ranks %s among the first three", async (query, entry) => {
    await page.evaluate(() => history.replaceState(null, "", "/api/"));
    const urls = await search(query);
    await page.evaluate(() => history.replaceState(null, "", "/course.html"));
    expect(urls.slice(0, 3).join(" ")).toMatch(entry);
  });

  it.each([
    ["Vote", "02-coordinator-recovery"],
    ["Vote", "21-replicated-commit"],
    ["Value", "10-paxos-commit"],
    ["Service", "15-checkout-saga"],
  ])("for %j from the lesson %s ranks that exercise's entry first", async (name, id) => {
    await search("");
    await page.evaluate((path) => history.replaceState(null, "", path), `/exercises/${id}/`);
    const [first] = await search(name);
    await page.evaluate(() => history.replaceState(null, "", "/course.html"));
    expect(first).toBe(`/api/exercises/${id}.html#${name.toLowerCase()}`);
  });

  it.each([
    ["undo a payment", "/exercises/04-"],
    ["message lost after db commit", "/exercises/17-"],
    ["retry safely", "/exercises/14-"],
    ["how long does the course take", "/course.html"],
  ])("for %j, in a reader's own words, ranks %s among the first three", async (query, url) => {
    expect((await search(query)).slice(0, 3).join(" ")).toContain(url);
  });

  it("ranks the best page among the first three for nine in ten queries of the table", async () => {
    // Each row has a query and its best page, model-labelled.
    const rows = readText("search-queries.tsv").trim().split("\n");
    const misses: string[] = [];

    for (const [query = "", source = ""] of rows.map((row) => row.split("\t"))) {
      const path = toSitePath(source).replace("index.md", "").replace(".md", ".html");
      const urls = (await search(query)).slice(0, 3);
      if (!urls.some((url) => url.startsWith(`/${path}#`))) misses.push(`${query}: ${urls.join(" ")}`);
    }
    expect(misses.length, misses.join("\n")).toBeLessThanOrEqual(rows.length / 10);
  });

  it.each(["INTERVIEW", "COMPARISON", "COMMON-MISTAKES"])(
    "lists each fold of %s as a result of its own",
    async (name) => {
      const folds = [
        ...readText(`../../../../docs/${name}.md`).matchAll(/<details>\n<summary>(?:<a id="(.*?)">)?(.*)/g),
      ];
      expect(folds).not.toEqual([]);

      for (const [, anchor, title = ""] of folds)
        expect(await search(title.replace(/<.*?>/g, "")), title).toContain(`/${name.toLowerCase()}.html#${anchor}`);
    },
  );

  const actions = ["Enter", "a click"];
  for (const [cases, options] of sampleForGate(actions, (action) => action === "Enter"))
    it.each(cases)("opens a result's fold on %s, also on the open page and once more", options, async (action) => {
      const { page: reader, complaints } = await watchedPage(visit.browser);
      await reader.goto(visit.site.at("/course.html"), { waitUntil: "networkidle" });

      for (const [query, anchor] of [
        ["why does almost no system use 3PC", "rarely-used"],
        ["design a ticket shop", "ticket-shop"],
        ["design a ticket shop", "ticket-shop"],
      ] as const) {
        await reader.getByRole("button", { name: "Search" }).click();
        await reader.locator("#localsearch-input").fill(query);
        const result = reader.locator(`.result.selected[href="/interview.html#${anchor}"]`);
        await result.waitFor();
        await (action === "Enter" ? reader.keyboard.press("Enter") : result.click());

        // Only an open fold matches, and the click closes it.
        await reader.locator(`details[open] > summary:has(#${anchor})`).click();
      }
      expect(complaints).toEqual([]);
      await reader.close();
    });

  it("doesn't find the internals of packages", async () => {
    expect(await search("steppingExecutor")).toEqual([]);
  });

  it("jumps to a section of the open lesson on Enter", async () => {
    const { page: lesson } = await watchedPage(visit.browser);
    const heading = (name: string) => lesson.locator(".split").getByRole("heading", { level: 1, name });
    await lesson.goto(visit.site.at("/exercises/00-warm-up/#step-2-a-reply-can-be-lost"));
    await heading("A reply can be lost").waitFor();
    await lesson.getByRole("button", { name: "Search" }).click();
    await lesson.locator("#localsearch-input").fill("warm-up");
    await lesson.locator('.result.selected[href*="00-warm-up"]').waitFor();
    await lesson.keyboard.press("Enter");
    await heading("Warm-up: one missing line").waitFor();
    await lesson.close();
  });

  it("opens a term that it has found in the glossary", async () => {
    await search("doubt");
    await page.locator('.result[href="/glossary.html#in-doubt"]').click();
    await page.locator("details[open]").getByText("until it learns the outcome").waitFor();
  });
});
