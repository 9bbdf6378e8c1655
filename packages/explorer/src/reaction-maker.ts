/** Turns what a node did with an input into a {@link Reaction}: numbers for the search, with every cut by a crash. */
import {
  type Effect,
  envelopeOf,
  type Input,
  isCrashPoint,
  isSame,
  type LocalState,
  type NodeId,
  type Outcome as NodeOutcome,
  type Observed,
  outcomeOf,
  prefixOf,
  type StepResult,
  type TraceStep,
} from "@workbook/harness";
import { changeBy, eventsAt, nodeEvents, type SilentEvent } from "@workbook/harness/internal";
import {
  describeInput,
  extended,
  type Interner,
  type Local,
  type LocalStateTable,
  type MessageTable,
  numberOf,
} from "./interning.ts";
import type { Broken, Monitors } from "./monitors.ts";
import type { Move } from "./move.ts";
import type { Outcome, Reaction, Status } from "./system.ts";

type Shown = Local["shown"];

const nothingShown: Shown = { fields: "", mergeable: true, suspended: [], readsClock: false, draws: 0 };

/** The parts of a local state from which the rest follows. */
type LocalParts = Pick<Local, "node" | "status" | "harness" | "shown" | "memory"> &
  Partial<Pick<Local, "first" | "after">>;

/** The tables of a search that reactions refer to. */
interface ReactionTables {
  readonly nodes: readonly NodeId[];
  readonly locals: LocalStateTable;
  readonly messages: MessageTable;
  readonly inputs: Interner<Input>;
  readonly monitors: Monitors;
  /** Nodes that hide state from the search, so that each history leads to a local state of its own. */
  readonly unmergeable: ReadonlySet<number>;
}

/** Makes reactions and the local states that they lead to. */
export class ReactionMaker {
  private readonly nodes: readonly NodeId[];
  private readonly locals: LocalStateTable;
  private readonly messages: MessageTable;
  private readonly inputs: Interner<Input>;
  private readonly monitors: Monitors;
  private readonly unmergeable: ReadonlySet<number>;

  constructor({ nodes, locals, messages, inputs, monitors, unmergeable }: ReactionTables) {
    this.nodes = nodes;
    this.locals = locals;
    this.messages = messages;
    this.inputs = inputs;
    this.monitors = monitors;
    this.unmergeable = unmergeable;
  }

  /** The local state of a node that is not running. Only its log and the number of its incarnation are left. */
  atRest(node: number, status: Exclude<Status, "up">, harness: LocalState): Local {
    return this.local({ node, status, harness, shown: nothingShown, memory: `${node}|${status}` });
  }

  /** The reaction to an input: the whole outcome, and those that a crash cuts short. */
  make(before: Local, inputNumber: number, result: StepResult): Reaction {
    const input = this.inputs.values[inputNumber]!;
    const whole = outcomeOf(this.nodes[before.node]!, before.harness, input, result.effects);
    const { failure, todo } = result;
    const broken = failure && { property: failure.rule, sentence: failure.sentence };
    if (broken || todo !== undefined) {
      return { whole: [{ ...this.outcome(before, input, whole, before), failure: broken, todo }], cut: [] };
    }
    const after = this.after(before, inputNumber, result, whole.local);
    return { whole: [this.outcome(before, input, whole, after)], cut: this.cuts(before, input, result.effects) };
  }

  /** The reaction to an input that the node does not always answer alike: the breach of a rule. */
  nondeterministic(before: Local, input: Input, result: StepResult): Reaction {
    const name = this.nodes[before.node]!;
    const failure = nondeterminismOf(name, input);
    const whole = outcomeOf(name, before.harness, input, result.effects);
    return { whole: [{ ...this.outcome(before, input, whole, before), failure }], cut: [] };
  }

  /** The outcomes of an event between two steps, as the harness defines it. */
  befall(before: Local, kind: Move["kind"]): Outcome[] {
    const { harness, node, status } = before;
    const events = eventsAt(this.nodes[node]!, status, harness).filter((event) => event.kind === kind);
    return distinct((events as SilentEvent[]).map((event) => this.changed(before, event)));
  }

  private changed(before: Local, event: SilentEvent): Outcome {
    const { node, harness } = before;
    const change = changeBy(event, this.nodes[node]!, harness);
    const { kind }: Pick<SilentEvent, "kind"> = event;
    if ("survivors" in event) {
      const outcome = { ...change, effects: [], crashed: true };
      return this.crashed(before, [], outcome, { afterEffects: 0, survivors: event.survivors });
    }
    const after = this.local({ ...before, status: nodeEvents[kind].to, harness: change.local });
    return { local: after.number, sends: [], ends: [], seen: this.monitors.seen(change.observed) };
  }

  /**
   * Tells whether a step of a run matches an expected outcome: the same messages, the same observations, and a failure only
   * if one was expected.
   */
  foresaw(node: number, outcome: Outcome, step: TraceStep, observed: readonly Observed[]): boolean {
    const { sends, seen, failure } = outcome;
    // An answer that cannot be repeated need not show in a run.
    if (failure?.property === "nondeterminism") return true;
    return (
      (failure === undefined) === (step.failure === undefined) &&
      isSame(this.sendsOf(node, step.effects as readonly Effect[]), sends) &&
      isSame(this.monitors.seen(observed), [...seen])
    );
  }

