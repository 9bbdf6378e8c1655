/**
 * `npm test`: translates its arguments into Vitest projects and a tag filter. It tests the workbook itself, whatever is
 * in `src/`; given an exercise number without `--full`, it runs that exercise's requirements against the learner's code
 * instead.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findExercises } from "@workbook/grading";
import { hasChromium, noChromium } from "@workbook/site/testing/chromium";
import { root } from "@workbook/workbook";
import { Command, Option } from "commander";
import { runCommand } from "../cli/run-command.ts";
import { Tally, toResult } from "../cli/tally.ts";
import { print } from "../cli/terminal.ts";
import {
  browserProjects,
  gradersProject,
  maxJobs,
  quickProject,
  releaseProjects,
  smokeProject,
  unitTestProjects,
} from "./projects.ts";
import { runVitest, type VitestRun } from "./run-vitest.ts";
import createTemporaryFolder from "./temporary-folder.ts";

interface Options {
  readonly full?: boolean;
  /** CI splits a full run in two: `gate` runs on every push, and `release` has the slowest tests. */
  readonly part?: "gate" | "release";
}

const ownCodeHint = "To test your own code, name the exercise: npm test -- 01";
const tally = new Tally();

await runCommand(
  new Command("npm test --")
    .description(
      `Test the workbook itself: the fast unit tests, every reference and starter against the visible requirements, and a few known bugs
per exercise. ${ownCodeHint}`,
    )
    .argument("[NN...]", "run these exercises' requirements against your src/; with --full, test only their graders")
    .option("--full", "run every test: slow ones, browser tests, all known bugs and alternative solutions, and lessons")
    .addOption(
      new Option(
        "--part <PART>",
        "run one part of --full; release covers the full grades of variants and the slowest browser tests",
      )
        .choices(["gate", "release"])
        .implies({ full: true }),
    )
    .action(test),
  { usesWork: false },
);

async function test(names: string[], { full, part }: Options): Promise<void> {
  const exercises = names.length === 0 ? undefined : findExercises(root, names);
  if (exercises && !full) return testLearnersCode(exercises);
  print(`Testing the workbook itself, not your code in src/. ${ownCodeHint}\n`);
  process.once("exit", createTemporaryFolder());
  if (full) shareCompiledCode();

  // Two runs side by side: within one, Vitest would leave all other processors idle during the serial browser tests.
  const runs = full ? planFullRuns(exercises, part) : planQuickRuns();
  await Promise.all(runs.map((run) => runVitest(root, run, (group) => tally.addGroup(group))));
  print();
  if (full) tally.printSlowest(20);
  tally.close();
  print(`That tested the workbook itself, not your code in src/. ${ownCodeHint}`);
}

/**
 * A full run starts hundreds of processes, which compile the same mutants and, from Node.js 22 on, can reuse each
 * other's bytecode.
 */
function shareCompiledCode(): void {
  process.env["WORKBOOK_TEST_BUNDLES"] = mkdtempSync(join(tmpdir(), "bundles-"));
  process.env["NODE_COMPILE_CACHE"] ??= join(tmpdir(), "bytecode");
}

function testLearnersCode(ids: readonly string[]): void {
  const argv = [join(root, "node_modules", "vitest", "vitest.mjs"), "run", ...ids.map((id) => `exercises/${id}/`)];
  process.exitCode = spawnSync(process.execPath, argv, { cwd: root, stdio: "inherit" }).status ?? 1;
}

/** One worker per run, because each extra worker would have to load and compile the engine again. */
function planQuickRuns(): VitestRun[] {
  return [quickProject(root), smokeProject(root)].map((project) => ({ projects: [project], tag: "!thorough" }));
}

function planFullRuns(exercises: readonly string[] | undefined, part: Options["part"]): VitestRun[] {
  const tag = part && (part === "release" ? "release" : "!release");
  if (exercises) return [{ projects: [gradersProject(root, exercises)], tag }];

  // The browser tests run one at a time and take longest, so on a push the graders leave a processor free for them.
  const graderJobs = part === "gate" ? Math.max(1, maxJobs - 1) : maxJobs;
  const graders = { projects: [gradersProject(root, undefined, graderJobs)], tag };

  const browser = browserProjects(root);
  if (browser.length > 0 && !hasChromium()) {
    const name = "in a browser";
    const results = [toResult("the browser tests run", [noChromium])];
    tally.addGroup(
      process.env["CI"] ? { name, results } : { name, results: [], skipped: [`all of them: ${noChromium}`] },
    );
  }

  const packages = part === "release" ? releaseProjects(root) : unitTestProjects(root);
  const projects = [...packages, ...(hasChromium() ? browser : [])];
  // Many of these tests wait for a database or a child process, so one more worker keeps the processors busy.
  return projects.length === 0 ? [graders] : [graders, { projects, tag, workers: maxJobs + 1 }];
}
