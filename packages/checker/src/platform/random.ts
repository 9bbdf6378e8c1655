/**
 * The random functions of `node:crypto` and of Web Crypto, from a node's seeded generator. Each first calls the real
 * function, which validates the arguments, and then replaces its result.
 */
import { randomBytes, randomFillSync, randomInt, randomUUID, webcrypto } from "node:crypto";
import type { Sandbox } from "@workbook/harness";
import { createStandIn } from "./stand-in.ts";
import type { Timers } from "./timers.ts";

/** Where a node's random values come from. */
export interface RandomSource {
  /** Returns an integer from `min` up to, but excluding, `max`. */
  integer(min: number, max: number): number;
  /** Returns a number in [0, 1) that becomes part of an id. */
  drawId(): number;
  /** Called with the bytes that have just been generated. */
  onFill?(bytes: Uint8Array): void;
}

/** A test may mock these later. */
const real = { randomBytes, randomFillSync, randomInt, randomUUID };
const realWeb: typeof webcrypto = Object.getPrototypeOf(webcrypto);

export function createRandomFunctions({ integer, drawId, onFill }: RandomSource, timers: Timers, sandbox: Sandbox) {
  /** The offset and the size count the elements of a typed array. */
  const fill = <T extends ArrayBufferView | ArrayBuffer>(target: T, offset = 0, size?: number): T => {
    const { buffer = target, byteOffset = 0, BYTES_PER_ELEMENT: width = 1 } = Object(target);
    const length = size === undefined ? target.byteLength - offset * width : size * width;
    const bytes = new Uint8Array(buffer, byteOffset + offset * width, length);

    for (let index = 0; index < bytes.length; index++) bytes[index] = drawId() * 256;
    onFill?.(bytes);
    return target;
  };

  const drawUuid = () => {
    const bytes = fill(Buffer.alloc(16));
    bytes[6] = (bytes.readUInt8(6) & 0x0f) | 0x40; // Version 4.
    bytes[8] = (bytes.readUInt8(8) & 0x3f) | 0x80; // The standard variant.
    return bytes.toString("hex").replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
  };
  const drawInteger = (first: number, second?: number) =>
    second === undefined ? integer(0, first) : integer(first, second);

  // Node.js rejects a method that was taken off its object.
  const toReal = (self: unknown) => (self === web ? webcrypto : self);
  const web = {
    randomUUID(this: unknown): string {
      realWeb.randomUUID.call(toReal(this));
      return drawUuid();
    },
    getRandomValues(this: unknown, ...args: [Uint8Array<ArrayBuffer>]): unknown {
      return fill(Reflect.apply(realWeb.getRandomValues, toReal(this), args) as Uint8Array);
    },
  };

  return {
    webcrypto: createStandIn("crypto.webcrypto", webcrypto, web, sandbox),
    getRandomValues: web.getRandomValues.bind(web),
    randomUUID: validate(real.randomUUID, drawUuid),
    randomFillSync: validate(real.randomFillSync, fill),
    randomBytes: withCallback((...args) => fill(Reflect.apply(real.randomBytes, undefined, args)), null, timers),
    randomInt: withCallback(validate(real.randomInt, drawInteger), undefined, timers),
  };
}

function validate<Args extends unknown[]>(realFunction: CallableFunction, compute: (...args: Args) => unknown) {
  return (...args: Args) => {
    Reflect.apply(realFunction, undefined, args);
    return compute(...args);
  };
}

/** Lets a function take a callback as its last argument. Node.js then works in its thread pool. */
function withCallback(compute: (first: number, second?: number) => unknown, noError: null | undefined, timers: Timers) {
  return (...args: unknown[]) => {
    const callback = args.at(-1);
    if (typeof callback !== "function") return compute(...(args as [number]));

    const result = compute(...(args.slice(0, -1) as [number]));
    timers.afterIo(() => callback(noError, result));
    return undefined;
  };
}
