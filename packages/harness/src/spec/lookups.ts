/**
 * Lookups that must succeed. Unlike a non-null assertion, a miss throws where it happens and says what was missing,
 * instead of spreading as `undefined` or `NaN`. Hot loops index directly.
 */

/** A list whose first item needs no check. */
export type NonEmpty<Item> = readonly [Item, ...Item[]];

export function isNonEmpty<Item>(items: readonly Item[]): items is NonEmpty<Item> {
  return items.length > 0;
}

/** A negative index is an error too, because it usually comes from a failed `indexOf`. */
export function itemAt<Item>(items: readonly Item[], index: number): Item {
  const item = items[index];
  if (item === undefined) throw new RangeError(`no item at index ${index} in a list of ${items.length}`);
  return item;
}

export function firstOf<Item>(items: readonly Item[]): Item {
  return itemAt(items, 0);
}

export function lastOf<Item>(items: readonly Item[]): Item {
  return itemAt(items, items.length - 1);
}

export function valueAt<Key extends string | number, Value>(map: ReadonlyMap<Key, Value>, key: Key): Value {
  const value = map.get(key);
  if (value === undefined) throw new RangeError(`no entry with the key ${JSON.stringify(key)}`);
  return value;
}
