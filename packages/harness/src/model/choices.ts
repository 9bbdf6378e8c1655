/**
 * A *choice* says what happens next in a run: a delivery, a timeout or a fault. Whoever picks it, such as the model
 * checker, is the *adversary*. This file lists the choices that are enabled in a state under given fault budgets, and
 * applies them to the model. A choice gives a node a *turn* if it runs the node's code, and is *silent* otherwise.
 */

import type { NodeId } from "../nodes/plain.ts";
import { budgetsOf } from "../spec/faults.ts";
import type { Choice } from "../spec/trace.ts";
import { createChoiceError } from "./choice-error.ts";
import type { ClusterModel } from "./cluster-model.ts";
import { envelopeKey, type Input } from "./effect.ts";
import type { FaultBudgets, FaultLocation } from "./fault-budgets.ts";
import type { MessageInFlight, ModelNode } from "./in-flight.ts";
import { type Expiry, type LocalState, timerKey } from "./local-state.ts";
import { eventsAt, isNodeEvent } from "./node-changes.ts";
import { canHappen, nodeEvents } from "./node-events.ts";

/**
 * The choices that are enabled in a state. All nodes start first, in order. Crashes inside a step aren't listed,
 * because the step's effects aren't known yet.
 *
 * @param isQuiet true if nothing can be delivered any more, so that no timer is early. On a forgetless network the
 * caller must find out, by trying whether a delivery still changes something
 */
export function choicesOf(model: ClusterModel, budgets: Pick<FaultBudgets, "has">, isQuiet = model.isQuiet): Choice[] {
  const unstartedNode = model.nodes.find(({ status }) => status === "waiting");
  if (unstartedNode) return [{ kind: "start", node: unstartedNode.id }];
  return listEnabledEvents(model, budgets, isQuiet);
}

/**
 * The enabled choices in a run with a virtual clock (a *timed* run), where any timer may be due next and a node may
 * start late.
 */
export function timedChoicesOf(model: ClusterModel, budgets: FaultBudgets): Choice[] {
  const unstartedNodes = model.nodes.filter(({ status }) => status === "waiting");
  const starts = unstartedNodes.map(({ id }): Choice => ({ kind: "start", node: id }));
  return [...starts, ...listEnabledEvents(model, budgets, model.isQuiet, ({ timers }) => timers)];
}

function listEnabledEvents(
  model: ClusterModel,
  budgets: Pick<FaultBudgets, "has">,
  isQuiet: boolean,
  dueTimers: DueTimers = (local) => local.expirable(),
): Choice[] {
  const messages = distinctMessages(model.flight.all());
  const isWithinBudget = (choice: Choice) => {
    const location = locateChoice(model, choice);
    return budgetsOf(choice).every((name) => budgets.has(name, location));
  };

  // Random runs call this for every step, and `flatMap` would take a third of their time.
  const choices = messages
    .filter((message) => model.canArrive(message))
    .map(({ number }) => messageChoice("deliver", number));
  const offer = (candidates: readonly Choice[]) => {
    for (const choice of candidates) if (isWithinBudget(choice)) choices.push(choice);
  };

  for (const node of model.nodes) {
    // Timers pile up where none may fire, and listing them would then take most of a run's time.
    const mustWait = model.isEarly(node, isQuiet) && !budgets.has("timeouts", { node: node.id });
    const mayFire = !mustWait || node.local.timers.some(({ isImmediate }) => isImmediate);
    offer(listEnabledExpiries(model, node, isQuiet, mayFire ? dueTimers : () => []));
  }
  for (const { number } of messages) offer([messageChoice("drop", number), messageChoice("duplicate", number)]);
  for (const { id, status, local } of model.nodes) offer(eventsAt(id, status, local));
  if (model.split) offer([{ kind: "heal" }]);
  else if (budgets.has("partitions")) offer(listPartitions(model));
  return choices;
}

/** The node that a choice concerns, and the link of its message. */
export function locateChoice({ flight }: ClusterModel, choice: Choice): FaultLocation {
  if ("node" in choice) return { node: choice.node };
  if (!("message" in choice)) return {};

  const { from, to } = flight.find(choice.message);
  return { node: to, link: `${from}->${to}` };
}

