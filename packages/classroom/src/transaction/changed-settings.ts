/** Says which settings have changed since the last command, whether by an option, an import or an edit of the file. */
import { type ClassFolder, readClassSettings } from "@workbook/intake";
import { readPublished, updatePublished } from "../records/published.ts";
import type { Notice } from "./notices.ts";

type Settings = Record<string, string> | undefined;

/** Call this before a command. Afterwards, the returned function saves the new settings and lists each change. */
export function watchSettings(folder: ClassFolder): () => Notice[] {
  const before = readPublished(folder).settings ?? readSettings(folder);

  return () => {
    const after = readSettings(folder);
    updatePublished(folder, { settings: after });
    return listChanges(before, after);
  };
}

/** Whether the file was edited or pulled since the last command. The browser's extensions are decisions instead. */
export function hasEditedSettings(folder: ClassFolder): boolean {
  const changes = listChanges(readPublished(folder).settings, readSettings(folder));
  return changes.some(({ path }) => path.split(".")[2] !== "extensions");
}

function readSettings(folder: ClassFolder): Settings {
  try {
    return Object.fromEntries(flatten(readClassSettings(folder.settings, () => {})));
  } catch {
    return undefined; // The command reports missing or invalid settings, or is about to correct them.
  }
}

function listChanges(before: Settings, after: Settings) {
  if (!before || !after) return [];

  const paths = Object.keys({ ...before, ...after }).filter((path) => before[path] !== after[path]);
  return paths.map((path) => ({ code: "setting", path, from: before[path], to: after[path] }) as const);
}

function flatten(value: unknown, path: readonly string[] = []): [path: string, value: string][] {
  if (value === undefined || value === null) return [];
  if (typeof value !== "object") return [[path.join("."), String(value)]];
  return Object.entries(value).flatMap(([key, child]) => flatten(child, [...path, key]));
}
