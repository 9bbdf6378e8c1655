/**
 * A specification as a {@link System}: processes whose steps are functions from small values to small values, tabulated
 * as a search asks for them. Unlike a node, a process may reject an input, and a step may look at the network as a
 * whole.
 */
import { canonical, type NodeStatus, type Observed, type Plain } from "@workbook/harness";
import { Interner } from "../src/cluster/interning.ts";
import type { Monitors } from "../src/cluster/monitors.ts";
import { type Rename, renameBy } from "../src/reductions/permutations.ts";
import type { Guard, Reaction, ReactionOutcome, Renaming, Retry, System } from "../src/search/system.ts";

/** A message of a specification. */
export interface SpecMessage {
  readonly from: string;
  readonly to: string;
  readonly body: Plain;
}

/** One step of a process. */
export interface Step {
  readonly state: Plain;
  readonly sends?: readonly SpecMessage[];
  /** The events that an observer sees. */
  readonly observed?: readonly Observed[];
}

/** A step that a process may take at any time, when the messages in flight allow it. */
export interface Action {
  readonly name: string;
  /** Messages that must have been sent, and messages that must not. */
  readonly given?: { readonly present: readonly SpecMessage[]; readonly absent: readonly SpecMessage[] };
  readonly step: Step;
}

/** A process of a specification. */
export interface Process {
  readonly name: string;
  readonly initial: Plain;
  /** The steps that the process may take by itself. */
  actions(state: Plain): readonly Action[];
  /** The steps that the process may take with a message; none if it rejects the message. */
  receive(state: Plain, message: SpecMessage): readonly Step[];
}

interface LocalEntry {
  readonly process: number;
  readonly state: Plain;
  timers?: readonly number[];
}

/** Tabulates a specification. */
export class TableSystem implements System {
  readonly processes: number;
  readonly initial: readonly number[];
  readonly names: readonly string[];
  private readonly specification: readonly Process[];
  private readonly monitors: Monitors;
  private readonly locals = new Interner<LocalEntry>();
  private readonly messages = new Interner<SpecMessage & { readonly sender: number; readonly receiver: number }>();
  private readonly actions: { readonly process: number; readonly action: Action; readonly guard: Guard | undefined }[] =
    [];

  constructor(specification: readonly Process[], monitors: Monitors) {
    this.specification = specification;
    this.monitors = monitors;
    this.names = specification.map(({ name }) => name);
    this.processes = specification.length;
    this.initial = specification.map(({ initial }, process) => this.local(process, initial));
  }

  name(process: number): string {
    return this.names[process]!;
  }

  status(): NodeStatus {
    return "up";
  }

  sender(message: number): number {
    return this.messages.values[message]!.sender;
  }

  receiver(message: number): number {
    return this.messages.values[message]!.receiver;
  }

  start(): Reaction {
    return { outcomes: [], crashOutcomes: [] };
  }

  deliver(local: number, message: number): Reaction {
    const { process, state } = this.locals.get(local);
    const steps = this.specification[process]!.receive(state, this.envelope(message));
    return { outcomes: steps.map((step) => this.outcome(process, step)), crashOutcomes: [] };
  }

  expire(_local: number, timer: number): Reaction {
    const { process, action } = this.actions[timer]!;
    return { outcomes: [this.outcome(process, action.step)], crashOutcomes: [] };
  }

  timers(local: number): readonly number[] {
    const entry = this.locals.get(local);
    entry.timers ??= this.specification[entry.process]!.actions(entry.state).map((action) => {
      const given = action.given && {
        present: action.given.present.map((message) => this.message(message)),
        absent: action.given.absent.map((message) => this.message(message)),
      };
      return this.actions.push({ process: entry.process, action, guard: given }) - 1;
    });
    return entry.timers;
  }

  guard(timer: number): Guard | undefined {
    return this.actions[timer]!.guard;
  }

  /** The name of a step in the specification. */
  describe(timer: number): string {
    const { process, action } = this.actions[timer]!;
    return `${this.names[process]} ${action.name}`;
  }

  /** A message of the specification by its number. */
  envelope(message: number): SpecMessage {
    return this.messages.get(message);
  }

  answers(): number {
    return -1;
  }

  concerns(): number {
    return -1;
  }

  caller(): number {
    return 0;
  }

  awaits(): boolean {
    return false;
  }

  retired(message: number): number {
    return message;
  }

  retries(): readonly Retry[] {
    return [];
  }

  applyEvent(): Reaction {
    return { outcomes: [], crashOutcomes: [] };
  }

  async resolve(): Promise<void> {}

  renaming(mapping: readonly number[]): Renaming {
    const rename = renameBy(this.names, mapping);
    return {
      message: (message) => {
        const { from, to, body } = this.envelope(message);
        return this.message({ from: rename(from), to: rename(to), body: rename(body) });
      },
      timer: (timer, image) => {
        const wanted = actionKey(this.actions[timer]!.action, rename);
        return this.timers(image).find((other) => actionKey(this.actions[other]!.action) === wanted) ?? -1;
      },
      call: (call) => call,
    };
  }

  private local(process: number, state: Plain): number {
    return this.locals.intern(`${process} ${canonical(state)}`, () => ({ process, state }));
  }

  private message(message: SpecMessage): number {
    const { from, to, body } = message;
    return this.messages.intern(`${from} ${to} ${canonical(body)}`, () => ({
      ...message,
      sender: this.names.indexOf(from),
      receiver: this.names.indexOf(to),
    }));
  }

  private outcome(process: number, { state, sends = [], observed = [] }: Step): ReactionOutcome {
    return {
      local: this.local(process, state),
      sends: sends.map((message) => this.message(message)),
      ends: [],
      eventLists: this.monitors.internEventLists(observed),
    };
  }
}

/** A text that is equal for actions with the same name and the same condition. */
function actionKey({ name, given }: Action, rename: Rename = (value) => value): string {
  const keysOf = (messages: readonly SpecMessage[] = []) =>
    messages.map(({ from, to, body }) => canonical(rename([from, to, body]))).sort();
  return canonical([rename(name), keysOf(given?.present), keysOf(given?.absent)]);
}
