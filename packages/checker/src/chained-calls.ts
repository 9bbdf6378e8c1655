/**
 * Refuses a chain such as `redis.multi().incr(key).exec()`. Each call of a client is a request and returns a promise,
 * so the chain would throw a TypeError that looks like a bug in the service.
 */
import type { Sandbox } from "@workbook/harness";
import { refuse } from "./cannot-check.ts";
import type { ReadOrigin } from "./standalone/engine-errors.ts";

/** A prototype for a client's promises. Reading a missing member stays harmless, since packages probe for `cancel`. */
export function createChainGuard(sandbox: Sandbox, readOrigin: ReadOrigin): object {
  const get = (target: object, name: string | symbol) => {
    const isMissing = typeof name === "string" && !(name in target);
    // V8 points to the member's name, or to the dot before it.
    const isCalled = isMissing && /^(?:\??\.)?([\w$]+)\(/.exec(readOrigin(new Error()) ?? "")?.[1] === name;
    if (!isCalled) return Reflect.get(target, name);

    const problem = `a client's call returns a promise, so .${name}() can't be chained to it`;
    const advice = "Await the call first, or wrap the client in an object that sends the whole chain as one request";
    return refuse(sandbox, "ERR_UNSUPPORTED", `${problem}. ${advice}`);
  };
  return new Proxy(Object.create(Promise.prototype), { get });
}
