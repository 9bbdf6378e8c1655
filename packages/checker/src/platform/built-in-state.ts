/**
 * All nodes use the same pure modules and classes of Node.js, and some of those have settings, such as
 * `EventEmitter.defaultMaxListeners`. As in a context switch, what a node has changed is undone after each of its
 * steps, and redone before the next.
 */

type Fields = Record<string, unknown>;

interface Override {
  readonly object: object;
  readonly key: string;
  readonly own: PropertyDescriptor;
  readonly host: PropertyDescriptor | undefined;
}

/** One incarnation's changes to built-in objects. Call `isolate` and `override` during a step. */
export class BuiltInState {
  private readonly hostValues = new Map<Fields, ReadonlyMap<string, unknown>>();
  private readonly overrides: Override[] = [];
  private assignments: (readonly [object: Fields, key: string, value: unknown])[] = [];

  /** From now on, only this incarnation sees what it assigns to the object's enumerable fields. */
  isolate(object: object): void {
    if (!this.hostValues.has(object as Fields)) this.hostValues.set(object as Fields, new Map(Object.entries(object)));
  }

  /** Replaces a member for this incarnation. */
  override(object: object, key: string, own: PropertyDescriptor): void {
    this.overrides.push({ object, key, own, host: Reflect.getOwnPropertyDescriptor(object, key) });
    Reflect.defineProperty(object, key, own);
  }

  async runStep<T>(step: () => Promise<T>): Promise<T> {
    for (const { object, key, own } of this.overrides) Reflect.defineProperty(object, key, own);
    for (const [object, key, value] of this.assignments) Reflect.set(object, key, value);

    try {
      return await step();
    } finally {
      this.undoAssignments();
      this.undoOverrides();
    }
  }

  private undoAssignments(): void {
    this.assignments = [];
    for (const [object, hostValues] of this.hostValues) {
      for (const key of Object.keys(object)) {
        if (Object.is(object[key], hostValues.get(key))) continue;

        this.assignments.push([object, key, object[key]]);
        if (hostValues.has(key)) Reflect.set(object, key, hostValues.get(key));
        else Reflect.deleteProperty(object, key);
      }
    }
  }

  private undoOverrides(): void {
    for (const { object, key, host } of this.overrides.toReversed()) {
      if (host) Reflect.defineProperty(object, key, host);
      else Reflect.deleteProperty(object, key);
    }
  }
}
