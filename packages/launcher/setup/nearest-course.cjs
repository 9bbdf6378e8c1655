/**
 * Finds the course for the working directory. npm runs another copy's `workbook` binary if that package was requested
 * by name or is installed globally.
 */
const { existsSync } = require("node:fs");
const { dirname, join } = require("node:path");

const name = join("node_modules", "distributed-transactions-workbook");
const root = join(__dirname, "..", "..", "..");

/**
 * The binary of the course in this folder or an ancestor; undefined if the running copy is the right one, or the only
 * one.
 */
function nearestCourse() {
  if (!root.endsWith(name) || hasExercises(root.slice(0, -name.length))) return undefined;
  for (let folder = process.cwd(); ; folder = dirname(folder)) {
    const command = join(folder, name, "packages", "launcher", "bin.cjs");
    if (hasExercises(folder) && existsSync(command)) return command;
    if (dirname(folder) === folder) return undefined;
  }
}

function hasExercises(folder) {
  return existsSync(join(folder, "exercises"));
}

module.exports = { nearestCourse };
