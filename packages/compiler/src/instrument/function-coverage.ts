/**
 * Function-level coverage and fingerprints, for regression test selection in watch mode: a change to a function that
 * didn't run can't have changed a result. Only outermost functions count; the bundle calls them its `parts`.
 */
import { type Cluster, canonical, type FieldLimits } from "@workbook/harness";
import type { Node, Program } from "acorn";
import { fullAncestor } from "acorn-walk";
import { isFunction } from "../analysis/syntax-index.ts";
import { type BundleMap, locateNode } from "../bundle/source-map.ts";
import { hookSuffix, type Insertion, prependToBody } from "./insertions.ts";

/** Hashes of a bundle's code, ignoring comments, whitespace and positions. */
export interface Fingerprints {
  /** One for each outermost function, in source order. */
  readonly texts: readonly string[];
  /** One for everything else: modules, classes, method names, and the given files. */
  readonly rest: string;
}

/** Finds the bodies of the submission's outermost functions, in source order. */
export function findFunctionBodies(program: Program, map: BundleMap): readonly Node[] {
  const bodies: Node[] = [];
  fullAncestor(program, (node, _, ancestors) => {
    // The bundler wraps all modules in one function.
    const isOutermost = isFunction(node) && ancestors.filter(isFunction).length === 2;
    if (isOutermost && locateNode(map, node)?.source.own) bodies.push(node.body);
  });
  return bodies.sort((a, b) => a.start - b.start);
}

/** Makes each function set its coverage flag on entry. */
export function addCoverageProbes(bodies: readonly Node[], tick: string): Insertion[] {
  return bodies.flatMap((body, index) => {
    const probe = `${tick}${hookSuffix.coverage}[${index}]=1`;
    return prependToBody(body, `${probe};`, `(${probe}, `);
  });
}

/** Numbers in insertions that depend on the preceding code: a line, the offset of an `await`, or a function's index. */
const positions = /:\d+( \d+)?|\[\d+\]=1/g;

/**
 * Hashes each function body, and the rest. The sorted insertions and the limits are included because they determine how
 * the checker sees a node's state. The limits depend on all functions.
 */
export function fingerprint(
  code: string,
  insertions: readonly Insertion[],
  bodies: readonly Node[],
  limits: FieldLimits,
  hash: (text: string) => string,
): Fingerprints {
  const normalized = insertions.map(({ offset, text }) => ({ offset, text: text.replace(positions, "") }));
  let next = 0;
  const textUntil = (end: number, from: number) => {
    const pieces = [code.slice(from, end)];
    for (let insertion = normalized[next]; insertion && insertion.offset < end; insertion = normalized[++next])
      pieces.push(`${insertion.offset - from} ${insertion.text}`);
    return pieces.join("\n");
  };

  const rest: string[] = [];
  const texts: string[] = [];
  let from = 0;
  for (const { start, end } of bodies) {
    // An insertion at the very start or end of a body may belong to the enclosing function.
    rest.push(textUntil(start + 1, from));
    texts.push(hash(textUntil(end, start + 1)));
    from = end;
  }

  return { texts, rest: hash([...rest, textUntil(Infinity, from), JSON.stringify(limits)].join("\n")) };
}

/** The coverage flags in this process, by bundle and cluster. */
const coverage = new WeakMap<object, Map<string, Uint8Array>>();
/** The flags of the clusters that were opened since the last call of `partsThatRan`. */
const openedFlags = new Set<Uint8Array>();

/**
 * Returns a cluster's coverage flags. All its searches share them, because a search reuses the cached results of
 * earlier ones instead of running the code again.
 */
export function openCoverage(
  bundle: { readonly parts?: Fingerprints },
  { name, params }: Pick<Cluster, "name" | "params">,
): Uint8Array {
  const byCluster = coverage.get(bundle) ?? new Map<string, Uint8Array>();
  coverage.set(bundle, byCluster);

  const key = `${name} ${canonical(params)}`;
  const flags = byCluster.get(key) ?? new Uint8Array(bundle.parts?.texts.length ?? 0);
  byCluster.set(key, flags);

  openedFlags.add(flags);
  return flags;
}

/**
 * Returns the indices of the functions that ran in the clusters opened since the last call. If none was opened in this
 * process, the nodes may have run in another one, and the result is `undefined`.
 */
export function partsThatRan(): readonly number[] | undefined {
  const coveredIndices = [...openedFlags].flatMap((flags) => [...flags.keys()].filter((part) => flags[part] === 1));
  const wasAnyOpened = openedFlags.size > 0;
  openedFlags.clear();
  return wasAnyOpened ? [...new Set(coveredIndices)] : undefined;
}
