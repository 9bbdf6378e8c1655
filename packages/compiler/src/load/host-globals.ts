/** The names that shadow the host's globals while a bundle runs, so that node code can't reach the real world. */
import { isWatched, type Sandbox } from "@workbook/harness";
import { globalRejection } from "@workbook/harness/internal";

/**
 * Globals that only some hosts have. They are rejected everywhere, so that Node.js and a browser give the same message.
 */
const hostSpecificGlobals = [
  "require",
  "Function",
  "Buffer",
  "clearImmediate",
  "WebSocket",
  "EventSource",
  "XMLHttpRequest",
  "MessageChannel",
  "BroadcastChannel",
  "Worker",
  "AbortSignal",
  "Temporal",
  "WeakRef",
  "FinalizationRegistry",
  "SharedArrayBuffer",
  "Atomics",
  "WebAssembly",
  "navigator",
  "localStorage",
  "sessionStorage",
];

/** Pure functions of the host. They are frozen, so that a submission can't store state on them. */
const pureFunctions: Readonly<Record<string, unknown>> = {
  structuredClone: Object.freeze((value: unknown) => structuredClone(value)),
  atob: Object.freeze((text: string) => atob(text)),
  btoa: Object.freeze((text: string) => btoa(text)),
};

/** Names that aren't shadowed: constants, `eval` (rejected at compile time), and an inherited property. */
const unshadowedNames = ["undefined", "NaN", "Infinity", "eval", "constructor"];

/** The simulated globals, plus a trap for every other global of this host. */
export function shadowGlobals(sandbox: Sandbox): Record<string, unknown> {
  const names: Record<string, unknown> = { ...sandbox.globals(), ...pureFunctions };
  for (const name of [...hostSpecificGlobals, ...listGlobals().filter(isHostGlobal)])
    names[name] ??= createTrap(sandbox, name);
  return names;
}

/** In a browser, the global object inherits most of its properties. */
function listGlobals(): string[] {
  const names: string[] = [];
  for (let owner: object = globalThis; owner !== Object.prototype; owner = Object.getPrototypeOf(owner) as object)
    names.push(...Object.getOwnPropertyNames(owner));
  return names;
}

function isHostGlobal(name: string): boolean {
  const isIdentifier = /^[A-Za-z_$][\w$]*$/.test(name);
  return isIdentifier && !unshadowedNames.includes(name) && !isWatched(name);
}

function createTrap(sandbox: Sandbox, name: string): unknown {
  const reject = () => sandbox.refuse("real-world", globalRejection(name));
  // `x instanceof Function` reads a property of the constructor, which is harmless.
  if (name === "Function") return new Proxy(Function, { apply: reject, construct: reject });
  return new Proxy(class {}, { apply: reject, construct: reject, get: reject, set: reject, defineProperty: reject });
}
