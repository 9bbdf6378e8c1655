/**
 * Internal: the sandbox. It loads code that nobody trusts, and runs it where it can reach nothing.
 *
 * @packageDocumentation
 */

// For engines: the programs that check.

export { type Level, launchProgram, levelSentences, levels } from "./execution/confinement.ts";
export { nodeSurroundings } from "./execution/node-surroundings.ts";
export {
  type ExecutorKind,
  type ExecutorOptions,
  endIdleChildren,
  inChild,
  inProcess,
  openExecutor,
  type SubmissionExecutor,
} from "./execution/open-executor.ts";
export { Patience, starvedMs } from "./execution/patience.ts";
export { type Probe, probeLevels } from "./execution/probe.ts";
export { type Bundle, type BundleOptions, bundleSubmission } from "./submission/bundle.ts";
export { changeOf, type NodePart } from "./submission/bundle-map.ts";
export { bundleSource, type ClusterCall, type Watched } from "./submission/bundle-source.ts";
export {
  asSubmission,
  type Declared,
  demonstrationFolder,
  type Mutant,
  readDemonstrations,
  readMutants,
  readVariants,
  type Variant,
} from "./submission/declaration.ts";
export { requireTarget } from "./submission/overlay.ts";
export { partsThatRan } from "./submission/parts.ts";
export { placeholders, submissionStubs } from "./submission/placeholders.ts";
export type { Follower, Repeated } from "./submission/repeated-run.ts";
export { sealed } from "./submission/seal.ts";
export {
  findRoot,
  homeOf,
  isFile,
  isFolder,
  isPackage,
  isSourceName,
  shownPath,
  solutionFolder,
  sourcesIn,
  type Target,
  versionOf,
  workFolder,
} from "./submission/target.ts";

// Earlier names, which keep working.

export { type Repetition, repeatRun } from "./released.ts";
