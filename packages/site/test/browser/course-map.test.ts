/** The course page's map, and the reader's progress on it, in the sidebar and on the first page. */
import { readTracks } from "@workbook/grading/course";
import { sampleForGate } from "@workbook/test-kit";
import { root } from "@workbook/workbook";
import type { Browser, Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import type { ServedSite } from "../../src/testing/built-site.ts";
import { findA11yViolations } from "./accessibility.ts";
import { openLesson, openWorkbench, replaceLine } from "./one-lesson.ts";
import { keep } from "./screenshots.ts";
import { storeGrade } from "./stored-grade.ts";
import { longWait } from "./waits.ts";
import { waitForScripts, watchedPage } from "./watched-page.ts";
import { visitSite } from "./whole-site.ts";

let browser: Browser;
let site: ServedSite;
visitSite((visit) => ({ browser, site } = visit));
const tracks = readTracks(root);

function readSidebar(page: Page): Promise<(string | null)[]> {
  const entries = page.locator(".VPSidebar [data-progress]");
  return entries.evaluateAll((links) => links.map((link) => link.getAttribute("data-progress")));
}

describe("the course page", () => {
  it("shows every track with its hours and exercises, and where to start, before anything else", async () => {
    const { page, complaints } = await watchedPage(browser);
    await page.goto(site.at("/course.html"), { waitUntil: "networkidle" });
    for (const { name, hours, exercises } of tracks) {
      const track = page.getByRole("region", { name });
      expect(await track.textContent()).toContain(`${hours} hours · ${exercises.length} exercises`);
      const links = await track.getByRole("link").evaluateAll((all) => all.map((link) => link.getAttribute("href")));
      expect(links).toEqual(exercises.map(({ id }) => `/exercises/${id}/`));
    }
    expect(await page.getByRole("link", { name: "Start with" }).getAttribute("href")).toBe("/exercises/00-warm-up/");
    const sections = await page.locator(".vp-doc h2").evaluateAll((all) => all.map(({ id }) => id));
    expect(sections[0]).toBe("the-tracks");
    expect([await readSidebar(page), complaints]).toEqual([[], []]);
    await page.close();
  });
});

describe("a reader's progress", () => {
  // In the gate: the next test, and the sidebar in `workbench-steps.test.ts`.
  it("shows in the sidebar as soon as a grade ends, and then on the map", { tags: "release" }, async () => {
    const { page, bench } = await openLesson(browser, site);
    await replaceLine(bench, "todo(", "      this.shipped.add(id);");
    await page.keyboard.press("Control+Enter");
    await page
      .locator('.VPSidebar [data-progress="solved"]')
      .first()
      .waitFor({ ...longWait, state: "attached" });
    await page.locator(".lesson-header summary", { hasText: "Menu" }).click();
    await page.getByRole("link", { name: "Course", exact: true }).click();
    await page.locator(".course-map").getByRole("link", { name: "Continue with 01" }).waitFor();
    await page.close();
  });

  it("shows in other tabs without a reload: on the map, in the sidebar and on the first page", async () => {
    const context = await browser.newContext();
    const course = await watchedPage(context);
    const home = await watchedPage(context);
    await course.page.goto(site.at("/course.html"), { waitUntil: "networkidle" });
    await home.page.goto(site.at("/"), { waitUntil: "networkidle" });
    await storeGrade(home.page, "00-warm-up", "passed");
    await course.page.getByRole("link", { name: "Continue with 01" }).waitFor();
    // An exercise in progress comes before an untouched one.
    await storeGrade(course.page, "04-saga", "failed");
    await home.page.getByRole("link", { name: "Continue with 04" }).first().waitFor();
    await home.page.getByRole("link", { name: "Course", exact: true }).click();
    for (const name of ["Microservices", "Interview"]) {
      const current = home.page.getByRole("region", { name }).locator("[aria-current=step]");
      expect(await current.textContent()).toMatch(/^04 .*50 of 100 points$/);
    }
    expect(await home.page.locator("[aria-current=step]").count()).toBe(2);
    await keep(home.page, "course-map", true);
    const core = await home.page.getByRole("region", { name: "Core" }).textContent();
    expect(core).toContain(`1 of ${tracks[0]!.exercises.length} solved`);
    // The warm-up is in three tracks, and 04 in two.
    expect(await readSidebar(home.page)).toEqual(["solved", "50/100", "solved", "solved", "50/100"]);
    await home.page.addStyleTag({ content: "* { transition: none !important }" });
    expect(await findA11yViolations(home.page)).toEqual([]);
    await home.page.evaluate(() => document.documentElement.classList.add("dark"));
    expect(await findA11yViolations(home.page)).toEqual([]);
    expect([...course.complaints, ...home.complaints]).toEqual([]);
    await context.close();
  });

  it("is read again on each page that the reader goes to, up to the end of the course", async () => {
    const { page } = await watchedPage(browser);
    await page.goto(site.at("/glossary.html"), { waitUntil: "networkidle" });
    const exercises = tracks.flatMap((track) => track.exercises);
    for (const { id } of exercises) await storeGrade(page, id, "passed");
    await page.getByRole("link", { name: "Course", exact: true }).click();
    await page.getByRole("link", { name: "All solved" }).waitFor();
    expect(await readSidebar(page)).toEqual(exercises.map(() => "solved"));
    await page.close();
  });
});

it("after the warm-up, offers the tracks that start there, and then continues with edited code", async () => {
  const { page } = await watchedPage(browser);
  await page.goto(site.at("/course.html"));
  await storeGrade(page, "00-warm-up", "passed");
  await page.reload();
  await page.getByRole("link", { name: "Or start Backend" }).click();
  await page.waitForURL(/17-outbox/);
  await openWorkbench(page);
  await page.locator(".cm-content").press("x");

  await page.goto(site.at("/course.html"));
  await page.getByRole("link", { name: "Continue with 17" }).waitFor();
  expect(await page.getByRole("link", { name: "Or start" }).count()).toBe(0);

  await page.goto(site.at("/exercises/00-warm-up/"));
  await expect.poll(() => page.locator(".pager-link.next").getAttribute("href")).toBe("/first-chapter.html");
  await page.goto(site.at("/first-chapter.html"));
  await expect.poll(() => page.locator(".pager-link.next").getAttribute("href")).toBe("/exercises/17-outbox/");
  await page.close();
});

const walks = [
  { entrance: "the map", group: ".course-map section", track: "Backend", path: ["17", "20", "14"] },
  { entrance: "the map", group: ".course-map section", track: "Interview", path: ["01", "02", "04", "17", "14"] },
  { entrance: "the sidebar", group: ".VPSidebar section", track: "Microservices", path: ["14", "15", "17", "18"] },
];
for (const [cases, options] of sampleForGate(walks, ({ track }) => track !== "Interview"))
  it.each(cases)(
    "leads a reader without grades from $entrance along $track, and back",
    options,
    async ({ group, track, path }) => {
      const { page, complaints } = await watchedPage(browser);
      await page.addInitScript(() => localStorage.setItem("workbook:/:whole-lessons", "true"));
      await page.goto(site.at("/course.html"));
      await waitForScripts(page);
      const links = page.locator(group, { has: page.getByRole("heading", { name: track }) });
      await links.locator(`a[href^="/exercises/${path[0]}"]`).click();

      for (const number of path.slice(1)) await page.locator(`.pager-link.next[href^="/exercises/${number}"]`).click();
      await page.reload();
      await page.locator(`.pager-link.prev[href^="/exercises/${path.at(-2)}"]`).waitFor();
      expect(complaints).toEqual([]);
      await page.close();
    },
  );
