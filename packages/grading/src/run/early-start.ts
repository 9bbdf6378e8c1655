/**
 * Internal: starts a grade's first worker process before the grader is loaded. Starting and loading take about equally
 * long, so it pays to overlap them.
 *
 * @packageDocumentation
 */
import { buildPackages } from "./package-builds.ts";
import { startSpareWorker } from "./worker-pool.ts";

/** Never throws: if the packages can't be built, the grade tries again and reports why. */
export async function startWorkerEarly(root: string): Promise<void> {
  try {
    startSpareWorker(await buildPackages(root));
  } catch {}
}
