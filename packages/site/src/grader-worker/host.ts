/**
 * The host environment in a Web Worker: draining the microtask queue, and collecting unhandled rejections.
 *
 * A turn of the event loop takes longer than most steps, and a browser can't say whether a step has touched a promise.
 * So the harness notes the promises that it creates, and `compiler` instruments the functions that might create others.
 * A step that does neither doesn't wait.
 */
import type { HostEnvironment } from "@workbook/harness";
import { notedPromises } from "@workbook/harness/internal";
import type { BundleResult } from "../grader/messages.ts";

const { scheduler } = globalThis as { readonly scheduler?: { readonly yield?: () => Promise<void> } };

/** The callers waiting in `turn`. Each resumes in its own task, so that its microtasks finish before the next one. */
const waiters: (() => void)[] = [];
const queueTask = (scheduler?.yield ? createMessageTask : createObserverTask)(() => {
  waiters.shift()?.();
  if (waiters.length > 0) queueTask();
});

/** Returns a function that queues a task. */
function createMessageTask(task: () => void): () => void {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = task;
  return () => port2.postMessage(null);
}

/**
 * Like `createMessageTask`, but for WebKit. There, even a worker's message to itself goes through another thread, which
 * takes far longer than a node's step. A `PerformanceObserver` queues a task without that detour.
 */
function createObserverTask(task: () => void): () => void {
  new PerformanceObserver(task).observe({ entryTypes: ["mark"] });
  return () => {
    performance.mark("turn");
    performance.clearMarks();
  };
}

/** Resolves in the next turn of the event loop. */
export function turn(): Promise<void> {
  return new Promise((resolve) => {
    waiters.push(resolve);
    if (waiters.length === 1) queueTask();
  });
}

/** Resolves after all microtasks. `scheduler.yield`, where available, takes half as long as a message. */
const settle = scheduler?.yield ? () => scheduler.yield!() : turn;

let pendingRejections: unknown[] = [];
addEventListener("unhandledrejection", (event) => {
  event.preventDefault();
  pendingRejections.push(event.reason);
});

/**
 * Takes the unhandled rejections so far. Browsers report them in a separate task, queued after the microtasks, so this
 * waits two turns.
 */
export async function rejections(): Promise<readonly unknown[]> {
  await turn();
  await turn();
  const reasons = pendingRejections;
  pendingRejections = [];
  return reasons;
}

export const workerHost: HostEnvironment = { settle, rejections, watchPromises: () => notedPromises };

/** Matches any use of `Promise` that might expose `resolve` or `reject`: all but the listed static methods. */
const exposesResolvers = /\bPromise\b(?!\s*\.\s*(?:all|allSettled|any|race|resolve|reject)\b)/;

/**
 * Code that stores a promise's `resolve` can call it in any step, unobserved. So for such a submission, every step
 * waits for the microtasks.
 */
export function chooseHost(submission: BundleResult): HostEnvironment {
  const isUntracked = submission.kind === "bundle" && exposesResolvers.test(submission.bundle.code);
  return isUntracked ? { settle, rejections } : workerHost;
}
