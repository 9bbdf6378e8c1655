/**
 * Detects and undoes changes to JavaScript's built-in objects (prototype pollution) by comparing them with a snapshot.
 * All code in a process shares them, so a node that changes one also affects the network, the properties and every
 * other node. A full check takes longer than most steps, but one check can cover many steps as long as none of their
 * results is used before it.
 *
 * This file calls only built-in functions that it saved at load time, because any other could have been replaced.
 */

/** A snapshot of an object's own properties and its prototype. */
export interface SavedObject {
  /** The object's name in error messages. */
  readonly name: string;
  readonly object: object;
  readonly prototype: object | null;
  readonly keys: readonly (string | symbol)[];
  readonly fields: readonly PropertyDescriptor[];
}

const { apply, defineProperty, deleteProperty, getOwnPropertyDescriptor, getPrototypeOf, ownKeys, setPrototypeOf } =
  Reflect;
const { is } = Object;
const noKeys: readonly string[] = [];
const symbolText = Symbol.prototype.toString;

/** Stack trace settings, which the host program may change. */
const stackTraceKeys: readonly (string | symbol)[] = ["stackTraceLimit", "prepareStackTrace"];

/** Takes a snapshot of an object. */
export function saveObject(name: string, object: object): SavedObject {
  const keys = ownKeys(object).filter((key) => !stackTraceKeys.includes(key));
  const fields = keys.map((key) => Object.assign(Object.create(null), getOwnPropertyDescriptor(object, key)));
  return { name, object, prototype: getPrototypeOf(object), keys, fields };
}

/** Returns the name of something that has changed since the snapshot, such as `Array.prototype.map`, or `undefined`. */
export function differenceIn({ name, object, prototype, keys, fields }: SavedObject): string | undefined {
  if (getPrototypeOf(object) !== prototype) return `the prototype of ${name}`;

  for (let index = 0; index < keys.length; index++) {
    if (!isUnchanged(object, keys[index]!, fields[index]!)) return propertyPath(name, keys[index]!);
  }

  const addedKeys = findAddedKeys(object, keys);
  return addedKeys.length === 0 ? undefined : propertyPath(name, addedKeys[0]!);
}

/**
 * Compares a field with its snapshot. This runs after every step, and reading a value is an order of magnitude faster
 * than reading its descriptor.
 */
function isUnchanged(object: object, key: string | symbol, field: PropertyDescriptor): boolean {
  const isDataProperty = field.get === undefined && field.set === undefined;
  if (isDataProperty) return is((object as Record<string | symbol, unknown>)[key], field.value);

  const descriptor = getOwnPropertyDescriptor(object, key);
  return descriptor !== undefined && descriptor.get === field.get && descriptor.set === field.set;
}

function findAddedKeys(object: object, keys: SavedObject["keys"]): SavedObject["keys"] {
  const currentKeys = ownKeys(object);
  if (currentKeys.length === keys.length) return noKeys;

  const addedKeys: (string | symbol)[] = [];
  for (let index = 0; index < currentKeys.length; index++) {
    const key = currentKeys[index]!;
    if (!isAmong(key, keys) && !isAmong(key, stackTraceKeys)) addedKeys[addedKeys.length] = key;
  }
  return addedKeys;
}

function isAmong(key: string | symbol, keys: readonly (string | symbol)[]): boolean {
  for (let index = 0; index < keys.length; index++) if (keys[index] === key) return true;
  return false;
}

/**
 * Undoes all changes. Added keys go first, because one on `Object.prototype` could affect the `defineProperty` calls.
 */
export function restoreObject({ object, prototype, keys, fields }: SavedObject): void {
  const addedKeys = findAddedKeys(object, keys);
  for (let index = 0; index < addedKeys.length; index++) deleteProperty(object, addedKeys[index]!);
  for (let index = 0; index < keys.length; index++) defineProperty(object, keys[index]!, fields[index]!);
  setPrototypeOf(object, prototype);
}

function propertyPath(name: string, key: string | symbol): string {
  if (typeof key === "symbol") return `${name}[${apply(symbolText, key, [])}]`;
  return name === "" ? key : `${name}.${key}`;
}

// The built-in objects.

/** Completes the error message about a node or file that changed a built-in object. */
export function sharedBy(changedPath: string): string {
  return `changes ${changedPath}, which all nodes share; write a function of your own instead`;
}

const constructors = [
  "Object",
  "Function",
  "Array",
  "String",
  "Number",
  "Boolean",
  "Symbol",
  "Promise",
  "Map",
  "Set",
  "WeakMap",
  "WeakSet",
  "RegExp",
  "Date",
  "Error",
  "TypeError",
  "BigInt",
  "Proxy",
  "RangeError",
  "ReferenceError",
  "SyntaxError",
  "EvalError",
  "URIError",
  "AggregateError",
  "SuppressedError",
  "Iterator",
  "ArrayBuffer",
  "DataView",
  "Int8Array",
  "Uint8Array",
  "Uint8ClampedArray",
  "Int16Array",
  "Uint16Array",
  "Int32Array",
  "Uint32Array",
  "Float16Array",
  "Float32Array",
  "Float64Array",
  "BigInt64Array",
  "BigUint64Array",
  "DisposableStack",
  "AsyncDisposableStack",
];
const namespaces = ["JSON", "Math", "Reflect", "Intl"];
const functions = [
  "eval",
  "parseInt",
  "parseFloat",
  "isNaN",
  "isFinite",
  "encodeURI",
  "encodeURIComponent",
  "decodeURI",
  "decodeURIComponent",
  "escape",
  "unescape",
];

