/**
 * Opens each lesson once, on a laptop's screen. Its split view has all that its single page has, and the opening and
 * each step show their heading, their figure and the primary button without scrolling.
 */
import { exerciseIds, findExercises } from "@workbook/grading";
import { sampleForGate, withTimeout } from "@workbook/test-kit";
import { root } from "@workbook/workbook";
import type { Page } from "playwright-core";
import { expect, it } from "vitest";
import { shortWait } from "./waits.ts";
import { watchedPage } from "./watched-page.ts";
import { type Visit, visitSite } from "./whole-site.ts";

let visit: Visit;
visitSite((begun) => {
  visit = begun;
});

const selections = [
  { name: "three lessons", ids: findExercises(root, ["00", "01", "16"]), openingFigures: 1, stepFigures: 8 },
  { name: "every lesson", ids: exerciseIds(root), openingFigures: 20, stepFigures: 130 },
];
for (const [cases, options] of sampleForGate(selections, ({ ids }) => ids.length === 3))
  it.each(cases)(
    "at 1280×720, Next reaches every block of $name, and 95% of the figures open wholly in view",
    options,
    checkLessons,
  );

/** The figures are counts that the lessons must exceed, so that a share isn't that of an empty list. */
async function checkLessons({ ids, openingFigures, stepFigures }: (typeof selections)[number]): Promise<void> {
  const { page, complaints } = await watchedPage(visit.browser, { width: 1280, height: 720 });
  await page.emulateMedia({ reducedMotion: "reduce" });
  // Nothing is graded here, so the checker's downloads stay pending.
  await page.route(/assets\/(esbuild|bundler|grader)[^/]*\.bin$/, () => {});

  const openings = [];
  const steps = [];
  for (const id of ids) {
    await page.goto(visit.site.at(`/exercises/${id}/`));
    await page.locator("#lesson-pane .opening-part").waitFor();
    openings.push(await measureScreen(page, `${id}, opening`));
    await checkParts(page, id);

    await page.getByRole("button", { name: "Write it here" }).click();
    await page.locator(".cm-content").waitFor();
    for (const [index, link] of (await page.locator(".steps li a").all()).entries()) {
      await link.dispatchEvent("click");
      steps.push(await measureScreen(page, `${id}, step ${index + 1}`));
    }
  }
  await page.close();

  const screens = [...openings, ...steps];
  const listFigures = (some: typeof screens) =>
    some.flatMap(({ name, figures }) => figures.map((figure) => ({ name, ...figure })));
  expect(complaints).toEqual([]);
  expect(screens.filter(({ showsHeading, showsButton }) => !showsHeading || !showsButton)).toEqual([]);
  expect(listFigures(openings).length).toBeGreaterThan(openingFigures);
  expect(listFigures(steps).length).toBeGreaterThan(stepFigures);

  for (const [kind, some] of Object.entries({ steps, "steps and openings": screens })) {
    const figures = listFigures(some);
    const cut = figures.filter(({ hiddenHeight }) => hiddenHeight > 0);
    const cutNames = cut.map(({ name, hiddenHeight }) => `${name} (by ${hiddenHeight} px)`).join("; ");
    console.log(
      `In ${kind}, ${figures.length - cut.length} of ${figures.length} figures are wholly in view. Cut off: ${cutNames}`,
    );
    expect
      .soft(cut.length / figures.length, `the share of figures in ${kind} that are cut off`)
      .toBeLessThanOrEqual(0.05);
  }
  expect
    .soft(
      listFigures(screens).filter(({ visibleHeight }) => visibleHeight <= 0),
      "out of view",
    )
    .toEqual([]);
  expect
    .soft(
      listFigures(screens).filter(({ extraWidth }) => extraWidth > 0),
      "too wide",
    )
    .toEqual([]);
}

/** Measures the part that has just opened, once its figures are drawn. */
async function measureScreen(page: Page, name: string) {
  const areDrawn = () =>
    [...document.querySelectorAll("#lesson-pane .vp-doc > story-figure")].every(({ shadowRoot }) =>
      shadowRoot?.querySelector("svg"),
    );
  await page.waitForFunction(areDrawn, undefined, shortWait).catch((cause) => {
    throw new Error(`${name}: a figure was never drawn`, { cause });
  });
  return { name, ...(await page.evaluate(readScreen)) };
}

