/** The path that every command takes to change a class: lock it, record the change, and publish the grades. */

import { existsSync } from "node:fs";
import { resolve } from "node:path";
import type { ClassFolder, Publication, Revision } from "@workbook/classroom/internal";
import { yellow } from "../../colours.ts";
import { root } from "../../installation.ts";
import { watchSettings } from "./changed-settings.ts";
import { createPrinter, displayPath, formatLines } from "./messages.ts";
import { takeSnapshot } from "./snapshot.ts";
import { publicationText } from "./summary.ts";

export interface Change extends Revision {
  /**
   * What to say if publishing changes no grade either. Only `changeClass` knows that, so no command says it itself.
   * @param hasEdits true if the settings or a student's files were changed
   */
  readonly describeNoChange?: ((hasEdits: boolean) => string) | undefined;
}

/**
 * @param record writes the change to the class's files; it returns `undefined` if nothing is to be published.
 * If it throws, the class is left as it was.
 * @returns nothing if the class has no grades yet
 */
export async function changeClass(
  dir: string,
  options: { readonly json?: boolean },
  record: (folder: ClassFolder) => Promise<Change | undefined>,
): Promise<Publication | undefined> {
  const classroom = await import("@workbook/classroom/internal");
  const folder = classroom.classFolder(resolve(dir));
  const print = createPrinter(options);
  classroom.requireMerged(folder);
  const unlock = classroom.lockClass(folder.dir);
  let edits: ReturnType<ReturnType<typeof classroom.saveEditedSubmissions>> = [];

  try {
    const describeSettings = await watchSettings(folder);
    const redos = classroom.planRedo(folder);
    const rollBack = takeSnapshot(folder);
    let revision: Change | undefined;
    try {
      classroom.updateHistory(folder);
      classroom.completeRecords(folder);
      for (const redo of redos) redo();
      const listSavedEdits = classroom.saveEditedSubmissions(folder);
      revision = await record(folder);
      edits = listSavedEdits();
    } catch (error) {
      rollBack();
      throw error;
    }

    classroom.updateHistory(folder);
    classroom.writeGitFiles(folder);
    const settingsText = describeSettings();
    print(settingsText);
    const hasGrades = revision?.gradebook !== undefined || existsSync(folder.gradebook);
    if (!revision || !hasGrades) return undefined;

    const publication = await classroom.publishClass(root, folder, revision);
    if (!options.json) process.stdout.write(await publicationText(publication));

    // This comes last, because the list of students can still have the changes of earlier runs.
    const conclusion = revision.describeNoChange?.(settingsText !== "" || edits.length > 0);
    if (conclusion && !publication.hasChanged && redos.length === 0) print(`\n${conclusion}`);
    return publication;
  } finally {
    unlock();
    for (const edit of edits) print(editText(edit.task, edit.copy, edit.student));
  }
}

/** For commands that only read a class: publishes first if a file was edited or merged, so that all tables agree. */
export async function publishEdits(dir: string): Promise<void> {
  const { classFolder, isOutdated, planRedo, requireMerged } = await import("@workbook/classroom/internal");
  const folder = classFolder(resolve(dir));
  requireMerged(folder);
  if (isOutdated(folder) || planRedo(folder).length > 0) await changeClass(dir, {}, async () => ({}));
}

function editText(task: string, copy: string, student: string): string {
  const lines = formatLines(
    `The files of ${student} for ${task} were edited in the class's folder, but only what was handed in is graded.`,
    `The edited version is saved in ${displayPath(copy)}.`,
  );
  const grade = `npm run review -- ${task.replace(/-tests$/, "")} ${displayPath(copy)}`;
  return `\n${yellow(lines)}${formatLines(`To see its score: ${grade}`, "To let that count, set the grade with --points.")}`;
}
