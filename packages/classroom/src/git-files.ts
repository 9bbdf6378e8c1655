/** Lets two copies of a class merge in Git. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type ClassFolder, saveFile } from "@workbook/intake/internal";

const rules = {
  ".gitignore": ["/.local/", "/report/", "/exports/", "/grading.lock"],
  ".gitattributes": ["overrides.jsonl merge=union"],
} as const;

/** Adds the rules once, after any of the instructor's own. */
export function writeGitFiles({ dir }: ClassFolder): void {
  for (const [name, lines] of Object.entries(rules)) {
    const path = join(dir, name);
    const text = existsSync(path) ? `${readFileSync(path, "utf8").trimEnd()}\n` : "";
    if (!text.includes(lines[0])) saveFile(path, `${text}${lines.join("\n")}\n`);
  }
}
