/** Shortens the long lists in a label, which would push the other events off the screen. An event's details still have them whole. */
import type { Plain } from "@workbook/harness";
import { isObject } from "./labels.ts";

const maxItems = 12;
const sampleSize = 3;

/** Of a long list, keeps the first few items, and counts the rest. */
export function shortenList<Item>(items: readonly Item[]): readonly (Item | string)[] {
  if (items.length <= maxItems) return items;
  return [...items.slice(0, sampleSize), `… ${items.length - sampleSize} more`];
}

/** Shortens the lists at any depth of a value. */
export function shortenListsIn(value: Plain | undefined): Plain | undefined {
  if (Array.isArray(value)) return shortenList(value).map(shortenListsIn) as Plain;
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, shortenListsIn(field)]));
}
