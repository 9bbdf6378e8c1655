/**
 * The memo table of transitions, compiled to integers. A *reaction* is the set of possible outcomes of one input in one
 * local state (see system.ts). Each outcome is a short program in one typed array: the next local state, the messages
 * sent, the calls ended, and the events that monitors see. The search's inner loop interprets these programs without
 * allocating.
 */
import type { NodeStatus } from "@workbook/harness";
import { nodeStatuses } from "@workbook/harness/internal";
import { growArray } from "../state/state-vector.ts";
import type { CountdownWay, Guard, Reaction, ReactionOutcome, System } from "./system.ts";

/** A source of reactions: the system itself, or a wrapper that checks them for symmetry. */
export type ReactionSource = Pick<System, "start" | "deliver" | "expire" | "applyEvent">;

/** The reaction hasn't been computed yet, and has been requested. */
export const unknownReaction = -1;

/** Statuses of local states as numbers. */
export const statuses = Object.fromEntries(nodeStatuses.map((status, index) => [status, index])) as Readonly<
  Record<NodeStatus, number>
>;

/** The words at the beginning of a reaction's program; its outcomes follow, those without a crash first. */
export const reactionWords = { isNoOp: 0, completeCount: 1, totalCount: 2, outcomes: 3 } as const;
/**
 * The words at the beginning of an outcome's program. Sent messages, ended calls and observed events follow, each with
 * a count.
 */
export const outcomeWords = { local: 0, number: 1, kind: 2, sends: 3 } as const;
export const outcomeKinds = { plain: 0, crash: 1, failure: 2, todo: 3 } as const;

/**
 * The kinds of inputs. An input is encoded as `id * inputKinds + kind`, where `id` is that of a message, timer or
 * event.
 */
const inputs = { start: 0, applyEvent: 1, deliver: 2, expire: 3, late: 4, lost: 5, poll: 6 } as const;
const inputKinds = 8;

/** Compiles each reaction on first use. */
export class CompiledReactions {
  code = new Int32Array(1 << 10);
  /** Outcomes as the system gave them, by number. */
  readonly outcomes: ReactionOutcome[] = [];
  /** Messages whose delivery changes nothing, which a search looks up in bulk. */
  readonly noOps = new NoOpDeliveries();
  private readonly timersByLocal: (readonly number[])[] = [];
  private readonly immediatesByLocal: (readonly number[])[] = [];
  private readonly deferredWorkByLocal: boolean[] = [];
  private readonly guards: (Guard | false)[] = [];
  private codeLength = 1;
  private readonly programs = new PairMap();
  private readonly statusByLocal: number[] = [];
  declare private readonly system: System;
  declare private readonly source: ReactionSource;

  constructor(system: System, source: ReactionSource) {
    this.system = system;
    this.source = source;
  }

  /** The status of a local state, as a value of {@link statuses}. */
  status(local: number): number {
    return (this.statusByLocal[local] ??= statuses[this.system.status(local)]);
  }

  /** The timers that may expire next in a local state. */
  timers(local: number): readonly number[] {
    return (this.timersByLocal[local] ??= this.system.timers(local));
  }

  /** The timers of a local state that may expire at any time, without counting as early. */
  immediates(local: number): readonly number[] {
    return (this.immediatesByLocal[local] ??= this.system.immediates?.(local) ?? []);
  }

  /** Returns whether a process that is up has put work off. */
  hasDeferredWork(local: number): boolean {
    return (this.deferredWorkByLocal[local] ??= this.system.hasDeferredWork?.(local) ?? false);
  }

  /** The condition on messages in flight under which a timer can expire; false if it has none. */
  guard(timer: number): Guard | false {
    return (this.guards[timer] ??= this.system.guard?.(timer) ?? false);
  }

  start(local: number): number {
    const program = this.programs.get(local, inputs.start);
    return program >= 0 ? program : this.record(local, inputs.start, this.source.start(local));
  }

  deliver(local: number, message: number): number {
    const input = message * inputKinds + inputs.deliver;
    const program = this.programs.get(local, input);
    if (program >= 0) return program;

    const newProgram = this.record(local, input, this.source.deliver(local, message));
    if (newProgram !== unknownReaction && this.code[newProgram + reactionWords.isNoOp] === 1)
      this.noOps.add(local, message, this.code[newProgram + reactionWords.completeCount]!);
    return newProgram;
  }

  expire(local: number, timer: number): number {
    const input = timer * inputKinds + inputs.expire;
    const program = this.programs.get(local, input);
    return program >= 0 ? program : this.record(local, input, this.source.expire(local, timer));
  }

  countDown(local: number, timer: number, way: CountdownWay): number {
    const input = timer * inputKinds + inputs[way];
    const program = this.programs.get(local, input);
    return program >= 0 ? program : this.record(local, input, this.system.countDown?.(local, timer, way));
  }

  /** The program of an event between two steps. */
  applyEvent(local: number, event: number): number {
    const input = event * inputKinds + inputs.applyEvent;
    const program = this.programs.get(local, input);
    return program >= 0 ? program : this.record(local, input, this.source.applyEvent(local, event));
  }

  private record(local: number, input: number, reaction: Reaction | undefined): number {
    if (!reaction) return unknownReaction;

    const { outcomes, crashOutcomes } = reaction;
    const words = [changesNothing(local, reaction) ? 1 : 0, outcomes.length, outcomes.length + crashOutcomes.length];
    for (const outcome of outcomes) words.push(this.writeOutcome(outcome));
    for (const outcome of crashOutcomes) words.push(this.writeOutcome(outcome));

