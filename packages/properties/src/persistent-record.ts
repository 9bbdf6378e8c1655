/**
 * An immutable record of which a change copies little, since a monitor may follow thousands of things in one simulated run. It is a treap:
 * a search tree that random priorities keep balanced. Here, hashes of the names serve as priorities, so that the fields alone decide its
 * shape, and not the order in which they were set.
 */

/** A record, as plain data: two records with the same fields are equal. */
export type PersistentRecord<V> = Field<V> | null;

/** The sort key of a field. It begins with a hash, since numbers are compared faster than names. */
interface Key {
  readonly hash: number;
  readonly name: string;
}

/** A field, with the subtrees of the fields before it and after it. */
interface Field<V> extends Key {
  readonly value: V;
  readonly before: PersistentRecord<V>;
  readonly after: PersistentRecord<V>;
}

/** The empty record. */
export const noFields = null;

/** The value of a field. */
export function fieldOf<V>(record: PersistentRecord<V>, name: string): V | undefined {
  return valueAt(record, { hash: hashOf(name), name });
}

/**
 * Fields and their values, in the order of their names.
 *
 * @param matches chooses the fields. A claim is judged after each change, and should not sort all fields to find that none is wrong
 */
export function fieldsOf<V>(record: PersistentRecord<V>, matches?: (value: V) => boolean): [string, V][] {
  const fields: [string, V][] = [];
  const add = (field: PersistentRecord<V>): void => {
    if (field === null) return;
    if (!matches || matches(field.value)) fields.push([field.name, field.value]);
    add(field.before);
    add(field.after);
  };
  add(record);
  return fields.sort((one, other) => (one[0] < other[0] ? -1 : 1));
}

/** Sets a field, or removes it if there is no value. Returns the changed record. */
export function withField<V>(record: PersistentRecord<V>, name: string, value: V | undefined): PersistentRecord<V> {
  const key = { hash: hashOf(name), name };
  const known = valueAt(record, key);
  if (known === value) return record;
  if (value === undefined) return changed(record, key, ({ before, after }) => joined(before, after));
  if (known === undefined) return added(record, key, value);
  return changed(record, key, ({ before, after }) => fieldAt(key, value, before, after));
}

function valueAt<V>(record: PersistentRecord<V>, key: Key): V | undefined {
  let field = record;
  while (field !== null && (field.hash !== key.hash || field.name !== key.name))
    field = isBefore(key, field) ? field.before : field.after;
  return field?.value;
}

/** Makes a field. All fields are made here, with their properties in one order, which makes them fast to read. */
function fieldAt<V>({ hash, name }: Key, value: V, before: PersistentRecord<V>, after: PersistentRecord<V>): Field<V> {
  return { hash, name, value, before, after };
}

type Change<V> = (field: Field<V>) => PersistentRecord<V>;

/** @param key the key of a field that is in the record */
function changed<V>(record: PersistentRecord<V>, key: Key, change: Change<V>): PersistentRecord<V> {
  const field = record!;
  const { value, before, after } = field;
  if (field.hash === key.hash && field.name === key.name) return change(field);
  if (isBefore(key, field)) return fieldAt(field, value, changed(before, key, change), after);
  return fieldAt(field, value, before, changed(after, key, change));
}

/** @param key the key of a field that is not in the record yet */
function added<V>(record: PersistentRecord<V>, key: Key, value: V): Field<V> {
  if (record === null || isAbove(key, record))
    return fieldAt(key, value, allBefore(record, key), allAfter(record, key));
  const { before, after } = record;
  if (isBefore(key, record)) return fieldAt(record, record.value, added(before, key, value), after);
  return fieldAt(record, record.value, before, added(after, key, value));
}

function allBefore<V>(record: PersistentRecord<V>, key: Key): PersistentRecord<V> {
  if (record === null) return null;
  if (isBefore(key, record)) return allBefore(record.before, key);
  return fieldAt(record, record.value, record.before, allBefore(record.after, key));
}

function allAfter<V>(record: PersistentRecord<V>, key: Key): PersistentRecord<V> {
  if (record === null) return null;
  if (!isBefore(key, record)) return allAfter(record.after, key);
  return fieldAt(record, record.value, allAfter(record.before, key), record.after);
}

/** Joins two records. All fields of the first must come before those of the second. */
function joined<V>(first: PersistentRecord<V>, second: PersistentRecord<V>): PersistentRecord<V> {
  if (first === null) return second;
  if (second === null) return first;
  if (isAbove(first, second)) return fieldAt(first, first.value, first.before, joined(first.after, second));
  return fieldAt(second, second.value, joined(first, second.before), second.after);
}

function isBefore(one: Key, other: Key): boolean {
  return one.hash === other.hash ? one.name < other.name : one.hash < other.hash;
}

/** Compares priorities. They must not follow the sort order, or the tree would degenerate into a list. */
function isAbove(one: Key, other: Key): boolean {
  return one.hash === other.hash ? one.name < other.name : scattered(one.hash) < scattered(other.hash);
}

function hashOf(name: string): number {
  let hash = name.length;
  for (let place = 0; place < name.length; place++) hash = Math.imul(hash ^ name.charCodeAt(place), 0x01000193);
  return scattered(hash);
}

/** Mixes a number, so that neighbours end up far apart. */
function scattered(hash: number): number {
  const mixed = Math.imul(hash ^ (hash >>> 15), 0x85ebca6b);
  return mixed ^ (mixed >>> 13);
}
