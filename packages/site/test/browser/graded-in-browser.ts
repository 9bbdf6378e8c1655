/** Grades as a lesson's page makes them, without the page: the same workers, started from an empty one. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import type { RequirementRecord } from "@workbook/grading";
import { withTimeout } from "@workbook/test-kit";
import { root } from "@workbook/workbook";
import { build } from "esbuild";
import type { Browser, Page } from "playwright-core";
import { buildWorkbenchExercise } from "../../src/assets/build/exercise.ts";
import { buildWorkerScript } from "../../src/assets/build/programs.ts";
import type { Bundler } from "../../src/bundler/bundler.ts";
import type { BrowserGrader, GraderPrograms } from "../../src/grader/grader.ts";
import type { FromGrader } from "../../src/grader/messages.ts";

const sources = fileURLToPath(new URL("../../src", import.meta.url));
const wasm = createRequire(import.meta.url).resolve("esbuild-wasm/esbuild.wasm");

/** The page's globals: the grader's classes, and the programs that all grades share. */
type Globals = {
  readonly workbench: { readonly BrowserGrader: typeof BrowserGrader; readonly Bundler: typeof Bundler };
  programs: GraderPrograms;
};

/** Opens an empty page that can grade. */
export async function gradingPage(browser: Browser): Promise<Page> {
  const page = await browser.newPage();
  await page.route("http://localhost/**", (route) =>
    route.request().url().endsWith(".wasm")
      ? route.fulfill({ contentType: "application/wasm", body: readFileSync(wasm) })
      : route.fulfill({ contentType: "text/html", body: "<!doctype html><title>grades</title>" }),
  );
  await page.goto("http://localhost/");
  const contents = 'export * from "./grader/grader.ts"; export * from "./bundler/bundler.ts";';
  const define = { "import.meta.env.BASE_URL": '"/"' };
  const options = { bundle: true, write: false, format: "iife", globalName: "workbench", define } as const;
  const { outputFiles } = await build({ ...options, stdin: { contents, resolveDir: sources }, platform: "browser" });
  await page.addScriptTag({ content: outputFiles[0]!.text });
  await page.evaluate(
    async ({ bundler, grader }) => {
      const globals = globalThis as unknown as Globals;
      const wasm = await (await fetch("/esbuild.wasm")).arrayBuffer();
      globals.programs = { bundler: new globals.workbench.Bundler(bundler, wasm), grader };
    },
    { bundler: await buildWorkerScript("bundler"), grader: await buildWorkerScript("grader") },
  );
  return page;
}

/** Grades files on such a page: the records of all requirements, in their order. */
export async function gradedInBrowser(
  page: Page,
  id: string,
  files: Readonly<Record<string, string>>,
): Promise<RequirementRecord[]> {
  const exercise = await buildWorkbenchExercise(root, id);
  const grading = page.evaluate(
    async (given) => {
      const { workbench, programs } = globalThis as unknown as Globals;
      const received: FromGrader[] = [];
      await new Promise<void>((resolve) => {
        const instance = new workbench.BrowserGrader(given.exercise, programs, (message) => {
          received.push(message);
          if (message.kind === "loaded") void instance.grade(new Map(Object.entries(given.files)));
          if (message.kind !== "done" && message.kind !== "error") return;
          instance.close();
          resolve();
        });
      });
      return received;
    },
    { exercise, files },
  );
  const messages = await withTimeout("the browser's grade", grading);
  const error = messages.find((message) => message.kind === "error");
  if (error) throw new Error(error.message);
  const graded = messages.flatMap((message) => (message.kind === "graded" ? [message] : []));
  return graded.sort((a, b) => a.index - b.index).map(({ record }) => record);
}
