/**
 * Prints a node's state: `Shard { rows: Map {"x" → 1}, seen: Set {2} }`. Equal text means equal data, including
 * insertion order and aliasing. Traces and tables store this text, so its format can't change.
 */
import { quote } from "../nodes/plain.ts";
import type { Closure, StateEntry, StateField, StateObject, StateTree } from "./state-tree.ts";

export function printState(tree: StateTree): string {
  switch (tree.kind) {
    case "primitive":
      return printPrimitive(tree.value);
    case "hole":
      return "empty";
    case "placeholder":
      return tree.text;
    case "alias":
      return `*${tree.id}`;
    case "function":
      return printClosure("function", tree.closure) + printFields(tree.fields);
    default:
      return tree.closure
        ? `${printContents(tree)} with ${printClosure("methods", tree.closure)}`
        : printContents(tree);
  }
}

export function printPrimitive(value: unknown): string {
  if (typeof value === "string") return quote(value);
  if (typeof value === "bigint") return `${value}n`;
  return Object.is(value, -0) ? "-0" : String(value);
}

function printContents(object: Exclude<StateObject, { kind: "function" }>): string {
  const fields = printFields(object.fields);
  switch (object.kind) {
    case "record":
      return object.className === "" ? fields || "{}" : `${object.className} ${fields || "{}"}`;
    case "array":
      return `[${printList(object.items, printState)}]${fields}`;
    case "set":
      return `Set {${printList(object.items, printState)}}${fields}`;
    case "map":
      return `Map {${printList(object.entries, printEntry)}}${fields}`;
    case "opaque":
      return object.text;
  }
}

function printClosure(owner: "function" | "methods", { place, variables }: Closure): string {
  const label = `<${owner} ${place}>`;
  return variables.length === 0 ? label : `${label} ${printFields(variables)}`;
}

function printFields(fields: readonly StateField[]): string {
  return fields.length === 0 ? "" : `{ ${printList(fields, printField)} }`;
}

function printField({ key, value }: StateField): string {
  return `${key}: ${printState(value)}`;
}

function printEntry([key, value]: StateEntry): string {
  return `${printState(key)} → ${printState(value)}`;
}

/** Runs for every step of a search, so it avoids the array and the copy of `map` and `join`. */
function printList<T>(items: readonly T[], printItem: (item: T) => string): string {
  let text = "";
  for (const item of items) text = text === "" ? printItem(item) : `${text}, ${printItem(item)}`;
  return text;
}
