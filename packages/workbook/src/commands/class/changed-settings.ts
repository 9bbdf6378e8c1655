/** Says which settings have changed since the last command, whether by an option, an import or an edit of the file. */
import type { ClassFolder } from "@workbook/classroom";
import { formatLines } from "./messages.ts";

/** Call this before a command. Afterwards, the returned function saves the new settings and describes each change. */
export async function watchSettings(folder: ClassFolder): Promise<() => string> {
  const { readClassSettings, readPublished, updatePublished } = await import("@workbook/classroom/internal");
  const read = () => {
    try {
      return Object.fromEntries(flatten(readClassSettings(folder.settings, () => {})));
    } catch {
      return undefined; // The command reports missing or invalid settings, or is about to correct them.
    }
  };
  const before = readPublished(folder).settings ?? read();

  return () => {
    const after = read();
    updatePublished(folder, { settings: after });
    if (!before || !after) return "";

    const paths = Object.keys({ ...before, ...after }).filter((path) => before[path] !== after[path]);
    return formatLines(...paths.map((path) => `setting ${path}: ${format(before[path])} → ${format(after[path])}`));
  };
}

function flatten(value: unknown, path: readonly string[] = []): [path: string, value: string][] {
  if (value === undefined || value === null) return [];
  if (typeof value !== "object") return [[path.join("."), String(value)]];
  return Object.entries(value).flatMap(([key, child]) => flatten(child, [...path, key]));
}

/** Shortens a deadline to its minute and its offset. */
function format(value = "none"): string {
  return value.replace(/^([\d-]{10})T(\d\d:\d\d)[\d:.]*Z?/, "$1 $2 UTC");
}
