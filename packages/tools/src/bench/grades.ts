/** `npm run bench -- --grades` and `--saves`: how long a learner waits for a grade. */

import { type ChildProcessByStdio, spawn } from "node:child_process";
import { appendFileSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Readable } from "node:stream";
import { listNames } from "@workbook/compiler/internal/file-names";
import { findExercises, readVariants, reportSchema } from "@workbook/grading";
import { shortName } from "@workbook/grading/course";
import { firstOf, itemAt } from "@workbook/harness/internal";
import { copyRecursive } from "@workbook/launcher/internal/files";
import { root } from "@workbook/workbook";
import { isInterrupted, trackChild } from "../cli/interrupt.ts";
import { withTempDir } from "../cli/temp-dir.ts";
import { formatRow, print, showProgress } from "../cli/terminal.ts";
import { timeCommand } from "./timed-command.ts";

export const gradeCommand = [process.execPath, "packages/launcher/run.cjs", "packages/workbook/src/main.ts", "grade"];

/**
 * Runs a full grade of each reference solution in turn, and prints its time and memory.
 *
 * @param numbers the exercises by number; all if there are none
 * @param withVariants grades their variants too
 */
export async function timeGrades(numbers: readonly string[], withVariants: boolean): Promise<void> {
  const sums = { seconds: 0, cpuSeconds: 0 };
  const ids = findExercises(root, numbers);
  await withTempDir("workbook-grades-", async (folder) => {
    print(formatRow("full grade", "states", "seconds", "CPU seconds", "MB"));
    for (const id of ids) {
      const variants = withVariants ? readVariants(root, id) : [];
      for (const target of [["--solution"], ...variants.map(({ name }) => ["--variant", name])]) {
        const name = target[1] === undefined ? id : `  ${target[1]}`;
        showProgress(name);
        const { states, seconds, cpuSeconds, peakMb } = await measureGrade(folder, id, target);
        sums.seconds += seconds;
        sums.cpuSeconds += cpuSeconds;
        const figures = [states.toLocaleString("en-US"), seconds.toFixed(1), cpuSeconds.toFixed(1), String(peakMb)];
        print(formatRow(name, ...figures));
      }
    }
    print(formatRow("all", "", sums.seconds.toFixed(1), sums.cpuSeconds.toFixed(1), ""));
  });
}

/** Grades one target. Each process of the grade logs its peak memory on exit, and the largest counts. */
async function measureGrade(folder: string, id: string, target: readonly string[]) {
  const report = join(folder, "report.json");
  const memory = join(folder, "memory");
  const exitHook = `import{appendFileSync}from"node:fs";process.on("exit",()=>appendFileSync(${JSON.stringify(memory)},process.resourceUsage().maxRSS+"\\n"))`;
  const NODE_OPTIONS = `--import=data:text/javascript,${encodeURIComponent(exitHook)}`;

  const args = [...gradeCommand, shortName(root, id), ...target, "--strict", "--json", report];
  const options = { cwd: root, env: { ...process.env, NODE_OPTIONS } };
  const { exit, output, elapsedMs, processorSeconds } = await timeCommand(args, options);
  if (exit !== 0) throw new Error(`${id} ${target.join(" ")} didn't get full points:\n${output}`);

  const { exercises } = reportSchema.parse(JSON.parse(readFileSync(report, "utf8")));
  const peakKb = Math.max(...readFileSync(memory, "utf8").trim().split("\n").map(Number));
  rmSync(memory);
  return {
    states: firstOf(exercises).states,
    seconds: elapsedMs / 1_000,
    cpuSeconds: processorSeconds,
    peakMb: Math.round(peakKb / 1024),
  };
}

const rounds = 5;
/** The line that watch mode prints after each grade when its output isn't a terminal. */
const endOfGrade = "Watching.";

/**
 * Repeatedly edits a copy of the reference solution under watch mode, and prints the median times to a verdict.
 *
 * @param numbers the exercises by number; 01 if there are none
 */
export async function timeSaves(numbers: readonly string[]): Promise<void> {
  const ids = findExercises(root, numbers.length === 0 ? ["01"] : numbers);
  print(formatRow("seconds from save to verdict", "first", "last"));
  for (const id of ids) {
    const folder = mkdtempSync(join(tmpdir(), "workbook-saves-"));
    copyRecursive(join(root, "solutions", id, "src"), folder);
    const args = [...gradeCommand.slice(1), shortName(root, id), "--submission", folder, "--watch"];
    const child = spawn(firstOf(gradeCommand), args, { cwd: root, stdio: ["ignore", "pipe", "inherit"] });
    trackChild(child);
    try {
      await waitForVerdicts(child);
      const times: VerdictTimes[] = [];
      for (let round = 1; round <= rounds; round++) {
        showProgress(`${id}, save ${round} of ${rounds}`);
        const file = firstOf(listNames(folder).filter((name) => name.endsWith(".ts")));
        // Top-level code affects all requirements, so no cached record applies.
        appendFileSync(join(folder, file), `Object.freeze([${round}]);\n`);
        times.push(await waitForVerdicts(child));
      }
      print(formatRow(id, formatMedian(times.map(({ first }) => first)), formatMedian(times.map(({ last }) => last))));
    } finally {
      child.kill();
      rmSync(folder, { recursive: true, force: true });
    }
  }
}

/** The seconds to a grade's first verdict and to its last. */
interface VerdictTimes {
  readonly first: number;
  readonly last: number;
}

/** Waits for a whole grade. */
function waitForVerdicts(child: ChildProcessByStdio<null, Readable, null>): Promise<VerdictTimes> {
  const startMs = performance.now();
  const elapsedSeconds = () => (performance.now() - startMs) / 1_000;
  let first: number | undefined;
  let output = "";
  return new Promise((resolve, reject) => {
    const onData = (chunk: Buffer) => {
      first ??= elapsedSeconds();
      output += chunk.toString();
      if (!output.includes(endOfGrade)) return;
      child.off("close", fail);
      child.stdout.off("data", onData);
      resolve({ first, last: elapsedSeconds() });
    };
    const fail = () => {
      if (!isInterrupted()) reject(new Error(`watch mode exited:\n${output}`));
    };
    child.once("close", fail);
    child.stdout.on("data", onData);
  });
}

function formatMedian(seconds: readonly number[]): string {
  const sorted = seconds.toSorted((left, right) => left - right);
  return itemAt(sorted, Math.floor(sorted.length / 2)).toFixed(2);
}
