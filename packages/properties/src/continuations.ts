/**
 * Properties about what can happen after a given run, such as "nobody can decide any more", and a way to tell where a
 * node crashed in it. The model checker explores all runs, and the monitor ignores those that don't begin with the
 * given one.
 */
import {
  type Always,
  always,
  canonical,
  type Decision,
  type Goal,
  type Monitor,
  type NodeId,
  type Observed,
  type Plain,
  sometimes,
} from "@workbook/harness";

interface Continuation {
  /** The length of the prefix of the run that has been matched; -1 after a mismatch. */
  readonly at: number;
  /** The first decision after the end of the run. */
  readonly decided?: { readonly node: NodeId; readonly decision: Decision };
}

const allEventKinds: readonly Observed["kind"][] = [
  "start",
  "restart",
  "crash",
  "deliver",
  "timer",
  "wake",
  "send",
  "write",
  "stable",
  "force",
  "compact",
  "decide",
  "emit",
];

/** The properties of a run's continuations. */
export interface Continuations {
  /** No node decides after the run, whatever follows: the nodes that are up and undecided at its end are blocked. */
  readonly nobodyDecides: Always;
  /** Reached if the search explored the given run. */
  readonly seen: Goal;
}

/**
 * The continuations of a run.
 *
 * @param run all observed events of the run, in order
 */
export function continuationsOf(run: readonly Observed[]): Continuations {
  const expected = run.map(serializeEvent);
  const monitor: Monitor<Continuation> = {
    name: "continuation of a run",
    watches: allEventKinds,
    initial: () => ({ at: 0 }),
    observe: (state, event) => {
      if (state.at < 0 || state.decided) return state;
      if (state.at < expected.length) return { at: serializeEvent(event) === expected[state.at] ? state.at + 1 : -1 };
      return event.kind === "decide" ? { ...state, decided: { node: event.node, decision: event.decision } } : state;
    },
  };
  const nobodyDecides = always("blocked", monitor, ({ decided }) => {
    if (!decided) return undefined;

    return {
      code: "not-blocked",
      sentence: `${decided.node} is not blocked: after the script, it can still decide ${decided.decision}`,
      subjects: [decided.node],
    };
  });
  return { nobodyDecides, seen: sometimes("the run", monitor, ({ at }) => at === expected.length) };
}

function serializeEvent(event: Observed): string {
  return canonical({ ...event } as unknown as Plain);
}

// Crash positions are counted in effects, because a crash between any two effects leaves a different state.

/** The position at which a node crashed, or its current one. */
export interface CrashPosition {
  /** The number of effects so far: messages, writes and forced writes, decisions, observations. */
  readonly effects: number;
  /** True from the node's first crash on, when the count stops. */
  readonly crashed: boolean;
}

/**
 * Counts a node's effects until it crashes.
 *
 * @param node the one whose sends, log writes, decisions and emits are counted
 */
export function crashPosition(node: NodeId): Monitor<CrashPosition> {
  return {
    name: `effects of ${node}`,
    watches: ["send", "write", "force", "decide", "emit", "crash"],
    initial: () => ({ effects: 0, crashed: false }),
    observe: (position, event) => {
      if (event.node !== node || position.crashed) return position;
      if (event.kind === "crash") return { ...position, crashed: true };
      return { ...position, effects: position.effects + 1 };
    },
  };
}

/**
 * The position of a node at the end of a run.
 *
 * @param run the observed events, in order
 * @param node the one whose effects are counted
 */
export function positionIn(run: readonly Observed[], node: NodeId): CrashPosition {
  const { watches, observe, initial } = crashPosition(node);
  return run.filter(({ kind }) => watches.includes(kind)).reduce(observe, initial([node]));
}
