/** Exports for the project's other packages. They aren't part of the public API, and can change in any version. */

export { parseFields } from "./fields.ts";
export { findClassName } from "./roles.ts";
export { labelRun } from "./run-labels.ts";
export { describeSetup } from "./setup.ts";
export { findNodesAtFault, isStuck } from "./verdict.ts";
