/**
 * Symlinks the workspace packages into node_modules. In a clone npm does that, but an installed course is a single
 * package.
 */
const { existsSync, mkdirSync, readdirSync, realpathSync, rmSync, symlinkSync } = require("node:fs");
const { basename, dirname, join } = require("node:path");

function linkPackages(root) {
  const links = join(root, "node_modules", "@workbook");
  if (existsSync(links)) {
    if (basename(dirname(root)) !== "node_modules" || pointsHere(root, links)) return;
    // The learner has moved or copied the folder, and the links point to the old location, which may still exist.
    rmSync(links, { recursive: true });
  }
  mkdirSync(links, { recursive: true });
  for (const folder of ["packages", "exercises", "solutions"]) {
    if (!existsSync(join(root, folder))) continue;
    for (const name of readdirSync(join(root, folder))) {
      const target = join(root, folder, name);
      const manifest = join(target, "package.json");
      if (existsSync(manifest)) link(target, join(links, require(manifest).name.replace("@workbook/", "")));
    }
  }
}

/** Checking one link is enough, because they are all created together. */
function pointsHere(root, links) {
  try {
    return realpathSync(join(links, "launcher")) === realpathSync(join(root, "packages", "launcher"));
  } catch (_) {
    return false;
  }
}

function link(target, path) {
  try {
    // A junction needs no special privileges on Windows.
    symlinkSync(target, path, "junction");
  } catch (error) {
    // A concurrent command has created it.
    if (error.code !== "EEXIST") throw error;
  }
}

module.exports = { linkPackages };
