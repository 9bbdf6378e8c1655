/**
 * Makes stand-ins: the objects that service code gets in place of those of Node.js. The caller lists the members that
 * it emulates. Every other member of the real object becomes a trap: code may import it or test for it, but using it
 * ends the check without a verdict.
 */
import type { Sandbox } from "@workbook/harness";
import { refuse } from "../cannot-check.ts";
import { isData } from "../plain-objects.ts";

type Key = string | symbol;

const realByStandIn = new WeakMap<object, object>();
const keysByObject = new WeakMap<object, ReadonlyMap<Key, boolean>>();

/** Any other symbol is an internal of Node.js. */
const publicSymbols = new Set<Key>([Symbol.iterator, Symbol.asyncIterator, Symbol.asyncDispose, Symbol.toStringTag]);

export function isStandIn(value: unknown): boolean {
  return realByStandIn.has(value as object);
}

/**
 * Completes `listed`, which has the emulated members, with traps for the real object's other members, and returns it.
 *
 * `hasConstants` says that the real object's plain data is the same for every node, as a module's is.
 */
export function createStandIn<T extends object>(
  path: string,
  real: object,
  listed: T,
  sandbox: Sandbox,
  { hasConstants = true } = {},
): T {
  const replace = (key: Key) => {
    const name = `${path}.${String(key)}`;
    const value: unknown = Reflect.get(real, key);
    if (!isData(value)) return createTrap(name, value, sandbox);
    return hasConstants || typeof key === "symbol" ? structuredClone(value) : rejectUse(name, sandbox);
  };

  for (const [key, isEnumerable] of listKeys(real)) {
    if (key in listed) continue;

    // Some getters of Node.js load a module or print a warning, so a member is only read on demand.
    let member: [unknown] | undefined;
    Object.defineProperty(listed, key, {
      configurable: true,
      enumerable: isEnumerable && hasConstants,
      get: () => (member ??= [replace(key)])[0],
      set(value) {
        Object.defineProperty(this, key, { value, writable: true, configurable: true });
      },
    });
  }

  realByStandIn.set(listed, real);
  return listed;
}

/** Returns a stand-in that emulates nothing, so that calling it or any of its methods ends the check. */
export function createTrap(path: string, real: unknown, sandbox: Sandbox): unknown {
  if (Object(real) !== real) return real;
  if (typeof real !== "function") return createStandIn(path, real as object, {}, sandbox);

  // An arrow function couldn't be constructed or extended.
  function trap(): never {
    return rejectUse(path, sandbox);
  }
  function hasInstance(this: unknown, value: unknown): boolean {
    return this === trap && (realByStandIn.get(value as object) ?? value) instanceof (real as typeof Object);
  }
  Object.defineProperty(trap, Symbol.hasInstance, { value: hasInstance });
  return createStandIn(path, real, trap, sandbox);
}

/**
 * Returns a class with some other static members. Unlike a subclass, it keeps `instanceof` true for the instances that
 * Node.js makes.
 */
export function overrideStatics<T extends object>(type: T, statics: object, handler: ProxyHandler<T> = {}): T {
  return new Proxy(type, {
    ...handler,
    get: (_, key) => Reflect.get(Object.hasOwn(statics, key) ? statics : type, key),
    // This trap also sees assignments, except for those to a subclass.
    defineProperty: (_, key, field) => Reflect.defineProperty(statics, key, { configurable: true, ...field }),
  });
}

/** The own and the inherited keys, each with whether `Object.keys` has it. */
function listKeys(real: object): ReadonlyMap<Key, boolean> {
  const cached = keysByObject.get(real);
  if (cached) return cached;

  const keys = new Map<Key, boolean>();
  for (let owner = real; owner; owner = Object.getPrototypeOf(owner))
    for (const key of Reflect.ownKeys(owner).filter((key) => typeof key === "string" || publicSymbols.has(key)))
      keys.set(key, Object.prototype.propertyIsEnumerable.call(real, key));

  keysByObject.set(real, keys);
  return keys;
}

export function rejectUse(path: string, sandbox: Sandbox): never {
  return refuse(sandbox, "ERR_UNSUPPORTED", `${path} ${adviseOn(path)}`);
}

const hostObjects = new Set(["process", "performance", "os", "Atomics", "console", "Timeout", "Immediate", "JSON"]);

function adviseOn(path: string): string {
  const [owner = ""] = path.split(".");
  if (hostObjects.has(owner)) return "isn't emulated; leave it out under test, or pass the code a fake";
  if (owner === "crypto")
    return "isn't emulated; use createHash, createHmac or a function ending in Sync, or pass the code a fake";
  if (owner === "require" || path === "module.createRequire") return "isn't emulated; use import instead";

  const advice =
    path === "fetch"
      ? "inside the node's factory, assign globalThis.fetch a fake that calls another node"
      : "pass the code a client for another node in its place, or use ctx.log for what must survive a crash";
  return `reaches outside the simulation; ${advice}`;
}
