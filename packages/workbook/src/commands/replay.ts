/** `replay`: deterministically replays the run in a token. */

import { existsSync, statSync } from "node:fs";
import { readSource } from "@workbook/compiler/target";
import { root, version } from "@workbook/course/internal/installation";
import { printJson } from "@workbook/course/internal/json";
import { findShownFailure, progressOf, readProgress } from "@workbook/course/internal/progress";
import { drawInOrder, layOut, listOpeningRows } from "@workbook/diagram/internal";
import {
  bundleSubmission,
  replayCommand as commandToReplay,
  exerciseIds,
  findExercises,
  gradeCommand,
  type Target,
} from "@workbook/grading";
import { matchByName, matchByPath, resolveTypedPath } from "@workbook/grading/course";
import { openRunJudge } from "@workbook/grading/run";
import type { Trace } from "@workbook/harness";
import { formatSize } from "@workbook/harness/json-file";
import { writeAtomic } from "@workbook/launcher";
import { maxTokenLength } from "@workbook/token/internal";
import { Command, InvalidArgumentError, Option } from "commander";
import { parseTargetOptions } from "../options/targets.ts";
import { dim, yellow } from "../output/colours.ts";
import { paint, readColumns } from "../output/run-diagram.ts";
import { replayToken } from "../replay/replay-token.ts";

interface Options {
  readonly svg?: string;
  readonly html?: string;
  readonly debug?: number;
  /** The event whose lines of code to show. `true` (no number given) picks the one that run viewers select first. */
  readonly event?: number | true;
  readonly json?: boolean;
  readonly submission?: string;
  readonly sample?: boolean;
}

export function replayCommand(): Command {
  return new Command("replay")
    .description("Replay a recorded run step by step, and show what your handlers printed.")
    .argument("<TOKEN|FILE|NN>", "a token (wb1.…), a file that contains one, or an exercise whose last grade failed")
    .argument("[REQUIREMENT]", "the failed requirement to replay (default: the one that the grade showed)")
    .option("--sample", "show a run of the exercise in which your code prints, even if nothing fails")
    .option(
      "--event [N]",
      "also show the lines that this event ran, in order (default: the rule's last event)",
      parseStep,
    )
    .option("--svg <FILE>", "write the diagram as a picture")
    .option("--html <FILE>", "write a page to step through the run")
    .option("--json", "print the result as JSON")
    .option("--submission <DIR>", "run this folder instead of your src/")
    .addOption(
      new Option("--debug [STEP]", "wait for a debugger, and pause in your code at each step, from this step on")
        .preset("0")
        .argParser(parseStep),
    )
    .action(replay);
}

async function replay(name: string, requirement: string | undefined, options: Options): Promise<void> {
  const target = options.submission === undefined ? undefined : parseTargetOptions(options);
  const fileToken = readTokenFile(name);
  const sample = options.sample ? await sampleRun(name, requirement, target) : undefined;
  if (sample && sample.token === undefined) return printCalls(sample.printed, options);

  const isExercise = /^\d/.test(name) || matchByName(name, exerciseIds(root)).length > 0 || isInExercise(name);
  const saved = !sample && fileToken === undefined && isExercise ? findSavedRun(name, requirement) : undefined;
  const text = sample?.token ?? fileToken ?? saved?.token ?? name;
  const context = { debug: options.debug, requirement: saved?.requirement };
  const { exercise, trace, notes, render, replayed } = await replayToken(text, target, context);
  const code = drawCode(replayed, options);

  for (const note of notes) process.stderr.write(`${yellow(note)}\n`);
  if (options.json) printJson("replay", { exercise, trace });
  else process.stdout.write(`${render.text()}\n${code}`);
  const hasUnseenCode = code === "" && replayed.steps.some(({ path }) => path);
  if (hasUnseenCode && process.stdout.isTTY)
    process.stderr.write(`\n${dim("to see the lines that an event ran, add --event and its number")}\n`);

  if (saved) {
    const command = commandToReplay(text, root, { kind: "submission" });
    process.stderr.write(`\n${dim(`the same run for others, if you send them the file: ${command}`)}\n`);
  }

  if (options.svg !== undefined) writeAtomic(options.svg, render.svg());
  if (options.html !== undefined) writeAtomic(options.html, render.html());
}

