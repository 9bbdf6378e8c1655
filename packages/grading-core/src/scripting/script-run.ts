/**
 * The script language and its interpreter. A script is a schedule written by hand: deliver this message, crash that
 * node, and so on. Each command is translated into choices, the same steps that the model checker picks from.
 */
import {
  type Choice,
  type Cluster,
  type Executor,
  isCrashPoint,
  type LiveRun,
  type Network,
  type NodeId,
  type NodeStatus,
  Run,
  type TraceStep,
} from "@workbook/harness";
import { canHappen, type NodeEventName, nodeEvents } from "@workbook/harness/internal";
import * as z from "zod";
import { findDeferredWork } from "../floods/drain.ts";
import { sum } from "../numbers.ts";

/** The node events whose only argument is the node's name. Nodes start automatically. */
const { start: _, crash: __, ...otherEvents } = nodeEvents;
const plainEvents = Object.keys(otherEvents) as (keyof typeof otherEvents)[];

/** The id of the node that the command applies to. */
const node = z.string();
/** The id of the message's sender. */
const from = node;
/** The id of the message's receiver, which must be up. */
const to = node;
/** Picks one of several messages by its type; the oldest one when left out. */
const type = z.string().optional();

const commonCommands = [
  z.strictObject({
    /** A node crashes: now, or later if `after` is given. */
    do: z.literal("crash"),
    node,
    /** Delays the crash until the node has had this many effects, counted from its first start. */
    after: z.int().positive().optional(),
  }),
  z.strictObject({
    /** All messages in flight arrive, oldest first, and so do the messages that they cause. */
    do: z.literal("settle"),
  }),
  z.strictObject({
    /** The network separates the nodes in `side` from all others. Messages between the sides are lost. */
    do: z.literal("partition"),
    /** The nodes on either side of the partition. */
    side: z.array(node),
  }),
  z.strictObject({
    /** The partition ends. */
    do: z.literal("heal"),
  }),
] as const;

/** The schema of one command of a script. */
export const commandSchema = z.discriminatedUnion("do", [
  z.strictObject({
    /** The oldest message in flight from one node to another arrives. */
    do: z.literal("deliver"),
    from,
    to,
  }),
  z.strictObject({
    /** A timer of a node fires: the one that is due first. */
    do: z.literal("timeout"),
    node,
  }),
  z.strictObject({
    /** A crashed node starts again, with what its log has on stable storage. */
    do: z.literal("restart"),
    node,
  }),
  ...commonCommands,
]);
/** One command of a script. */
export type Command = z.infer<typeof commandSchema>;

/**
 * The schema of a command in a script for a submission's nodes. Such a script can also pick messages and timers, and
 * drop and duplicate messages.
 */
export const nodeCommandSchema = z.discriminatedUnion("do", [
  z.strictObject({
    /** The oldest message in flight from one node to another arrives. */
    do: z.literal("deliver"),
    from,
    to,
    type,
  }),
  z.strictObject({
    /** The network loses a message in flight. */
    do: z.literal("lose"),
    from,
    to,
    type,
  }),
  z.strictObject({
    /** The network duplicates a message in flight. */
    do: z.literal("repeat"),
    from,
    to,
    type,
  }),
  z.strictObject({
    /** A timer of a node fires. */
    do: z.literal("timeout"),
    node,
    /** Picks the timer. Default: the one that is due first. Sleeps and calls have no name. */
    name: z.string().optional(),
  }),
  z.strictObject({
    /** A crashed node restarts, a running one pauses, or a paused one resumes. */
    do: z.enum(plainEvents),
    node,
  }),
  ...commonCommands,
]);
/** One command of a script for the nodes of a submission. */
export type NodeCommand = z.infer<typeof nodeCommandSchema>;

/** More steps than a script needs if it's written by hand. */
export const usualSteps = 400;

/** Thrown when a command is impossible in the current state. */
export class ScriptError extends Error {}

export interface ScriptOptions {
  readonly cluster: Cluster;
  readonly network: Network;
  readonly executor: Executor;
  /** Stops nodes that never settle. Default: {@link usualSteps}. */
  readonly maxSteps?: number;
  /** Runs the nodes in place of the executor, and keeps no trace. The script can't delay a crash then. */
  readonly liveRun?: LiveRun | undefined;
  /** True if the nodes do the work that they put off before the next command, so that a script needn't know of it. */
  readonly finishesDeferredWork?: boolean;
  /** Called after each step. It may end the script by throwing. */
  readonly onStep?: (run: Run) => void;
}

type MessageCommand = Extract<NodeCommand, { do: "deliver" | "lose" | "repeat" }>;

