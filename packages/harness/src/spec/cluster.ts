/** Cluster definitions: the nodes, their factories, and the limits that the harness enforces. */

import { labelFunction } from "../execution/captures.ts";
import type { NodeFactory } from "../nodes/node.ts";
import { canonical, copyPlain, type NodeId, type Plain } from "../nodes/plain.ts";
import type { LabelTable } from "./label-table.ts";

/** The nodes and limits of a cluster. */
export interface ClusterShape {
  /** A factory for each node. Nodes start, and appear in diagrams, in this order. */
  readonly nodes: Readonly<Record<NodeId, NodeFactory>>;
  /**
   * The maximum number of messages in flight. Exceeding it is the violation "never stops sending". Only the requirements
   * of the course's own exercises excuse a burst that ends by itself.
   */
  readonly inFlightCap: number;
  /** True if the cap only bounds the searches, which then don't go past a step with hundreds of messages. @internal */
  readonly allowsBursts?: boolean;
  /** The maximum number of loop iterations and function calls in one step. Default: 200,000. */
  readonly stepLimit?: number;
  /**
   * Set this if every callee replies within the same step. Call ids are then reused, so a node can keep calling and
   * still return to a visited state. Otherwise reuse would be unsafe, because a late reply could match the wrong call.
   */
  readonly answersAtOnce?: boolean;
  /** Groups of nodes that differ only in their names. Symmetry reduction uses them. */
  readonly interchangeable?: readonly (readonly NodeId[])[];
  /**
   * How diagrams label and narrate the messages and effects. An exercise has its table in `given/labels.json` instead.
   */
  readonly labels?: LabelTable | undefined;
}

/** A cluster with its name and parameters, from which another process can rebuild it. */
export interface Cluster extends ClusterShape {
  /** The name that was given to {@link defineCluster}. */
  readonly name: string;
  /** A copy of the argument that the cluster was built from. */
  readonly params: Plain;
  /** The node names that {@link Naming} generated when the cluster was built. */
  readonly numbered?: readonly string[];
}

/**
 * Names the n-th of several nodes, such as `p1`. If the parameters include a list `numbers`, the n-th name uses its
 * n-th entry. That lets a search find out whether a protocol confuses p1 with p10 without running ten nodes.
 */
export type Naming = (prefix: string, nth: number) => NodeId;

/** Longer than the 255 characters that a database often allows for a name. */
const longPrefix = "0123456789abcdef".repeat(17);

/** Variants of a name. They are all distinct, but careless code confuses them. */
const variants: readonly ((stem: string, nth: number) => string)[] = [
  (stem, nth) => `${stem}-${nth}`,
  (stem, nth) => `${stem.toUpperCase()}-${nth}`,
  (stem, nth) => `${stem}-${nth}0 b`,
  (stem, nth) => `${stem}-0${nth}`,
  (stem, nth) => `${stem}-${nth} `,
  (stem, nth) => `re-${stem}-${nth}`,
  (stem, nth) => `${stem}-${nth}:a/b,c`,
  (stem, nth) => `${stem}-${nth}:a/b|c;d#e.f_g=h+i`,
  (stem, nth) => `${stem}-${longPrefix}-${nth}-²`,
  (stem, nth) => `${stem}-${longPrefix}-${nth}-₂`,
];

/**
 * Returns one of a series of confusable names: `order-1`, `ORDER-1`, `order-10 b`, `order-01`, and so on. They are
 * prefixes or suffixes of each other, contain separators, or differ only in case, in a space, or in the last of many
 * characters. No two are equal.
 *
 * @param stem in lower case
 * @param index counted from 0
 */
export function lookalike(stem: string, index: number): string {
  const variant = variants[index % variants.length]!;
  const round = Math.floor(index / variants.length);
  return variant(stem, round + 1);
}

/** Builds a cluster from its parameters. */
export interface ClusterDefinition<P extends Plain = Plain> {
  /**
   * Builds the cluster.
   *
   * @param params plain data, which a replay token stores
   */
  (params: P): Cluster;
  /** The name that was given to {@link defineCluster}, by which a replay finds this definition. */
  readonly clusterName: string;
}

/**
 * Defines a named cluster, so that a replay token can rebuild it on another machine.
 *
 * @param name unique among the clusters of one exercise
 * @param build builds the nodes from plain-data parameters
 * @example
 * ```ts
 * import { defineCluster } from "@workbook/harness";
 *
 * const ping = defineCluster("ping", ({ text }: { text: string }) => ({
 *   nodes: {
 *     client: (ctx) => ({ onStart: () => ctx.send("server", { type: "ping" }) }),
 *     server: (ctx) => ({ onPing: () => ctx.emit(text) }),
 *   },
 *   inFlightCap: 4,
 * }));
 * export const cluster = ping({ text: "hello" });
 * ```
 */
export function defineCluster<P extends Plain>(
  name: string,
  build: (params: P, name: Naming) => ClusterShape,
): ClusterDefinition<P> {
  const define = (params: P): Cluster => {
    const paramsCopy = copyPlain(params, `the parameters of cluster ${name}`);
    const { numbers } = Object(paramsCopy) as { readonly numbers?: readonly number[] };

    const numbered = new Set<string>();
    const naming: Naming = (prefix, nth) => {
      const nodeName = `${prefix}${numbers?.[nth - 1] ?? nth}`;
      numbered.add(nodeName);
      return nodeName;
    };
    const shape = build(paramsCopy as P, labelFunction(naming, "name"));

    return { ...shape, name, params: paramsCopy, ...(numbered.size > 0 && { numbered: [...numbered] }) };
  };

  return Object.assign(define, { clusterName: name });
}

/** Describes a cluster in one line: `two-phase-commit votes=yes,no`. */
export function describeCluster({ name, params }: Pick<Cluster, "name" | "params">): string {
  if (params === null || typeof params !== "object") return name;
  const paramTexts = Object.entries(params).map(([key, value]) => `${key}=${formatParam(value as Plain)}`);
  return [name, ...paramTexts].join(" ");
}

function formatParam(value: Plain | undefined): string {
  if (Array.isArray(value)) return value.map(formatParam).join(",");
  return typeof value === "string" ? value : canonical(value);
}
