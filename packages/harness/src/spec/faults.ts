/**
 * Fault budgets: how many crashes, lost messages and early timeouts the model checker (the "adversary") may cause in
 * one run, and where.
 */
import { nodeEvents, type PlainEventName, plainEventNames } from "../model/node-events.ts";
import { inflect } from "./plural.ts";
import type { Choice, CrashCuts, Network } from "./trace.ts";

/**
 * A fault budget: one number for the whole cluster, or one for each named node or link. Links are written
 * `coordinator->p1`. Nodes and links that aren't listed get 0.
 */
export type Budget = number | Readonly<Record<string, number>>;

/**
 * The adversary's fault budgets. All but `pauses` are required, so that each search states what can't happen. "When
 * named" means that a budget is given as an object, such as `crashes: { coordinator: 1 }`.
 */
export interface Faults {
  /** Crashes, per node when named. */
  readonly crashes: Budget;
  /** Restarts after a crash, per node when named. */
  readonly restarts: Budget;
  /** Lost messages, per link when named. */
  readonly drops: Budget;
  /** Duplicated messages, per link when named. */
  readonly duplicates: Budget;
  /**
   * Timers, sleeps and calls that expire while a message can still be delivered, per node when named. With 0, the
   * system is synchronous: timeouts are perfect failure detectors. `Infinity` needs the forgetless network.
   */
  readonly timeouts: Budget;
  /** Network partitions, each of which splits the cluster in two and may heal later. */
  readonly partitions: number;
  /** Process pauses, such as a long garbage collection or a suspended laptop, per node when named. Default: 0. */
  readonly pauses?: Budget;
}

/** No faults. Spread it and override the budgets that you need: `{ ...none, crashes: 1 }`. */
export const none: Faults = { crashes: 0, restarts: 0, drops: 0, duplicates: 0, timeouts: 0, partitions: 0 };

/** The assumptions under which a protocol is checked. */
export interface Conditions {
  /** `multiset` delivers each message once, in any order. `forgetless` may deliver it any number of times, or never. */
  readonly network: Network;
  /**
   * Makes each link of a `multiset` network deliver in the order of sending. Only a search without symmetry reduction
   * supports it.
   * @internal
   */
  readonly fifo?: boolean;
  /**
   * A leftover timer that does nothing, such as the timeout of a finished request, may have to fire before a later
   * timer can. With this option, the two together cost only one early timeout. Only a search without symmetry reduction
   * supports it. @internal
   */
  readonly refundsStaleTimers?: boolean;
  /** How many faults of each kind the adversary may cause in one run. */
  readonly faults: Faults;
  /** Where a node may crash. Default: between any two effects. */
  readonly crashCuts?: CrashCuts;
  /**
   * Tries both fates of a message that is in flight when its receiver crashes: it's lost, or it arrives after the
   * restart. Otherwise, a `multiset` network always loses it. In a requirement, the default comes from `exercise.json`.
   */
  readonly deliverAfterRestart?: boolean | undefined;
  /**
   * How many timers of other nodes may fire while messages wait for a paused node. Default: as many as make a
   * difference.
   */
  readonly maxTimeoutsPerPause?: number | undefined;
}

interface FaultKind {
  /**
   * The choice that causes this fault. An early timeout has none of its own: it's a flag on an expiring timer, sleep or
   * call.
   */
  readonly choice?: Choice["kind"];
  /** The name of one such fault in a report. */
  readonly noun: string;
  /** The scope to which its budget can be restricted. */
  readonly at: "node" | "link" | "cluster";
  /** A search explores the runs with the lowest total cost first. */
  readonly cost: 0 | 1;
}

/**
 * All kinds of faults, by the names of their budgets. A restart costs nothing, because it repairs. Code that treats
 * each kind differently uses a `Record<BudgetName, …>`, so that the type checker points to it when a kind is added.
 */
