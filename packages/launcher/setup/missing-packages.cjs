/** Compares package-lock.json with npm's hidden lockfile in node_modules, which takes a few milliseconds. */
const { createHash } = require("node:crypto");
const { existsSync, readdirSync, readFileSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");

const stampFile = "node_modules/.workbook-packages";

/** Returns the first package that is missing or has the wrong version, if any. */
function findMissingPackage(root) {
  const lockfile = join(root, "package-lock.json");
  const hiddenLockfile = join(root, "node_modules", ".package-lock.json");
  if (!existsSync(lockfile)) return undefined;
  // npm writes the hidden lockfile last, so an interrupted installation has none.
  if (!existsSync(hiddenLockfile)) return "node_modules";
  const stamp = join(root, stampFile);
  if (existsSync(stamp) && readFileSync(stamp, "utf8") === fingerprint(root)) return undefined;
  const installedPackages = readPackages(hiddenLockfile);
  // A workspace is linked, so a new version of it needs no installation.
  const isInstalled = ([path, { version }]) =>
    path.includes("node_modules/")
      ? installedPackages[path]?.version === version
      : version === undefined || path in installedPackages;
  const missing = Object.entries(readPackages(lockfile)).find((entry) => isNeededHere(entry) && !isInstalled(entry));
  return missing?.[0];
}

/** Returns the first exercise or solution that the lock file lacks, if any. `npm ci` would reject the course. */
function findUnlockedWorkspace(root) {
  const lockedPackages = readPackages(join(root, "package-lock.json"));
  return ["exercises", "solutions"]
    .filter((parent) => existsSync(join(root, parent)))
    .flatMap((parent) => readdirSync(join(root, parent)).map((name) => `${parent}/${name}`))
    .find((folder) => existsSync(join(root, folder, "package.json")) && !(folder in lockedPackages));
}

/**
 * Marks the installation as complete until either lockfile changes. Otherwise a package that npm skips on this machine
 * would trigger an installation before every command.
 */
function markInstalled(root) {
  writeFileSync(join(root, stampFile), fingerprint(root));
}

function fingerprint(root) {
  const hash = createHash("sha256");
  for (const file of ["package-lock.json", "node_modules/.package-lock.json"])
    hash.update(readFileSync(join(root, file)));
  return hash.digest("hex");
}

function readPackages(file) {
  return JSON.parse(readFileSync(file, "utf8")).packages;
}

/**
 * Optional packages are required on the platform that they were built for, because a clone may have been copied from
 * another machine with its node_modules. Packages for a specific libc are never required, since each machine has only
 * some of them.
 */
function isNeededHere([path, { optional, os = [], cpu = [], libc }]) {
  if (path === "") return false;
  return !optional || (libc === undefined && os.includes(process.platform) && cpu.includes(process.arch));
}

module.exports = { markInstalled, findMissingPackage, findUnlockedWorkspace };