    const program = this.write(words);
    this.programs.set(local, input, program);
    return program;
  }

  private writeOutcome(outcome: ReactionOutcome): number {
    const { local, sends, ends, eventLists } = outcome;
    const number = this.outcomes.push(outcome) - 1;

    const monitorPairs: number[] = [];
    for (let monitorIndex = 0; monitorIndex < eventLists.length; monitorIndex++)
      if (eventLists[monitorIndex] !== 0) monitorPairs.push(monitorIndex, eventLists[monitorIndex]!);

    const program = this.write([local, number, classifyOutcome(outcome), sends.length]);
    this.write(sends);
    this.write([ends.length]);
    this.write(ends);
    this.write([monitorPairs.length / 2]);
    this.write(monitorPairs);
    return program;
  }

  private write(words: readonly number[]): number {
    const begin = this.codeLength;
    this.codeLength += words.length;
    if (this.codeLength > this.code.length) this.code = growArray(this.code, this.codeLength * 2);

    for (let at = 0; at < words.length; at++) this.code[begin + at] = words[at]!;
    return begin;
  }
}

function classifyOutcome({ todo, failure, crash }: ReactionOutcome): number {
  if (todo !== undefined) return outcomeKinds.todo;
  if (failure) return outcomeKinds.failure;
  return crash ? outcomeKinds.crash : outcomeKinds.plain;
}

/** Returns whether a reaction leaves the process, the messages and the monitors unchanged. */
export function changesNothing(before: number, { outcomes, crashOutcomes }: Reaction): boolean {
  return crashOutcomes.length === 0 && outcomes.every((outcome) => isIdle(before, outcome));
}

function isIdle(before: number, { local, sends, ends, eventLists, failure, todo }: ReactionOutcome): boolean {
  const hasNoEffects = sends.length === 0 && ends.length === 0 && eventLists.every((list) => list === 0);
  return local === before && hasNoEffects && !failure && todo === undefined;
}

// No-op deliveries, as one bitset of messages per local state of the receiver. On a forgetless network, most deliveries
// are no-ops, and the search skips 32 of them at a time.

/** Indexed by the word of the bitset, then by local state. */
type Bits = Int32Array[];

export class NoOpDeliveries {
  /** Messages whose delivery changes nothing. */
  private readonly noOps: Bits = [];
  /** The no-op deliveries that the process accepts, which count as steps. */
  private readonly steps: Bits = [];

  /** @param steps the number of ways to take the delivery; if there are several, the search counts them one by one */
  add(local: number, message: number, steps: number): void {
    if (steps > 1) return;
    setBit(this.noOps, local, message);
    if (steps === 1) setBit(this.steps, local, message);
  }

  /** One word of the bitset of no-op deliveries, for processes in these local states. */
  of(word: number, locals: Int32Array, processes: number): number {
    return unionBits(this.noOps[word], locals, processes);
  }

  /** Like `of`, but only the deliveries that count as steps. */
  stepsOf(word: number, locals: Int32Array, processes: number): number {
    return unionBits(this.steps[word], locals, processes);
  }
}

/**
 * ORs the bits of all processes. A message has one receiver, so its bit is set only for local states of that process.
 */
function unionBits(bits: Int32Array | undefined, locals: Int32Array, processes: number): number {
  if (!bits) return 0;
  let union = 0;
  for (let process = 0; process < processes; process++) {
    const local = locals[process]!;
    if (local < bits.length) union |= bits[local]!;
  }
  return union;
}

function setBit(all: Bits, local: number, message: number): void {
  const word = message >>> 5;
  while (all.length <= word) all.push(new Int32Array(0));
  if (local >= all[word]!.length) {
    all[word] = growArray(all[word]!, local * 2 + 64);
  }
  all[word]![local]! |= 1 << (message & 31);
}

/** An open-addressing hash map from pairs of integers to non-negative integers, in one typed array. */
class PairMap {
  /** Slots of four integers: the pair, its value plus one, and padding. */
  private slots = new Int32Array(4 << 6);
  private size = 0;

  /** The value of a pair; -1 when it has none. */
  get(first: number, second: number): number {
    const { slots } = this;
    const mask = slots.length - 1;
    for (let slot = (hashPair(first, second) << 2) & mask; ; slot = (slot + 4) & mask) {
      if (slots[slot + 2] === 0) return -1;
      if (slots[slot] === first && slots[slot + 1] === second) return slots[slot + 2]! - 1;
    }
  }

  set(first: number, second: number, value: number): void {
    if (this.size * 8 > this.slots.length) this.grow();
    if (this.put(first, second, value + 1)) this.size++;
  }

  private put(first: number, second: number, entry: number): boolean {
    const { slots } = this;
    const mask = slots.length - 1;
    let slot = (hashPair(first, second) << 2) & mask;
    while (slots[slot + 2] !== 0 && (slots[slot] !== first || slots[slot + 1] !== second)) slot = (slot + 4) & mask;

    const isNew = slots[slot + 2] === 0;
    slots[slot] = first;
    slots[slot + 1] = second;
    slots[slot + 2] = entry;
    return isNew;
  }

  private grow(): void {
    const old = this.slots;
    this.slots = new Int32Array(old.length * 2);
    for (let slot = 0; slot < old.length; slot += 4) {
      if (old[slot + 2] !== 0) this.put(old[slot]!, old[slot + 1]!, old[slot + 2]!);
    }
  }
}

function hashPair(first: number, second: number): number {
  const hash = Math.imul(first, 0x9e3779b1) ^ Math.imul(second, 0x85ebca6b);
  return hash ^ (hash >>> 15);
}