export const faultKinds = {
  crashes: { choice: "crash", noun: "crash", at: "node", cost: 1 },
  restarts: { choice: "restart", noun: "restart", at: "node", cost: 0 },
  drops: { choice: "drop", noun: "drop", at: "link", cost: 1 },
  duplicates: { choice: "duplicate", noun: "duplicate", at: "link", cost: 1 },
  timeouts: { noun: "early timeout", at: "node", cost: 1 },
  partitions: { choice: "partition", noun: "partition", at: "cluster", cost: 1 },
  pauses: { choice: "pause", noun: "pause", at: "node", cost: 1 },
} as const satisfies Record<keyof Faults, FaultKind>;

/** The name of a budget. */
export type BudgetName = keyof typeof faultKinds;

/** The names of all budgets. */
export const budgetNames = Object.keys(faultKinds) as readonly BudgetName[];

/** The budget with this name; 0 if it is left out. */
export function budgetOf(faults: Faults, name: BudgetName): Budget {
  return faults[name] ?? 0;
}

/** The budget that a kind of choice is charged to; `undefined` if it isn't a fault. */
export function budgetOfChoice(kind: Choice["kind"]): BudgetName | undefined {
  return budgetNames.find((name) => (faultKinds[name] as FaultKind).choice === kind);
}

/** Returns whether a kind of choice is a fault that happens to a message. */
export function isLinkFault(kind: Choice["kind"]): boolean {
  const budget = budgetOfChoice(kind);
  return budget !== undefined && faultKinds[budget].at === "link";
}

/**
 * A fault that happens to a node between two steps, such as a pause. Crashes aren't included, because they can also
 * happen inside a step.
 */
export type NodeFault = Extract<(typeof faultKinds)[BudgetName], { readonly choice: PlainEventName }>["choice"];

/** All such faults. */
export const nodeFaults = plainEventNames.filter((name): name is NodeFault => budgetOfChoice(name) !== undefined);

/** Returns whether a fault within these budgets can pause a node. */
export function mayPause(faults: Faults): boolean {
  const pausingFaults = nodeFaults.filter((name) => nodeEvents[name].to === "paused");
  const pauseBudgets = pausingFaults.flatMap((name) => budgetOfChoice(name) ?? []);
  return pauseBudgets.some((name) => isAllowed(budgetOf(faults, name)));
}

/** Returns whether a budget allows anything, anywhere. */
export function isAllowed(budget: Budget): boolean {
  return typeof budget === "number" ? budget > 0 : Object.values(budget).some((count) => count > 0);
}

/** All budgets that a choice is charged to, including those for a crash inside the step and for an early timer. */
export function budgetsOf(choice: Choice): BudgetName[] {
  const kindBudget = budgetOfChoice(choice.kind);
  const budgets = kindBudget ? [kindBudget] : [];
  if ("crash" in choice && choice.crash) budgets.push("crashes");
  if ("early" in choice && choice.early) budgets.push("timeouts");
  return budgets;
}

/** Describes conditions in one line, omitting budgets of 0: `multiset, 1 crash, 2 early timeouts`. */
export function describeConditions({ network, faults, crashCuts }: Conditions): string {
  const budgets = budgetNames.flatMap((name) => describeBudget(faultKinds[name].noun, budgetOf(faults, name)));
  return [network, ...(crashCuts === "handlers" ? ["atomic handlers"] : []), ...budgets].join(", ");
}

/**
 * The text to append to {@link describeConditions} for a search that has restarts, but loses every message in flight to
 * a crashed node.
 */
export function describeCrashLoss({ network, faults, deliverAfterRestart }: Conditions): string {
  const hasRestarts = isAllowed(faults.crashes) && isAllowed(faults.restarts);
  return hasRestarts && network === "multiset" && !deliverAfterRestart ? ", no delivery after a restart" : "";
}

function describeBudget(noun: string, budget: Budget): string[] {
  if (typeof budget === "number") return budget === 0 ? [] : [formatCount(budget, noun)];
  return Object.entries(budget)
    .filter(([, count]) => count > 0)
    .map(([where, count]) => `${formatCount(count, noun)} (${where})`);
}

function formatCount(count: number, noun: string): string {
  return `${count === Infinity ? "any number of" : count} ${inflect(count, noun)}`;
}
