/**
 * Symmetry reduction: states that differ only by a permutation of interchangeable processes are stored once, in
 * canonical form. [ID96]
 *
 * The symmetry is verified on the fly rather than trusted. For each new transition, the interchangeable processes take
 * the same step with names swapped, and their reactions must match up to that renaming. The image of a local state is
 * the one that the renamed history leads to, so nothing is assumed about its fields.
 */
import type { Budget, Cluster, Conditions, Goal } from "@workbook/harness";
import type { Monitors } from "../cluster/monitors.ts";
import type { ExploreOptions } from "../exploration.ts";
import type { ReactionSource } from "../search/compiled-reactions.ts";
import type { Reaction, ReactionOutcome, Renaming, System } from "../search/system.ts";
import { Budgets, type Layout, noBudget } from "../state/layout.ts";
import type { StateVector } from "../state/state-vector.ts";
import { Images, Permutations } from "./permutations.ts";

/** Thrown when processes that were declared interchangeable aren't. The search restarts without the reduction. */
export class NotSymmetric extends Error {}

/** One input to one process. */
interface Query {
  readonly kind: keyof ReactionSource;
  readonly process: number;
  readonly local: number;
  /** The message, the timer or the event; 0 where there is none. */
  readonly operand: number;
}

interface AnsweredQuery extends Query {
  readonly reaction: Reaction;
}

type ProcessPredicate = (process: number) => boolean;

/**
 * Wraps a system, and returns each reaction only once its whole orbit (the same step under every permutation of the
 * names) has been verified.
 */
class Symmetry implements ReactionSource {
  readonly permutations: Permutations;
  readonly locals: Images;
  readonly messages: Images;
  private readonly system: System;
  private readonly monitors: MonitorSymmetry;
  private readonly canCrashMidStep: ProcessPredicate;
  private readonly renamings: readonly Renaming[];
  private readonly verifiedQueries = new Set<string>();
  private readonly owners: number[] = [];

  constructor(
    system: System,
    permutations: Permutations,
    monitors: MonitorSymmetry,
    canCrashMidStep: ProcessPredicate,
  ) {
    this.system = system;
    this.permutations = permutations;
    this.monitors = monitors;
    this.canCrashMidStep = canCrashMidStep;
    this.renamings = permutations.generators.map((mapping) => system.renaming!(mapping));
    this.locals = new Images(permutations);
    this.messages = new Images(permutations, (generator, message) => this.renamings[generator]!.message(message));

    for (const [process, local] of system.initial.entries()) this.owners[local] = process;
    for (const [generator, mapping] of permutations.generators.entries()) {
      for (const [process, local] of system.initial.entries())
        this.bind(generator, process, local, system.initial[mapping[process]!]!);
    }
  }

  start(local: number): Reaction | undefined {
    return this.verifiedReaction("start", local, 0);
  }

  deliver(local: number, message: number): Reaction | undefined {
    return this.verifiedReaction("deliver", local, message);
  }

  expire(local: number, timer: number): Reaction | undefined {
    return this.verifiedReaction("expire", local, timer);
  }

  applyEvent(local: number, event: number): Reaction | undefined {
    return this.verifiedReaction("applyEvent", local, event);
  }

  private verifiedReaction(kind: Query["kind"], local: number, operand: number): Reaction | undefined {
    const query = { kind, process: this.owners[local]!, local, operand };
    if (!this.verifiedQueries.has(keyOf(query))) {
      const orbit = this.computeOrbit(query);
      if (!orbit) return undefined;
      for (const answeredQuery of orbit.values()) this.verify(answeredQuery, orbit);
    }
    return this.lookUpReaction(query);
  }

