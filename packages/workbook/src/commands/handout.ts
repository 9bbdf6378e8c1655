/** `handout`: writes the course without solutions, hidden requirements and history to a folder that can be given away. */
import { existsSync, readdirSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { refreshEdition } from "@workbook/course/internal/update/update-course";
import { Command, Option } from "commander";
import { disclosureNote } from "../handout/black-boxes.ts";
import { buildEditionFiles, writeEdition } from "../handout/write-edition.ts";
import { root } from "../installation.ts";
import { writeGraderBundle } from "./class/index.ts";

interface Options {
  readonly out?: string;
  readonly into?: string;
}

export function handoutCommand(): Command {
  return new Command("handout")
    .description(
      "Write the learner's edition of the course, which has no solutions, hidden requirements or git history. A file that pins the grader is written next to it.",
    )
    .addOption(new Option("--out <DIR>", "a new or empty folder outside the course").conflicts("into"))
    .option("--into <DIR>", "update an edition that you published, in this repository or folder")
    .action(handout);
}

async function handout({ out, into }: Options): Promise<void> {
  const path = out ?? into;
  if (path === undefined)
    throw new Error(
      "specify where to write the edition: --out DIR for a new folder, --into DIR for one that you published",
    );
  const folder = resolveOutsideCourse(out === undefined ? "--into" : "--out", path);
  if (out !== undefined && existsSync(folder) && readdirSync(folder).length > 0)
    throw new Error(`--out ${out} is not empty; nothing was written. To update an edition, use --into`);
  const message = await publishInto(folder);
  process.stdout.write(message ?? `${folder} is already up to date.\n`);
  if (message !== undefined && existsSync(join(folder, ".git")))
    process.stdout.write("To publish it: review the changes with git, commit them all, and push.\n");
  await writeGraderBundle(`${folder}.grader.json`);
}

/**
 * Updates the edition in a folder to this clone's version, or writes a first edition to an empty folder.
 *
 * @returns the message for the publisher; `undefined` if nothing has changed
 * @throws Error when the folder holds anything else, before writing to it
 */
export async function publishInto(folder: string): Promise<string | undefined> {
  if (isEmpty(folder)) {
    const count = await writeEdition(root, folder);
    return `Wrote ${count} files for learners to ${folder}\nWhat they reveal of the solutions: ${disclosureNote}\nTo try the edition, run npm start in that folder.\n`;
  }
  if (existsSync(join(folder, "solutions")))
    throw new Error(`${folder} has the solutions, so it isn't a learner's edition; nothing was written`);
  if (!existsSync(join(folder, "exercises")))
    throw new Error(`${folder} isn't empty and isn't an edition of the course; choose an empty folder or repository`);
  return refreshEdition(folder, await buildEditionFiles(root));
}

/** Resolves an option's folder, and throws if it is inside the course. */
function resolveOutsideCourse(option: string, path: string): string {
  const folder = resolve(path);
  if (relative(root, folder).startsWith("..")) return folder;
  throw new Error(`${option} ${path} is inside the course; choose a folder outside it`);
}

/** A repository with only `.git` counts as empty. */
function isEmpty(folder: string): boolean {
  return !existsSync(folder) || readdirSync(folder).every((name) => name === ".git");
}
