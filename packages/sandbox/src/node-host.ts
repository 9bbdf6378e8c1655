/** The host environment for Node.js: drains the microtask queue, and collects unhandled rejections. */
import { setImmediate } from "node:timers";
import { promiseHooks } from "node:v8";
import type { HostEnvironment, PromiseWatch } from "@workbook/harness";

/**
 * One list for each active collector. Node.js reports a rejection only once, so a single listener adds it to all of
 * them.
 */
const collectors = new Set<unknown[]>();
type Listener = (reason: unknown, promise: Promise<unknown>) => void;
let detachedListeners: Listener[] = [];

const recordRejection: Listener = (reason) => {
  for (const reasons of collectors) reasons.push(reason);
};

/**
 * The host environment for an executor in this process. While a step's rejections are collected, other listeners are
 * detached, because a rejection in learner code is a finding about that code and not a failure of the process.
 */
export function nodeHostEnvironment(): HostEnvironment {
  return { settle, rejections, watchPromises };
}

/** Waits for all pending promise callbacks: a tick that a microtask queues runs only once no microtask is left. */
function settle(): Promise<void> {
  return Promise.resolve().then(() => new Promise<void>((resolve) => process.nextTick(resolve)));
}

async function rejections(): Promise<readonly unknown[]> {
  const reasons: unknown[] = [];
  listen(reasons);
  try {
    // Node.js reports unhandled rejections after ticks and microtasks, before the next turn of the event loop.
    await new Promise<void>((resolve) => setImmediate(resolve));
  } finally {
    unlisten(reasons);
  }
  return reasons;
}

function listen(reasons: unknown[]): void {
  if (collectors.size === 0) {
    detachedListeners = process.rawListeners("unhandledRejection") as Listener[];
    process.removeAllListeners("unhandledRejection");
    process.on("unhandledRejection", recordRejection);
  }
  collectors.add(reasons);
}

function unlisten(reasons: unknown[]): void {
  collectors.delete(reasons);
  if (collectors.size > 0) return;
  process.off("unhandledRejection", recordRejection);
  for (const listener of detachedListeners) process.on("unhandledRejection", listener);
}

/**
 * Detects whether any promise is created or settled. Other rejection listeners are detached once, not for each step.
 */
function watchPromises(): PromiseWatch {
  const reasons: unknown[] = [];
  listen(reasons);
  let isTouched = false;
  const markTouched = () => {
    isTouched = true;
  };
  const stop = promiseHooks.createHook({ init: markTouched, settled: markTouched });
  return {
    touched() {
      const wasTouched = isTouched;
      isTouched = false;
      return wasTouched;
    },
    end() {
      stop();
      unlisten(reasons);
    },
  };
}
