/**
 * In every picture of every lesson, and on its board, no arrow crosses text, no text overlaps another, and no label is
 * cut.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { toSvg } from "@workbook/diagram";
import type { NarratedRun } from "@workbook/diagram/board";
import { randomRun } from "@workbook/diagram/internal/test/support/random-runs";
import * as unusualRuns from "@workbook/diagram/internal/test/support/runs";
import { sampleForGate } from "@workbook/test-kit";
import { build } from "esbuild";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type * as Inspector from "./diagram-defects.ts";
import { launch } from "./evidence.ts";

declare const inspector: typeof Inspector;

/** A phone, the pane beside the editor, and a wide board. */
const widths = [340, 624, 760];
/** What a figure gets on a phone, and beside the editor in a tall window and in a short one. */
const figureOptions = [{ width: 343 }, { width: 616 }, { width: 616, isDense: true }];
const exercises = join(import.meta.dirname, "../../../../exercises");
const lessons = readdirSync(exercises).filter((id) => existsSync(join(exercises, id, "pictures")));

let browser: Browser;
let page: Page;
beforeAll(async () => {
  const entryPoints = [join(import.meta.dirname, "diagram-defects.ts")];
  const { outputFiles } = await build({ entryPoints, bundle: true, write: false, globalName: "inspector" });
  browser = await launch();
  page = await browser.newPage({ reducedMotion: "reduce" });
  await page.setContent("<!doctype html>");
  await page.addScriptTag({ content: outputFiles[0]!.text });
});
afterAll(() => browser.close());

/** The defects of a picture, and of the board for the run that it embeds. */
function inspect(name: string, svg: string, boardWidths = widths): Promise<string[]> {
  const json = /<metadata[^>]*>(.*)<\/metadata>/s.exec(svg)?.[1];
  // Only a picture without lanes has no run. Another one without it would leave its board unchecked.
  expect(json !== undefined, `${name} embeds its run`).toBe(svg.includes('class="lane"'));
  return page.evaluate(
    ({ name, svg, json, boardWidths, figureOptions }) => {
      const run = json === undefined ? undefined : (JSON.parse(json) as NarratedRun);
      const onBoard = run ? boardWidths.flatMap((width) => inspector.inspectBoard(run, width)) : [];
      const redrawn = figureOptions.flatMap((options) =>
        run?.figure ? inspector.inspectFigure(run, run.figure, options) : [],
      );
      return [...inspector.inspectPicture(svg, run), ...redrawn, ...onBoard].map((defect) => `${name}, ${defect}`);
    },
    { name, svg, json, boardWidths, figureOptions },
  );
}

describe("all text is clear and complete", () => {
  for (const [cases, options] of sampleForGate(lessons, (id) => ["01", "05", "16"].includes(id.slice(0, 2))))
    it.each(cases)("in the pictures of %s, and on their boards", options, async (id) => {
      const folder = join(exercises, id, "pictures");
      const files = readdirSync(folder).filter((file) => file.endsWith(".svg"));
      expect(files).not.toEqual([]);
      const defects: string[] = [];
      for (const file of files) defects.push(...(await inspect(file, readFileSync(join(folder, file), "utf8"))));
      expect(defects).toEqual([]);
    });

  it("in runs with unusual events", async () => {
    const defects: string[] = [];
    for (const [name, record] of Object.entries(unusualRuns))
      defects.push(...(await inspect(name, toSvg(await record(), { playable: true }))));
    expect(defects).toEqual([]);
  });

  it("in random runs", async () => {
    const defects: string[] = [];
    for (let seed = 0; seed < 12; seed++) {
      const svg = toSvg(await randomRun(seed, 2 + (seed % 4), 22), { playable: true });
      defects.push(...(await inspect(`seed ${seed}`, svg, [widths[seed % widths.length]!])));
    }
    expect(defects).toEqual([]);
  });
});
