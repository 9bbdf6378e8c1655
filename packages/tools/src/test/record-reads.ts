/**
 * Runs before each test file: notes which files it reads with `readFileSync`, so that a suite can check that turbo
 * hashes them. It doesn't see what child processes read.
 */
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { resolve } from "node:path";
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
  meta.reads = [...reads];
});
