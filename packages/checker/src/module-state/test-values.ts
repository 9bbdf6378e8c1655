/**
 * Copies values such as fakes from the test into a node, by closure serialization. Called directly, the test's
 * functions would run outside the simulation. So a simple one, without branches, loops or operators, is compiled again
 * from its text, with copies of the variables that it captures. A value that can't be copied throws when it's used.
 */
import { isDate, isMap, isProxy, isRegExp, isSet } from "node:util/types";
import type { ModuleVariable } from "../standalone/module-variables.ts";
import { findPlainExpression } from "../standalone/outer-writes.ts";
import { isNamespace } from "./comparison.ts";
import { findField, type Heap, isObject } from "./heap.ts";
import { createMockLibrary, findImplementation, isMock, isMockField } from "./mocks.ts";

type Reject = () => never;

/** What all nodes of a check know about the test. */
export interface TestValues {
  /** The test's value of each variable that nodes have too, unless the test has replaced it. */
  readonly variables: ReadonlyMap<unknown, ModuleVariable>;
  /** True if this may be a variable of the service, whose value a node could change. */
  isVariable(name: string, value: unknown): boolean;
  /** True if a property reads the value, and so would miss what happens to a copy. */
  isObserved(value: unknown): boolean;
  readonly inspect: ReturnType<typeof createInspector>;
}

/** Memoizes what it takes to copy an object, because the inspector is slow. */
export function createInspector(heap: Heap) {
  const inspect = (value: object) => {
    const expression = typeof value === "function" && !isMock(value) && findPlainExpression(value as () => unknown);
    return {
      hasPrivateFields: Object.keys(heap.inspect(value).privateFields).length > 0,
      implementation: isMock(value) ? findImplementation(value, heap) : undefined,
      link: expression ? new Function(`with (this) return () => { "use strict"; return ${expression} }`) : undefined,
      closure: expression ? heap.readClosure(value) : {},
    };
  };

  const results = new Map<object, ReturnType<typeof inspect>>();
  return (value: object) => {
    const result = results.get(value) ?? inspect(value);
    results.set(value, result);
    return result;
  };
}

/** The same variable in another copy of the modules. */
export function findTwin({ name, file }: ModuleVariable, variables: readonly ModuleVariable[]) {
  return variables.find((variable) => variable.name === name && variable.file === file);
}

/**
 * Stands in for a value, and rejects any use. Code may still pick its fields, and bind or extend a function, because
 * that runs nothing.
 */
export function createUnusable(value: unknown, reject: Reject): object {
  const fields = new Map<unknown, unknown>();
  const get = (target: object, key: string | symbol) => {
    if (typeof value === "function" && key in target) return Reflect.get(target, key);
    if (isProxy(value) || Array.isArray(value)) reject();

    const { value: field, get: getter } = findField(Object(value), key) ?? {};
    if (getter) reject();
    if (!fields.has(key)) fields.set(key, isObject(field) ? createUnusable(field, reject) : field);
    return fields.get(key);
  };

  if (typeof value === "function") return new Proxy(class {}, { apply: reject, construct: reject, get });
  return new Proxy({}, new Proxy({}, { get: (_, trap) => (trap === "get" ? get : reject) }));
}

/** Makes the copies for one incarnation. */
export class ValueCopier {
  /** The incarnation's variables, as far as its modules have loaded. */
  variables: readonly ModuleVariable[] = [];
  private readonly test: TestValues;
  private readonly globals: object;
  private readonly copies = new Map<object, object>();

  constructor(test: TestValues, globals: object) {
    this.test = test;
    this.globals = globals;
  }

  copy(value: unknown, reject: Reject): unknown {
    if (!isObject(value)) return value;
    const known = this.copies.get(value) ?? this.readTwin(value);
    if (known) return known;

    const shell = isProxy(value) || this.test.isObserved(value) ? undefined : this.createShell(value, reject);
    this.copies.set(value, shell ?? createUnusable(value, reject));
    if (shell && !isProxy(shell)) this.fill(shell, value, reject);
    return this.copies.get(value);
  }

  /** Lets a partial mock pass on what it has kept of the real module. */
  addOriginals(testExports: object, nodeExports: object): void {
    for (const [name, value] of Object.entries(testExports)) {
      const isOriginal = isObject(value) && !isMock(value) && name in nodeExports;
      if (isOriginal) this.copies.set(value, Reflect.get(nodeExports, name));
    }
  }

  private readTwin(value: unknown): unknown {
    const variable = this.test.variables.get(value);
    return variable && findTwin(variable, this.variables)?.read();
  }

  /** Returns an empty object of the same kind. */
  private createShell(value: object, reject: Reject): object | undefined {
    if (typeof value === "function") return this.createFunction(value, reject);
    if (isDate(value) || isRegExp(value)) return structuredClone(value);
    if (isNamespace(value)) return new Proxy({}, { get: (_, name: string) => this.copyVariable(value, name, reject) });

    const isMockingLibrary = "isMockFunction" in value;
    if (isMockingLibrary) return createMockLibrary(reject);

    const prototype = Object.getPrototypeOf(value);
    if (!prototype) return Object.create(null);

    const type = Object.hasOwn(prototype, "constructor") ? prototype.constructor : undefined;
    // Under Jest, there are two of each built-in class.
    const builtIn = [Object, Array, Map, Set].find(({ name }) => name === type?.name);
    if (builtIn) return Reflect.construct(builtIn, []);

    const ownType = isMock(type) ? this.copy(type, reject) : this.readTwin(type);
    const isOrdinary = Object.prototype.toString.call(value) === "[object Object]";
    const canCopy = ownType && isOrdinary && !this.test.inspect(value).hasPrivateFields;
    return canCopy ? Object.create(Object(ownType).prototype) : undefined;
  }

  private createFunction(value: object, reject: Reject): object | undefined {
    const { implementation, link, closure } = this.test.inspect(value);
    if (implementation) {
      const findTarget = () => this.copy(implementation, reject) as () => unknown;
      return function (this: unknown, ...args: unknown[]): unknown {
        const target = findTarget();
        const constructs = new.target !== undefined && target.prototype !== undefined;
        return constructs ? Reflect.construct(target, args, new.target) : Reflect.apply(target, this, args);
      };
    }

    const get = (_: object, name: string) =>
      name in closure ? this.copyVariable(closure, name, reject) : Reflect.get(this.globals, name);
    return link?.call(new Proxy({}, { has: () => true, get }))();
  }

  private copyVariable(scope: object, name: string, reject: Reject): unknown {
    const value: unknown = Reflect.get(scope, name);
    const mayGoStale = !isObject(value) && this.test.isVariable(name, value);
    return mayGoStale ? reject() : this.copy(value, reject);
  }

  private fill(shell: object, value: object, reject: Reject): void {
    const copy = (part: unknown) => this.copy(part, reject);
    if (isMap(value) && isMap(shell)) for (const [key, item] of value) shell.set(copy(key), copy(item));
    if (isSet(value) && isSet(shell)) for (const item of value) shell.add(copy(item));

    for (const key of Reflect.ownKeys(value)) {
      if (isMock(value) && isMockField(key)) continue;
      // A class keeps the prototype that it was compiled with.
      if (key === "prototype" && !Reflect.getOwnPropertyDescriptor(shell, key)?.writable && key in shell)
        this.fill(Object(shell).prototype, Object(value).prototype, reject);

      const parts = Object.entries(Reflect.getOwnPropertyDescriptor(value, key)!);
      Reflect.defineProperty(shell, key, Object.fromEntries(parts.map(([name, part]) => [name, copy(part)])));
    }
  }
}