function messageChoice(kind: "deliver" | "drop" | "duplicate", message: number): Choice {
  return { kind, message };
}

/** Removes duplicates from the in-flight messages, keeping the oldest of each. */
function distinctMessages(flight: Iterable<MessageInFlight>): MessageInFlight[] {
  const byKey = new Map<string, MessageInFlight>();
  for (const message of flight) {
    const key = envelopeKey(message.envelope);
    if (!byKey.has(key)) byKey.set(key, message);
  }
  return [...byKey.values()];
}

/** The timers of a node that may be due next. */
type DueTimers = (local: LocalState) => ReturnType<LocalState["expirable"]>;

/**
 * The timers, sleeps and calls that may expire next, and the requests that may be retransmitted because they or their
 * replies were lost.
 */
function listEnabledExpiries(model: ClusterModel, node: ModelNode, isQuiet: boolean, dueTimers: DueTimers): Choice[] {
  if (node.status !== "up") return [];

  const { id, local } = node;
  const lostCalls = local.calls.filter(({ call, retry }) => retry && !node.isUnderWay(call));
  return [
    ...dueTimers(local).map(({ input, isImmediate }) =>
      expiryChoice(id, input, !isImmediate && model.isEarly(node, isQuiet)),
    ),
    ...lostCalls.map(({ call }): Choice => ({ kind: "retransmit", node: id, call, early: !isQuiet })),
  ];
}

/** The choice that lets a timer, a sleep or a call expire. */
export function expiryChoice(node: NodeId, input: Expiry, early: boolean): Choice {
  switch (input.kind) {
    case "timer":
      return { kind: "timer", node, name: input.name, early };
    case "wake":
      return { kind: "wake", node, sleep: input.sleep, early };
    case "expire":
      return { kind: "expire", node, call: input.call, early };
  }
}

/** The largest cluster for which all partitions are listed. Each extra node doubles their number. */
const maxNodesForAllSplits = 12;

/**
 * All ways to partition the nodes in two; in a large cluster, only those that isolate one node. The first node always
 * stays on the same side, so that no partition is listed twice.
 */
function listPartitions({ nodes }: ClusterModel): Choice[] {
  const [, ...others] = nodes.map(({ id }) => id);
  if (nodes.length > maxNodesForAllSplits)
    return [...others.map((id) => [id]), others].map((side) => ({ kind: "partition", side }));

  const bitMasks = Array.from({ length: 2 ** others.length - 1 }, (_, index) => index + 1);
  return bitMasks.map((mask) => ({ kind: "partition", side: others.filter((_, index) => (mask >> index) & 1) }));
}

/** The kinds of choices that give a node a turn. */
const turnKinds = ["start", "restart", "deliver", "timer", "wake", "expire"] as const;
/** A choice that gives a node a turn. The node may crash in its step. */
export type TurnChoice = Extract<Choice, { readonly kind: (typeof turnKinds)[number] }>;

/** Returns whether a choice gives a node a turn. */
export function givesTurn(choice: Choice): choice is TurnChoice {
  return (turnKinds as readonly string[]).includes(choice.kind);
}

/**
 * Returns whether the system can make this choice by itself, without a fault or a repair. An early timeout isn't a
 * network fault, so it counts.
 */
export function isProgress(choice: Choice): boolean {
  return choice.kind !== "heal" && budgetsOf(choice).every((name) => name === "timeouts");
}

/** Returns whether a choice ends a fault: it heals a partition, or brings a crashed or paused node back up. */
export function isRepair(choice: Choice): boolean {
  if (!isNodeEvent(choice)) return choice.kind === "heal";

  const followsOutage = choice.kind !== "start" && !canHappen(choice.kind, "up");
  return followsOutage && nodeEvents[choice.kind].to === "up";
}

type ExpiryChoice = Extract<Choice, { readonly kind: Expiry["kind"] }>;

export interface Turn {
  readonly node: ModelNode;
  readonly input: Input;
}

