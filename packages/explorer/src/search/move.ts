/** The moves that the search can make in a state (a delivery, a timeout, a fault), encoded as integers. */
import {
  budgetOfChoice,
  canHappen,
  faultKinds,
  type NodeEventName,
  nodeEventNames,
  nodeEvents,
  nodeStatuses,
} from "@workbook/harness/internal";
import type { Budgets, SlotOf } from "../state/layout.ts";
import type { ReactionOutcome } from "./system.ts";

/** The kinds of moves, numbered by their index. Node events come from the harness's table. */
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
  /** The message, timer, call, side of a partition or list of late messages; 0 if the move has none. */
  readonly operand: number;
  /** True if a timer expires, or a request is retransmitted, while something can still be delivered. */
  readonly early: boolean;
  /** The outcome of the process's step. */
  readonly outcome: ReactionOutcome | undefined;
}

/** How the liveness checks classify moves: normal progress, an early timeout, a repair, or a fault. */
export const MoveClass = { progress: 0, early: 1, repair: 2, fault: 3 } as const;

/**
 * The class of each kind of move, unless it's early. A move with a budget is a fault, or a repair if it costs nothing.
 */
const moveClasses = kinds.map((kind) => {
  if (kind === "heal") return MoveClass.repair;
  const budget = budgetOfChoice(kind);
  if (budget === undefined) return MoveClass.progress;
  return faultKinds[budget].cost === 0 ? MoveClass.repair : MoveClass.fault;
});

/** The class of a move that doesn't end in a crash. */
export function classifyMove(kind: number, early: boolean): number {
  return early ? MoveClass.early : moveClasses[kind]!;
}

/** An action's id. It's the same in every state in which the action is enabled, so that fairness can track it. */
export function actionOf(kind: number, process: number, operand: number, processes: number): number {
  return (operand * processes + process) * kinds.length + kind;
}

/** Returns whether an action delivers a message to this process. */
export function isDelivery(action: number, process: number, processes: number): boolean {
  return action % kinds.length === Kind.deliver && Math.floor(action / kinds.length) % processes === process;
}

// The events that may happen to processes between their steps, from the harness's table.

/** A kind of move, and the budget that it's charged to. */
export interface PossibleEvent {
  readonly kind: number;
  readonly slotOf: SlotOf;
  /** Whether the event begins or ends a pause, which affects the timers of all processes. */
  readonly pause: "begins" | "ends" | undefined;
}

/**
 * The events that the budgets allow, indexed by the status in which they are enabled. Starts are excluded, because they
 * come before any other move.
 */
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
