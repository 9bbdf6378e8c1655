/**
 * A persistent (immutable, path-copying) map, because a monitor may track thousands of keys in one simulated run. It is
 * a treap whose priorities are hashes of the keys, so its shape depends only on its contents and not on the order of
 * insertion.
 */

/** A persistent map as plain data: maps with the same entries are structurally equal. */
export type PersistentRecord<V> = TreapNode<V> | null;

/** The sort key of a field. The hash comes first, because numbers compare faster than strings. */
interface Key {
  /** Computed from the name. */
  readonly hash: number;
  /** The field's name. */
  readonly name: string;
}

/** One field of the map. `before` is the left subtree and `after` the right one. */
interface TreapNode<V> extends Key {
  /** What the field holds. */
  readonly value: V;
  /** The subtree of the smaller keys. */
  readonly before: PersistentRecord<V>;
  /** The subtree of the larger keys. */
  readonly after: PersistentRecord<V>;
}

/** The empty record. */
export const noFields = null;

/**
 * The value of a field.
 *
 * @param record the map to look in
 * @param name the key; an unknown one gives `undefined`
 * @example
 * ```ts
 * expect(fieldOf(withField(noFields, "p1", "yes"), "p1")).toBe("yes");
 * ```
 */
export function fieldOf<V>(record: PersistentRecord<V>, name: string): V | undefined {
  return lookUp(record, { hash: hashName(name), name });
}

/**
 * The entries, sorted by name.
 *
 * @param record the map to list
 * @param matches filters them before sorting, which matters because invariants are checked after every change
 * @example
 * ```ts
 * expect(fieldsOf(withField(noFields, "p1", "yes"))).toEqual([["p1", "yes"]]);
 * ```
 */
export function fieldsOf<V>(record: PersistentRecord<V>, matches?: (value: V) => boolean): [string, V][] {
  const fields: [string, V][] = [];
  const add = (node: PersistentRecord<V>): void => {
    if (node === null) return;
    if (!matches || matches(node.value)) fields.push([node.name, node.value]);
    add(node.before);
    add(node.after);
  };
  add(record);
  return fields.sort((left, right) => (left[0] < right[0] ? -1 : 1));
}

/**
 * Sets a field, or removes it if there is no value. Returns the changed record.
 *
 * @param record the original, which stays as it is
 * @param name the key to set or remove
 * @param value replaces the old one; `undefined` removes it
 * @example
 * ```ts
 * const votes = withField(noFields, "p1", "yes");
 * expect(withField(votes, "p1", undefined)).toEqual(noFields);
 * ```
 */
export function withField<V>(record: PersistentRecord<V>, name: string, value: V | undefined): PersistentRecord<V> {
  const key = { hash: hashName(name), name };
  const oldValue = lookUp(record, key);
  if (oldValue === value) return record;
  if (value === undefined) return update(record, key, ({ before, after }) => merge(before, after));
  if (oldValue === undefined) return insert(record, key, value);
  return update(record, key, ({ before, after }) => createNode(key, value, before, after));
}

function lookUp<V>(record: PersistentRecord<V>, key: Key): V | undefined {
  let node = record;
  while (node !== null && (node.hash !== key.hash || node.name !== key.name))
    node = isBefore(key, node) ? node.before : node.after;
  return node?.value;
}

/**
 * The only place that creates tree nodes, so that they all have the same object shape and property access stays fast.
 */
function createNode<V>(
  { hash, name }: Key,
  value: V,
  before: PersistentRecord<V>,
  after: PersistentRecord<V>,
): TreapNode<V> {
  return { hash, name, value, before, after };
}

type Change<V> = (node: TreapNode<V>) => PersistentRecord<V>;

/** @param key the key of a field that is in the record */
function update<V>(record: PersistentRecord<V>, key: Key, change: Change<V>): PersistentRecord<V> {
  const node = record!;
  const { value, before, after } = node;
  if (node.hash === key.hash && node.name === key.name) return change(node);
  if (isBefore(key, node)) return createNode(node, value, update(before, key, change), after);
  return createNode(node, value, before, update(after, key, change));
}

/** @param key the key of a field that is not in the record yet */
function insert<V>(record: PersistentRecord<V>, key: Key, value: V): TreapNode<V> {
  if (record === null || hasHigherPriority(key, record))
    return createNode(key, value, splitBefore(record, key), splitAfter(record, key));
  const { before, after } = record;
  if (isBefore(key, record)) return createNode(record, record.value, insert(before, key, value), after);
  return createNode(record, record.value, before, insert(after, key, value));
}

function splitBefore<V>(record: PersistentRecord<V>, key: Key): PersistentRecord<V> {
  if (record === null) return null;
  if (isBefore(key, record)) return splitBefore(record.before, key);
  return createNode(record, record.value, record.before, splitBefore(record.after, key));
}

function splitAfter<V>(record: PersistentRecord<V>, key: Key): PersistentRecord<V> {
  if (record === null) return null;
  if (!isBefore(key, record)) return splitAfter(record.after, key);
  return createNode(record, record.value, splitAfter(record.before, key), record.after);
}

/** Merges two treaps. All keys of the first must be less than those of the second. */
function merge<V>(first: PersistentRecord<V>, second: PersistentRecord<V>): PersistentRecord<V> {
  if (first === null) return second;
  if (second === null) return first;
  if (hasHigherPriority(first, second)) return createNode(first, first.value, first.before, merge(first.after, second));
  return createNode(second, second.value, merge(first, second.before), second.after);
}

function isBefore(left: Key, right: Key): boolean {
  return left.hash === right.hash ? left.name < right.name : left.hash < right.hash;
}

/** Compares priorities. They must not follow the sort order, or the tree would degenerate into a list. */
function hasHigherPriority(left: Key, right: Key): boolean {
  return left.hash === right.hash ? left.name < right.name : mixBits(left.hash) < mixBits(right.hash);
}

function hashName(name: string): number {
  let hash = name.length;
  for (let index = 0; index < name.length; index++) hash = Math.imul(hash ^ name.charCodeAt(index), 0x01000193);
  return mixBits(hash);
}

/** An integer hash finalizer, after MurmurHash3's. */
function mixBits(hash: number): number {
  const mixed = Math.imul(hash ^ (hash >>> 15), 0x85ebca6b);
  return mixed ^ (mixed >>> 13);
}
