/** Internal: for the other packages of this project. */
export { hasFaults, noFaults } from "./fault-injector.ts";
export { allowOnly, listFaultKinds, listSmallerSets, slowDown } from "./fewer-faults.ts";
export type { LongFault } from "./outlast/fault-plan.ts";
export { type Outlasted, type OutlastSpec, outlast, outlastConfig } from "./outlast/outlast.ts";
export { PropertyChecker } from "./property-checker.ts";
export { describeEnding, followLiveRun, showEnding } from "./run-ending.ts";
export { simulateWith } from "./simulate.ts";
export { isDirected } from "./simulation.ts";
export { showStuckRun } from "./stuck-run.ts";
export type { Unchecked } from "./witness.ts";
export { type SeedCoverage, WorkloadRunner } from "./workload-runner.ts";
