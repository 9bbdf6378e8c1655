/**
 * npm's `prepare` script: builds the course site before packing, because an installed course has no tools to build it.
 * npm also runs this script after every installation, when it only removes any second Vitest.
 */
const { spawnSync } = require("node:child_process");
const { existsSync } = require("node:fs");
const { join, resolve } = require("node:path");
const { removeOtherVitests } = require("./one-vitest.cjs");

const root = join(__dirname, "..", "..", "..");
removeOtherVitests(root);

// npm sets `npm_package_resolved` only while packing. Drop it, so that an installation inside the build doesn't build
// again.
const { npm_command: command, npm_package_resolved: origin, ...env } = process.env;
// `npx workbook` in a clone only links the clone, and the clone serves its site from the sources.
const isLinked = origin === "null" || (command === "exec" && resolve(env.npm_config_local_prefix ?? "") === root);
const isFromRepository = command !== "pack" && origin !== undefined && !isLinked;
// An unpacked package has the built site, but not its sources.
const buildScript = join(root, "packages", "site", "src", "build.ts");
const canBuild = existsSync(buildScript);
if (canBuild && (command === "pack" || isFromRepository)) {
  process.stderr.write("Building the course site for the package. This takes a few minutes.\n");
  // npm shows the output of a package's own scripts only if they fail.
  const args = [join(__dirname, "..", "run.cjs"), buildScript];
  const { status } = spawnSync(process.execPath, args, { cwd: root, env, stdio: ["ignore", 2, 2] });
  process.exitCode = status ?? 1;
}
