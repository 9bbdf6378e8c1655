/**
 * The history checkers compare values by identity, so this interns the objects in a history: equal ones become the same
 * object.
 */
import { inspect } from "node:util";
import { isDate, isMap, isRegExp, isSet } from "node:util/types";
import { CannotCheckError } from "./cannot-check.ts";
import { isPlainObject } from "./plain-objects.ts";

const wholeValue = {
  sorted: true,
  depth: null,
  compact: true,
  breakLength: Infinity,
  maxArrayLength: null,
  maxStringLength: null,
};

/** The values of one history. */
export class HistoryValues {
  private readonly objects = new Map<string, object>();

  /** Returns a primitive value as it is, and for an object, one that prints as its contents. */
  readonly intern = (value: unknown): never => {
    // The isolation checker turns values into JSON, which has no bigints.
    const isCompound = (typeof value === "object" && value !== null) || typeof value === "bigint";
    if (!isCompound) return value as never;

    const text = inspect(toContents(value), wholeValue);
    if (!this.objects.has(text)) this.objects.set(text, { toString: () => text, toJSON: () => [text] });
    return this.objects.get(text) as never;
  };

  /** Copies an operation, with its values interned. */
  readonly internFields = (operation: object): never => {
    const { value, expected, result, values } = Object(operation);
    const fields = Object.entries({ value, expected, result }).filter(([, field]) => field !== undefined);
    const interned = Object.fromEntries(fields.map(([name, field]) => [name, this.intern(field)]));
    return { ...operation, ...interned, ...(values && { values: values.map(this.intern) }) } as never;
  };
}

/** Drops what a round trip through a store doesn't keep: classes, and fields that are `undefined`. */
function toContents(value: unknown): unknown {
  if (typeof value !== "object" || value === null || isDate(value) || isRegExp(value)) return value;
  if (isMap(value)) return new Map([...value].map((entry) => entry.map(toContents) as [unknown, unknown]));
  if (isSet(value)) return new Set([...value].map(toContents));
  if (Array.isArray(value)) return value.map(toContents);
  if (ArrayBuffer.isView(value)) return [...new Uint8Array(value.buffer, value.byteOffset, value.byteLength)];
  if ("toJSON" in value && typeof value.toJSON === "function") return toContents(value.toJSON());

  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  if (fields.length > 0 || isPlainObject(value))
    return Object.fromEntries(fields.map(([name, field]) => [name, toContents(field)]));
  throw new CannotCheckError(
    "ERR_UNSUPPORTED",
    `The history has a ${Object(value).constructor.name} without public fields, which can't be compared. Record plain data`,
  );
}