/**
 * Makes a choice, up to the point at which a node acts. The node's effects then go to {@link ClusterModel.react}.
 *
 * @returns the turn of the node, if the choice gives it one
 * @throws Error when the choice cannot be made here
 */
export function makeChoice(model: ClusterModel, choice: Choice): Turn | undefined {
  if (model.flight.held.size > 0 && isTimeoutAtRest(model, choice)) model.flight.held.clear();

  switch (choice.kind) {
    case "start":
    case "restart":
      return beginStart(model, choice);
    case "deliver":
      return beginDelivery(model, choice);
    case "timer":
    case "wake":
    case "expire":
      return beginExpiry(model, choice);
    default:
      applySilentChoice(model, choice);
      return undefined;
  }
}

function beginStart(model: ClusterModel, choice: Extract<Choice, { kind: "start" | "restart" }>): Turn {
  const node = model.node(choice.node);
  if (node.status === "up") throw createChoiceError("already-up", `${node.id} is already up`);
  if (!canHappen(choice.kind, node.status))
    throw createChoiceError("wrong-status", `${node.id} cannot ${choice.kind} now`);

  const { seed } = choice;
  const late = choice.kind === "restart" ? choice.late : undefined;
  const input = model.start(node, seed === undefined ? {} : { seed }, late);
  return { node, input: withTime(input, choice) };
}

function beginDelivery(model: ClusterModel, choice: Extract<Choice, { kind: "deliver" }>): Turn {
  const message = model.flight.get(choice.message);
  const { from, to } = message;
  if (from.side !== to.side)
    throw createChoiceError("partitioned", `the partition blocks ${from.id}'s message to ${to.id}`);
  if (!model.canArrive(message)) throw createChoiceError("not-up", `${to.id} is not up`);

  const input = model.deliver(message);
  return { node: to, input: withTime(input, choice) };
}

function beginExpiry(model: ClusterModel, choice: ExpiryChoice): Turn {
  const node = model.node(choice.node);
  if (node.status !== "up") throw createChoiceError("not-up", `${node.id} is not up`);

  const expiry = expiryOf(choice);
  const key = timerKey(expiry);
  if (!node.local.timerOf(key)) throw createChoiceError("no-timer", `no running timer for ${key}`);

  return { node, input: withTime(expiry, choice) };
}

/**
 * Returns whether a choice is a timeout that has waited for every message to arrive, including those to nodes that are
 * down. In a timed run, each message has its own latency instead.
 */
export function isTimeoutAtRest(model: ClusterModel, choice: Choice): boolean {
  const isRegularTimeout = "early" in choice && !choice.early;
  const isTimedRun = choice.at !== undefined;
  if (!isRegularTimeout || isTimedRun || !model.isQuiet) return false;
  if (choice.kind === "retransmit") return true;

  const timer = model.node(choice.node).local.timerOf(timerKey(expiryOf(choice)));
  return !timer?.isImmediate;
}

/** Adds the choice's timestamp to an input, in timed runs. */
function withTime(input: Input, { at }: Choice): Input {
  return at === undefined ? input : { ...input, at };
}

function expiryOf(choice: ExpiryChoice): Expiry {
  switch (choice.kind) {
    case "timer":
      return { kind: "timer", name: choice.name };
    case "wake":
      return { kind: "wake", sleep: choice.sleep };
    case "expire":
      return { kind: "expire", call: choice.call };
  }
}

/** Applies a choice in which no node code runs. */
function applySilentChoice(model: ClusterModel, choice: Exclude<Choice, TurnChoice>): void {
  switch (choice.kind) {
    case "drop":
      model.drop(model.flight.get(choice.message));
      break;
    case "duplicate":
      model.duplicate(model.flight.get(choice.message));
      break;
    case "retransmit":
      model.retransmit(model.node(choice.node), choice.call);
      break;
    case "partition":
      model.partition(choice.side);
      break;
    case "heal":
      model.heal();
      break;
    default: {
      const node = model.node(choice.node);
      if (!canHappen(choice.kind, node.status)) throw createChoiceError("not-up", `${node.id} is not up`);

      if (choice.kind === "crash") model.crash(node, choice.survivors);
      else model.applyEvent(node, choice);
    }
  }
}
