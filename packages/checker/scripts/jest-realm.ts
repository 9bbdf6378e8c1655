/**
 * Replacements that let the packed code run inside a `vm` context, as Jest's tests do. Such a context has its own
 * `Promise` and `Object`, and only a copy of `process`, which never gets the event for an unhandled rejection.
 */
import * as vm from "node:vm";

export const process: NodeJS.Process = vm.runInThisContext("process");

/**
 * Like the function of `node:vm`, but the code gets the built-in objects of this context, and not those of the main
 * one.
 */
export function compileFunction(code: string, parameters: string[], options: { filename: string }): unknown {
  if (vm.runInThisContext("Object") === Object) return vm.compileFunction(code, parameters, options);
  // biome-ignore lint/security/noGlobalEval: nothing else compiles in this context, and keeps the code's line numbers
  return globalThis.eval(`(function (${parameters}) {${code}\n})\n//# sourceURL=${options.filename}`);
}
