/**
 * Shortens the long lists in a label, which would push the other events off the screen. An event's details still have
 * them whole.
 */
import type { Plain } from "@workbook/harness";
import { isMessage, isObject, type PlainObject } from "./labels.ts";

const maxItems = 12;
const sampleSize = 3;

/** Of a long list, keeps the first few items, and counts the rest. */
export function shortenList<Item>(items: readonly Item[]): readonly (Item | string)[] {
  if (items.length <= maxItems) return items;
  return [...items.slice(0, sampleSize), `… ${items.length - sampleSize} more`];
}

/** True for an object that serves as a large map, such as rows by key. */
export function isLongMap(value: PlainObject): boolean {
  return !isMessage(value) && Object.keys(value).length > maxItems;
}

/** Shortens the lists and maps at any depth of a value. */
export function shortenListsIn(value: Plain | undefined): Plain | undefined {
  if (Array.isArray(value)) return shortenList(value).map(shortenListsIn) as Plain;
  if (!isObject(value)) return value;

  const entries = Object.entries(value).map(([name, field]) => [name, shortenListsIn(field)] as const);
  const shownEntries = isLongMap(value) ? shortenList(entries) : entries;
  // The text "… 9 more" becomes a field with the value `true`, because a label prints only the name of such a field.
  return Object.fromEntries(shownEntries.map((entry) => (typeof entry === "string" ? [entry, true] : entry)));
}
