/**
 * Lets the network drain, without faults or timeouts. A burst of messages ends by itself. If each message keeps causing
 * new ones instead, that's a flood.
 */
import type { Choice } from "@workbook/harness";
import { type ClusterModel, expiryChoice, isDeferredWork } from "@workbook/harness/internal";
import { maxBurst } from "../limits/checker-limits.ts";

/** No burst takes this many steps to drain, besides the `perMessage` for each message that is already in flight. */
export const drainSteps = { base: 5_000, perMessage: 10 };

/**
 * Delivers the oldest message, or else lets a node do the work that it has put off, until nothing is under way. Returns
 * true if that never happens.
 *
 * @param take makes a choice, and returns false if the run has ended for another reason
 */
export async function keepsSending(model: ClusterModel, take: (choice: Choice) => Promise<boolean>): Promise<boolean> {
  const burst = model.flight.size;
  const maxSteps = drainSteps.base + drainSteps.perMessage * Math.min(burst, maxBurst);

  for (let step = 0; step < maxSteps && model.flight.size <= burst + maxBurst; step++) {
    const choice = findStart(model) ?? findDelivery(model) ?? findDeferredWork(model);
    if (!choice || !(await take(choice))) return false;
  }
  return true;
}

export function findStart({ nodes }: ClusterModel): Choice | undefined {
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
