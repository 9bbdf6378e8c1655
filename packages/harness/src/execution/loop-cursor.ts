/** The position of a `for…of` loop, which no variable shows. It's known for arrays, strings, Sets and Maps. */

type Collection = readonly unknown[] | string | Set<unknown> | Map<unknown, unknown>;
type IteratorMethod = (this: Collection) => Iterator<unknown> & Iterable<unknown>;

const prototypes: readonly object[] = [Array.prototype, String.prototype, Set.prototype, Map.prototype];
const builtInMethods = new Set<unknown>(
  prototypes.flatMap((prototype) =>
    [Symbol.iterator, "entries", "keys", "values"].flatMap((key) => Reflect.get(prototype, key) ?? []),
  ),
);

export class LoopCursor implements IterableIterator<unknown> {
  private readonly collection: Collection;
  private readonly open: IteratorMethod;
  private iterator: ReturnType<IteratorMethod>;
  private steps = 0;

  private constructor(collection: Collection, open: IteratorMethod) {
    this.collection = collection;
    this.open = open;
    this.iterator = open.call(collection);
  }

  /** Returns `undefined` unless `collection[method]` is a built-in way to iterate. */
  static over(collection: unknown, method: string | symbol): LoopCursor | undefined {
    const open = Object(collection)[method];
    return builtInMethods.has(open) ? new LoopCursor(collection as Collection, open) : undefined;
  }

  [Symbol.iterator](): this {
    return this;
  }

  next(): IteratorResult<unknown> {
    this.steps++;
    return this.iterator.next();
  }

  /** The collection, and how many of its current items lie behind the cursor. */
  get position(): readonly unknown[] {
    const { collection } = this;
    if (!(collection instanceof Set || collection instanceof Map)) return [collection, this.steps];

    // Items may have been deleted meanwhile. Only the iterator knows what is left, so use it up and open another.
    const passed = collection.size - [...this.iterator].length;
    this.iterator = this.open.call(collection);
    for (let count = 0; count < passed; count++) this.iterator.next();
    return [collection, passed];
  }
}
