/** What a node sees of the globals of the test's process: the pure ones, copies of its data, and traps for the rest. */

import { isWatched, type Sandbox } from "@workbook/harness";
import { refuse } from "../cannot-check.ts";
import { createVitest } from "../module-state/mocks.ts";
import { createUnusable } from "../module-state/test-values.ts";
import { isData } from "../plain-objects.ts";
import type { ModuleVariable } from "../standalone/module-variables.ts";
import type { ServiceBundle } from "../standalone/service-bundle.ts";
import { setupAdvice } from "../standalone/test-runner.ts";
import { createTrap } from "./stand-in.ts";

type GlobalNames = ServiceBundle["globalNames"];

const pureGlobals = new Set([
  "undefined",
  "NaN",
  "Infinity",
  "AbortController",
  "Buffer",
  "URL",
  "URLSearchParams",
  "TextEncoder",
  "TextDecoder",
  "Event",
  "CustomEvent",
  "EventTarget",
  "DOMException",
  "Headers",
  "Request",
  "Response",
  "Blob",
  "File",
  "FormData",
  "ReadableStream",
  "WritableStream",
  "TransformStream",
  "SharedArrayBuffer",
  "atob",
  "btoa",
]);

/**
 * Completes a node's global object, on demand. Returns the scope for the code's free variables, which hides every
 * global of the host.
 */
export function inheritHostGlobals(globals: Record<string, unknown>, names: GlobalNames, sandbox: Sandbox): object {
  const get = (_: object, name: string | symbol) => {
    const value = typeof name === "string" ? findHostGlobal(name, names, sandbox) : undefined;
    if (value !== undefined) globals[name as string] = value;
    return value;
  };
  const has = (target: object, name: string | symbol) => get(target, name) !== undefined;

  Object.setPrototypeOf(globals, new Proxy({}, { get, has }));
  return new Proxy(globals, { has: (_, name) => Object.hasOwn(globals, name) || name in globalThis });
}

function findHostGlobal(name: string, { mentioned, assigned }: GlobalNames, sandbox: Sandbox): unknown {
  if (isWatched(name) || pureGlobals.has(name) || name in Object.prototype) return Reflect.get(globalThis, name);
  if (!(name in globalThis)) return undefined;
  if (name === "vi") return createVitest(sandbox).vi;
  if (isBuiltIn(name)) return createTrap(name, Reflect.get(globalThis, name), sandbox);

  // Hide a global that the test's copy of a package or of the service has created, such as zod's registry.
  if (!mentioned.has(name) || assigned.has(name)) return undefined;

  const value: unknown = Reflect.get(globalThis, name);
  if (isData(value)) return structuredClone(value);

  const reject = () => refuse(sandbox, "ERR_TEST_SETUP", `The test has set the global ${name}, but ${setupAdvice}`);
  return createUnusable(value, reject);
}

/**
 * Tells the globals of Node.js from those that code has added by assignment, which are enumerable data properties.
 * Among the built-in globals that we neither emulate nor pass through, only `fetch` looks like that too.
 */
function isBuiltIn(name: string): boolean {
  if (name === "fetch" || pureGlobals.has(name)) return true;

  const field = Reflect.getOwnPropertyDescriptor(globalThis, name);
  const looksAssigned = field?.enumerable && "value" in field;
  return field !== undefined && !looksAssigned;
}

/** The globals that the service may add, as variables. Call it before the service's code runs. */
export function listGlobalVariables(globals: object, { assigned }: GlobalNames): ModuleVariable[] {
  return [...assigned]
    .filter(([name]) => !isBuiltIn(name) && !Object.hasOwn(globals, name))
    .map(([name, location]) => ({
      name,
      location,
      read: () => Reflect.get(globals, name),
      write: (value) => Reflect.set(globals, name, value),
    }));
}
