/**
 * A node's state as a tree. `execution/fields.ts` builds it from the live objects, and `print-state.ts` turns it into
 * the text that identifies the state in a search and is stored in a trace. Code that looks inside such a text gets the
 * tree back from `parse-state.ts`.
 */

export type StateTree =
  | { readonly kind: "primitive"; readonly value: string | number | bigint | boolean | null | undefined }
  /** A missing element of a sparse array. */
  | { readonly kind: "hole" }
  /** Stands for a value that the tree doesn't show, such as `<symbol>`. */
  | { readonly kind: "placeholder"; readonly text: string }
  /** An object that has already appeared. Objects are numbered from 0, in the order of `listSubtrees`. */
  | { readonly kind: "alias"; readonly id: number }
  | StateObject;

/** A value with an identity, to which an alias can refer. */
export type StateObject = Contents & { readonly fields: readonly StateField[]; readonly closure?: Closure | undefined };

type Contents =
  /** The class name of an object literal is empty. */
  | { readonly kind: "record"; readonly className: string }
  | { readonly kind: "array" | "set"; readonly items: readonly StateTree[] }
  | { readonly kind: "map"; readonly entries: readonly StateEntry[] }
  | { readonly kind: "function"; readonly closure: Closure }
  /** An object without visible parts, such as `<Promise>` or `Date 0`. */
  | { readonly kind: "opaque"; readonly text: string };

export type StateEntry = readonly [key: StateTree, value: StateTree];

export interface StateField {
  /** As in source code: `count`, `#count` or `"two words"`. */
  readonly key: string;
  readonly value: StateTree;
}

/** The variables that a function, or the methods of an object literal, have captured. */
export interface Closure {
  /** Identifies the code. */
  readonly place: string;
  readonly variables: readonly StateField[];
}

export function isStateObject(tree: StateTree): tree is StateObject {
  return "fields" in tree;
}

/** A field's key without its quotes. */
export function nameOfField({ key }: StateField): string {
  return key.startsWith('"') ? JSON.parse(key) : key;
}

/** An object's fields and captured variables, in that order. Other values have none. */
export function listMembers(tree: StateTree): readonly StateField[] {
  return isStateObject(tree) ? [...tree.fields, ...(tree.closure?.variables ?? [])] : [];
}

/** The value of an object's member, if it's a primitive. */
export function readPrimitive(tree: StateTree, key: string): unknown {
  const member = listMembers(tree).find((field) => field.key === key)?.value;
  return member?.kind === "primitive" ? member.value : undefined;
}

/** A value inside a tree, with its key if it's a member of an object. */
interface Subtree {
  readonly key?: string;
  readonly value: StateTree;
}

/**
 * The tree and everything in it, in preorder. An object's captured variables come first, then its elements, and then
 * its fields.
 */
export function listSubtrees(tree: StateTree): Subtree[] {
  const subtrees: Subtree[] = [];
  const visit = (subtree: Subtree) => {
    subtrees.push(subtree);
    const { value } = subtree;
    if (!isStateObject(value)) return;

    for (const variable of value.closure?.variables ?? []) visit(variable);
    for (const element of listElements(value)) visit({ value: element });
    for (const field of value.fields) visit(field);
  };

  visit({ value: tree });
  return subtrees;
}

function listElements(tree: StateTree): readonly StateTree[] {
  if (tree.kind === "map") return tree.entries.flat();
  return "items" in tree ? tree.items : [];
}

/**
 * Copies a value, and replaces its direct children in the order of `listSubtrees`. `replace` also gets the key of a
 * member.
 */
export function mapChildren(tree: StateTree, replace: (child: StateTree, key?: string) => StateTree): StateTree {
  if (!isStateObject(tree)) return tree;

  const mapFields = (fields: readonly StateField[]) =>
    fields.map(({ key, value }) => ({ key, value: replace(value, key) }));

  const copy = { ...tree };
  if (tree.closure) copy.closure = { ...tree.closure, variables: mapFields(tree.closure.variables) };
  if ("items" in copy) copy.items = copy.items.map((item) => replace(item));
  if (copy.kind === "map") copy.entries = copy.entries.map(([key, value]) => [replace(key), replace(value)]);
  copy.fields = mapFields(tree.fields);
  return copy;
}

/**
 * Replaces the values of the members with these keys by `_`, at any depth. That can remove objects, so aliases are
 * renumbered.
 */
export function blankMembers(tree: StateTree, keys: ReadonlySet<string>): StateTree {
  const newAliases: StateTree[] = [];
  let keptCount = 0;

  const visit = (value: StateTree, key?: string): StateTree => {
    if (key !== undefined && keys.has(key)) {
      for (const removed of listSubtrees(value))
        if (isStateObject(removed.value)) newAliases.push({ kind: "placeholder", text: "*_" });
      return { kind: "placeholder", text: "_" };
    }

    if (value.kind === "alias") return newAliases[value.id] ?? value;
    if (isStateObject(value)) newAliases.push({ kind: "alias", id: keptCount++ });
    return mapChildren(value, visit);
  };
  return visit(tree);
}
