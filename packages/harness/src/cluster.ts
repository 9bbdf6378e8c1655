/** Clusters: their nodes, the factories that make them, and the limits that the harness enforces. */

import type { NodeFactory } from "./node.ts";
import { canonical, copyPlain, type NodeId, type Plain } from "./plain.ts";

/** The nodes and limits of a cluster. */
export interface ClusterShape {
  /** A factory for each node, in the order in which the nodes start and are drawn. */
  readonly nodes: Readonly<Record<NodeId, NodeFactory>>;
  /** The most messages that may be in flight at once. More are a violation, "never stops sending". */
  readonly inFlightCap: number;
  /** The most loop rounds and function entries that one step may take. Default: 200,000. */
  readonly stepLimit?: number;
  /**
   * True if each node that is called answers within the same step. A call that has ended then gives its number to the next one, so that a
   * node can call for ever and come back to a known state. Otherwise a late answer could reach the wrong call.
   */
  readonly answersAtOnce?: boolean;
  /** Groups of nodes that differ in nothing but their name. */
  readonly interchangeable?: readonly (readonly NodeId[])[];
}

/** A cluster with its name and parameters, from which another process can build it again. */
export interface Cluster extends ClusterShape {
  readonly name: string;
  readonly params: Plain;
  /** The names that {@link Naming} gave when it was built. */
  readonly numbered?: readonly string[];
}

/**
 * Names the n-th of several nodes, such as `p1`. If the parameters have a list `numbers`, the n-th name has the n-th of these: a search then
 * finds out whether a protocol confuses p1 with p10, and needs no ten nodes for it.
 */
export type Naming = (prefix: string, nth: number) => NodeId;

/** Longer than the 255 characters that a database often allows for a name. */
const longBeginning = "0123456789abcdef".repeat(17);

/** Spellings of a name. Each is another name, but careless code takes it for one of its neighbours. */
const spellings: readonly ((stem: string, nth: number) => string)[] = [
  (stem, nth) => `${stem}-${nth}`,
  (stem, nth) => `${stem.toUpperCase()}-${nth}`,
  (stem, nth) => `${stem}-${nth}0 b`,
  (stem, nth) => `${stem}-0${nth}`,
  (stem, nth) => `${stem}-${nth} `,
  (stem, nth) => `re-${stem}-${nth}`,
  (stem, nth) => `${stem}-${nth}:a/b,c`,
  (stem, nth) => `${stem}-${nth}:a/b|c;d#e.f_g=h+i`,
  (stem, nth) => `${stem}-${longBeginning}-${nth}-²`,
  (stem, nth) => `${stem}-${longBeginning}-${nth}-₂`,
];

/**
 * One of a series of names that look alike: `order-1`, `ORDER-1`, `order-10 b`, `order-01`, and so on. They begin or end with each other,
 * hold separators, or differ only in case, in a space, or in the last of many characters. No two are equal.
 *
 * @param stem in lower case
 * @param index counted from 0
 */
export function lookalike(stem: string, index: number): string {
  return spellings[index % spellings.length]!(stem, 1 + Math.floor(index / spellings.length));
}

/** Builds a cluster from its parameters. */
export interface ClusterDefinition<P extends Plain = Plain> {
  (params: P): Cluster;
  readonly clusterName: string;
}

/**
 * Names a cluster, so that a trace's token can rebuild it on another machine.
 *
 * @param name unique among the clusters of one exercise
 * @param build from plain parameters to the nodes
 */
export function defineCluster<P extends Plain>(
  name: string,
  build: (params: P, name: Naming) => ClusterShape,
): ClusterDefinition<P> {
  const define = (params: P): Cluster => {
    const copied = copyPlain(params, `the parameters of cluster ${name}`);
    const { numbers } = Object(copied) as { readonly numbers?: readonly number[] };
    const numbered = new Set<string>();
    const shape = build(copied as P, (prefix, nth) => {
      const named = `${prefix}${numbers?.[nth - 1] ?? nth}`;
      numbered.add(named);
      return named;
    });
    return { ...shape, name, params: copied, ...(numbered.size > 0 ? { numbered: [...numbered] } : {}) };
  };
  return Object.assign(define, { clusterName: name });
}

/** A cluster in one short line: `two-phase-commit votes=yes,no`. */
export function describeCluster({ name, params }: Pick<Cluster, "name" | "params">): string {
  if (params === null || typeof params !== "object") return name;
  const shown = Object.entries(params).map(([key, value]) => `${key}=${brief(value as Plain)}`);
  return [name, ...shown].join(" ");
}

function brief(value: Plain | undefined): string {
  if (Array.isArray(value)) return value.map(brief).join(",");
  return typeof value === "string" ? value : canonical(value);
}
