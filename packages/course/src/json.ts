/** JSON output: files, and `--json` on stdout. */
import { existsSync } from "node:fs";
import { dirname, resolve } from "node:path";

/** Formats a value as the contents of a JSON file. */
export function formatJson(value: unknown, indent = 2): string {
  return `${JSON.stringify(value, null, indent)}\n`;
}

/** Prints a command's result for `--json`. The kind becomes the schema tag: `hint` becomes `workbook.hint/1`. */
export function printJson(kind: string, data: Readonly<Record<string, unknown>>): void {
  process.stdout.write(formatJson({ schema: `workbook.${kind}/1`, ...data }));
}

/** Checks the folder of `--json FILE` up front, so that a typo doesn't waste a long run. */
export function requireReportFolder(file: string): void {
  const folder = dirname(resolve(file));
  if (!existsSync(folder)) throw new Error(`--json ${file}: there is no folder ${folder}; create it first`);
}
