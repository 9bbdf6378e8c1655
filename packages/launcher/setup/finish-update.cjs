/**
 * Applies a staged course update, like a redo log: `.workbook/update` holds the new files, and `steps.json` lists the
 * renames. Every step is idempotent, so the next command finishes an update that was killed. This file has no
 * dependencies and is copied into that folder, because a half-updated course has modules that may not fit together.
 */
const { createHash } = require("node:crypto");
const fs = require("node:fs");
const { dirname, join } = require("node:path");

/**
 * Applies the staged update, and returns the message for the learner. If a file can't be replaced, the error says what
 * to do.
 */
function finishUpdate(root) {
  const staging = join(root, ".workbook", "update");
  const { steps, text } = JSON.parse(fs.readFileSync(join(staging, "steps.json"), "utf8"));
  const backups = steps.flatMap((step) => {
    try {
      return applyStep(root, staging, step) ?? [];
    } catch (error) {
      throw new Error(
        `The course update stopped at ${step.path}: ${error.message}\nClose any program that is using this file, then run any workbook command to resume the update.`,
      );
    }
  });
  // Rename before deleting: a half-deleted folder would look like an unfinished update.
  const trash = `${staging}-${process.pid}`;
  ignoreMissing(() => renameWithRetry(staging, trash));
  fs.rmSync(trash, { recursive: true, force: true });
  return text + backups.map((path) => `You changed a file during the update. It is kept as ${path}\n`).join("");
}

/**
 * Installs or removes one file. If the learner has changed it since the plan was made, backs it up and returns the
 * backup's path.
 */
function applyStep(root, staging, { path, untouched, next, aside }) {
  const file = join(root, path);
  const stagedFile = join(staging, "files", path);
  const isNew = next !== undefined;
  // Already applied by an earlier attempt.
  if (isNew && !fs.existsSync(stagedFile)) return undefined;
  const current = hashFile(file);
  const isModified = current !== undefined && current !== untouched && current !== next;
  if (isNew) clearParents(root, dirname(path));
  const backup = isModified ? backUp(root, path, aside) : undefined;
  if (!isNew) remove(root, path);
  else {
    if (current !== undefined && !isModified) fs.chmodSync(stagedFile, fs.statSync(file).mode);
    fs.mkdirSync(dirname(file), { recursive: true });
    ignoreMissing(() => renameWithRetry(stagedFile, file));
  }
  return backup === aside ? undefined : backup;
}

/** Moves a learner's file or folder to the planned backup path, or to an unused one. */
function backUp(root, path, plannedPath) {
  const name =
    plannedPath !== undefined && !fs.existsSync(join(root, plannedPath)) ? plannedPath : asideName(root, path);
  ignoreMissing(() => renameWithRetry(join(root, path), join(root, name)));
  return name;
}

/** An unused backup path. Tools don't mistake it for a course file, and Markdown keeps its extension. */
function asideName(root, path) {
  const [, stem, extension] = /^(.*?)(\.md)?$/s.exec(path);
  for (let number = 1; ; number++) {
    const name = `${stem}.mine${number === 1 ? "" : `-${number}`}${extension ?? ""}`;
    if (!fs.existsSync(join(root, name))) return name;
  }
}

/** Backs up any learner's file that is where the new file needs a parent folder. */
function clearParents(root, folder) {
  if (folder === ".") return;
  clearParents(root, dirname(folder));
  if (fs.statSync(join(root, folder), { throwIfNoEntry: false })?.isFile()) backUp(root, folder);
}

/** Removes a file, and the parent folders that this leaves empty. */
function remove(root, path) {
  fs.rmSync(join(root, path), { force: true });
  for (let folder = dirname(path); folder !== "."; folder = dirname(folder)) {
    try {
      fs.rmdirSync(join(root, folder));
    } catch (_) {
      return;
    }
  }
}

/** Ignores ENOENT: another process may be finishing the same update, and have moved the file first. */
function ignoreMissing(move) {
  try {
    move();
  } catch (error) {
    if (error.code !== "ENOENT") throw error;
  }
}

const retryDelayMs = 50;
const maxRetries = 60;

/**
 * Windows can't rename or replace a file that another program has open, and virus scanners open every new file for a
 * moment.
 */
function renameWithRetry(from, to) {
  for (let retries = 0; ; retries++) {
    try {
      return fs.renameSync(from, to);
    } catch (error) {
      if (!isInUse(error) || retries === maxRetries) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, retryDelayMs);
    }
  }
}

/** WSL and containers pass these errors on from a Windows disk, so the platform doesn't matter. */
function isInUse(error) {
  return ["EBUSY", "EPERM", "EACCES"].includes(error?.code);
}

/** A file's hash: undefined if the path doesn't exist, and a placeholder if it isn't a regular file. */
function hashFile(file) {
  const stats = fs.lstatSync(file, { throwIfNoEntry: false });
  if (stats === undefined) return undefined;
  return stats.isFile() ? contentHash(fs.readFileSync(file)) : "no file";
}

/** Git's blob hash. In a text, CRLF is normalized to LF, because editors and archives change line endings. */
function contentHash(contents) {
  // Like Git, take a NUL or a lone CR as the sign of a binary file.
  const isCrlfText =
    contents.includes("\r\n") && !contents.includes(0) && !/\r(?!\n)/.test(contents.toString("latin1"));
  const text = isCrlfText ? Buffer.from(contents.toString("latin1").replaceAll("\r\n", "\n"), "latin1") : contents;
  return createHash("sha1").update(`blob ${text.length}\0`).update(text).digest("hex");
}

module.exports = { asideName, contentHash, finishUpdate, isInUse, renameWithRetry };
