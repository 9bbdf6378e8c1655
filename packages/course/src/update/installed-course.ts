/** Keeps a learner's folder in sync with the course package that npm has installed in it. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { homeOf, versionOf } from "@workbook/grading/course";
import { writeAtomic } from "@workbook/launcher";
import { learnerFiles, scripts, workspaces } from "../init/learner-files.ts";
import { formatJson } from "../json.ts";
import { type Files, hashFiles, listCourseFiles } from "./files.ts";
import { hasInstalledVersion, readInstallTime, readRecord, recordFile, settledFile, writeRecord } from "./record.ts";
import { type NewVersion, updateCourse } from "./update-course.ts";

const hiddenRequirements = /^exercises\/[^/]+\/grading\//;

/** Brings the learner's folder to the version of the installed package. */
export function updateFromPackage(root: string, dryRun = false): string | undefined {
  return updateCourse({ root: homeOf(root), ...readInstalledVersion(root), dryRun });
}

/**
 * Updates the folder after npm has installed another version or build. In a new folder, only writes the record.
 *
 * @returns the message for the learner, if any
 */
export function syncWithPackage(root: string): string | undefined {
  if (hasInstalledVersion(root)) return undefined;
  if (readRecord(homeOf(root), recordFile) !== undefined) {
    addCommands(homeOf(root));
    return updateFromPackage(root);
  }
  const { files, ...version } = readInstalledVersion(root);
  writeRecord(homeOf(root), { files: hashFiles(files), ...version }, [recordFile, settledFile]);
  return undefined;
}

/** Adds new scripts and the workspaces. The rest of the folder's `package.json` belongs to the learner and to npm. */
function addCommands(home: string): void {
  const file = join(home, "package.json");
  const manifest = JSON.parse(readFileSync(file, "utf8")) as { scripts?: object; workspaces?: unknown };
  const additions = { workspaces: manifest.workspaces ?? workspaces, scripts: { ...scripts, ...manifest.scripts } };
  writeAtomic(file, formatJson({ ...manifest, ...additions }));
}

function readInstalledVersion(root: string) {
  return {
    ...selectLearnerVersion(listCourseFiles(root)),
    version: versionOf(root),
    installedAt: readInstallTime(root),
  };
}

/** The files for a learner's folder, and the hashes of the hidden requirements. */
export function selectLearnerVersion(course: Files): Required<Pick<NewVersion, "files" | "judging">> {
  const hiddenFiles = new Map([...course].filter(([path]) => hiddenRequirements.test(path)));
  return { files: learnerFiles(course), judging: hashFiles(hiddenFiles) };
}