const watchedNames: Readonly<Record<string, true>> = Object.assign(
  Object.create(null),
  Object.fromEntries([...constructors, ...namespaces, ...functions].map((name) => [name, true])),
);

/** Returns whether the harness checks the built-in object of this name. */
export function isWatched(name: string): boolean {
  return name in watchedNames;
}

/** Undoes all changes to built-in objects. Returns the name of a changed one, such as `Array.prototype.map`, if any. */
export function restoreIntrinsics(): string | undefined {
  return restoreAll(snapshots);
}

/** Undoes changes to built-in objects, and returns the name of a changed one. */
export type IntrinsicsCheck = () => string | undefined;

/**
 * Makes a cheaper check for code that never refers to a built-in object by name. Such code can still reach
 * `Object.prototype` and `Object` through a key in its data, such as `"__proto__"`, so every check covers those two.
 * The code could also reach other built-ins through a computed name, so every 64th call checks them all. Once a change
 * has been found, every call does.
 */
export function rareCheck(): IntrinsicsCheck {
  let isTrusted = true;
  let checks = 0;

  return () => {
    const isFullCheckDue = !isTrusted || checks % 64 === 0;
    checks++;
    if (!isFullCheckDue && isObjectIntact()) return undefined;

    const changedPath = restoreIntrinsics();
    if (changedPath !== undefined) isTrusted = false;
    return changedPath;
  };
}

/** Checks only `Object.prototype` and `Object`. */
function isObjectIntact(): boolean {
  return differenceIn(snapshots[0]!) === undefined && differenceIn(snapshots[1]!) === undefined;
}

/** Restores only the objects whose modification could make an `await` hang. */
export function restoreAwaiting(): string | undefined {
  return restoreAll(promiseSnapshots);
}

const promiseClass = Promise;
const { then } = Promise.prototype;

/**
 * Tests only what an `await` itself reads. That's enough in a replay, because the step got a full check when it first
 * ran.
 */
export function canAwait(): boolean {
  const { prototype } = promiseClass;
  const keepsClass = prototype.constructor === promiseClass && promiseClass[Symbol.species] === promiseClass;
  return keepsClass && prototype.then === then;
}

function restoreAll(objects: readonly SavedObject[]): string | undefined {
  let changedPath: string | undefined;
  for (let index = 0; index < objects.length; index++) {
    const difference = differenceIn(objects[index]!);
    if (difference === undefined) continue;

    restoreObject(objects[index]!);
    changedPath ??= difference;
  }
  return changedPath;
}

function lookUpGlobals(names: readonly string[]): [string, object][] {
  const globals = globalThis as unknown as Record<string, object | undefined>;
  return names.flatMap((name) => (globals[name] ? [[name, globals[name]] as [string, object]] : []));
}

/** Objects whose prototypes have no global name. */
const unnamedIntrinsics: readonly [string, object][] = [
  ["an array's iterator", [].values()],
  ["a Map's iterator", new Map().values()],
  ["a Set's iterator", new Set().values()],
  ["a generator", (function* () {})()],
  ["an async generator", (async function* () {})()],
  ["an async function", async () => {}],
  ["a typed array's prototype", Uint8Array.prototype],
  ["a string's iterator", ""[Symbol.iterator]()],
];

const snapshots: readonly SavedObject[] = [
  // Object.prototype must be restored first. `isObjectIntact` relies on Object being second.
  saveObject("Object.prototype", Object.prototype),
  ...lookUpGlobals(constructors).flatMap(([name, classObject]) => {
    const snapshot = saveObject(name, classObject);
    if (name === "Object" || !("prototype" in classObject)) return [snapshot];
    return [snapshot, saveObject(`${name}.prototype`, classObject.prototype as object)];
  }),
  ...lookUpGlobals([...namespaces, ...functions]).map(([name, object]) => saveObject(name, object)),
  ...unnamedIntrinsics.map(([name, object]) =>
    saveObject(`the prototype of ${name}`, Object.getPrototypeOf(object) as object),
  ),
];

/**
 * Freezes the functions in the built-in objects, such as `Array.prototype.map`: there are too many to check each for
 * changes. Called once in each process that runs learner code.
 */
export function closeIntrinsics(): void {
  const descriptors = snapshots.flatMap(({ fields }) => fields);
  const members = descriptors.flatMap(({ value, get, set }) => [value, get, set]);

  for (const member of members) {
    if (typeof member === "function" && !intrinsicObjects.has(member)) Object.freeze(member);
  }
}

const intrinsicObjects: ReadonlySet<object> = new Set(snapshots.map(({ object }) => object));

/** Returns whether this is one of the built-in objects that are checked. */
export function isShared(object: object): boolean {
  return intrinsicObjects.has(object);
}

const builtIns = snapshots.flatMap(({ object, fields }) => [object, ...fields.map(({ value }) => value)]);
const builtInIndices = new Map<unknown, number>(builtIns.map((value, index) => [value, index]));

/** Numbers the built-in functions, whose names aren't unique: `isFinite` isn't `Number.isFinite`. */
export function indexOfBuiltIn(value: object): number | undefined {
  return builtInIndices.get(value);
}

const promiseSnapshots = snapshots.filter(({ name }) =>
  ["Object.prototype", "Promise", "Promise.prototype"].includes(name),
);
