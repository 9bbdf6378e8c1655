/**
 * Temporary folders. A test doesn't have to remove them: the global setup puts them all in one folder, and deletes that
 * after the run.
 */
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

/** Contents by relative path. */
type Files = Readonly<Record<string, string | Buffer>>;

/** Creates an empty folder whose name starts with the prefix. */
export function createTempFolder(prefix = "workbook-"): string {
  return mkdtempSync(join(tmpdir(), prefix));
}

/** Writes files below a folder, replacing those that exist. Returns the folder. */
export function writeFiles(folder: string, files: Files): string {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}

/** Creates a temporary folder that holds these files. */
export function folderWith(files: Files): string {
  return writeFiles(createTempFolder(), files);
}
