/**
 * The layout of a state vector. A global state is an array of integers: the processes' local states, the remaining
 * fault budgets, the current partition, the monitors' states, and finally the messages in flight.
 */
import type { Conditions, Faults, NodeId } from "@workbook/harness";
import { type BudgetName, budgetNames, budgetOf, faultKinds, isAllowed, mayPause } from "@workbook/harness/internal";
import type { System } from "../search/system.ts";
import type { VectorShape } from "./packing.ts";

/** The number of processes, and the index at which each other part of a vector begins. */
export interface Layout {
  readonly processes: number;
  readonly budgets: number;
  /** The end of the fault budgets. If processes may pause, a count of overdue timers follows for each. */
  readonly overdueTimers: number;
  readonly partition: number;
  readonly monitors: number;
  readonly messages: number;
}

export function computeLayout(system: System, budgets: Budgets, monitors: number): Layout {
  const { processes } = system;
  const partition = processes + budgets.initial.length;
  const overdueTimers = budgets.overdueTimers(0) === noBudget ? partition : processes + budgets.overdueTimers(0);
  return {
    processes,
    budgets: processes,
    overdueTimers,
    partition,
    monitors: partition + 1,
    messages: partition + 1 + monitors,
  };
}

export function vectorShape({ processes, messages }: Layout, { network }: Conditions): VectorShape {
  return { ranked: processes, fixed: messages, tail: network === "forgetless" ? "bits" : "list" };
}

// Fault budgets are slots of the state vector, which count down.

/** Finds the slot of a fault's budget, for a node or for a link from sender to receiver. */
export type SlotOf = (node: number, receiver?: number) => number;

/** No slot: this fault cannot happen here. */
export const noBudget = -1;
/** No slot: this fault may happen any number of times. */
export const unbounded = -2;

/**
 * Looks slots up in a table by node and receiver. All budgets share this one function, so that V8 keeps its optimized
 * code for the next search.
 */
function slotLookup(table: readonly number[], nodes: number, defaultSlot: number): SlotOf {
  const slots = Int32Array.from({ length: nodes * nodes }, (_, index) => table[index] ?? defaultSlot);
  return (node, receiver = 0) => slots[node * nodes + receiver]!;
}

/**
 * A *stale* timer does nothing, like the timeout of a finished request, but has to fire before a later timer can. So
 * that the two cost only one timeout, firing the stale one gives its node a refund, which makes the next timer free.
 * The value says what was charged: an early timeout, or one that a pause allows. It lasts until the node's next step.
 */
export const Refund = { none: 0, early: 1, overdue: 2 };

export class Budgets {
  /** The initial value of each slot. */
  readonly initial: number[] = [];
  /** The cost of using each slot: 1 for a fault. */
  readonly costs: number[] = [];
  /** The slot lookup for events that need no budget. */
  declare readonly free: SlotOf;
  declare readonly crashes: SlotOf;
  declare readonly drops: SlotOf;
  declare readonly duplicates: SlotOf;
  declare readonly timeouts: SlotOf;
  declare readonly partitions: number;
  /** The slot that counts the timers that may still expire while nothing is under way. */
  declare readonly quietTimeouts: number;
  /** The slot that counts the timers that may still expire during a pause. Each pause refills it. */
  declare readonly pauseTimeouts: number;
  /** One slot per node, which counts the timers that its pause has made overdue. */
  declare readonly overdueTimers: SlotOf;
  /** One slot per node, which holds its `Refund`. */
  declare readonly refunds: readonly number[] | undefined;
  declare private readonly faults: Faults;
  declare private readonly slots: ReadonlyMap<BudgetName, SlotOf>;

  constructor(
    faults: Faults,
    nodes: readonly NodeId[],
    maxTimeoutsPerPause = Infinity,
    hasRefunds = false,
    maxQuietTimeouts = Infinity,
  ) {
    this.faults = faults;
    this.slots = new Map(budgetNames.map((name) => [name, this.allocate(name, nodes)]));
    this.free = slotLookup([], nodes.length, unbounded);

    this.crashes = this.of("crashes");
    this.drops = this.of("drops");
    this.duplicates = this.of("duplicates");
    this.timeouts = this.of("timeouts");
    this.partitions = this.of("partitions")(0);

    this.quietTimeouts = this.allocateSlot(maxQuietTimeouts, 0);
    this.pauseTimeouts = mayPause(faults) ? this.allocateSlot(maxTimeoutsPerPause, 0) : noBudget;
    this.refunds = hasRefunds ? nodes.map(() => this.add(Refund.none, 0)) : undefined;
    this.overdueTimers = this.allocateOverdueTimers(nodes);
  }

  private allocateOverdueTimers(nodes: readonly NodeId[]): SlotOf {
    const slots: number[] = [];
    if (mayPause(this.faults)) for (const node of nodes.keys()) slots[node * nodes.length] = this.add(0, 0);
    return slotLookup(slots, nodes.length, noBudget);
  }

  /** Returns whether a budget allows anything, anywhere. */
  has(name: BudgetName): boolean {
    return isAllowed(budgetOf(this.faults, name));
  }

  of(name: BudgetName): SlotOf {
    return this.slots.get(name)!;
  }

  private allocate(name: BudgetName, nodes: readonly NodeId[]): SlotOf {
    const budget = budgetOf(this.faults, name);
    const { at, cost } = faultKinds[name];
    if (typeof budget === "number") return slotLookup([], nodes.length, this.allocateSlot(budget, cost));

    const slots: number[] = [];
    for (const [location, count] of Object.entries(budget))
      slots[linkIndex(location, nodes, at === "link")] = this.allocateSlot(count, cost);
    return slotLookup(slots, nodes.length, noBudget);
  }

  private allocateSlot(count: number, cost: number): number {
    if (count === Infinity) return unbounded;
    if (!Number.isInteger(count) || count < 0)
      throw new Error(`a budget of ${count} is invalid; use an integer, 0 or more`);
    return count === 0 ? noBudget : this.add(count, cost);
  }

  private add(count: number, cost: number): number {
    this.costs.push(cost);
    return this.initial.push(count) - 1;
  }
}

/** The table index of a link. A node is indexed like the link from it to the first node. */
function linkIndex(location: string, nodes: readonly NodeId[], onLinks: boolean): number {
  const names = onLinks ? location.split("->") : [location];
  const isValid = names.length === (onLinks ? 2 : 1) && names.every((name) => nodes.includes(name));
  if (isValid) {
    const [sender = 0, receiver = 0] = names.map((name) => nodes.indexOf(name));
    return sender * nodes.length + receiver;
  }

  const form = onLinks ? 'a link such as "p1->coordinator"' : "a node";
  throw new Error(`a budget names "${location}", which is not ${form} of this cluster; it has ${nodes.join(", ")}`);
}
