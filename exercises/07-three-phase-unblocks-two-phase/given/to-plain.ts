/** Converts a function's result to plain data, which is all that a node can emit. */
import type { Plain } from "@workbook/harness";

/** An iterable becomes an array. A value such as `NaN` or `undefined` is kept as text, so that a report can show it. */
export function toPlain(value: unknown): Plain {
  if (value === null || typeof value === "string" || typeof value === "boolean") return value;
  if (typeof value === "number" && Number.isFinite(value)) return value;
  if (typeof value === "bigint") return { $source: `${value}n` };
  if (typeof value === "function") return { $source: "[Function]" };
  if (typeof value !== "object") return { $source: String(value) };
  if ("then" in value) return { $source: "[Promise]" };

  if (Symbol.iterator in value) return [...(value as Iterable<unknown>)].map(toPlain);
  return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, toPlain(field)]));
}