  /** Returns the reactions to a query and to all its images, or `undefined` if one of them isn't memoized yet. */
  private computeOrbit(query: Query): Map<string, AnsweredQuery> | undefined {
    const orbit = new Map<string, AnsweredQuery>();
    const worklist = [query];
    const visitedKeys = new Set([keyOf(query)]);
    let isComplete = true;

    for (let next = worklist.pop(); next; next = worklist.pop()) {
      const reaction = this.lookUpReaction(next);
      if (reaction) orbit.set(keyOf(next), { ...next, reaction });
      else isComplete = false;

      for (let generator = 0; generator < this.renamings.length; generator++) {
        const image = this.transposeQuery(generator, next);
        if (visitedKeys.has(keyOf(image))) continue;
        visitedKeys.add(keyOf(image));
        worklist.push(image);
      }
    }

    return isComplete ? orbit : undefined;
  }

  private lookUpReaction({ kind, local, operand }: Query): Reaction | undefined {
    return kind === "start" ? this.system.start(local) : this.system[kind](local, operand);
  }

  private transposeQuery(generator: number, { kind, process, local, operand }: Query): Query {
    const position = this.permutations.generators[generator]![process]!;
    const image = this.locals.transpose(generator, local);
    const query = { kind, process: position, local: image, operand };

    if (kind === "deliver") return { ...query, operand: this.messages.transpose(generator, operand) };
    if (kind === "expire") return { ...query, operand: this.transposeTimer(generator, process, operand, image) };
    return query;
  }

  private transposeTimer(generator: number, process: number, timer: number, image: number): number {
    const renamed = this.renamings[generator]!.timer(timer, image);
    if (!this.system.timers(image).includes(renamed)) this.reject(process, "waits for something else");
    return renamed;
  }

  private verify(answeredQuery: AnsweredQuery, orbit: ReadonlyMap<string, AnsweredQuery>): void {
    for (let generator = 0; generator < this.renamings.length; generator++) {
      const image = orbit.get(keyOf(this.transposeQuery(generator, answeredQuery)))!;
      const { process, reaction } = answeredQuery;
      this.matchAll(generator, process, reaction.outcomes, image.reaction.outcomes);
      if (this.canCrashMidStep(process))
        this.matchAll(generator, process, reaction.crashOutcomes, image.reaction.crashOutcomes);
    }

    this.verifiedQueries.add(keyOf(answeredQuery));
  }

  private matchAll(
    generator: number,
    process: number,
    outcomes: readonly ReactionOutcome[],
    imageOutcomes: readonly ReactionOutcome[],
  ): void {
    if (outcomes.length !== imageOutcomes.length) this.reject(process, "has different crash points");
    for (const [index, outcome] of outcomes.entries()) this.match(generator, process, outcome, imageOutcomes[index]!);
  }

  private match(generator: number, process: number, outcome: ReactionOutcome, image: ReactionOutcome): void {
    const renaming = this.renamings[generator]!;
    const message = (id: number) => this.messages.transpose(generator, id);
    if (!isSameMultiset(outcome.sends.map(message), image.sends)) this.reject(process, "sends different messages");
    const calls = outcome.ends.map((call) => renaming.call(call));
    if (!isSameMultiset(calls, image.ends)) this.reject(process, "ends different calls");

    const failsAlike = outcome.failure?.property === image.failure?.property && outcome.todo === image.todo;
    if (!failsAlike) this.reject(process, "fails at a different point");

    for (const [monitorIndex, list] of outcome.eventLists.entries()) {
      if (!this.monitors.bindEventLists(generator, monitorIndex, list, image.eventLists[monitorIndex]!))
        this.reject(process, "has different observable effects");
    }

    this.bind(generator, process, outcome.local, image.local);
  }

