/** Printed and thrown values as one line of text. A value may be anything, and reading it may throw again. */
import { fieldsOf } from "./fields.ts";

const mostValues = 1000;

/** A value as a console shows it: text as it is, `{ round: 1 }`, `TypeError: x is not a function`. */
export function inspect(value: unknown): string {
  return typeof value === "string" ? value : inspectInside(value);
}

/** A thrown value as one line of at most 200 characters, with text in quotes. */
export function describeThrown(thrown: unknown): string {
  return inspectInside(thrown).replace(/\s+/g, " ").slice(0, 200);
}

function inspectInside(value: unknown): string {
  try {
    if (value instanceof Error) return `${value.name}: ${value.message}`;
    return fieldsOf(value, new Set(), undefined, mostValues).text;
  } catch {
    return `${typeof value === "object" ? "an object" : `a ${typeof value}`} that cannot be shown`;
  }
}
