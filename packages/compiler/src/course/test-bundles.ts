/**
 * A cache of bundles that lasts for one full run of this project's test suite, in which several processes compile the
 * same mutants and variants. No test changes the course's own files, so a target's name is enough for a key.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { deserialize, serialize } from "node:v8";
import type { Bundle } from "../bundle/compile.ts";
import type { BundleOptions } from "./bundle-options.ts";
import { findTestHome } from "./test-home.ts";

/** Calls `compile`, unless another process of this test run has compiled the same target. */
export async function shareAmongTests(options: BundleOptions, compile: () => Promise<Bundle>): Promise<Bundle> {
  const file = findCacheFile(options);
  if (file === undefined) return compile();

  try {
    return deserialize(readFileSync(file));
  } catch {
    // The file is missing, or another process is still writing it.
    const bundle = await compile();
    writeOnce(file, serialize(bundle));
    return bundle;
  }
}

function findCacheFile({ root, exerciseId, target, debug, notesRuns }: BundleOptions): string | undefined {
  const folder = process.env["WORKBOOK_TEST_BUNDLES"];
  const isTestedCourse = findTestHome(root) !== undefined;
  const isMutantOrVariant = target.kind === "mutant" || target.kind === "variant";
  if (!folder || !isTestedCourse || !isMutantOrVariant || debug || notesRuns) return undefined;

  return join(folder, `${exerciseId}.${target.kind}.${target.name}`);
}

function writeOnce(file: string, contents: Uint8Array): void {
  try {
    writeFileSync(file, contents, { flag: "wx" });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EEXIST") throw error;
  }
}
