/** Recognizes a file that a Git merge has left unresolved, and says how to resolve it without losing a decision. */

import { basename, dirname } from "node:path";
import { quotePath } from "@workbook/launcher/internal/paths";
import { createInputError } from "../problems/input-error.ts";

/** `class` restores these from the downloads and the logs of decisions. */
const restoredFiles = new Set(["gradebook.json", "published.json", "collected.json", "notes.json", "comments.json"]);

/** Returns `undefined` if the text has no conflict markers. */
export function describeConflict(file: string, text: string): string | undefined {
  // The flag `m` would also end a line at U+2028, which Git doesn't, and which JSON leaves unescaped.
  const index = `\n${text}`.search(/\n(<{7}|>{7})( |\r?\n|$)/);
  if (index < 0) return undefined;

  const line = text.slice(0, index).split("\n").length;
  return `${file}:${line} has conflict markers from a Git merge.\n  ${suggestResolution(file)}`;
}

export function requireNoConflict(file: string, text: string): void {
  const conflict = describeConflict(file, text);
  if (conflict) throw createInputError("merge-conflict", conflict);
}

function suggestResolution(file: string): string {
  const name = basename(file);
  if (restoredFiles.has(name))
    return `Keep either side. During the merge: git -C ${quotePath(dirname(file))} checkout --theirs ${name}`;
  if (name.endsWith(".jsonl")) return "Delete the markers, and keep the lines of both sides.";
  return "Edit the file: keep the changes of both sides, or one where they contradict, and delete the markers.";
}
