/** `autograder`: writes an exercise's autograder for Gradescope, PrairieLearn or GitHub. */
import { existsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import type { Platform } from "@workbook/classroom";
import { root } from "@workbook/course/internal/installation";
import { findExercises } from "@workbook/grading";
import { Command, InvalidArgumentError, Option } from "commander";
import { reachablePackages } from "../../handout/reachable-packages.ts";
import { print } from "./messages.ts";

interface Options {
  readonly platform: Platform;
  readonly task: string;
  readonly out: string;
  readonly timeout?: number;
}

const nextSteps: Readonly<Record<Platform, string>> = {
  gradescope: "Upload it to Gradescope under Configure Autograder. The assignment has 100 autograder points.",
  prairielearn:
    "Unpack it. Build and publish the image from the image folder, put its name in question/info.json, and add the question folder to your course.",
  github:
    "Unpack it into a new private repository that no student can read. List the students' repositories in repositories.txt, and save a token as the secret SUBMISSIONS_TOKEN.",
};

export function autograderCommand(): Command {
  return new Command("autograder")
    .description(
      "Build an autograder archive for Gradescope, PrairieLearn or GitHub. It contains the hidden requirements, so don't share it with students.",
    )
    .argument("[CLASS]", "the class folder, whose class.json sets deadlines and what students see")
    .addOption(
      new Option("--platform <NAME>", "where students upload").choices(Object.keys(nextSteps)).makeOptionMandatory(),
    )
    .requiredOption("--task <NN>", "the exercise's number")
    .requiredOption("--out <FILE>", "the archive to write: a new file that ends in .zip")
    .option("--timeout <MINUTES>", "the assignment's timeout in Gradescope, if you change it from 10", parseTimeout)
    .action(write);
}

/** The longest timeout that Gradescope allows. */
const maxTimeoutMinutes = 40;

function parseTimeout(text: string): number {
  const minutes = Number(text);
  if (minutes >= 1 && minutes <= maxTimeoutMinutes) return minutes;
  throw new InvalidArgumentError(`enter a number of minutes from 1 to ${maxTimeoutMinutes}`);
}

async function write(dir: string | undefined, { platform, task, out, timeout }: Options): Promise<void> {
  if (timeout !== undefined && platform !== "gradescope")
    throw new Error("--timeout is only for Gradescope; remove it");

  const { autograderFiles, classFolder, expandTaskName, writeAutograder } = await import(
    "@workbook/classroom/internal"
  );
  const classDir = dir === undefined ? undefined : resolve(dir);
  const [id = ""] = findExercises(root, [classDir ? expandTaskName(classFolder(classDir), task) : task]);
  const file = resolve(out);
  if (!file.endsWith(".zip")) throw new Error(`--out ${out}: the archive's name has to end in .zip`);
  if (existsSync(file)) throw new Error(`--out ${out} already exists; nothing was written`);
  if (!existsSync(dirname(file))) throw new Error(`--out ${out}: there is no folder ${dirname(file)}`);

  const files = await autograderFiles({
    root,
    platform,
    task: id,
    classDir,
    timeoutMinutes: timeout,
    reachable: reachablePackages,
  });
  const bytes = await writeAutograder(file, files);
  print(`${file} grades ${id} (${Math.ceil(bytes / 1024)} kB).\n${nextSteps[platform]}\n`);
  if (timeout !== undefined) print(`In the assignment's settings, set its timeout to ${timeout} minutes.\n`);
}
