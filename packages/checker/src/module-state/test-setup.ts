/**
 * Finds what the test has done to its own copy of the nodes' modules: through a `configure()` call, a hook, a spy or a
 * setup file. Some of that is harmless, such as a counter that a unit test has advanced, so a change can be repeated in
 * a node to see whether it matters.
 */
import { isMap, isProxy } from "node:util/types";
import { CannotCheckError } from "../cannot-check.ts";
import type { ClusterSource } from "../cluster.ts";
import type { ModuleVariable } from "../standalone/module-variables.ts";
import { isSameFile, setupAdvice } from "../standalone/test-runner.ts";
import { findTestRunner } from "../test-runners.ts";
import type { Difference } from "./comparison.ts";
import { type Heap, isObject, type Scope } from "./heap.ts";
import { findImplementation, isMock } from "./mocks.ts";

export interface Change extends Difference {
  readonly variable: ModuleVariable;
  /** The test's value of the whole variable. */
  readonly root: unknown;
}

/** Returns the test's value of each variable that it has, and V8's id for each of its files. */
export async function readTestModules(variables: readonly ModuleVariable[], source: ClusterSource, heap: Heap) {
  const values = new Map<ModuleVariable, unknown>();
  const scripts = new Map<string, string>();
  for (const file of new Set(variables.map(({ file }) => file))) {
    const declared = variables.filter((variable) => variable.file === file);
    const { scope, script } = file ? await readModule(file, declared, source, heap) : { scope: globalThis as Scope };
    if (file && script) scripts.set(file, script);

    for (const variable of declared) {
      // That's what esbuild calls a default export without a name.
      const name = variable.name.endsWith("_default") ? "default" : variable.name;
      if (!file || Object.hasOwn(scope, name)) values.set(variable, scope[name]);
    }
  }
  return { values, scripts };
}

/** Reads the test's values of a module's top-level variables, by inspecting the closure of one of its functions. */
async function readModule(
  file: string,
  declared: readonly ModuleVariable[],
  source: ClusterSource,
  heap: Heap,
): Promise<{ scope: Scope; script?: string | undefined }> {
  const names = declared.map(({ name }) => name);
  const isLazy = declared.some(({ isLazy }) => isLazy);
  // The cluster's file may still be loading, and importing it would wait forever.
  const exports: Scope = isSameFile(file, source.file)
    ? { "": source.build }
    : Object(await findTestRunner().findExports(file, isLazy));
  const ownKeys = Object.keys(exports).filter((key) => names.includes(key) || key === "default");
  const exported = ownKeys.map((key) => [key, exports[key]] as const);

  const getters = ownKeys.map((key) => Reflect.getOwnPropertyDescriptor(exports, key)?.get);
  const members = [...getters, ...exported.map(([, value]) => value), exports, ...Object.values(exports)];
  for (const member of [...members, ...members.flatMap(listMethods)]) {
    if (typeof member !== "function" || isMock(member)) continue;

    const { position, readScopes } = heap.inspect(member);
    const scope = Object.assign({}, ...readScopes());
    if (!names.some((name) => Object.hasOwn(scope, name))) continue;

    const additions = exported.filter(([key, value]) => !Object.hasOwn(scope, key) || isMock(value));
    return { scope: { ...scope, ...Object.fromEntries(additions) }, script: position?.scriptId };
  }
  return { scope: Object.fromEntries(exported) };
}

function listMethods(value: unknown): unknown[] {
  if (!isObject(value) || isProxy(value)) return [];
  return [value.constructor, ...Object.values(Object.getOwnPropertyDescriptors(value)).map((field) => field.value)];
}

const randomFunctions = [
  ["Math", "random"],
  ["crypto", "randomUUID"],
  ["crypto", "getRandomValues"],
] as const;

/**
 * Finds the sources of randomness that the test has replaced. A mocked clock doesn't count, because time is always
 * virtual.
 *
 * @param mentioned the names in the nodes' own code
 */
export function findRandomMocks(mentioned: ReadonlySet<string>, heap: Heap) {
  return randomFunctions.flatMap(([owner, key]) => {
    const mock = Object(globalThis[owner])[key];
    if (!mentioned.has(owner) || !mentioned.has(key) || !isMock(mock)) return [];

    const target = findImplementation(mock, heap);
    const isInherited = target && target === Object.getPrototypeOf(globalThis[owner])[key];
    const isOriginal = isInherited || String(target) === `function ${key}() { [native code] }`;
    return isOriginal ? [] : { owner, key, mock };
  });
}

export function describeMock(name: string, location?: string): CannotCheckError {
  return new CannotCheckError("ERR_TEST_SETUP", `The test mocks "${name}", but ${setupAdvice}`, location);
}

export function describeChanges(changes: readonly Change[], mocked: readonly string[] = []): CannotCheckError {
  const names = changes.map(({ variable, path }) => [variable.name, ...path.map(String)].join("."));
  const message = `The test or its setup has changed ${[...names.slice(0, 3), ...mocked].join(", ")}, but ${setupAdvice}`;
  return new CannotCheckError("ERR_TEST_SETUP", message, changes[0]!.variable.location);
}

/** Repeats a change in a node's variable, with the node's copy of the new value. */
export function applyChange({ path, root }: Change, variable: ModuleVariable, value: unknown): void {
  if (path.length === 0) return variable.write(value);

  const readPart = (object: unknown, key: unknown) => (isMap(object) ? object.get(key) : Object(object)[key as string]);
  const findParent = (start: unknown) => path.slice(0, -1).reduce(readPart, start) as Record<string, unknown>;
  const parent = findParent(variable.read());
  const key = path.at(-1) as string;
  const isGetter = Reflect.getOwnPropertyDescriptor(Object(findParent(root)), key)?.get !== undefined;

  if (isMap(parent) && value === undefined) parent.delete(key);
  else if (isMap(parent)) parent.set(key, value);
  else if (isGetter) Object.defineProperty(parent, key, { get: value as () => unknown });
  else if (value === undefined) delete parent[key];
  else parent[key] = value;
}
