/**
 * `npm run build`, `lint` and `typecheck`: run the turbo task of that name, or with arguments the tool itself. This
 * file imports little, so that the linter still starts when a package is broken.
 */
import { spawnSync } from "node:child_process";
import { rmSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { loadSource, runSource } from "@workbook/launcher";
import { canUseTurbo, type RootTask } from "./can-use-turbo.ts";

const root = resolve(fileURLToPath(new URL("../../../..", import.meta.url)));
const [task, ...args] = process.argv.slice(2) as [RootTask, ...string[]];

/** What each task runs when it bypasses turbo. */
const directCommands: Record<RootTask, readonly [script: string, ...args: string[]]> = {
  build: [runSource, join(root, "packages/site/src/build.ts")],
  lint: [join(root, "node_modules/@biomejs/biome/bin/biome"), "check", "."],
  typecheck: [runSource, join(root, "packages/tools/src/check/main.ts"), "--types"],
};

if (canUseTurbo(root, task, args, process.env)) await runTurbo();
else await runScript(...directCommands[task], ...args);

async function runTurbo(): Promise<void> {
  if (task === "typecheck") await syncStarters();
  if (task === "build") prepareBuild();

  process.env["TURBO_TELEMETRY_DISABLED"] = "1";
  const options = ["--continue", "--output-logs=errors-only", "--no-update-notifier"];
  await runScript(join(root, "node_modules/turbo/bin/turbo"), "run", task, ...options);
}

/** Creates each exercise's `src/`, which its tests import. `course` loads only now, so `lint` doesn't depend on it. */
async function syncStarters(): Promise<void> {
  const { readyCourse } = await loadSource(pathToFileURL(join(root, "packages/course/src/ready-course.ts")));
  (readyCourse as (root: string) => void)(root);
}

function prepareBuild(): void {
  // turbo restores a cached output on top of whatever is there.
  for (const output of ["docs/api", "docs/.vitepress/dist"])
    rmSync(join(root, output), { recursive: true, force: true });

  // The site shows the commit and the origin. In a linked worktree, turbo can't hash the files in which Git keeps them.
  const git = (...args: string[]) => spawnSync("git", args, { cwd: root, encoding: "utf8" }).stdout;
  process.env["SITE_CHECKOUT"] = `${git("rev-parse", "HEAD")}${git("config", "remote.origin.url")}`;
}

/**
 * Runs a script in this process, so that it receives the signals. The `?task` suffix bypasses the module cache: the
 * script may be `runSource`, which has already been loaded to run this file.
 */
async function runScript(script: string, ...args: string[]): Promise<void> {
  process.argv = [process.execPath, script, ...args];
  await import(`${pathToFileURL(script).href}?${task}`);
}
