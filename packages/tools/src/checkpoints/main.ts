/** `npm run checkpoints`: saves, measures and tests the code as it stands after each step of a lesson. */
import { resolve } from "node:path";
import { isFolder } from "@workbook/compiler/target";
import { countCheckpoints, readCheckpoints, readFiles, saveCheckpoint } from "@workbook/grading/checkpoints";
import { findExercises, readExercise, workFolder } from "@workbook/grading/course";
import { firstOf, itemAt } from "@workbook/harness/internal";
import { root } from "@workbook/workbook";
import { parseStep } from "@workbook/workbook/internal/checkpoints/access";
import { Command } from "commander";
import { runCommand } from "../cli/run-command.ts";
import { Tally } from "../cli/tally.ts";
import { print } from "../cli/terminal.ts";
import { checkCheckpoints } from "./check.ts";
import { describeSize, isSmallStep, measureStep } from "./step-size.ts";

interface Options {
  readonly save?: number;
  readonly from?: string;
  readonly grade?: number | true;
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
    .action(checkpoints),
);

async function checkpoints(names: string[], { save, from, grade }: Options): Promise<void> {
  const selectedIds = findExercises(root, names);
  if (from !== undefined && save === undefined) throw new Error("--from needs --save, with the number of the step");
  if (save !== undefined) {
    if (names.length !== 1) throw new Error(`name one exercise, as in: npm run checkpoints -- 01 --save ${save}`);
    saveStep(firstOf(selectedIds), save, from);
  }

  const ids = selectedIds.filter((id) => names.length > 0 || countCheckpoints(root, id) > 0);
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

function saveStep(id: string, step: number, from: string | undefined): void {
  const { steps = [] } = readExercise(root, id);
  if (step > steps.length) throw new Error(`exercises/${id}/exercise.json has no step ${step}; add it there first`);
  // npm runs scripts in the root, and says where the command was typed.
  const folder = from === undefined ? workFolder(root, id) : resolve(process.env["INIT_CWD"] ?? "", from);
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
