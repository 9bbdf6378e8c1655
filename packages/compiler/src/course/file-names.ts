/** Internal: reads the names in a folder in the same way on Linux, macOS and Windows. */
import { readdirSync } from "node:fs";
import { basename, join } from "node:path";

const folderSettings = new Set([".DS_Store", "Thumbs.db", "desktop.ini"]);

/**
 * True for a file that macOS or Windows adds by itself. In an archive or on a foreign disk, macOS keeps attributes in
 * `._NAME`.
 */
export function isSystemFile(path: string): boolean {
  const name = basename(path);
  return name.startsWith("._") || folderSettings.has(name);
}

/** Like `readdirSync`, without the system's own files. */
export function listNames(folder: string, { recursive = false } = {}): string[] {
  return readdirSync(folder, { recursive, encoding: "utf8" }).filter((path) => !isSystemFile(path));
}

/**
 * Finds a path below a folder by listing each folder on the way, because on Windows and macOS `Shop.ts` would open
 * `shop.ts`. Letter case must match, but Unicode normalization needn't, because that difference is invisible.
 *
 * @param path normalized, with `/` as the separator
 * @returns the absolute path, as it is spelled on disk
 */
export function findExactPath(folder: string, path: string): string | undefined {
  let found = folder;
  for (const part of path.split("/").filter((part) => part !== ".")) {
    const names = listIfFolder(found);
    const name = names.includes(part) ? part : names.find((name) => name.normalize() === part.normalize());
    if (name === undefined) return undefined;
    found = join(found, name);
  }
  return found;
}

function listIfFolder(path: string): string[] {
  try {
    return listNames(path);
  } catch (error) {
    if (["ENOENT", "ENOTDIR", "ELOOP", "EACCES"].includes((error as NodeJS.ErrnoException).code ?? "")) return [];
    throw error;
  }
}
