/**
 * Finds the variables that a predicate can read, by following the names in its text through closures, objects and other
 * functions.
 */
import { isProxy } from "node:util/types";
import { listOuterNames } from "../standalone/outer-writes.ts";
import { isNamespace } from "./comparison.ts";
import { findField, type Heap, isObject } from "./heap.ts";

/**
 * A predicate may call into a large package. The walk is breadth first, so the project's own helpers come before most
 * of that.
 */
const maxFunctions = 200;

/** Returns a test for whether the predicate can read a variable of the test, given its name and its value. */
export function traceReads(predicate: object, heap: Heap): (name: string, value: unknown) => boolean {
  const functions = new Set([predicate]);
  const reads: (readonly [name: string, value: unknown])[] = [];
  const follow = (name: string, value: unknown, words: readonly string[], seen: Set<unknown>) => {
    reads.push([name, value]);
    if (!isObject(value) || seen.has(value) || isProxy(value)) return;

    seen.add(value);
    if (typeof value === "function" && functions.size < maxFunctions) functions.add(value);
    for (const word of words)
      if (word in value || value === globalThis) follow(word, readMember(value, word), words, seen);
  };

  // A worklist: iterating a Set also visits what is added meanwhile.
  for (const current of functions) {
    const words = [...new Set(Function.prototype.toString.call(current).match(/[\w$]+/g))];
    const names = listOuterNames(current as () => unknown) ?? words;
    const closure = names.length > 0 ? heap.readClosure(current) : {};
    for (const name of new Set(names))
      follow(name, name in closure ? closure[name] : readMember(globalThis, name), words, new Set());
  }

  // An object is recognized by its identity, but a primitive value also needs the same name.
  return (name, value) =>
    reads.some(([readName, readValue]) => Object.is(readValue, value) && (isObject(value) || readName === name));
}

/** Returns a getter instead of calling it. */
function readMember(object: object, key: string): unknown {
  if (isNamespace(object)) return Reflect.get(object, key);
  const field = findField(object, key);
  return field?.get ?? field?.value;
}
