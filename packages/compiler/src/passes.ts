/** Internal: the passes and syntax helpers with which `@workbook/checker` compiles a cluster from any project. */

export { mutatingMethods } from "./analysis/member-definitions.ts";
export { clientName } from "./analysis/origins.ts";
export { fieldName, identifierName, isFunction, isHandlerName, isLocal, isLoop } from "./analysis/syntax-index.ts";
export type { Bundle } from "./bundle/compile.ts";
export { rejectDynamicCode } from "./bundle/dynamic-code.ts";
export {
  type BundleMap,
  createErrorLocator,
  findWriteSite,
  formatLocation,
  locate,
  locateNode,
  type NodePart,
  type Segment,
} from "./bundle/source-map.ts";
export { chooseTickName, hookSuffix, type Insertion, prependToBody, wrap } from "./instrument/insertions.ts";
export { applyInsertions, instrument } from "./instrument/instrument.ts";
export { shadowGlobals } from "./load/host-globals.ts";