function drawCode(trace: Trace, { event }: Options): string {
  if (event === undefined) return "";

  const { rows } = layOut(trace);
  const [openingRow = -1] = listOpeningRows(trace, rows);
  const row = event === true ? rows.at(openingRow) : rows.find(({ number = 0 }) => number === event);
  const lastEvent = rows.at(-1)?.number ?? 0;
  if (!row) throw new Error(`this run has no event ${event}; choose one up to ${lastEvent}, or 0 for the start`);

  const lines = drawInOrder(trace, row, readColumns()).map((line) => line.toString(paint));
  return `\n${lines.join("\n")}\n`;
}

/** A run in which the code prints, or else one without faults. */
async function sampleRun(name: string, requirement: string | undefined, target: Target = { kind: "submission" }) {
  const [id = ""] = findExercises(root, [name]);
  // The worker would skip code that doesn't load, so this reports it.
  await bundleSubmission({ root, exerciseId: id, target });

  const targets = { [id]: [{ target, requirement }] };
  const worker = await openRunJudge({ root, version, executor: "in-process", includesOwnTests: true, targets });
  const sample = await worker.sampleRun().finally(() => worker.end());

  if (!sample)
    throw new Error(
      `there is no run of ${requirement ?? id} to show; to see why, run: ${gradeCommand(id, root, target)}`,
    );
  if (sample.printed.length === 0) process.stderr.write(`${yellow(nothingPrinted)}\n`);
  return sample;
}

const nothingPrinted =
  "your code printed nothing in the sampled runs; to reach a rare case, write its schedule as docs/OWN-SCHEDULES.md shows";

/** Prints just the code's output, for an exercise in which the learner writes plain functions and there is no run. */
function printCalls(printed: readonly string[], { json }: Options): void {
  if (json) printJson("replay", { printed });
  else process.stdout.write(printed.map((line) => `${line}\n`).join(""));
}

function isInExercise(path: string): boolean {
  return matchByPath(root, path, exerciseIds(root)).length > 0;
}

/** The token in a file, if the argument names a file. */
function readTokenFile(name: string): string | undefined {
  const file = resolveTypedPath(root, name);
  if (existsSync(file) && statSync(file).isFile()) {
    const isTooLong = statSync(file).size > maxTokenLength;
    if (isTooLong) throw new Error(`${name} is larger than the limit of ${formatSize(maxTokenLength)} for a token`);

    const text = readSource(file).trim();
    if (text.startsWith("wb1.")) return text;
    if (isInExercise(name) && !name.endsWith(".txt")) return undefined;
    throw new Error(`${name} doesn't contain a token (wb1.…); use the file that was named when you graded`);
  }
  if (name.endsWith(".txt"))
    throw new Error(`there is no file ${name}; check the path, or grade again to save the run`);
  return undefined;
}

/** A run that the last grade of the learner's own code found, even if they stopped it. */
function findSavedRun(name: string, requirement: string | undefined): { requirement: string; token: string } {
  const [id = ""] = findExercises(root, [name]);
  const progress = progressOf(readProgress(root), id);
  const stoppedFailures = progress.stopped?.failures ?? [];
  const latest = { ...progress.requirements, ...Object.fromEntries(stoppedFailures.map((one) => [one.id, one])) };
  const runs = Object.entries(latest).filter(([, { trace }]) => trace !== "");

  const shownFailure = stoppedFailures.find(({ trace }) => trace !== "") ?? findShownFailure(root, id, progress);
  // The other runs are from an earlier grade, so none of them can stand in for it.
  if (requirement === undefined && stoppedFailures.length > 0 && stoppedFailures.every(({ trace }) => trace === ""))
    throw new Error(`the failure that the stopped grade of ${id} showed has no run to replay; grade again to see it`);

  const wanted = requirement ?? (shownFailure?.trace ? shownFailure.id : undefined);
  const [savedId = "", savedRun] =
    runs.find(([requirementId]) => wanted === undefined || requirementId === wanted) ?? [];
  if (savedRun) return { requirement: savedId, token: savedRun.trace };

  if (runs.length === 0)
    throw new Error(
      `${id} has no failing run to replay; grade your code to find one, or add --sample to see a run that passes`,
    );
  const failedIds = runs.map(([requirementId]) => requirementId).join(", ");
  throw new Error(`the last grade of ${id} has no failing run for ${requirement}; choose one of ${failedIds}`);
}

function parseStep(text: string): number {
  const step = Number(text);
  if (Number.isInteger(step) && step >= 0) return step;
  throw new InvalidArgumentError("expected a step number from the diagram, or 0 for the nodes' startup before step 1");
}
