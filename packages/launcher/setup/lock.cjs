/**
 * A lock file with a heartbeat: the holder keeps touching the file, and waiters break a lock whose heartbeat has
 * stopped. Not fair.
 */
const { mkdirSync, rmSync, statSync, utimesSync, writeFileSync } = require("node:fs");
const { dirname } = require("node:path");
const { setTimeout: sleep } = require("node:timers/promises");

const heartbeatMs = 500;
/** After this long without a heartbeat, the holder is presumed dead. */
const staleMs = 15000;

/** Runs `work` while holding the lock. Calls `onWait` first if another process holds it. */
async function withLock(file, work, onWait) {
  mkdirSync(dirname(file), { recursive: true });
  if (!tryAcquire(file)) {
    onWait();
    await acquire(file);
  }
  const heartbeat = setInterval(() => touch(file), heartbeatMs);
  try {
    return await work();
  } finally {
    clearInterval(heartbeat);
    rmSync(file, { force: true });
  }
}

function tryAcquire(file) {
  try {
    writeFileSync(file, `${process.pid}\n`, { flag: "wx" });
    return true;
  } catch (error) {
    if (error.code !== "EEXIST") throw error;
    return false;
  }
}

async function acquire(file) {
  let lastStamp = readStamp(file);
  let since = Date.now();
  while (!tryAcquire(file)) {
    const stamp = readStamp(file);
    if (stamp !== lastStamp) [lastStamp, since] = [stamp, Date.now()];
    else if (Date.now() - since > staleMs) rmSync(file, { force: true });
    await sleep(100);
  }
}

/** Changes with each heartbeat and each new holder, so that two waiters don't both break the same stale lock. */
function readStamp(file) {
  const stat = statSync(file, { throwIfNoEntry: false });
  return stat && `${stat.ino} ${stat.mtimeMs}`;
}

function touch(file) {
  try {
    utimesSync(file, new Date(), new Date());
  } catch (_) {
    // The file was deleted.
  }
}

module.exports = { withLock };
