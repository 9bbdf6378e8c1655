/**
 * Connects the grader to Node.js. `@workbook/grading-core` also runs in a browser, so it leaves loading and running
 * code to a `Platform`. Importing this module installs the one for Node.js (see `providePlatform` below).
 *
 * The code being graded is called a *target*. It's compiled into a *bundle*, either by the parent process, which sends
 * it to this worker, or else here on first use. Its nodes then run in this process or in a sandbox.
 */

import { type Bundle, type BundleOptions, bundleSubmission, findWriteSite } from "@workbook/compiler";
import {
  clearStepCache,
  type GradeSettings,
  type Platform,
  providePlatform,
  type TargetCode,
  type TargetRef,
} from "@workbook/grading-core";
import { provideFrameLocator } from "@workbook/grading-core/internal";
import { Refusal } from "@workbook/harness";
import { nodeHostEnvironment, openExecutor } from "@workbook/sandbox";
import { readSearchDefaults } from "../course/own-exercise.ts";
import { isDebugged } from "./debugger.ts";
import { locateFrame } from "./source-lines.ts";
import type { TargetBundle } from "./target-bundles.ts";

/** One bundle per target, shared by all its requirements. */
const bundles = new Map<string, Promise<Bundle>>();

/**
 * Replaces all bundles with those that the parent process has built. It also clears the cached results of the nodes'
 * steps, because a grade that records code coverage has to see the code run.
 */
export function provideBundles(targetBundles: readonly TargetBundle[]): void {
  bundles.clear();
  clearStepCache();

  for (const targetBundle of targetBundles) bundles.set(keyOf(targetBundle.which), toPromise(targetBundle));
}

/** If the compiler rejected the code, the promise rejects with a `Refusal`, just as if we had bundled it here. */
function toPromise({ bundle, refused }: TargetBundle): Promise<Bundle> {
  if (!refused) return Promise.resolve(bundle!);

  const rejection = Promise.reject(new Refusal(refused.rule, refused.sentence));
  // Nobody awaits this until a requirement loads the code and reports the error. Until then, it mustn't be "unhandled".
  rejection.catch(() => {});
  return rejection;
}

function keyOf({ root, exerciseId, target }: BundleOptions): string {
  return JSON.stringify([root, exerciseId, target]);
}

/**
 * Returns a target's bundle, and builds it if there is none yet.
 *
 * @throws Refusal when the target's files can't be loaded
 */
export function loadBundle(target: TargetRef): Promise<Bundle> {
  const options = toBundleOptions(target);
  const key = keyOf(options);
  const bundling = bundles.get(key) ?? bundleSubmission({ ...options, debug: isDebugged(target.settings) });
  bundles.set(key, bundling);
  return bundling;
}

function toBundleOptions({ exercise, graded, settings }: TargetRef): BundleOptions {
  return { root: settings.root, exerciseId: exercise, target: graded.target };
}

/** Gives the grader what the compiler has learned about a target's code, and a way to run it. */
async function load(target: TargetRef): Promise<TargetCode> {
  const bundle = await loadBundle(target);
  return {
    hash: bundle.hash,
    // Whether the code computes delays from the clock, which stands still in a search.
    stillClock: bundle.limits?.stillClock,
    // The numbers in the code that may be limits (on a size, or on attempts), and those that are times.
    capacities: bundle.limits?.capacities,
    durations: bundle.limits?.durations,
    // Where the code compares a growing value with a limit.
    limitChecks: bundle.limitChecks,
    countSites: bundle.countSites,
    // How diagrams label its runs.
    labels: bundle.labels,
    // Likely oversights, such as a missing `await`.
    slips: bundle.slips,
    // Finds the line that modifies a part of a node's state, such as a counter that keeps growing.
    changes: (part) => findWriteSite(bundle, part),
    open: createExecutorOpener(target, bundle),
  };
}

/** Returns a function that opens an *executor*, which runs the nodes of one cluster with the bundle's code. */
function createExecutorOpener(target: TargetRef, bundle: Bundle): TargetCode["open"] {
  const { settings } = target;
  // Code that is paused in a debugger mustn't time out.
  const responseTimeoutMs = isDebugged(settings) ? Number.POSITIVE_INFINITY : settings.responseTimeoutMs;
  const options = { ...toBundleOptions(target), bundle, level: settings.level, responseTimeoutMs };
  return (cluster) => openExecutor(settings.executor, { ...options, cluster });
}

let onSlowness: Platform["reportSlowness"];

/** Sets the listener that is called when a search finds something in the code that makes the grade slow. */
export function receiveSlowness(listener: typeof onSlowness): void {
  onSlowness = listener;
}

// Lets the grader map a stack frame of a built test file back to its source line.
provideFrameLocator(locateFrame);

providePlatform({
  load,
  searchDefaults: ({ settings, exercise }) => readSearchDefaults(settings.root, exercise),
  hostEnvironment: nodeHostEnvironment,
  // Yields to the event loop, so that an abort signal can arrive during a long search.
  turn: () => new Promise<void>((resolve) => setImmediate(resolve)),
  progress: createProgressLine,
  reportSlowness: (target, cause, slips) => onSlowness?.(target, cause, slips),
});

const throttleMs = 100;
const clearLine = "\r\x1b[K";

/** Shows progress by rewriting one line, cut to the terminal's width. Without a terminal, it prints nothing. */
function createProgressLine(name: string, { columns }: GradeSettings): (text: string) => void {
  if (!columns) return () => {};

  let lastWriteMs = performance.now();
  return (text) => {
    if (performance.now() - lastWriteMs < throttleMs) return;
    lastWriteMs = performance.now();
    process.stderr.write(clearLine + `${name}: ${text}`.slice(0, columns - 1));
  };
}
