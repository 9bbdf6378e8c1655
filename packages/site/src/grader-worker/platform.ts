/** The `Platform` of grading-core in a Web Worker: the submission arrives already bundled, and runs in this worker. */

import { type Bundle, bundleSource, findWriteSite } from "@workbook/compiler/browser";
import { type Platform, providePlatform, type TargetCode } from "@workbook/grading-core";
import { type Cluster, Refusal, type Source } from "@workbook/harness";
import type { BundleResult } from "../grader/messages.ts";
import { readClock } from "./clock.ts";
import { createWorkerExecutor } from "./executor.ts";
import { chooseHost, turn, workerHost } from "./host.ts";

/** The timeout for one step, as in Node.js. */
const stepTimeoutMs = 60_000;
/** The minimum interval between progress messages. */
const progressIntervalMs = 100;

/** The exercise that this worker has loaded. */
export const loadedExercise = { searchDefaults: {} };

/** Makes this submission the one that gets graded. */
export function installPlatform(submission: BundleResult, onProgress: (progress: string) => void): void {
  const load: Platform["load"] = async () => toTargetCode(submission);
  let slowness: string | undefined;

  providePlatform({
    load,
    searchDefaults: () => loadedExercise.searchDefaults,
    hostEnvironment: () => workerHost,
    turn() {
      // Reading the clock sends the heartbeat. Steps normally do that, but a search may use only cached ones for long.
      readClock();
      return turn();
    },
    // The page has one line for progress, and the cause says more than a count of states.
    progress: () => throttle((text) => onProgress(slowness ?? text)),
    reportSlowness(_, cause, [slip] = []) {
      slowness ??= slip ? `Likely slip: ${slip}` : `Slower than usual: ${cause}`;
      onProgress(slowness);
    },
  });
}

function toTargetCode(submission: BundleResult): TargetCode {
  const bundle = unwrapBundle(submission);
  return {
    hash: bundle.hash,
    stillClock: bundle.limits?.stillClock,
    capacities: bundle.limits?.capacities,
    durations: bundle.limits?.durations,
    limitChecks: bundle.limitChecks,
    countSites: bundle.countSites,
    labels: bundle.labels,
    slips: bundle.slips,
    changes: (part) => findWriteSite(bundle, part),
    open: async (cluster) => createWorkerExecutor(() => createNodeSource(submission, cluster), chooseHost(submission)),
  };
}

/**
 * The nodes of a cluster, running the learner's code.
 * @throws Refusal when the learner's files didn't compile
 */
export function createNodeSource(submission: BundleResult, cluster: Pick<Cluster, "name" | "params">): Source {
  return bundleSource(unwrapBundle(submission), cluster, {
    clock: { now: readClock, stepTimeoutMs },
  });
}

/** @throws Refusal when the learner's files didn't compile */
function unwrapBundle(submission: BundleResult): Bundle {
  if (submission.kind === "refused") throw new Refusal(submission.failure.rule, submission.failure.sentence);
  return submission.bundle;
}

function throttle(onProgress: (text: string) => void): (text: string) => void {
  let last = performance.now();
  return (text) => {
    if (performance.now() - last < progressIntervalMs) return;
    last = performance.now();
    onProgress(text);
  };
}
