/** Finds out which edition of the course a submission was written against. */
import { type Edition, editionFile, editionFormat, editionSchema } from "@workbook/grading/edition";
import { logOnce } from "../read/text.ts";
import type { Entry } from "./entries.ts";
import { fileNameOf } from "./file-names.ts";

const maxBytes = 64 * 1024;

/**
 * Reads the record next to the work's folder. It's empty for work that is laid out as version 0.1.0 left it, which
 * wrote no record, and `undefined` if nothing can be said, as for loose files and for a format of a later version.
 */
export async function readEdition(
  entries: readonly Entry[],
  folder: string,
  task: string,
): Promise<Edition | undefined> {
  const record = entries.find(({ path, what }) => !what && path === folder.replace(/src\/$/i, "") + editionFile);
  if (!record) {
    // A full clone has no record either, but only later versions have a changelog.
    const isLaterClone = entries.some(({ path }) => fileNameOf(path) === "CHANGELOG.md");
    return folder.endsWith(`${task}/src/`) && !isLaterClone ? {} : undefined;
  }

  try {
    const stored = JSON.parse(String(await record.read(maxBytes)));
    const isLaterFormat = stored.schema !== editionFormat && /^workbook\.edition\/\d{1,4}$/.test(stored.schema);
    if (!isLaterFormat) return editionSchema.parse(stored);

    logOnce(
      `The ${editionFile} of a submission for ${task} has the format ${stored.schema}, but this version of the course reads only ${editionFormat}. The work is graded as usual. To compare the student's requirements with yours, run: npm run update`,
    );
    return undefined;
  } catch {
    return {}; // A damaged record is no reason to reject the work.
  }
}