  /** The outcomes of a crash after each effect but the last. A crash after the last effect is one between two steps. */
  private cuts(before: Local, input: Input, effects: readonly Effect[]): Outcome[] {
    const name = this.nodes[before.node]!;
    const points = effects.filter(isCrashPoint).length;
    const made: Outcome[] = [];
    for (let afterEffects = 1; afterEffects < points; afterEffects++) {
      const { local } = outcomeOf(name, before.harness, input, prefixOf(effects, afterEffects));
      for (const survivors of survivorsOf(local)) {
        const crash = { afterEffects, survivors };
        const outcome = outcomeOf(name, before.harness, input, effects, crash);
        made.push(this.crashed(before, this.endsOf(before, input), outcome, crash));
      }
    }
    return distinct(made);
  }

  private crashed(
    before: Local,
    ended: readonly number[],
    outcome: NodeOutcome,
    crash: NonNullable<Outcome["crash"]>,
  ): Outcome {
    const down = this.atRest(before.node, "down", outcome.local);
    const made = outcome.effects.flatMap((effect) => (effect.kind === "call" ? [effect.call] : []));
    const dying = [...before.harness.calls.map(({ call }) => call), ...made];
    const calls = dying.map((call) => this.messages.callNumber(before.node, call));
    return {
      local: down.number,
      sends: this.sendsOf(before.node, outcome.effects),
      ends: [...new Set([...ended, ...calls])],
      seen: this.monitors.seen(outcome.observed),
      crash,
    };
  }

  private outcome(before: Local, input: Input, { effects, observed }: NodeOutcome, after: Local): Outcome {
    return {
      local: after.number,
      sends: this.sendsOf(before.node, effects),
      ends: this.endsOf(before, input),
      seen: this.monitors.seen(observed),
    };
  }

  private sendsOf(node: number, effects: readonly Effect[]): number[] {
    const sends: number[] = [];
    for (const effect of effects) {
      const envelope = envelopeOf(this.nodes[node]!, effect);
      if (envelope) sends.push(this.messages.number(envelope));
    }
    return sends;
  }

  private endsOf({ node }: Local, input: Input): number[] {
    if (input.kind !== "reply" && input.kind !== "expire") return [];
    return [this.messages.callNumber(node, input.call)];
  }

  /** The local state after a step, with an identity that merges as many histories as is safe to try. */
  private after(before: Local, inputNumber: number, result: StepResult, harness: LocalState): Local {
    const { node } = before;
    const { fields, mergeable, waiting, readsClock, draws } = result;
    const first = extended(before.status === "up" ? before.first : undefined, this.inputs.values[inputNumber]!);
    const seen = mergeable ? fields : waiting;
    if (seen !== undefined && !this.unmergeable.has(node)) {
      const memory = `${node}|${seen}|${draws}|${readsClock}`;
      return this.local({ node, status: "up", harness, shown: result, memory, first });
    }
    if (!this.unmergeable.has(node) && changesNothing(before, result, harness)) return before;
    const after = { local: before.number, input: inputNumber };
    const memory = `${node}|after ${before.number}|${inputNumber}`;
    return this.local({ node, status: "up", harness, shown: result, memory, first, after });
  }

  private local(parts: LocalParts): Local {
    const { node, status, harness, memory, first, after } = parts;
    const { fields, mergeable, proof, suspended, readsClock, draws } = parts.shown;
    const identity = `${memory}|${status}|${harness.identity(readsClock)}`;
    return this.locals.intern(identity, (number) => ({
      number,
      identity,
      memory,
      after,
      node,
      status,
      harness,
      shown: { fields, mergeable, proof, suspended, readsClock, draws },
      awaited: harness.calls.map(({ call }) => this.messages.callNumber(node, call)),
      timers: harness.expirable().map(({ input }) => this.inputNumber(input)),
      retries: this.retriesOf(node, harness),
      first,
      second: undefined,
      proven: undefined,
      exchanges: 0,
      known: new Map(),
    }));
  }

  private retriesOf(node: number, { calls }: LocalState): Local["retries"] {
    const from = this.nodes[node]!;
    return calls
      .filter(({ retry }) => retry)
      .map(({ call, to, message }) => ({
        call: this.messages.callNumber(node, call),
        request: this.messages.number({ from, to, kind: "request", body: message, call }),
      }));
  }

  private inputNumber(input: Input): number {
    return numberOf(this.inputs, input);
  }
}

/** The breach of a node that answers the same history in two ways. */
export function nondeterminismOf(node: string, input: Input): Broken {
  const rule = "keep all state of a node in its fields and its log, not in module variables";
  const sentence = `${node} reacted to ${describeInput(input)} in two different ways after the same history; ${rule}`;
  return { property: "nondeterminism", sentence };
}

/** Tells whether a step of a suspended node had no effect and left every field as it was. */
function changesNothing(before: Local, result: StepResult, harness: LocalState): boolean {
  const { shown } = before;
  return (
    before.status === "up" &&
    result.unchanged &&
    result.effects.length === 0 &&
    result.draws === shown.draws &&
    result.readsClock === shown.readsClock &&
    result.suspended.join() === shown.suspended.join() &&
    harness.identity(result.readsClock) === before.harness.identity(shown.readsClock)
  );
}

function survivorsOf({ log, forced }: LocalState): number[] {
  return Array.from({ length: log.length - forced + 1 }, (_, survivors) => survivors);
}

function distinct(outcomes: Outcome[]): Outcome[] {
  if (outcomes.length < 2) return outcomes;
  const seen = new Map<string, Outcome>();
  for (const outcome of outcomes) {
    const key = `${outcome.local} ${outcome.sends} ${outcome.ends} ${outcome.seen}`;
    if (!seen.has(key)) seen.set(key, outcome);
  }
  return [...seen.values()];
}
