/**
 * Workspaces import each other's sources, so each `typecheck` task would check the engine again. Instead, a task starts
 * from the `.tsbuildinfo` of the last one with the same tsconfig.json. To `tsc --incremental`, that is one project
 * whose files have changed.
 */
import { createHash } from "node:crypto";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { writeAtomic } from "@workbook/launcher";

const cache = fileURLToPath(new URL("../../../../node_modules/.cache/workbook/types", import.meta.url));

/** Calls `compile` with the arguments that it must add for the project in this folder. */
export async function withSharedBuildInfo<T>(folder: string, compile: (args: string[]) => T | Promise<T>): Promise<T> {
  const tsconfig = readFileSync(join(folder, "tsconfig.json"));
  const sharedFile = join(cache, `${createHash("sha256").update(tsconfig).digest("hex").slice(0, 16)}.tsbuildinfo`);

  // turbo runs several tasks at a time, so each gets its own copy, and one thread.
  const ownFile = join(cache, `${process.pid}.tsbuildinfo`);
  copyIfExists(sharedFile, ownFile);
  const result = await compile(["--incremental", "--tsBuildInfoFile", ownFile, "--singleThreaded"]);

  copyIfExists(ownFile, sharedFile);
  rmSync(ownFile, { force: true });
  return result;
}

function copyIfExists(from: string, to: string): void {
  if (existsSync(from)) writeAtomic(to, readFileSync(from, "utf8"));
}
