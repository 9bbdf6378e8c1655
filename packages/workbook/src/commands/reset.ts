/** `reset`: restores an exercise's starter or takes a checkpoint, and keeps the learner's work in a backup. */
import { mkdirSync, readdirSync, rmdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { printJson } from "@workbook/course/internal/json";
import { nextNumberedPath } from "@workbook/course/internal/numbered-path";
import { recordReset } from "@workbook/course/internal/progress";
import { isStillStarter, readReceivedStarter } from "@workbook/course/internal/starter-code";
import {
  describeStarterEdits,
  findStarterEdits,
  readStarter,
  saveOriginal,
} from "@workbook/course/internal/update/original-starter";
import { moveStarterEdits } from "@workbook/course/internal/update/restore-starter";
import { isStarted, listPlaceholders, syncStarters } from "@workbook/course/internal/update/starters";
import { restoreVanishedFiles } from "@workbook/course/internal/update/vanished-work";
import { writeFiles } from "@workbook/grading/checkpoints";
import { findExercises, readExercise, workFolder } from "@workbook/grading/course";
import { writeAtomic } from "@workbook/launcher";
import { copyRecursive, renameWithRetry } from "@workbook/launcher/internal/files";
import { Command, Option } from "commander";
import { openCheckpoint, parseStep } from "../checkpoints/access.ts";
import { isFullClone, isHandout, root } from "../installation.ts";

interface Options {
  readonly checkpoint?: number;
  readonly showMe?: boolean;
  readonly starter?: boolean;
  readonly missing?: boolean;
  readonly json?: boolean;
}

export function resetCommand(): Command {
  return new Command("reset")
    .description("Reset an exercise's src/ to the starter. Your code is backed up in a folder next to it.")
    .argument("[NN]", "the exercise's number or name")
    .addOption(
      new Option(
        "--checkpoint <STEP>",
        "take the code as it stands after this step, once you've read the third level of a hint",
      )
        .argParser(parseStep)
        .hideHelp(isHandout),
    )
    .addOption(
      new Option("--show-me", "take the checkpoint without the hints (recorded in your progress)").hideHelp(isHandout),
    )
    .addOption(
      new Option(
        "--starter",
        "if you edited starter/ by mistake: move your edits to src/, and restore starter/",
      ).conflicts("checkpoint"),
    )
    .addOption(
      new Option("--missing", "restore only the files that are gone from src/; without NN, in all exercises").conflicts(
        ["checkpoint", "starter"],
      ),
    )
    .option("--json", "print the result as JSON")
    .action(reset);
}

function reset(name: string | undefined, options: Options, command: Command): void {
  if (options.missing) return restoreMissing(findExercises(root, name === undefined ? [] : [name]), options.json);
  if (name === undefined) command.error("error: missing required argument 'NN'");

  const [id = ""] = findExercises(root, [name]);
  const { checkpoint, json } = options;
  if (checkpoint !== undefined) return takeCheckpoint(id, checkpoint, options);
  if (options.starter) return repairStarter(id, json);

  const backup = resetToStarter(id);
  if (json) return printJson("reset", { exercise: id, backup: backup ?? null });

  process.stdout.write(`${describeReset(id, backup)}\n`);
  const starterEdits = isAuthorsOwn(id) ? undefined : describeStarterEdits(root, id);
  if (starterEdits !== undefined) process.stdout.write(`${starterEdits}\n`);
}

function restoreMissing(ids: readonly string[], json: boolean | undefined): void {
  const restored = ids.flatMap((id) => restoreVanishedFiles(root, id).map((path) => `exercises/${id}/src/${path}`));
  if (json) return printJson("reset", { restored });

  const lines = restored.map((path) => `${path} is the starter again`);
  process.stdout.write(`${lines.join("\n") || "no file is missing; nothing was changed"}\n`);
}

export function describeReset(id: string, backup: string | undefined): string {
  if (backup === undefined) return `exercises/${id}/src is already the starter; nothing was changed`;

  const hadNoFiles = readdirSync(backup).length === listPlaceholders(backup).length;
  if (hadNoFiles) return `exercises/${id}/src has the starter again`;
  return `exercises/${id}/src was reset to the starter; your work is in ${backup}`;
}

/** Puts the starter into `src/`, and returns the backup folder; `undefined` if there was nothing to do. */
export function resetToStarter(id: string): string | undefined {
  const isEdited = findStarterEdits(root, id).length > 0;
  const takesEdits = isEdited && isAuthorsOwn(id);
  if (!takesEdits && isStillStarter(root, id) && !isStarted(root, id)) return undefined;

  const work = workFolder(root, id);
  const backup =
    isEdited && !takesEdits
      ? replaceWork(work, (draft) => writeReceivedStarter(id, draft))
      : restoreStarter(work, join(root, "exercises", id, "starter"));
  syncStarters(root);
  recordReset(root, id);
  return backup;
}

/**
 * Whether the user is probably this exercise's author, since the course's own exercises are all `strict`. An author
 * edits `starter/` on purpose, and resets to try the new version.
 */
function isAuthorsOwn(id: string): boolean {
  return isFullClone && !readExercise(root, id).strict;
}

function writeReceivedStarter(id: string, folder: string): void {
  const files = readReceivedStarter(root, id);
  if (!files) throw new Error(`there is no copy of the starter to reset to\n${describeStarterEdits(root, id)}`);
  for (const [path, contents] of files) writeAtomic(join(folder, path), contents);
}

function repairStarter(id: string, json: boolean | undefined): void {
  const result = moveStarterEdits(root, id);
  const { backup, moved, unmerged, unrestored } = result;
  if (unrestored.length > 0) process.exitCode = 1;
  if (json) return printJson("reset", { exercise: id, ...result });

  const lines = [
    ...moved.map((path) => `your ${path} is now in exercises/${id}/src`),
    ...unmerged.map((path) => `you changed src/${path} too, so it was left alone; merge your edit from the backup`),
    ...unrestored.map((path) => `starter/${path} can't be restored here; copy it from a new download of the course`),
    ...(unrestored.length === 0 ? [`exercises/${id}/starter has no edits now`] : []),
    ...(backup === null ? [] : [`a backup of your edits is in ${backup}`]),
  ];
  process.stdout.write(`${lines.join("\n")}\n`);
}

function takeCheckpoint(id: string, step: number, { showMe = false, json }: Options): void {
  const { after } = openCheckpoint(id, step, showMe);
  const backup = replaceWork(workFolder(root, id), (draft) => writeFiles(draft, after));
  recordReset(root, id);
  if (findStarterEdits(root, id).length === 0) saveOriginal(root, id, { files: readStarter(root, id) });

  if (json) return printJson("reset", { exercise: id, backup, checkpoint: step });
  process.stdout.write(`exercises/${id}/src now has the code after step ${step}; your work is in ${backup}\n`);
}

/** Replaces the work with the starter, and returns the backup folder. */
export function restoreStarter(work: string, starter: string): string {
  return replaceWork(work, (draft) => copyRecursive(starter, draft));
}

/** The new files are written first, so a full disk leaves the work in place. */
function replaceWork(work: string, writeDraft: (folder: string) => void): string {
  const draft = `${work}.${process.pid}`;
  const backup = nextNumberedPath(`${work}.backup`);
  try {
    writeDraft(draft);
    for (const name of listPlaceholders(work)) copyRecursive(join(work, name), join(draft, name));
    swapContents(work, draft, backup);
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
  return backup;
}

type Move = readonly [from: string, to: string];

/**
 * Moves the files of `src/` to the backup, and the draft's files into `src/`. It doesn't rename the folder itself: a
 * shell inside it would end up in the backup, and Windows would refuse the move.
 */
function swapContents(work: string, draft: string, backup: string): void {
  const moves: Move[] = [
    [work, backup],
    [draft, work],
  ];

  mkdirSync(work, { recursive: true });
  mkdirSync(backup);
  try {
    moveAllOrNone(
      moves.flatMap(([from, to]) => readdirSync(from).map((name): Move => [join(from, name), join(to, name)])),
    );
  } catch (error) {
    if (readdirSync(backup).length === 0) rmdirSync(backup);
    throw error;
  }
}

function moveAllOrNone(moves: readonly Move[]): void {
  const done: Move[] = [];
  try {
    for (const move of moves) {
      renameWithRetry(...move);
      done.push(move);
    }
  } catch (error) {
    for (const [from, to] of done.reverse()) renameWithRetry(to, from);
    throw error;
  }
}