/** Starting at the opening: every block can be reached with Next, wide enough to read, and no command is in view. */
async function checkParts(page: Page, id: string): Promise<void> {
  const parts = await withTimeout(`Next to reach the last part of ${id}`, page.evaluate(readParts));
  const blocks = await page.evaluate(readBlocks);
  const everything = parts.map(({ text }) => text).join("\n");
  const pictures = parts.flatMap((part) => part.pictures);
  const missing = blocks.filter(({ text, picture }) =>
    picture ? !pictures.includes(picture) : !everything.includes(text),
  );
  expect(blocks.length, id).toBeGreaterThan(30);
  expect.soft(missing, id).toEqual([]);

  for (const { title, visibleText, foldedText, widths } of parts) {
    const narrowWidths = widths.filter((width) => width < 600);
    expect.soft(visibleText, `${id}: ${title}`).not.toMatch(/\bnp[mx] |\s--[a-z]/);
    expect.soft(foldedText, `${id}: ${title}`).not.toMatch(/(^|\n)(Write|Change) |Turns green/);
    expect.soft(narrowWidths, `${id}: ${title}`).toEqual([]);
  }
}

/** Runs in the page: what a reader sees of the open part without scrolling. */
function readScreen() {
  const pane = document.querySelector("#lesson-pane")!;
  const paneBox = pane.getBoundingClientRect();
  const view = { top: Math.max(0, paneBox.top), bottom: Math.min(innerHeight, paneBox.bottom) };
  const isWithin = (element: Element | null, limits: typeof view) => {
    const { top, bottom, height } = element!.getBoundingClientRect();
    return height > 0 && top >= limits.top && bottom <= limits.bottom;
  };

  const figures = [...pane.querySelectorAll(".vp-doc > story-figure")].map(({ shadowRoot }) => {
    const svg = shadowRoot!.querySelector("svg")!;
    const { top, bottom } = svg.getBoundingClientRect();
    return {
      visibleHeight: Math.min(bottom, view.bottom) - Math.max(top, view.top),
      hiddenHeight: Math.ceil(Math.max(0, view.top - top) + Math.max(0, bottom - view.bottom)),
      extraWidth: svg.clientWidth - svg.parentElement!.clientWidth,
    };
  });
  return {
    showsHeading: isWithin(pane.querySelector("h1"), view),
    showsButton: isWithin(document.querySelector("button.next"), { top: 0, bottom: innerHeight }),
    figures,
  };
}

/** Runs in the page: follows Next from the opening to the end, and reads each part. */
async function readParts() {
  const parts = [];
  const all = (selector: string) => [
    ...document.querySelectorAll<HTMLElement>(`.at-lesson #lesson-pane ${selector}, .at-rules #rules-pane ${selector}`),
  ];
  for (;;) {
    const step = all(".step")[0]!;
    parts.push({
      title: all("h1")[0]!.textContent,
      text: step.textContent,
      // biome-ignore lint/performance/useDomNodeTextContent: it leaves out what is folded away
      visibleText: step.innerText,
      foldedText: all(".commands > *").reduce((text, { textContent }) => `${text}\n${textContent}`, ""),
      pictures: [...all("img").map((img) => (img as HTMLImageElement).src), all(".step-run")[0]?.dataset["picture"]],
      // Beside a run, the text has no box of its own, and each block fills the column.
      widths: all('.step .vp-doc :is(table, [class*="language-"])').map(
        (one) => one.closest(".vp-doc")!.clientWidth || one.clientWidth,
      ),
    });
    const next = all(".acts a").find(({ textContent }) => textContent.trim().startsWith("Next"));
    if (!next) return parts;
    next.click();
    await new Promise((resolve) => setTimeout(resolve));
  }
}

/** Runs in the page: the blocks of the single page, apart from the buttons that open an editor, which the steps have. */
function readBlocks() {
  return [...document.querySelectorAll('main .vp-doc > div > :not(.opens-task, [data-experiment="copy"])')].map(
    (block) => ({
      text: block.textContent.replace(/\u200B|^Step \d+: | · Start: .*/gs, "").trim(),
      picture: block.matches(".picture, story-figure") ? block.querySelector("img")!.src : undefined,
    }),
  );
}
