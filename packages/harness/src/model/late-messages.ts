/**
 * Late messages: those that are in flight when their receiver crashes, and arrive after its restart. The model holds
 * them back, and the restart says which of them are late. The others arrived while the node was down, and are lost.
 */
import type { Choice } from "../spec/trace.ts";
import { isTimeoutAtRest } from "./choices.ts";
import type { ClusterModel } from "./cluster-model.ts";
import { envelopeKey } from "./effect.ts";
import type { FaultBudgets } from "./fault-budgets.ts";
import type { MessageInFlight } from "./in-flight.ts";

/** Returns whether a message outlasts its receiver's outage in this run. */
export function hasLateMessages(choices: readonly Choice[]): boolean {
  return choices.some((choice) => choice.kind === "restart" && choice.late !== undefined);
}

/**
 * The held messages that a search may still deliver: they were in flight at the crash, and their receiver can restart.
 */
export function listLateCandidates({ flight }: ClusterModel, budgets: FaultBudgets): MessageInFlight[] {
  return [...flight.held].filter(
    ({ number, to }) => number < to.sentBeforeCrash && budgets.has("restarts", { node: to.id }),
  );
}

/**
 * Adds the variants of these choices in which a held message is still in flight: restarts before it arrives, and early
 * timeouts.
 */
export function addLateChoices(choices: readonly Choice[], model: ClusterModel, budgets: FaultBudgets): Choice[] {
  const candidates = listLateCandidates(model, budgets);

  return choices.flatMap((choice): Choice[] => {
    if (choice.kind === "restart") {
      const messages = candidates.filter(({ to }) => to.id === choice.node);
      const [_none, ...lateSets] = listLateSets(messages, ({ envelope }) => envelopeKey(envelope));
      return [
        choice,
        ...lateSets.map((late) => ({ ...choice, late: late.map(({ number }) => number).sort(ascending) })),
      ];
    }

    const mayOvertake = candidates.length > 0 && "early" in choice && isTimeoutAtRest(model, choice);
    return mayOvertake && budgets.has("timeouts", choice) ? [choice, { ...choice, early: true }] : [choice];
  });
}

/**
 * All ways to pick the late ones among a node's held messages, beginning with none. Within a queue, the older messages
 * are lost first.
 *
 * @param queueOf identifies a FIFO link, or else the copies of one message, which are interchangeable
 */
export function listLateSets<M>(messages: readonly M[], queueOf: (message: M) => unknown): M[][] {
  const sets: M[][] = [[]];
  for (const key of new Set(messages.map(queueOf))) {
    const queue = messages.filter((message) => queueOf(message) === key);
    const setsWithoutQueue = [...sets];
    for (let lateCount = 1; lateCount <= queue.length; lateCount++) {
      for (const set of setsWithoutQueue) sets.push([...set, ...queue.slice(-lateCount)]);
    }
  }
  return sets;
}

function ascending(left: number, right: number): number {
  return left - right;
}
