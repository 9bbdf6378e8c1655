/**
 * Applies a node's step to the harness's state, and derives the events that an observer sees. Searches, replays and
 * simulations all share this definition.
 */

import type { NodeId, Plain } from "../nodes/plain.ts";
import type { Observed } from "../spec/property.ts";
import { type Effect, type Input, prefixOf } from "./effect.ts";
import { LocalState } from "./local-state.ts";

/** A node's step, seen from outside. */
export interface StepOutcome {
  readonly effects: readonly Effect[];
  readonly observed: readonly Observed[];
  /** The harness's state afterwards. After a crash, only the durable log remains. */
  readonly local: LocalState;
  readonly crashed: boolean;
}

/**
 * A crash inside a step: the number of effects before it, and the number of unforced records that survive by chance.
 */
export interface CrashInside {
  readonly afterEffects: number;
  readonly survivors: number;
}

/**
 * Applies a step to the harness's state.
 *
 * @param before the harness's state of the node; not used for a start, whose input has all that is needed
 * @param effects all effects of the step, including those after the crash
 * @param crash cuts the step short
 */
export function outcomeOf(
  node: NodeId,
  before: LocalState,
  input: Input,
  effects: readonly Effect[],
  crash?: CrashInside,
): StepOutcome {
  const appliedEffects = crash ? prefixOf(effects, crash.afterEffects) : effects;
  const observed: Observed[] = [];
  const steppingNode = { id: node, local: before.clone() };
  advance(steppingNode, input, appliedEffects, createEventCollector(observed));
  if (!crash) return { effects: appliedEffects, observed, local: steppingNode.local, crashed: false };

  const crashOutcome = crashOf(node, steppingNode.local, crash.survivors);
  return { ...crashOutcome, effects: appliedEffects, observed: [...observed, ...crashOutcome.observed] };
}

/** A listener for the steps of nodes. */
export interface StepFollower {
  /** Returns whether the events of this input are needed. If not, they aren't created. */
  looksAtInput(input: Input): boolean;
  /** Returns whether the events of this effect are needed. */
  looksAtEffect(effect: Effect): boolean;
  /** Receives an event that an observer of the system sees. */
  see(event: Observed): void;
  /** Receives each effect once it has taken place. */
  applied?(effect: Effect): void;
}

export function createEventCollector(events: Observed[]): StepFollower {
  return {
    looksAtInput: () => true,
    looksAtEffect: () => true,
    see: (event) => {
      events.push(event);
    },
  };
}

/** A node's name, and the state that the harness tracks for it. */
interface SteppingNode {
  readonly id: NodeId;
  local: LocalState;
}

/** Applies a step to the harness's state of a node, in place. */
export function advance(node: SteppingNode, input: Input, effects: readonly Effect[], follower: StepFollower): void {
  if (input.kind === "start") node.local = new LocalState(input.incarnation, input.log, input.at);
  else node.local.receive(input);

  if (follower.looksAtInput(input)) {
    for (const event of observedInput(node.id, input)) follower.see(event);
  }

  const { local } = node;
  for (const effect of effects) {
    if (follower.looksAtEffect(effect)) {
      // `observedEffect` also applies the effect.
      for (const event of observedEffect(node.id, local, effect)) follower.see(event);
    } else {
      local.apply(effect);
    }
    follower.applied?.(effect);
  }
}

/** A crash between two steps. */
export function crashOf(node: NodeId, before: LocalState, survivors: number): StepOutcome {
  const survivingRecords = before.unforcedRecords(survivors);
  const durable = before.log.slice(0, before.forced + survivors);
  const observed = [...survivingRecords.map((record) => stableEvent(node, record)), { kind: "crash", node } as const];
  return { effects: [], observed, local: new LocalState(before.incarnation, durable), crashed: true };
}

/** The events that an observer sees of an input. */
export function observedInput(node: NodeId, input: Input): Observed[] {
  switch (input.kind) {
    case "start":
      return [{ kind: input.incarnation === 0 ? "start" : "restart", node }];
    case "deliver":
      return [{ kind: "deliver", node, from: input.from, message: { ...input.message } }];
    case "timer":
      return [{ kind: "timer", node, name: input.name }];
    case "wake":
      return [{ kind: "wake", node }];
    default:
      return [];
  }
}

/** Applies an effect, and returns the events that an observer sees of it. */
export function observedEffect(node: NodeId, local: LocalState, effect: Effect): Observed[] {
  const unforced = effect.kind === "force" ? local.unforcedRecords() : [];
  local.apply(effect);

  switch (effect.kind) {
    case "send":
    case "call":
    case "reply":
      return [{ kind: "send", node, to: effect.to, message: effect.message as Plain }];
    case "write":
      return [{ kind: "write", node, record: effect.record }];
    case "force":
      return forceEvents(node, effect.record === undefined ? unforced : [...unforced, effect.record]);
    case "compact":
      return [
        { kind: "compact", node, records: effect.records },
        { kind: "force", node },
      ];
    case "decide":
      return [{ kind: "decide", node, decision: effect.decision }];
    case "emit":
      return [{ kind: "emit", node, observation: effect.observation }];
    default:
      return [];
  }
}

/**
 * The events of one forced write, in which all records reach stable storage together. Without a record, nothing is
 * written.
 */
function forceEvents(node: NodeId, records: readonly Plain[]): Observed[] {
  if (records.length === 0) return [];
  return [...records.map((record) => stableEvent(node, record)), { kind: "force", node }];
}

function stableEvent(node: NodeId, record: Plain): Observed {
  return { kind: "stable", node, record };
}
