/** Exports for the project's other packages. They aren't part of the public API, and can change in any version. */

export { parseFields } from "./analysis/fields.ts";
export { describeMisbehavior, findClassName } from "./analysis/roles.ts";
export { findNodesAtFault, isStuck } from "./analysis/verdict.ts";
export { drawCallPage, drawCallSvg } from "./call/call-picture.ts";
export { drawCall } from "./call/call-text.ts";
export { CodeFrames } from "./text/code-frames.ts";
export { describeEvidence } from "./words/evidence.ts";
export type { NotedLine } from "./words/path-notes.ts";
export { labelRun } from "./words/run-labels.ts";
export { describeSetup } from "./words/setup.ts";
