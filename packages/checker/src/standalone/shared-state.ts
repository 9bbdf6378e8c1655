/**
 * A snapshot of everything that exists before any node starts: top-level variables, static fields, and what the
 * cluster's factories have captured. That isn't part of any node's state, so a search is sound only as long as no step
 * changes it.
 */
import { isDate, isGeneratorFunction, isMap, isSet } from "node:util/types";
import { isShared } from "@workbook/harness";
import { capturesOf, isNative, listPrivateFields } from "@workbook/harness/internal";
import { CannotCheckError } from "./cannot-check-error.ts";

/** A variable or an object that has changed. */
export interface SharedChange {
  readonly path: string;
  /** True if it belongs to a module, of which a real process would have its own copy. */
  readonly isInModule?: boolean;
}

/** A variable or an object, with a function that reads its contents. */
interface Cell extends SharedChange {
  readonly read: () => readonly unknown[];
  readonly saved: readonly unknown[];
}

/** Built-in types whose contents can't be read. */
const opaqueTag = /^\[object (Weak\w+|Promise|\w*ArrayBuffer|DataView|\w*Generator|.*Iterator.*)\]$/;

export class SharedState {
  private readonly cells: Cell[] = [];
  private readonly indices: Map<unknown, number>;

  /** @param injected values that don't belong to the code: the simulated globals */
  constructor(injected: readonly unknown[]) {
    this.indices = new Map([...new Set(injected)].map((value, index) => [value, index]));
  }

  /** Numbers the objects and symbols that are watched, so that a node's state can refer to them. */
  indexOf(value: unknown): number | undefined {
    return this.indices.get(value);
  }

  /** Watches the properties that are added to a built-in object which the code mentions, such as `Symbol.count`. */
  watchBuiltIn(name: string): void {
    const read = () => Object.entries(Reflect.get(globalThis, name) ?? {}).flat();
    this.cells.push({ path: name, read, saved: read() });
  }

  /** Returns a variable or object that has changed, if there is one. */
  findChange(): SharedChange | undefined {
    return this.cells.find(({ read, saved }) => {
      const current = read();
      return current.length !== saved.length || current.some((value, index) => !Object.is(value, saved[index]));
    });
  }

  /**
   * Watches variables, and everything that is reachable from them.
   *
   * @throws Error if it reaches a value whose contents can't be read
   */
  watch(variables: readonly (readonly [name: string, read: () => unknown])[], isInModule = false): void {
    // Breadth first, so that each object is named by its shortest path. Iterating an array also visits what is pushed
    // meanwhile.
    const queue: [string, unknown][] = [];
    const watchVariable = (path: string, read: () => unknown) => {
      this.cells.push({ path, isInModule, read: () => [read()], saved: [read()] });
      queue.push([path, read()]);
    };
    for (const [name, read] of variables) watchVariable(name, read);

    for (const [path, value] of queue) {
      if (!this.isNew(path, value)) continue;

      const captures = capturesOf(value);
      for (const [index, name] of captures?.names.entries() ?? []) watchVariable(name, () => captures?.read(index));
      for (const [name, field] of listPrivateFields(value)) queue.push([`${path}.${name}`, field]);
      this.cells.push({ path, isInModule, read: () => readContents(value), saved: readContents(value) });

      // Skip a generator function's prototype, which would be mistaken for a generator and rejected.
      for (const key of Reflect.ownKeys(value).filter((key) => key !== "prototype" || !isGeneratorFunction(value))) {
        const { value: field, get, set } = Reflect.getOwnPropertyDescriptor(value, key)!;
        for (const part of [field, get, set]) queue.push([`${path}.${String(key)}`, part]);
      }
      for (const part of [...readContents(value), Object.getPrototypeOf(value)]) queue.push([path, part]);
    }
  }

  private isNew(path: string, value: unknown): value is object {
    const hasIdentity = Object(value) === value || typeof value === "symbol";
    if (!hasIdentity || this.indices.has(value) || isShared(value as object)) return false;
    this.indices.set(value, this.indices.size);
    if (typeof value === "symbol") return false;

    const isBound = isNative(value) && value.name.startsWith("bound ");
    const kind = isBound ? "bound function" : opaqueTag.exec(Object.prototype.toString.call(value))?.[1];
    if (kind === undefined) return !isNative(value) && !isBuiltInPrototype(value as object);
    throw new CannotCheckError(
      "ERR_SHARED_STATE",
      `${path} is a ${kind} outside any node, and the checker can't see into it. Create it inside the node that uses it`,
    );
  }
}

/**
 * A variable outside the nodes of service code. It's constructed if a call or `new` made its value, as opposed to a
 * literal.
 */
export type OuterVariable = readonly [name: string, isConstructed: boolean, read: () => unknown];

/**
 * Watches variables that their author may believe to be shared, although each incarnation of service code has its own.
 *
 * @returns a function that names one that has changed
 * @throws Error if one may have private state, whose changes would go unnoticed
 */
export function watchOuterVariables(variables: readonly OuterVariable[]): () => string | undefined {
  for (const [name, isConstructed, read] of variables)
    if (isConstructed && typeof read() !== "function" && hasMethods(read()))
      throw new CannotCheckError(
        "ERR_SHARED_STATE",
        `${name} is an object that nodes seem to share with each other or with the test, but each node has its own copy. Create it inside one node, send messages to share it, and pass what a property needs to ctx.emit`,
      );

  const shared = new SharedState([]);
  shared.watch(variables.map(([name, , read]) => [name, read]));
  return () => shared.findChange()?.path;
}

function hasMethods(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;

  const prototype = Object.getPrototypeOf(value) ?? Object.prototype;
  const isRecord = prototype === Object.prototype;
  return isRecord ? Object.values(value).some((field) => typeof field === "function") : !isBuiltInPrototype(prototype);
}

function isBuiltInPrototype(object: object): boolean {
  return isNative(Reflect.getOwnPropertyDescriptor(object, "constructor")?.value);
}

/**
 * The keys and values of an object. This runs after every step, so it skips the methods of classes, and calls no
 * getter.
 */
function readContents(object: object): unknown[] {
  const isCode = typeof object === "function" || Object.hasOwn(object, "constructor");
  const contents: unknown[] = listPrivateFields(object).flat();
  for (const key of isCode ? Object.keys(object) : Reflect.ownKeys(object))
    contents.push(key, Reflect.getOwnPropertyDescriptor(object, key)!.value);
  if (isMap(object) || isSet(object)) for (const entry of object.entries()) contents.push(...entry);
  if (isDate(object)) contents.push(object.getTime());
  return contents;
}
