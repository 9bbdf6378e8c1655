/** One move of the adversary, in the numbers of a search. */
import {
  budgetOfChoice,
  canHappen,
  faultKinds,
  type NodeEventName,
  nodeEventNames,
  nodeEvents,
  nodeStatuses,
} from "@workbook/harness/internal";
import type { Budgets, SlotOf } from "./layout.ts";
import type { Outcome } from "./system.ts";

/** The kinds of moves; an index into this list is a kind's number. The events of nodes are those of the harness's table. */
export const kinds = [
  ...nodeEventNames,
  "deliver",
  "expire",
  "retransmit",
  "heal",
  "drop",
  "duplicate",
  "partition",
] as const;

/** Numbers of the kinds by name, for the inner loop of the search. */
export const Kind = Object.fromEntries(kinds.map((kind, number) => [kind, number])) as Readonly<
  Record<(typeof kinds)[number], number>
>;

/** A step of a process, or a move of the network alone. */
export interface Move {
  readonly kind: (typeof kinds)[number];
  /** The process that takes the step; 0 if only the network moves. */
  readonly process: number;
  /** The message, the timer, the call or the side of a partition; 0 where there is none. */
  readonly thing: number;
  /** True if a timer expires, or a request is repeated, while something can still be delivered. */
  readonly early: boolean;
  /** The outcome of the process's step. */
  readonly outcome: Outcome | undefined;
}

/** Classes of moves for liveness: the system goes on by itself, by an early timeout or by a repair, or a fault happens. */
export const Nature = { progress: 0, early: 1, repair: 2, fault: 3 } as const;

/** The natures of the kinds, if no timer is early. A kind that takes from a budget is a fault, or a repair if it costs nothing. */
const natures = kinds.map((kind) => {
  if (kind === "heal") return Nature.repair;
  const budget = budgetOfChoice(kind);
  if (budget === undefined) return Nature.progress;
  return faultKinds[budget].cost === 0 ? Nature.repair : Nature.fault;
});

/** The nature of a move that does not end in a crash. */
export function natureOf(kind: number, early: boolean): number {
  return early ? Nature.early : natures[kind]!;
}

/** The number of an action. It is the same in all states in which the action is possible, so that fairness can follow the action. */
export function actionOf(kind: number, process: number, thing: number, processes: number): number {
  return (thing * processes + process) * kinds.length + kind;
}

/** Tells whether an action delivers a message to this process. */
export function isDelivery(action: number, process: number, processes: number): boolean {
  return action % kinds.length === Kind.deliver && Math.floor(action / kinds.length) % processes === process;
}

// The events that may happen to processes between their steps, from the harness's table.

/** A kind of moves, and the budget that it takes from. */
export interface PossibleEvent {
  readonly kind: number;
  readonly slotOf: SlotOf;
  /** Tells whether the event begins or ends a pause, which concerns the timers of all processes. */
  readonly pause: "begins" | "ends" | undefined;
}

/** The events that may happen within the budgets, by the number of the status in which they can. Nodes start before all else. */
export function eventsByStatus(budgets: Budgets): PossibleEvent[][] {
  const { start: _, ...others } = nodeEvents;
  return nodeStatuses.map((status) =>
    (Object.keys(others) as Exclude<NodeEventName, "start">[]).flatMap((name) => {
      const budget = budgetOfChoice(name);
      if (!canHappen(name, status) || (budget && !budgets.has(budget))) return [];
      return [{ kind: Kind[name], slotOf: budget ? budgets.of(budget) : budgets.free, pause: pauseOf(name) }];
    }),
  );
}

function pauseOf(name: NodeEventName): PossibleEvent["pause"] {
  if (nodeEvents[name].to === "paused") return "begins";
  return nodeEvents[name].to === "up" && canHappen(name, "paused") ? "ends" : undefined;
}
