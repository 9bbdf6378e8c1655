/** Internal: for the other packages of this project. */
export { PropertyChecker } from "./property-checker.ts";
export { showStuckRun } from "./stuck-run.ts";
