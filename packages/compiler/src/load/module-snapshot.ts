/**
 * A snapshot of everything that is reachable from a submission's top-level variables. It numbers those objects, so that
 * a node's state can refer to them, and shows whether a node has changed any. If none has, the modules are no part of a
 * node's state, and needn't be evaluated again.
 */
import { differenceIn, isShared, type SavedObject, saveObject } from "@workbook/harness";
import { capturesOf, hasKnownBase, listPrivateFields } from "@workbook/harness/internal";

/** A top-level variable. */
export type ModuleBinding = readonly [name: string, read: () => unknown];

/** Values that aren't ordinary properties: variables, private fields, or the items of a collection. */
interface SavedValues {
  readonly read: () => readonly unknown[];
  readonly values: readonly unknown[];
}

/** Module state, saved right after evaluation. */
export class ModuleSnapshot {
  /** False once a change has been seen, or if an object has state that a snapshot can't see. */
  private isIntact = true;
  private readonly indices = new Map<unknown, number>();
  private readonly hiddenValues: SavedValues[] = [];
  /** Objects that code may well change: all but prototypes, and functions without fields. */
  private readonly data: SavedObject[] = [];
  private readonly code: SavedObject[] = [];
  /** Functions without properties. They're most of the objects, and listing their keys is much cheaper than a diff. */
  private readonly bareFunctions: object[] = [];

  /**
   * @param injected values that don't belong to the modules: the simulated globals
   * @param onlyAssigns true if the code can add properties only by assignment
   */
  constructor(bindings: readonly ModuleBinding[], injected: ReadonlySet<unknown>, onlyAssigns = false) {
    this.saveValues(() => bindings.map(([, read]) => read()));

    // A worklist: iterating a Map also visits what is added meanwhile.
    for (const value of this.indices.keys()) {
      const isForeign = typeof value === "symbol" || injected.has(value) || isShared(value as object);
      if (!isForeign) this.save(value as object, onlyAssigns);
    }
    for (const value of injected) this.add(value);
  }

  indexOf(value: unknown): number | undefined {
    return this.indices.get(value);
  }

  /** A check that is quick enough for every step. It misses changes to functions and prototypes. */
  get hasSameData(): boolean {
    this.isIntact &&= this.hiddenValues.every(hasSameValues) && areUnchanged(this.data);
    return this.isIntact;
  }

  get isUntouched(): boolean {
    const areStillBare = this.bareFunctions.every((bare) => Object.keys(bare).length === 0);
    return areStillBare && this.hasSameData && areUnchanged(this.code);
  }

  private add(value: unknown): void {
    const hasIdentity = Object(value) === value || typeof value === "symbol";
    if (hasIdentity && !this.indices.has(value)) this.indices.set(value, this.indices.size);
  }

  private saveValues(read: SavedValues["read"]): void {
    const values = read();
    this.hiddenValues.push({ read, values });
    for (const value of values) this.add(value);
  }

  private save(object: object, onlyAssigns: boolean): void {
    const saved = saveObject("", object);
    const isFunction = typeof object === "function";
    const isGeneratorFunction = isFunction && Symbol.toStringTag in object;
    for (const [index, { value, get, set }] of saved.fields.entries()) {
      // Skip a generator function's prototype, which would be mistaken for a generator, whose state can't be read.
      if (isGeneratorFunction && saved.keys[index] === "prototype") continue;
      for (const part of [value, get, set]) this.add(part);
    }

    const isCode = isFunction ? Object.keys(object).length === 0 : Object.hasOwn(object, "constructor");
    const isBare = isFunction && onlyAssigns && saved.keys.every((key) => key === "length" || key === "name");
    if (isBare) this.bareFunctions.push(object);
    else if (isCode || Object.isFrozen(object)) this.code.push(saved);
    else this.data.push(saved);

    const isOpaque = !isFunction && !isCode && (object instanceof Promise || !hasKnownBase(saved.prototype));
    if (isOpaque) this.isIntact = false;
    else if (!isFunction) this.add(saved.prototype);
    this.saveInternals(object, isCode);
  }

  private saveInternals(object: object, isCode: boolean): void {
    const captures = capturesOf(object);
    if (captures?.names.length) this.saveValues(() => captures.names.map((_, index) => captures.read(index)));
    if (listPrivateFields(object).length > 0) this.saveValues(() => listPrivateFields(object).flat());

    // The prototype of a subclass of Map, Set or Date passes `instanceof`, but has no contents to read.
    if (isCode) return;
    if (object instanceof Map || object instanceof Set) this.saveValues(() => [...object.entries()].flat());
    if (object instanceof Date) this.saveValues(() => [object.getTime()]);
  }
}

function hasSameValues({ read, values }: SavedValues): boolean {
  const current = read();
  return current.length === values.length && current.every((value, index) => Object.is(value, values[index]));
}

function areUnchanged(objects: readonly SavedObject[]): boolean {
  try {
    return objects.every((saved) => differenceIn(saved) === undefined);
  } catch {
    return false; // A value was replaced by a getter that throws.
  }
}
