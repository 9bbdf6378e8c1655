/**
 * Internal: starts a grade's first worker before the grader is loaded. Both take about as long, and can then do so side
 * by side.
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
