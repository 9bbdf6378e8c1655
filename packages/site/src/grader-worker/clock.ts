/**
 * The clock that limits a step in a grader worker, and the heartbeat that tells the page that the worker is getting
 * somewhere.
 */
import type { Notice } from "../supervision/supervisor.ts";

const heartbeatIntervalMs = 1_000;
/** Running code reads the clock many times a second. After a longer gap than this, the computer has probably slept. */
const maxGapMs = 20_000;

let lastReadingMs = performance.now();
let awakeMs = 0;
let lastHeartbeatMs = 0;

/**
 * The milliseconds for which this worker has been awake, so that a laptop's sleep isn't blamed on a step.
 *
 * Reading the clock also sends the heartbeat. A timer would be wrong both ways: it can't fire during a long step, and
 * it keeps firing in a worker that is waiting for something that never happens.
 */
export function readClock(): number {
  const nowMs = performance.now();
  awakeMs += Math.min(nowMs - lastReadingMs, maxGapMs);
  lastReadingMs = nowMs;

  if (awakeMs - lastHeartbeatMs >= heartbeatIntervalMs) {
    lastHeartbeatMs = awakeMs;
    postMessage({ kind: "heartbeat" } satisfies Notice);
  }
  return awakeMs;
}
