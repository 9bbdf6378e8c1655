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

/**
 * @param record writes the change to the class's files; it returns `undefined` if nothing is to be published.
 * If it throws, the class is left as it was.
 * @returns nothing if the class has no grades yet
 */
export async function changeClass(
  dir: string,
  options: { readonly json?: boolean },
  record: (folder: ClassFolder) => Promise<Revision | undefined>,
): Promise<Publication | undefined> {
  const classroom = await import("@workbook/classroom/internal");
  const folder = classroom.classFolder(resolve(dir));
  const unlock = classroom.lockClass(folder.dir);
  let listEdits: ReturnType<typeof classroom.saveEditedSubmissions> = () => [];

  try {
    const describeSettings = await watchSettings(folder);
    const rollBack = takeSnapshot(folder);
    let revision: Revision | undefined;
    try {
      classroom.updateHistory(folder);
      classroom.completeRecords(folder);
      const listSavedEdits = classroom.saveEditedSubmissions(folder);
      revision = await record(folder);
      listEdits = listSavedEdits;
    } catch (error) {
      rollBack();
      throw error;
    }

    classroom.updateHistory(folder);
    classroom.writeGitFiles(folder);
    createPrinter(options)(describeSettings());
    const hasGrades = revision?.gradebook !== undefined || existsSync(folder.gradebook);
    if (!revision || !hasGrades) return undefined;

    const publication = await classroom.publishClass(root, folder, revision);
    if (!options.json) process.stdout.write(await publicationText(publication));
    return publication;
  } finally {
    unlock();
    for (const edit of listEdits()) createPrinter(options)(editText(edit.task, edit.copy, edit.student));
  }
}

/** For commands that only read a class: publishes first if a file was edited, so that all tables agree. */
export async function publishEdits(dir: string): Promise<void> {
  const { classFolder, isOutdated } = await import("@workbook/classroom/internal");
  if (isOutdated(classFolder(resolve(dir)))) await changeClass(dir, {}, async () => ({}));
}

function editText(task: string, copy: string, student: string): string {
  const lines = formatLines(
    `The files of ${student} for ${task} were edited in the class's folder, but only what was handed in is graded.`,
    `The edited version is saved in ${displayPath(copy)}.`,
  );
  const grade = `npm run review -- ${task.replace(/-tests$/, "")} ${displayPath(copy)}`;
  return `\n${yellow(lines)}${formatLines(`To see its score: ${grade}`, "To let that count, set the grade with --points.")}`;
}
