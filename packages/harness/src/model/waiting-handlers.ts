/**
 * An async handler that is still suspended at the end of a run isn't an error in itself. But it may explain why a goal
 * was missed, so the failure's message mentions it.
 */
import type { PropertyFailure } from "../spec/property-failure.ts";
import type { ClusterModel } from "./cluster-model.ts";

/**
 * Adds a waiting handler to the message about a missed goal, if the run has come to rest so that nothing can resume it.
 */
export function nameWaitingHandler<F extends PropertyFailure>(failure: F, { nodes, flight }: ClusterModel): F {
  const runningNodes = nodes.filter(({ status }) => status === "up");
  const isAtRest = flight.size === 0 && runningNodes.every(({ local }) => local.timers.length === 0);

  // A node with a pending call waits for another node, which is the better place to look.
  const node = runningNodes.find(({ suspended, local }) => suspended.length > 0 && local.calls.length === 0);
  const handler = node?.suspended[0];
  if (!isAtRest || !node || handler === undefined) return failure;
  return {
    ...failure,
    sentence: `${failure.sentence}; ${handler} of ${node.id} still awaits a promise that nothing has resolved`,
    data: { ...failure.data, waitingHandler: handler, waitingNode: node.id },
  };
}
