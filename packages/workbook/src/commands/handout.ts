/**
 * `handout`: writes the course without solutions, hidden requirements and history to a folder that can be given away.
 */
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { listNames } from "@workbook/compiler/internal/file-names";
import { root } from "@workbook/course/internal/installation";
import { refreshEdition } from "@workbook/course/internal/update/update-course";
import { exerciseIds, formatRelease, readRelease } from "@workbook/grading/course";
import { describeClaimedPoints } from "@workbook/grading/internal/test-files";
import { isInside } from "@workbook/launcher/internal/files";
import { Command, Option } from "commander";
import { describeDisclosure } from "../handout/black-boxes.ts";
import {
  type BlackBoxChoices,
  describeMissingPrerequisites,
  extendChoices,
  extendSelection,
  listDisclosed,
  parseSelection,
} from "../handout/selection.ts";
import { describeSourceFiles, listSourceFiles } from "../handout/source-files.ts";
import { buildEditionFiles, writeEdition } from "../handout/write-edition.ts";
import { writeGraderBundle } from "./class/index.ts";

interface Options extends BlackBoxChoices {
  readonly out?: string;
  readonly into?: string;
  readonly only?: readonly string[];
}

export function handoutCommand(): Command {
  return new Command("handout")
    .description(
      "Write the learner's edition of the course, which has no solutions, hidden requirements or git history. A file that pins the grader is written next to it.",
    )
    .addOption(new Option("--out <DIR>", "a new or empty folder outside the course").conflicts("into"))
    .option("--into <DIR>", "update an edition that you published, in this repository or folder")
    .option(
      "--only <EXERCISES...>",
      "the exercises to hand out, by number, full name or track, as in 00,01,16 or Core; with --into, those to add",
    )
    .option(
      "--without-black-boxes [EXERCISES...]",
      "leave out the sealed implementations and the list of bugs, for all exercises or for these. They then have no hunts and no grade --tests",
    )
    .option(
      "--with-black-boxes <EXERCISES...>",
      "include them for these exercises of your own, although students could unpack your solution from them",
    )
    .action(handout);
}

async function handout({ out, into, only, ...blackBoxOptions }: Options): Promise<void> {
  const path = out ?? into;
  if (path === undefined)
    throw new Error(
      "specify where to write the edition: --out DIR for a new folder, --into DIR for one that you published",
    );
  const folder = resolveOutsideCourse(out === undefined ? "--into" : "--out", path);
  if (out !== undefined && existsSync(folder) && listNames(folder).length > 0)
    throw new Error(`--out ${out} is not empty; nothing was written. To update an edition, use --into`);

  const choices = parseChoices(blackBoxOptions);
  const chosenIds = only && parseSelection(root, only);
  process.stderr.write("Building the edition…\n");
  const { ids, message, hasChanged } = await publishInto(folder, chosenIds, choices);
  process.stdout.write(message);
  if (hasChanged && existsSync(join(folder, ".git")))
    process.stdout.write("To publish it: review the changes with git, commit them all, and push.\n");
  await writeGraderBundle(`${folder}.grader.json`, ids);
}

function parseChoices({ withoutBlackBoxes: without, withBlackBoxes: wanted }: BlackBoxChoices): BlackBoxChoices {
  const withoutBlackBoxes = without === true || (without && parseSelection(root, without, "--without-black-boxes"));
  const withBlackBoxes = wanted && parseSelection(root, wanted, "--with-black-boxes");

  const contested = withBlackBoxes?.find((id) => withoutBlackBoxes !== true && withoutBlackBoxes?.includes(id));
  if (contested !== undefined)
    throw new Error(`--with-black-boxes and --without-black-boxes both name ${contested}; leave it out of one`);
  return { withoutBlackBoxes, withBlackBoxes };
}

export interface Publication {
  /** All exercises that the edition has now. */
  readonly ids: readonly string[];
  /** The message for the publisher. */
  readonly message: string;
  readonly hasChanged: boolean;
}

/**
 * Updates the edition in a folder to this clone's version, or writes a first edition to an empty folder.
 *
 * @param chosenIds the exercises of a first edition, or those to add to a published one
 * @throws Error when the folder holds anything else, before writing to it
 */
export async function publishInto(
  folder: string,
  chosenIds?: readonly string[],
  newChoices?: BlackBoxChoices,
): Promise<Publication> {
  const isFirst = isEmpty(folder);
  if (!isFirst) requireEdition(folder);

  const selection = isFirst ? chosenIds : extendSelection(root, folder, chosenIds);
  const choices = extendChoices(folder, newChoices);
  const changes = isFirst
    ? await writeFirstEdition(folder, selection, choices)
    : refreshEdition(folder, await buildEditionFiles(root, selection, choices));

  const ids = selection ?? exerciseIds(root);
  const notes = [
    `Its version is ${formatRelease(readRelease(root))}.`,
    ...(selection ? [`The edition has ${ids.join(", ")}.`] : []),
    ...describeWithheld(ids, choices),
    ...describeMissingPrerequisites(root, ids),
    ...describeSourceFiles(listSourceFiles(root, ids)),
    ...ids.flatMap((id) => describeClaimedPoints(root, id) ?? []),
  ];

  const message = (changes ?? `${folder} is already up to date.\n`) + notes.map((note) => `${note}\n`).join("");
  return { ids, message, hasChanged: changes !== undefined };
}

function describeWithheld(ids: readonly string[], choices: BlackBoxChoices): string[] {
  const disclosedIds = listDisclosed(root, ids, choices);
  const withheldIds = ids.filter((id) => !disclosedIds.includes(id));
  if (withheldIds.length === 0) return [];

  const names =
    choices.withoutBlackBoxes === true && disclosedIds.length === 0 ? "any exercise" : withheldIds.join(", ");
  return [
    `It has no black boxes and no list of bugs for ${names}. To include an exercise's, name it in --with-black-boxes.`,
  ];
}

/** Returns the message for the publisher. */
async function writeFirstEdition(
  folder: string,
  selection: readonly string[] | undefined,
  choices: BlackBoxChoices,
): Promise<string> {
  const count = await writeEdition(root, folder, selection, choices);
  const ids = selection ?? exerciseIds(root);
  const disclosure = describeDisclosure(root, ids, listDisclosed(root, ids, choices));
  return `Wrote ${count} files for learners to ${folder}\nWhat they reveal of the solutions: ${disclosure}\nTo try the edition, run npm start in that folder.\n`;
}

function requireEdition(folder: string): void {
  if (existsSync(join(folder, "solutions")))
    throw new Error(`${folder} has the solutions, so it isn't a learner's edition; nothing was written`);
  if (!existsSync(join(folder, "exercises")))
    throw new Error(`${folder} isn't empty and isn't an edition of the course; choose an empty folder or repository`);
}

/** Resolves an option's folder, and throws if it is inside the course. */
function resolveOutsideCourse(option: string, path: string): string {
  const folder = resolve(path);
  if (!isInside(root, folder)) return folder;
  throw new Error(`${option} ${path} is inside the course; choose a folder outside it`);
}

/** A repository with only `.git` counts as empty. */
function isEmpty(folder: string): boolean {
  return !existsSync(folder) || listNames(folder).every((name) => name === ".git");
}
