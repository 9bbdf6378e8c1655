/** The order of `npm test -- --full`: two queues of similar length side by side, so that no processor is left idle. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { probeLevels } from "@workbook/grading";
import { findPostgres } from "@workbook/postgres";
import { chromium, hasChromium, noChromium } from "@workbook/site/testing/chromium";
import { toResult } from "../cli/tally.ts";
import { gradersProject } from "./projects.ts";
import { runSuites, type SuiteRun } from "./run-suites.ts";
import { runVitest } from "./run-vitest.ts";
import { listSuites, type Part, toTagFilter } from "./suites.ts";

/** Runs both parts in turn unless one is named, so that a full run and CI's parts have the same cache entries. */
export async function runFull(root: string, onlyPart: Part | undefined, run: Omit<SuiteRun, "part">): Promise<void> {
  process.env["WORKBOOK_MACHINE"] = await describeMachine();

  if (!hasChromium()) {
    const failure = { results: [toResult("the browser tests run", [noChromium])] };
    const skip = { results: [], skipped: [`all of them: ${noChromium}`] };
    run.onGroup({ name: "in a browser", ...(process.env["CI"] ? failure : skip) });
  }

  const parts: Part[] = onlyPart ? [onlyPart] : ["gate", "release"];
  for (const part of parts) await runPart(root, { ...run, part });

  // This has to run alone. In `.ci/release`, `npm run first-use` runs it.
  const packed = listSuites(root).filter(({ task }) => task === "test:packed");
  if (!onlyPart) await runSuites(root, packed, { ...run, part: "release" });
}

async function runPart(root: string, run: SuiteRun): Promise<void> {
  const { part, bails, signal, onGroup } = run;
  const suites = listSuites(root, part);
  const runTasks = (...prefixes: string[]) => {
    const selected = suites.filter(({ task }) => prefixes.some((prefix) => task.startsWith(prefix)));
    return runSuites(root, selected, run);
  };

  const testCodeAndGraders = async () => {
    await runTasks("test:code");
    await runVitest(root, { projects: [gradersProject(root)], tag: toTagFilter(part), bails, signal }, onGroup);
  };

  // Browser suites replace the built site and the API reference, which the other suites here may read.
  const testSiteAndCourse = async () => {
    if (hasChromium()) await runTasks("browser:");
    await runTasks("test:repository");
    await runTasks("test:course", "test:classes", "test:hidden", "test:pages");
  };

  await Promise.all([testCodeAndGraders(), testSiteAndCourse()]);
}

/** What tests need from the machine. turbo hashes this, so a test that was skipped runs once its tool is installed. */
async function describeMachine(): Promise<string> {
  const programs = [chromium, join(findPostgres() ?? "", "postgres"), "redis-server", "bwrap", "podman", "git"];
  const versions = programs.map((program) => spawnSync(program, ["--version"], { encoding: "utf8" }).stdout);
  const sandboxLevels = (await probeLevels()).filter(({ available }) => available).map(({ level }) => level);

  return JSON.stringify([process.platform, process.arch, process.getuid?.(), versions, sandboxLevels]);
}
