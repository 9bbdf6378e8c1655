/**
 * Internal: the portable part of the compiler. It takes its files as an argument. Only `bundleSource` needs stand-ins
 * in a browser, for `node:vm` and `node:v8`.
 *
 * @packageDocumentation
 */
export { type Bundle, compile } from "./bundle/compile.ts";
export { decodeLineMap } from "./bundle/line-map.ts";
export { importCandidates } from "./bundle/module-resolution.ts";
export { type BundleMap, findWriteSite, formatLocation, locate, provideScriptNames } from "./bundle/source-map.ts";
export { decodeSource, type SourceFile, type Sources, type Toolchain } from "./bundle/sources.ts";
export { disableCopies } from "./course/copied-requirements.ts";
export { hasTailCalls, preventTailCalls } from "./instrument/tail-calls.ts";
export { bundleSource } from "./load/bundle-source.ts";
export { replayRun } from "./load/replay.ts";
