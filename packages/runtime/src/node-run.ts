/** The nodes of an exercise's cluster, ready to be run in this process. */

import { type Bundle, bundleSource, bundleSubmission, type Target } from "@workbook/compiler";
import type { Cluster, LiveRun, NodeId, Plain } from "@workbook/harness";
import { openExecutor } from "@workbook/sandbox";

/**
 * Where the nodes' code comes from, and which cluster they form. It's plain data, because it's passed to other
 * processes.
 */
export interface ClusterSpec {
  /** The course's folder. */
  readonly root: string;
  readonly exerciseId: string;
  readonly target: Target;
  readonly cluster: { readonly name: string; readonly params: Plain };
}

/** A run in which this process can start any of the nodes. */
export interface NodeRun {
  /** The bundled code of the nodes. */
  readonly bundle: Bundle;
  readonly run: LiveRun;
  readonly nodes: readonly NodeId[];
  /** Ends the run and releases its nodes. */
  close(): Promise<void>;
}

/**
 * Loads the nodes the same way as the grader.
 *
 * @param prebuiltBundle their bundled code, if another process has already built it
 * @throws Refusal for a bug in the target's files
 */
export async function openNodes(
  { root, exerciseId, target, cluster: clusterId }: ClusterSpec,
  prebuiltBundle?: Bundle,
): Promise<NodeRun> {
  const bundle = prebuiltBundle ?? (await bundleSubmission({ root, exerciseId, target }));
  const { nodes } = bundleSource(bundle, clusterId).evaluate();
  const factories = Object.fromEntries(nodes.map((id) => [id, () => ({})]));
  // The executor makes the nodes; only their names are needed here.
  const cluster: Cluster = { ...clusterId, nodes: factories, inFlightCap: Number.POSITIVE_INFINITY };
  const executor = await openExecutor("in-process", { root, exerciseId, target, cluster, bundle });
  return { bundle, run: executor.begin(), nodes, close: async () => executor.close?.() };
}