/** The run of a script so far. */
export class ScriptRun {
  run: Run;
  choices: Choice[] = [];
  private readonly options: ScriptOptions;
  private readonly names: readonly NodeId[];
  /** Nodes with a planned crash, and the number of effects after which each crashes. */
  private readonly plannedCrashes = new Map<NodeId, number>();
  private hasStarted = false;
  /** Nodes whose planned crash follows the last effect of their start: they crash when all nodes have started. */
  private deferredCrashes: NodeId[] | undefined = [];

  constructor(options: ScriptOptions) {
    this.options = options;
    this.names = Object.keys(options.cluster.nodes);
    this.run = new Run(options);
  }

  /** @throws ScriptError when the command cannot be executed here */
  async execute(command: NodeCommand): Promise<void> {
    if ("node" in command) this.requireNode(command.node);
    if (command.do === "crash" && command.after !== undefined) return this.planCrash(command.node, command.after);

    await this.start();
    await this.dispatch(command);
    if (this.options.finishesDeferredWork) await this.finishDeferredWork();
  }

  private dispatch(command: NodeCommand): Promise<void> {
    switch (command.do) {
      case "deliver":
      case "lose":
      case "repeat":
        return this.perform({ kind: choiceKinds[command.do], message: this.findOldest(command) });
      case "settle":
        return this.settle();
      case "timeout":
        return this.fireTimer(command.node, command.name);
      case "partition":
        return this.perform({ kind: "partition", side: this.normalizeSide(command.side) });
      case "heal":
        return this.perform({ kind: "heal" });
      default:
        return this.applyEvent(command.node, command.do);
    }
  }

  /**
   * Starts the nodes, if no command has done so.
   * @throws ScriptError when a planned crash never happened
   */
  async end(): Promise<void> {
    await this.start();

    const [pendingCrash] = this.plannedCrashes;
    if (!pendingCrash) return;
    const [id, after] = pendingCrash;
    throw new ScriptError(`the script ends before ${id} reaches effect ${after}, so it never crashes`);
  }

  /** Schedules a crash after one of the node's future effects. */
  private planCrash(id: NodeId, after: number): void {
    if (countEffects(this.run, id) >= after)
      throw new ScriptError(
        `${id} is already past effect ${after} when the script asks for a crash after it; move the crash earlier`,
      );
    this.plannedCrashes.set(id, after);
  }

  /** Starts all nodes. This happens lazily, so that a script can first plan crashes during startup. */
  private async start(): Promise<void> {
    if (this.hasStarted) return;
    this.hasStarted = true;

    for (const id of this.names) await this.perform({ kind: "start", node: id });
    for (const id of this.deferredCrashes ?? []) await this.perform({ kind: "crash", node: id, survivors: 0 });
    this.deferredCrashes = undefined;
    if (this.options.finishesDeferredWork) await this.finishDeferredWork();
  }

  /** True if every node is up, and no message can be delivered. */
  get isSettled(): boolean {
    return this.listDeliverable().length === 0 && this.names.every((id) => this.run.stateOf(id).status === "up");
  }

  private async settle(): Promise<void> {
    for (;;) {
      await this.finishDeferredWork();
      const [next] = this.listDeliverable();
      if (next === undefined) return;
      await this.perform({ kind: "deliver", message: next });
    }
  }

  private async finishDeferredWork(): Promise<void> {
    for (let next = findDeferredWork(this.run.model); next; next = findDeferredWork(this.run.model))
      await this.perform(next);
  }

  private fireTimer(id: NodeId, name?: string): Promise<void> {
    this.requireStatus(id, "up", "time out");

    const { local } = this.run.stateOf(id);
    const early = this.run.model.isEarly(this.run.model.node(id));
    const [dueTimer] = local.expirable().filter(({ input }) => name === undefined || isNamed(input, name));
    if (dueTimer) return this.perform({ ...dueTimer.input, node: id, early });

    const lostCall =
      name === undefined && local.calls.find(({ call, retry }) => retry && !this.run.model.node(id).isUnderWay(call));
    if (lostCall) return this.perform({ kind: "retransmit", node: id, call: lostCall.call, early });

    const timerNames = local.timers.flatMap(({ input }) => (input.kind === "timer" ? [input.name] : []));
    const runningTimersText =
      timerNames.length === 0 ? "" : `; running: ${timerNames.join(", ")}, and the shortest fires first`;
    const timer = name === undefined ? "timer" : `timer "${name}"`;
    throw new ScriptError(`${id} has no ${timer} that could fire${runningTimersText}`);
  }

