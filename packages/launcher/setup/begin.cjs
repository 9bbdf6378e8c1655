/** Finishes an interrupted update, installs missing packages, and runs the program named on the command line. */
const { existsSync } = require("node:fs");
const { join, resolve } = require("node:path");
const { pathToFileURL } = require("node:url");

const root = join(__dirname, "..", "..", "..");

prepare().then(runProgram, async (error) => {
  const { diskSentence } = await import("../src/disk-sentence.js");
  process.stderr.write(`${diskSentence(error) ?? error.message}\n`);
  process.exitCode = error.exitCode ?? 1;
});

/** Checks the folder's path first, so that nobody waits for an installation that can't work. */
async function prepare() {
  const finisher = join(root, ".workbook", "update", "finish.cjs");
  if (existsSync(finisher)) process.stderr.write(require(finisher).finishUpdate(root));
  // Loaded only now, because an interrupted update leaves a mix of old and new files. So an older version of this file
  // may load these modules: their paths and export names must not change (see README.md).
  const { sentenceOnFolder } = require("./folder.cjs");
  const { installWhatIsMissing } = require("./install.cjs");
  const { linkPackages } = require("./link-packages.cjs");
  const pathError = sentenceOnFolder(root);
  if (pathError !== undefined) throw new Error(pathError);
  await installWhatIsMissing(root);
  linkPackages(root);
}

/**
 * Runs a TypeScript source through the build cache, and any other script directly. Either sees its usual
 * `process.argv`.
 */
function runProgram() {
  if (process.argv[2].endsWith(".ts")) return import("../src/run-source.js");
  process.argv.splice(1, 2, resolve(root, process.argv[2]));
  return import(pathToFileURL(process.argv[1]).href);
}
