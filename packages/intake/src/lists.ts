/** Small collection helpers. `Map.groupBy` isn't available in Node.js 20. */
import { isDeepStrictEqual } from "node:util";

/** Groups items by a key, in the order in which the keys appear. */
export function grouped<Item, Key>(items: readonly Item[], keyOf: (item: Item) => Key): Map<Key, Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group) group.push(item);
    else groups.set(key, [item]);
  }
  return groups;
}

/** Returns `items[index]`, or throws. Duplicated from the harness package, which this one doesn't depend on. */
export function itemAt<Item>(items: readonly Item[], index: number): Item {
  const item = items[index];
  if (item === undefined) throw new RangeError(`no item at index ${index} in a list of ${items.length}`);
  return item;
}

/** Like {@link itemAt}, for a map. */
export function valueAt<Key extends string | number, Value>(map: ReadonlyMap<Key, Value>, key: Key): Value {
  const value = map.get(key);
  if (value === undefined) throw new RangeError(`no entry with the key ${JSON.stringify(key)}`);
  return value;
}

export function unique<Item>(items: readonly Item[]): Item[] {
  return [...new Set(items)];
}

/** Like {@link unique}, but compares by value. */
export function uniqueValues<Item>(items: readonly Item[]): Item[] {
  return items.filter((item, index) => items.findIndex((other) => isDeepStrictEqual(item, other)) === index);
}

/** @param maxEntries how many values to keep; a full cache starts over */
export function memoize<Key, Value>(
  compute: (key: Key) => Value,
  maxEntries = Number.POSITIVE_INFINITY,
): (key: Key) => Value {
  const values = new Map<Key, Value>();
  return (key) => {
    if (!values.has(key)) {
      if (values.size >= maxEntries) values.clear();
      values.set(key, compute(key));
    }
    return values.get(key)!;
  };
}
