/**
 * Tells a flood from a burst. Both can exceed a cluster's cap on messages in flight, but a burst ends by itself, while
 * in a flood the messages keep causing new ones. So this lets the network drain, without faults or timeouts.
 */
import { type Choice, type Cluster, type Network, Run } from "@workbook/harness";
import { type ClusterModel, expiryChoice, isDeferredWork } from "@workbook/harness/internal";
import { formatCount } from "../numbers.ts";
import type { TargetExecutor } from "../platform.ts";

/** No burst in a cluster that is small enough to search takes this many steps to drain. */
const maxDrainSteps = 5_000;

export const floodNote = `the checker then let ${formatCount(maxDrainSteps)} more steps happen without any fault or timeout, and messages were still causing new ones`;

/**
 * Delivers the oldest message, or else lets a node do the work that it has put off, until nothing is under way. Returns
 * true if that never happens.
 *
 * @param take makes a choice, and returns false if the run has ended for another reason
 */
export async function keepsSending(model: ClusterModel, take: (choice: Choice) => Promise<boolean>): Promise<boolean> {
  for (let step = 0; step < maxDrainSteps; step++) {
    const choice = findStart(model) ?? findDelivery(model) ?? findDeferredWork(model);
    if (!choice || !(await take(choice))) return false;
  }
  return true;
}

/** Returns whether the nodes keep sending after the end of a run. */
export async function endsInFlood(
  cluster: Cluster,
  executor: TargetExecutor,
  { network, choices }: { readonly network: Network; readonly choices: readonly Choice[] },
): Promise<boolean> {
  const run = new Run({ cluster, executor, network });
  const liveRun = executor.begin();
  try {
    for (const choice of choices) await run.skip(choice, liveRun);
    return await keepsSending(run.model, (choice) => run.skip(choice, liveRun).then(() => true));
  } finally {
    liveRun.close();
  }
}

function findStart({ nodes }: ClusterModel): Choice | undefined {
  const node = nodes.find(({ status }) => status === "waiting");
  return node && { kind: "start", node: node.id };
}

function findDelivery(model: ClusterModel): Choice | undefined {
  for (const message of model.flight.all())
    if (!message.arrived && model.canArrive(message)) return { kind: "deliver", message: message.number };
  return undefined;
}

/** The oldest work that the first such node has put off by 0 ms. */
export function findDeferredWork({ nodes }: ClusterModel): Choice | undefined {
  for (const { id, status, local } of nodes) {
    const timer = status === "up" && local.timers.find(isDeferredWork);
    if (timer) return expiryChoice(id, timer.input, false);
  }
  return undefined;
}
