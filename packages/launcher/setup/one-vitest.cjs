/**
 * Keeps every exercise on the course's Vitest, whatever version an instructor's own exercise pins, so that a security
 * update reaches it too. `overrides` in package.json does that on npm 11, but npm 10 ignores it in a workspace.
 */
const { existsSync, readFileSync, rmSync } = require("node:fs");
const { join } = require("node:path");

/** What an installation of Vitest puts into a `node_modules`. */
const vitestPaths = [".bin/vitest", ".bin/vitest.cmd", ".bin/vitest.ps1", "@vitest", "vitest"];

/** The folders of the workspaces that ask for another version of Vitest than the lock file has for the course. */
function listOtherPins(root) {
  const lockfile = join(root, "package-lock.json");
  if (!existsSync(lockfile)) return [];

  const { packages } = JSON.parse(readFileSync(lockfile, "utf8"));
  const courseVersion = packages["node_modules/vitest"]?.version;
  const workspaces = Object.keys(packages).filter((path) => /^(exercises|solutions)\/[^/]+$/.test(path));

  return workspaces.filter((folder) => {
    const { dependencies, devDependencies } = packages[folder];
    const pin = devDependencies?.vitest ?? dependencies?.vitest ?? "*";
    return pin !== "*" && pin !== courseVersion;
  });
}

/** Removes the copies that npm 10 has installed for those workspaces. */
function removeOtherVitests(root) {
  for (const folder of listOtherPins(root))
    for (const path of vitestPaths) rmSync(join(root, folder, "node_modules", path), { recursive: true, force: true });
}

module.exports = { listOtherPins, removeOtherVitests };
