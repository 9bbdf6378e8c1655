/** Runs a command's change to a class, and prints what comes of it. */

import { resolve } from "node:path";
import type { ClassFolder, EncodingOptions, Notice, Publication, Revision } from "@workbook/classroom/internal";
import { root } from "@workbook/course/internal/installation";
import { createPrinter, formatNotice } from "./messages.ts";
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
 * If it throws, or if this is a dry run, the class is left as it was.
 * @returns nothing if the class has no grades yet
 */
export async function changeClass(
  dir: string,
  options: EncodingOptions & { readonly json?: boolean; readonly dryRun?: boolean },
  record: (folder: ClassFolder) => Promise<Change | undefined>,
): Promise<Publication | undefined> {
  const classroom = await import("@workbook/classroom/internal");
  const folder = classroom.classFolder(resolve(dir));
  const print = createPrinter(options);

  const notices: Notice[] = [];
  const onNotice = (notice: Notice) => {
    notices.push(notice);
    print(formatNotice(notice, classroom.describeNotice(notice)));
  };
  let change: Change | undefined;
  const publication = await classroom.changeClass(root, folder, { ...options, onNotice }, async () => {
    change = await record(folder);
    return change;
  });
  if (!publication) return undefined;
  if (!options.json) print(await publicationText(publication));

  // This comes last, because the list of students can still have the changes of earlier runs.
  const hasEdits = notices.some(({ code }) => code === "setting" || code === "edited-submission");
  const conclusion = change?.describeNoChange?.(hasEdits);
  if (conclusion && !publication.hasChanged && !publication.hasRepaired) print(`\n${conclusion}`);
  return publication;
}
