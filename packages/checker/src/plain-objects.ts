/**
 * Recognizes plain objects and plain data without comparing prototypes, because under Jest there is more than one
 * `Object.prototype`.
 */
import { isDate, isMap, isProxy, isSet } from "node:util/types";

/** True for an object literal, or an object without a prototype. */
export function isPlainObject(value: unknown): value is object {
  if (typeof value !== "object" || value === null) return false;

  const prototype = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/** True if `structuredClone` loses nothing. */
export function isData(value: unknown, ancestors: readonly unknown[] = []): boolean {
  if (typeof value !== "object" || value === null) return typeof value !== "symbol" && typeof value !== "function";
  if (isProxy(value) || ancestors.includes(value)) return false;

  const type = Object.getPrototypeOf(value)?.constructor?.name ?? "Object";
  if (!["Object", "Array", "Map", "Set"].includes(type)) return isDate(value);
  const parts = isMap(value) || isSet(value) ? [...value] : Object.values(value);
  return parts.every((part) => isData(part, [...ancestors, value]));
}
