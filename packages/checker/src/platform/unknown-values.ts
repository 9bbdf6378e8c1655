/**
 * Abstract interpretation of the values that a search can't enumerate: the time, and random numbers. Each is a proxy
 * that stands for an interval. Code may store one, send it and compute with it. If anything else depends on which value
 * it is, the search stops.
 */
import { CannotCheckError, captureWholeStack, refuseWith } from "../cannot-check.ts";
import { isPlainObject } from "../plain-objects.ts";
import { epochMs } from "./clock.ts";

/** What is known about an unknown value. */
export interface Facts {
  readonly type: "number" | "date" | "string";
  /** The bounds of a number, or of a date's time. */
  readonly min: number;
  readonly max: number;
  readonly isInteger?: boolean;
  /** A string, with a placeholder for each unknown part. */
  readonly text?: string;
  /** For a result of `Math.random()`, returns the concrete number to use if the code turns it into an id. */
  readonly drawId?: () => number;
}

const anyTime = { min: 1e12, max: 1e13, isInteger: true };
export const currentTime: Facts = { type: "number", min: epochMs, max: epochMs + 1e12, isInteger: true };
export const unknownText = "‹text›";

/** In a message or in the log, an unknown value is the first of these placeholders that covers it. */
const placeholders = new Map<string, Facts>([
  ["‹time›", { type: "number", ...anyTime }],
  ["‹integer›", { type: "number", min: -1e100, max: 1e100, isInteger: true }],
  ["‹number›", { type: "number", min: -1e100, max: 1e100 }],
  ["‹date›", { type: "date", ...anyTime }],
]);
const anyPlaceholder = /‹(time|integer|number|date|text)›/;

export const samples = { number: 1, string: unknownText, date: new Date(epochMs) };

const factsByValue = new WeakMap<object, Facts>();

/** Returns `undefined` for any ordinary value. */
export function factsOf(value: unknown): Facts | undefined {
  return typeof value === "object" && value !== null ? factsByValue.get(value) : undefined;
}

/** Makes and converts the unknown values of one check. */
export class UnknownValues {
  /** Stops the search, because the code depends on an unknown value. */
  readonly giveUp: () => never;

  constructor(giveUp: () => never) {
    this.giveUp = giveUp;
  }

  /** The result has the type of the value that it stands for. */
  create<T = number>(facts: Facts): T {
    if (facts.type === "number" && facts.min === facts.max) return facts.min as T;
    const isBounded = Number.isFinite(Math.abs(facts.min) + Math.abs(facts.max));
    if (!isBounded) this.giveUp();

    const { giveUp } = this;
    const sample = Object(samples[facts.type]);
    const get = (_: object, key: string | symbol) => this.readProperty(facts, key);
    const traps = {
      get,
      getPrototypeOf: () => Object.getPrototypeOf(sample),
      has: giveUp,
      ownKeys: giveUp,
      set: giveUp,
    };

    const value = new Proxy({}, traps);
    factsByValue.set(value, facts);
    return value as T;
  }

  /** Replaces the unknown values in plain data by their placeholders. */
  flatten<T>(data: T): T {
    return mapLeaves(data, (value) => {
      const facts = factsOf(value);
      if (!facts) return value;
      if (facts.text !== undefined) return facts.text;

      const [placeholder] = [...placeholders].find(([, wider]) => covers(wider, facts)) ?? this.giveUp();
      return placeholder;
    });
  }

  /** The inverse of {@link flatten}. */
  revive<T>(data: T): T {
    return mapLeaves(data, (text) => {
      if (typeof text !== "string" || !anyPlaceholder.test(text)) return text;
      return this.create(placeholders.get(text) ?? { type: "string", min: 0, max: 0, text });
    });
  }

  /** What a value contributes to a string. */
  toText(value: unknown): unknown {
    const facts = factsOf(value);
    return facts ? (facts.drawId?.().toString() ?? facts.text ?? unknownText) : value;
  }

  private readProperty(facts: Facts, key: string | symbol): unknown {
    const { type, drawId } = facts;
    const sample = Object(samples[type]);

    if (key === Symbol.toStringTag) return sample.constructor.name;
    if (key === "constructor") return isInsideNodeError() ? this.giveUp() : sample.constructor;
    if (key === "toString" && drawId) return (radix?: number) => drawId().toString(radix);
    if (type === "date" && (key === "getTime" || key === "valueOf"))
      return () => this.create({ ...facts, type: "number" });
    if (type !== "string" && key in sample && isFormatter(String(key))) return () => this.revive(unknownText);

    // Code may probe any value, for `then` or for `signal`, say.
    const isAbsent = typeof key === "string" && !(key in sample) && !/^\d/.test(key);
    return isAbsent ? undefined : this.giveUp();
  }
}

/** True if every value that `narrower` allows is also allowed by `wider`. */
function covers(wider: Facts, narrower: Facts): boolean {
  if (wider.type !== narrower.type) return false;
  if (wider.isInteger && !narrower.isInteger) return false;
  return wider.min <= narrower.min && narrower.max <= wider.max;
}

/** True for a method that turns a number or a date into a string, such as `toISOString`. */
function isFormatter(method: string): boolean {
  return method === "toJSON" || method === "toFixed" || /^to\w*String$/.test(method);
}

/**
 * True while Node.js builds an error, for which it reads the bad argument's constructor. It has then rejected our
 * proxy, although it might have accepted a real string or number.
 */
function isInsideNodeError(): boolean {
  return captureWholeStack().stack!.includes("node:internal/errors");
}

/**
 * Returns a view of emitted data in which reading an unknown value throws. A predicate isn't instrumented, so a proxy
 * wouldn't do.
 */
export function hideUnknown<T>(data: T): T {
  if (typeof data !== "object" || data === null) return data;

  const view = Array.isArray(data) ? [] : {};
  const get = () => {
    const message = "A predicate reads a time or a random number, and explore can't try every value. Use simulate";
    refuseWith(new CannotCheckError("ERR_NEEDS_SIMULATE", message));
  };

  for (const [key, value] of Object.entries(data)) {
    const isUnknown = typeof value === "string" && anyPlaceholder.test(value);
    const field = isUnknown ? { get } : { value: hideUnknown(value), writable: true };
    Object.defineProperty(view, key, { ...field, enumerable: true, configurable: true });
  }
  return view as T;
}

/** Maps everything but arrays and plain objects, which it copies only if something in them changes. */
function mapLeaves<T>(data: T, map: (leaf: unknown) => unknown, ancestors: unknown[] = []): T {
  const isContainer = isPlainObject(data) || Array.isArray(data);
  if (!isContainer || ancestors.includes(data)) return map(data) as T;

  const path = [...ancestors, data];
  const before = Object.entries(data as object);
  const after = before.map(([key, value]) => [key, mapLeaves(value, map, path)]);
  const isUnchanged = after.every(([, value], index) => Object.is(value, before[index]?.[1]));
  if (isUnchanged) return data;

  return Object.assign(Array.isArray(data) ? [] : {}, Object.fromEntries(after));
}