  /**
   * The nodes on one side of a partition. The first node is always on the other side, so that each split has one name.
   */
  private normalizeSide(side: readonly NodeId[]): NodeId[] {
    for (const id of side) this.requireNode(id);

    const includesFirstNode = side.includes(this.names[0]!);
    return this.names.filter((id) => side.includes(id) !== includesFirstNode);
  }

  private requireNode(id: NodeId): void {
    if (!this.names.includes(id)) throw new ScriptError(`there is no node ${id}; there are ${this.names.join(", ")}`);
  }

  private requireStatus(id: NodeId, status: NodeStatus, verb: string): void {
    if (this.run.stateOf(id).status !== status) throw new ScriptError(`${id} cannot ${verb}: it is not ${status}`);
  }

  /** Applies a fault or a repair to a node, such as a crash or a restart. */
  private applyEvent(node: NodeId, event: Exclude<NodeEventName, "start">): Promise<void> {
    if (!canHappen(event, this.run.stateOf(node).status)) this.requireStatus(node, nodeEvents[event].from[0], event);
    return this.perform(event === "crash" ? { kind: event, node, survivors: 0 } : { kind: event, node });
  }

  /** Lists the messages in flight whose receiver is up, oldest first. */
  private listDeliverable(): number[] {
    const { flight } = this.run;
    return flight.numbers.filter((number) => this.run.stateOf(flight.find(number).to).status === "up");
  }

  private findOldest({ from, to, type, do: verb }: MessageCommand): number {
    const { flight } = this.run;
    const candidates = this.listDeliverable().filter((number) => {
      const envelope = flight.find(number);
      return envelope.from === from && envelope.to === to;
    });
    const oldest = candidates.find((number) => type === undefined || typeOf(flight.find(number).body) === type);
    if (oldest !== undefined) return oldest;

    const what = type === undefined ? "nothing" : `no message of type ${type}`;
    const otherTypes = candidates.map((number) => typeOf(flight.find(number).body));
    const alternatives = otherTypes.length === 0 ? "" : `; there is ${otherTypes.join(", ")}`;
    throw new ScriptError(
      `${what} is in flight from ${from} to ${to} when the script wants it to ${messageVerbs[verb]}${alternatives}`,
    );
  }

  /** Makes a choice. A node whose planned crash is due then crashes. */
  private async perform(choice: Choice): Promise<void> {
    const { maxSteps = usualSteps, liveRun } = this.options;
    if (this.choices.length >= maxSteps) throw new ScriptError(`the script takes more than ${maxSteps} steps`);

    const step = await (liveRun ? this.run.skip(choice, liveRun) : this.run.perform(choice));
    this.choices.push(choice);

    const hasCrashed = step ? await this.crashIfDue(choice, step) : false;
    if (!hasCrashed) this.options.onStep?.(this.run);
  }

  /** Crashes the node of the last step if its planned crash is due. */
  private async crashIfDue(choice: Choice, { node: id, effects }: TraceStep): Promise<boolean> {
    const after = id === undefined ? undefined : this.plannedCrashes.get(id);
    if (id === undefined || after === undefined) return false;

    const totalEffects = countEffects(this.run, id);
    const earlierEffects = totalEffects - effects.filter(isCrashPoint).length;
    if (totalEffects < after) return false;

    this.plannedCrashes.delete(id);
    if (totalEffects > after) await this.crashMidStep(choice, after - earlierEffects);
    // A crash after a step's last effect is a step of its own.
    else if (this.deferredCrashes) this.deferredCrashes.push(id);
    else await this.perform({ kind: "crash", node: id, survivors: 0 });
    return true;
  }

  /** Replays all choices from the start, with a crash inside the last step. */
  private async crashMidStep(choice: Choice, afterEffects: number): Promise<void> {
    const choices = [...this.choices.slice(0, -1), { ...choice, crash: { afterEffects, survivors: 0 } } as Choice];
    this.run = new Run(this.options);
    this.choices = choices;
    for (const replayed of choices) await this.run.perform(replayed);
    this.options.onStep?.(this.run);
  }
}

const choiceKinds = { deliver: "deliver", lose: "drop", repeat: "duplicate" } as const;
const messageVerbs = { deliver: "arrive", lose: "be lost", repeat: "be duplicated" } as const;

function isNamed(input: { readonly kind: string; readonly name?: string }, name: string): boolean {
  return input.kind === "timer" && input.name === name;
}

/** The type of a message; a reply may be any data. */
function typeOf(body: unknown): string {
  const type = body !== null && typeof body === "object" && "type" in body ? body.type : undefined;
  return typeof type === "string" ? type : "a reply";
}

function countEffects({ steps }: Run, id: NodeId): number {
  return sum(steps, ({ node, effects }) => (node === id ? effects.filter(isCrashPoint).length : 0));
}
