/**
 * Runs before each test file: notes which files it reads with `readFileSync`, so that a suite can check that turbo
 * hashes them. It doesn't see what child processes read.
 */
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll } from "vitest";

declare module "vitest" {
  interface TaskMeta {
    /** The absolute paths of the files that a test file has read. */
    reads?: readonly string[];
  }
}

const { readFileSync } = fs;
const reads = new Set<string>();

fs.readFileSync = ((file, options) => {
  if (typeof file === "string") reads.add(resolve(file));
  else if (file instanceof URL) reads.add(fileURLToPath(file));
  return readFileSync(file, options);
}) as typeof readFileSync;
syncBuiltinESMExports();

// biome-ignore lint/correctness/noEmptyPattern: Vitest requires a pattern here, from which it reads the fixtures
afterAll(({}, { meta }) => {
  fs.readFileSync = readFileSync;
  syncBuiltinESMExports();
  meta.reads = [...reads].flatMap((file) => [file, ...listBuildInputs(file)]);
});

/**
 * The sources of a cached build, if the file is its entry. Only the first test that needs a build reads them, so
 * without these the result would depend on the order of the suites.
 */
function listBuildInputs(file: string): string[] {
  const isEntry = file.includes(join(".cache", "workbook")) && file.endsWith(".json") && fs.existsSync(file);
  return isEntry ? (JSON.parse(readFileSync(file, "utf8")).inputs ?? []) : [];
}
