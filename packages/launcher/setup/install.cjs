/** Installs missing packages, under a lock so that concurrent commands install only once. */
const { spawn } = require("node:child_process");
const { constants } = require("node:os");
const { basename, join } = require("node:path");
const { markInstalled, findMissingPackage, findUnlockedWorkspace } = require("./missing-packages.cjs");
const { withLock } = require("./lock.cjs");
const { listOtherPins, removeOtherVitests } = require("./one-vitest.cjs");

const signals = ["SIGINT", "SIGTERM", "SIGHUP"];

async function installWhatIsMissing(root) {
  if (findMissingPackage(root) !== undefined) {
    const onWait = () => log("Waiting for another command to finish installing the packages.");
    await withLock(join(root, ".workbook", "installing"), () => install(root), onWait);
  }
  removeOtherVitests(root);
}

async function install(root) {
  const missing = findMissingPackage(root);
  // The previous lock holder has installed them.
  if (missing === undefined) return;
  const isFirst = missing === "node_modules";
  log(
    isFirst
      ? "Installing the workbook's packages. This happens once, and can take a few minutes."
      : `Updating the packages: ${missing} is missing or doesn't match package-lock.json.`,
  );
  // `npm ci` starts by deleting node_modules, including our caches. Offline, that would leave no packages at all.
  const command = isFirst ? chooseFirstCommand(root) : ["install", "--no-save"];
  // Grading needs the dev dependencies, even if NODE_ENV is `production`.
  const { code, signal } = await runNpm(root, [...command, "--include=dev", "--include=optional", "--loglevel=warn"]);
  if (code === 0) return markInstalled(root);
  // Clear the spinner that npm leaves behind.
  if (process.stderr.isTTY) process.stderr.write("\r\x1b[K");
  const reason = signal ? "The installation was stopped" : "npm could not install the packages; see its output above";
  const exitCode = signal ? 128 + constants.signals[signal] : 1;
  throw Object.assign(new Error(`${reason}. Run the command again to retry.`), { exitCode });
}

/**
 * `npm ci` rejects a lock file that lacks a workspace, such as an instructor's own exercise. That of npm 10 also rejects
 * one that lacks the Vitest which such an exercise pins.
 */
function chooseFirstCommand(root) {
  const unlocked = findUnlockedWorkspace(root);
  if (unlocked === undefined) return listOtherPins(root).length === 0 ? ["ci"] : ["install", "--no-save"];

  log(`Adding ${unlocked} to package-lock.json. To add it to the course's lists too, run: npm run check -- --write`);
  return ["install"];
}

/**
 * Runs the same npm that started this command. Its output goes to stderr, because a program may be parsing our stdout.
 */
function runNpm(root, args) {
  const options = { cwd: root, stdio: ["ignore", 2, 2] };
  const script = process.env.npm_execpath ?? "";
  const isNpm = basename(script) === "npm-cli.js";
  const child = isNpm
    ? spawn(process.execPath, [script, ...args], options)
    : spawn("npm", args, { ...options, shell: process.platform === "win32" });
  // Handle signals, so that the lock is held until npm has exited.
  let receivedSignal;
  const forward = (signal) => {
    receivedSignal = signal;
    // On a catchable signal, npm would spend half a minute rolling back. The next command notices the missing packages
    // anyway.
    child.kill("SIGKILL");
  };
  for (const signal of signals) process.on(signal, forward);
  return new Promise((resolve, reject) => {
    child.once("error", reject);
    child.once("close", (code) => resolve({ code, signal: receivedSignal }));
  }).finally(() => {
    for (const signal of signals) process.off(signal, forward);
  });
}

function log(message) {
  process.stderr.write(`${message}\n`);
}

module.exports = { installWhatIsMissing };