  /** Records that two local states are images of each other, and rejects the symmetry if they can't be. */
  private bind(generator: number, process: number, local: number, image: number): void {
    if (this.locals.transpose(generator, local) === image) return;

    const { system } = this;
    const position = this.permutations.generators[generator]![process]!;
    this.owners[local] = process;
    this.owners[image] = position;

    if (!this.locals.bind(generator, local, image)) this.reject(process, "keeps more state");
    if (system.status(local) !== system.status(image)) this.reject(process, "differs in whether it is up");

    const { timer, call, message } = this.renamings[generator]!;
    const timers = system.timers(local).map((timerId) => timer(timerId, image));
    if (!isSameMultiset(timers, system.timers(image))) this.reject(process, "waits for something else");

    const renamedRetries = system.retries(local).map((retry) => `${call(retry.call)} ${message(retry.request)}`);
    const imageRetries = system.retries(image).map((retry) => `${retry.call} ${retry.request}`);
    const retriesMatch = renamedRetries.sort().join() === imageRetries.sort().join();
    if (!retriesMatch) this.reject(process, "waits for different calls");
  }

  private reject(process: number, reason: string): never {
    const { generators } = this.permutations;
    const movedProcesses = generators.flatMap((mapping) => mapping.filter((position, from) => position !== from));
    const names = [...new Set(movedProcesses)].sort((a, b) => a - b).map((position) => this.system.name(position));

    throw new NotSymmetric(
      `the search cannot treat ${names.join(", ")} as interchangeable: when two of them are swapped, ${this.system.name(process)} ${reason}`,
    );
  }
}

function keyOf({ kind, local, operand }: Query): string {
  return `${kind} ${local} ${operand}`;
}

function isSameMultiset(left: readonly number[], right: readonly number[]): boolean {
  if (left.length !== right.length) return false;
  const sorted = [...left].sort((a, b) => a - b);
  const expected = [...right].sort((a, b) => a - b);
  return sorted.every((number, index) => number === expected[index]);
}

export interface SymmetryReduction {
  readonly processes: Symmetry;
  readonly monitors: MonitorSymmetry;
}

/**
 * Groups of two or more nodes that the cluster declares interchangeable. A node with a budget of its own is in none.
 */
export function interchangeableNodes({ interchangeable = [], nodes }: Cluster, { faults }: Conditions): number[][] {
  const ids = Object.keys(nodes);
  const budgets: Budget[] = Object.values({ ...faults });
  const locations = budgets.flatMap((budget) => (typeof budget === "number" ? [] : Object.keys(budget)));
  const excludedNodes = new Set(locations.flatMap((where) => where.split("->")));

  const groups = interchangeable.map((group) =>
    group.filter((id) => !excludedNodes.has(id)).map((id) => ids.indexOf(id)),
  );
  return groups.filter(({ length }) => length > 1).map((group) => group.sort((a, b) => a - b));
}

/** Explains why a property rules out the reduction: it follows an individual node along a run. */
export function symmetryObstacles({ nonBlocking, eventually = [] }: ExploreOptions): string[] {
  const propertyName = nonBlocking ? "nonBlocking" : eventually[0]?.name;
  if (propertyName === undefined) return [];
  return [`the search cannot treat nodes as interchangeable: ${propertyName} tracks each of them through a run`];
}

/** Returns a predicate for whether a crash may fall between two effects of a process. */
export function midStepCrashPredicate({ faults, crashCuts }: Conditions, nodes: readonly string[]): ProcessPredicate {
  const budgets = new Budgets(faults, nodes);
  return (process) => crashCuts !== "handlers" && budgets.crashes(process) !== noBudget;
}

export function createSymmetry(
  system: System,
  monitors: Monitors,
  goals: readonly Goal[],
  groups: readonly (readonly number[])[],
  canCrashMidStep: ProcessPredicate,
): SymmetryReduction {
  const initialMonitors = monitors.initial(system.initial.map((_, process) => system.name(process)));
  const permutations = new Permutations(system.processes, groups);
  const monitorSymmetry = new MonitorSymmetry(permutations, monitors, goals, initialMonitors);
  return { processes: new Symmetry(system, permutations, monitorSymmetry, canCrashMidStep), monitors: monitorSymmetry };
}

// Symmetry of monitors. Each new step is repeated under every transposition. The repeated step must lead to the image
// of the next state, and break the same property.

