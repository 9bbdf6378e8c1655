/** `npm run checkpoints`: saves, measures and tests the code as it stands after each step of a lesson. */
import { resolve } from "node:path";
import { isFolder } from "@workbook/compiler/target";
import { countCheckpoints, readCheckpoints, readFiles, saveCheckpoint } from "@workbook/grading/checkpoints";
import { findExercises, readExercise, workFolder } from "@workbook/grading/course";
import { firstOf, itemAt } from "@workbook/harness/internal";
import { root } from "@workbook/workbook";
import { parseStep } from "@workbook/workbook/internal/checkpoints/access";
import { Command, InvalidArgumentError, Option } from "commander";
import { runCommand } from "../cli/run-command.ts";
import { Tally } from "../cli/tally.ts";
import { print } from "../cli/terminal.ts";
import { checkCheckpoints } from "./check.ts";
import { runSlips } from "./slips/command.ts";
import { describeSize, isSmallStep, measureStep } from "./step-size.ts";

interface Options {
  readonly save?: number;
  readonly from?: string;
  readonly grade?: number | true;
  readonly slips?: number | true;
  readonly slip?: string[];
  readonly sample?: number;
  readonly seed?: number;
  readonly verbose?: boolean;
  readonly json?: string;
}

await runCommand(
  new Command("npm run checkpoints --")
    .description(
      "Print the size of each step of a lesson, from its checkpoints: the code as it stands after each step.",
    )
    .argument("[NN...]", "the exercises; by default, all that have checkpoints")
    .option("--save <STEP>", "first store the exercise's src/ as this step's checkpoint", parseStep)
    .option("--from <DIR>", "with --save: store this folder instead of src/")
    .option("--grade [STEP]", "run the checkpoint test, on all steps or on one", parseStep)
    .addOption(
      new Option("--slips [STEP]", "check that a step fails if one of its statements is left out or comes too late")
        .argParser(parseStep)
        .conflicts("grade"),
    )
    .option("--sample <COUNT>", "with --slips: grade only this many slips per step", parseCount)
    .option("--seed <NUMBER>", "with --sample: pick other slips; 1 by default", parseCount)
    .option("--verbose", "with --slips: print every slip, with the verdict, rules and hints that a learner gets")
    .option("--json <FILE>", "with --slips: write the same to this file, as one line of JSON per slip")
    .addOption(
      new Option("--slip <ID...>", "grade only these slips, and show their code").conflicts([
        "grade",
        "slips",
        "sample",
      ]),
    )
    .action(checkpoints),
);

async function checkpoints(names: string[], options: Options): Promise<void> {
  const { save, from, grade, slips, slip } = options;
  rejectStrayOptions(names, options);
  const selectedIds = findExercises(root, names);
  if (save !== undefined) {
    if (names.length !== 1) throw new Error(`name one exercise, as in: npm run checkpoints -- 01 --save ${save}`);
    saveStep(firstOf(selectedIds), save, from);
  }

  const ids = selectedIds.filter((id) => names.length > 0 || countCheckpoints(root, id) > 0);
  if (slips || slip) return testSlips(ids, options);

  for (const id of ids) printSizes(id);
  if (grade === undefined) return;

  const step = grade === true ? undefined : grade;
  const tally = new Tally();
  for (const id of ids) {
    if (step && step > countCheckpoints(root, id)) throw new Error(`${id} has no checkpoint for step ${step}`);
    tally.add(...(await checkCheckpoints(root, id, step)));
  }
  tally.close();
}

function rejectStrayOptions(names: readonly string[], options: Options): void {
  const { save, from, slips, slip, sample, seed, verbose, json } = options;
  if (from !== undefined && save === undefined) throw new Error("--from needs --save, with the number of the step");
  if (seed && !sample) throw new Error("--seed needs --sample, with the number of slips per step");
  if (slip && names.length !== 1)
    throw new Error(`name one exercise, as in: npm run checkpoints -- 01 --slip ${slip[0]}`);

  const hasSlipOption = sample || verbose || json !== undefined;
  if (hasSlipOption && !slips && !slip) throw new Error("--sample, --verbose and --json need --slips");
}

function testSlips(ids: readonly string[], { slips, slip, sample, seed = 1, verbose, json }: Options): Promise<void> {
  const step = slips === true ? undefined : slips;
  for (const id of ids)
    if (countCheckpoints(root, id) < (step ?? 1)) throw new Error(`${id} has no checkpoint for step ${step ?? 1}`);

  return runSlips(root, ids, {
    step,
    ids: slip,
    sample: sample === undefined ? undefined : { size: sample, seed },
    verbose,
    json: json === undefined ? undefined : resolveTyped(json),
  });
}

function parseCount(text: string): number {
  if (/^[1-9]\d*$/.test(text)) return Number(text);
  throw new InvalidArgumentError("give a whole number from 1 up, such as 6.");
}

/** npm runs scripts in the root, and says where the command was typed. */
function resolveTyped(path: string): string {
  return resolve(process.env["INIT_CWD"] ?? "", path);
}

function saveStep(id: string, step: number, from: string | undefined): void {
  const { steps = [] } = readExercise(root, id);
  if (step > steps.length) throw new Error(`exercises/${id}/exercise.json has no step ${step}; add it there first`);
  const folder = from === undefined ? workFolder(root, id) : resolveTyped(from);
  if (!isFolder(folder)) throw new Error(`${folder} is not a folder; give one with files like those in src/`);
  saveCheckpoint(root, id, step, readFiles(folder));
}

function printSizes(id: string): void {
  const files = readCheckpoints(root, id);
  print(id);
  for (const [index, { title }] of (readExercise(root, id).steps ?? []).entries()) {
    const after = files[index + 1];
    const size = after && measureStep(itemAt(files, index), after);
    const text = size ? describeSize(size) : "no checkpoint";
    const warning = size && !isSmallStep(size) ? ", which is too large" : "";
    print(`  ${index + 1}. ${title}: ${text}${warning}`);
  }
}