/** One monitor's states and the lists of events that it sees. */
interface MonitorImages {
  readonly states: Images;
  readonly lists: Images;
}

/** The images of monitors' states, and of the events that monitors see. */
class MonitorSymmetry {
  private readonly permutations: Permutations;
  private readonly monitors: Monitors;
  private readonly goals: readonly Goal[];
  private readonly images: readonly MonitorImages[];

  constructor(permutations: Permutations, monitors: Monitors, goals: readonly Goal[], initial: readonly number[]) {
    this.permutations = permutations;
    this.monitors = monitors;
    this.goals = goals;
    this.images = monitors.instances.map(() => ({ states: new Images(permutations), lists: new Images(permutations) }));

    // A monitor's initial state maps to itself regardless of its content, because only its transitions matter.
    for (const [monitorIndex, state] of initial.entries()) {
      for (let generator = 0; generator < permutations.generators.length; generator++) {
        this.images[monitorIndex]!.states.bind(generator, state, state);
        this.images[monitorIndex]!.lists.bind(generator, 0, 0);
      }
    }

    monitors.forgetSteps();
    monitors.onStep = (monitorIndex, state, list) => this.verifyStep(monitorIndex, state, list);
  }

  states(monitorIndex: number): Images {
    return this.images[monitorIndex]!.states;
  }

  /**
   * Records that a transposition swaps two lists of a monitor's events. Returns false if that contradicts a known
   * image.
   */
  bindEventLists(generator: number, monitorIndex: number, list: number, image: number): boolean {
    return this.images[monitorIndex]!.lists.bind(generator, list, image);
  }

  /** Computes and checks the images of a new step. Each of them is a new step too, so this recurses. */
  private verifyStep(monitorIndex: number, state: number, list: number): void {
    const { monitors, permutations } = this;
    const { states, lists } = this.images[monitorIndex]!;
    const { next, failure } = monitors.step(monitorIndex, state, list);

    for (let generator = 0; generator < permutations.generators.length; generator++) {
      const image = monitors.step(monitorIndex, states.transpose(generator, state), lists.transpose(generator, list));
      if (failure?.property !== image.failure?.property) this.reject(failure?.property ?? image.failure!.property);
      if (states.transpose(generator, next) === image.next) continue;

      if (!states.bind(generator, next, image.next)) this.reject(monitors.instances[monitorIndex]!.monitor.name);
      for (const goal of this.goals) {
        if (monitors.indexOf(goal.monitor) !== monitorIndex) continue;
        if (monitors.isReached(goal, next) !== monitors.isReached(goal, image.next)) this.reject(goal.name);
      }
    }
  }

  private reject(property: string): never {
    throw new NotSymmetric(
      `the search cannot treat nodes as interchangeable: the property "${property}" tells them apart`,
    );
  }
}

// The canonical form of a state is the lexicographically smallest vector in its orbit.

interface MutableVector {
  words: Int32Array;
  length: number;
}

export class Canonicalizer {
  private readonly processes: Symmetry;
  private readonly monitors: MonitorSymmetry;
  private readonly system: System;
  private readonly layout: Layout;
  private readonly isForgetless: boolean;
  private best: MutableVector = { words: new Int32Array(64), length: 0 };
  private candidate: MutableVector = { words: new Int32Array(64), length: 0 };

  constructor({ processes, monitors }: SymmetryReduction, system: System, layout: Layout, forgetless: boolean) {
    this.processes = processes;
    this.monitors = monitors;
    this.system = system;
    this.layout = layout;
    this.isForgetless = forgetless;
  }

  /** Returns the canonical form of a vector, which is valid until the next call. */
  canonicalize({ words, length }: StateVector): StateVector {
    const { best, candidate } = this;
    // A renamed message may need a word far beyond the end of the vector.
    const maxLength = length + (this.isForgetless ? 1 << 10 : 0);
    if (maxLength > best.words.length) {
      best.words = new Int32Array(maxLength * 2);
      candidate.words = new Int32Array(maxLength * 2);
    }

    for (let at = 0; at < length; at++) best.words[at] = words[at]!;
    best.length = length;
    if (this.isStarting(words)) return best;

    for (let element = 1; element < this.processes.permutations.elements.length; element++) {
      if (this.tryPermutation(element, words, length)) [this.best, this.candidate] = [this.candidate, this.best];
    }
    return this.best;
  }

  /**
   * Returns whether a process has yet to start. Processes start in a fixed order, so none are permuted until all have
   * started.
   */
  private isStarting(words: Int32Array): boolean {
    for (let process = 0; process < this.layout.processes; process++) {
      if (this.system.status(words[process]!) === "waiting") return true;
    }
    return false;
  }

  /**
   * Computes one image of the vector, and returns whether it's smaller than the best so far. Exits early once it's
   * larger.
   */
  private tryPermutation(element: number, words: Int32Array, length: number): boolean {
    const { processes, layout, best, candidate } = this;
    const { inverse } = processes.permutations.elements[element]!;

    let isSmaller = false;
    for (let position = 0; position < layout.processes; position++) {
      const image = processes.locals.of(element, words[inverse[position]!]!);
      if (!isSmaller && image > best.words[position]!) return false;
      if (image < best.words[position]!) isSmaller = true;
      candidate.words[position] = image;
    }

    for (let at = layout.budgets; at < layout.overdueTimers; at++) candidate.words[at] = words[at]!;
    for (let at = layout.overdueTimers; at < layout.partition; at++)
      candidate.words[at] = words[layout.overdueTimers + inverse[at - layout.overdueTimers]!]!;
    candidate.words[layout.partition] = this.renameSide(element, words[layout.partition]!);
    for (let at = layout.monitors; at < layout.messages; at++)
      candidate.words[at] = this.monitors.states(at - layout.monitors).of(element, words[at]!);
    if (this.isForgetless) this.renameSet(element, words, length);
    else this.renameList(element, words, length);

    return isSmaller || this.isCandidateSmaller();
  }

  private isCandidateSmaller(): boolean {
    const { best, candidate } = this;
    if (candidate.length !== best.length) return candidate.length < best.length;
    for (let at = this.layout.overdueTimers; at < candidate.length; at++) {
      if (candidate.words[at] !== best.words[at]) return candidate.words[at]! < best.words[at]!;
    }
    return false;
  }

  /** Renames a partition. A partition is given by the side without the first process. */
  private renameSide(element: number, side: number): number {
    const { mapping } = this.processes.permutations.elements[element]!;
    let image = 0;
    for (let process = 0; process < mapping.length; process++)
      if ((side >> process) & 1) image |= 1 << mapping[process]!;
    return image & 1 ? ((1 << mapping.length) - 1) & ~image : image;
  }

  private renameList(element: number, words: Int32Array, length: number): void {
    const { candidate, layout } = this;
    candidate.length = length;
    for (let from = layout.messages; from < length; from++) {
      const message = this.processes.messages.of(element, words[from]!);
      let at = from;
      for (; at > layout.messages && candidate.words[at - 1]! > message; at--)
        candidate.words[at] = candidate.words[at - 1]!;
      candidate.words[at] = message;
    }
  }

  private renameSet(element: number, words: Int32Array, length: number): void {
    const { candidate, layout } = this;
    const first = layout.messages;
    candidate.length = first;
    for (let from = first; from < length; from++) {
      for (let bits = words[from]!; bits !== 0; bits &= bits - 1) {
        const message = this.processes.messages.of(element, ((from - first) << 5) + 31 - Math.clz32(bits & -bits));
        const at = first + (message >>> 5);
        while (candidate.length <= at) candidate.words[candidate.length++] = 0;
        candidate.words[at]! |= 1 << (message & 31);
      }
    }
  }
}
