/**
 * Tells a flood from a burst, by continuing a real run that looks like a flood. First the network drains, which shows
 * messages that keep causing new ones. Then the run is repeated with its faults going on and its timers firing, which
 * shows rounds of messages that keep growing. A burst that levels off, or a backlog that's resent at once, is neither.
 */
import {
  type Choice,
  type Cluster,
  type Effect,
  type Input,
  type LiveRun,
  type Network,
  type NodeId,
  prefixOf,
} from "@workbook/harness";
import { ClusterModel, expiryChoice, itemAt, type MessageInFlight, makeChoice } from "@workbook/harness/internal";
import { maxBurst } from "../limits/checker-limits.ts";
import { sum } from "../numbers.ts";
import { platform, type TargetExecutor } from "../platform.ts";
import { drainSteps, findDeferredWork, findStart, keepsSending } from "./drain.ts";
import { isMessage, Rounds } from "./rounds.ts";

/** A flood's rounds have grown this often. So a burst may level off at any size below that, however slowly it grows. */
const maxIncreases = 300;
/** Or they have grown this often, and the next one is too large for a step. */
const minIncreases = 3;
/** Each running timer makes a step slower, so rounds that grow by multiplying their timers have a lower limit. */
const maxStepsPerRound = 500;
/** Rounds have levelled off if they don't grow for this many timeouts, and for as many as they took to get there. */
const steadyTimeouts = 100;
/** A run that takes more work than this shows no flood. Only a step runs the code, so it costs more than a message. */
const work = { max: 3_000_000, perStep: 8 };
const stepsPerTurn = 5_000;

/** A run that looks like a flood. */
export interface Suspect {
  readonly cluster: Cluster;
  readonly executor: TargetExecutor;
  readonly network: Network;
  readonly choices: readonly Choice[];
  readonly signal?: AbortSignal | undefined;
}

/** Whether a link may lose any number of messages. */
export type MayLose = (link: { readonly from: NodeId; readonly to: NodeId }) => boolean;

export interface Flood {
  /** `echo` if messages keep causing new ones, and `growth` if the rounds keep getting larger. */
  readonly kind: "echo" | "growth";
  /** The nodes that take part, the one with the most messages first. */
  readonly senders: readonly Sender[];
}

/** What one node has done in the run. */
export class Sender {
  readonly node: NodeId;
  readonly rounds = new Rounds();
  /** Its inputs since it last started. */
  inputs: Input[] = [];
  messages = 0;
  /** True if a step has had more effects than the harness allows. */
  hasOverrun = false;
  private readonly countsByType = new Map<string, number>();

  constructor(node: NodeId) {
    this.node = node;
  }

  /** The type of most of its messages. Empty if they have none. */
  get usualType(): string {
    const largestCount = Math.max(...this.countsByType.values());
    for (const [type, count] of this.countsByType) if (count === largestCount) return type;
    return "";
  }

  get isFlooding(): boolean {
    const { increases, largest } = this.rounds;
    const hasOutgrownStep = this.hasOverrun && increases >= minIncreases;
    return (
      hasOutgrownStep || increases > maxIncreases || largest.messages > maxBurst || largest.steps > maxStepsPerRound
    );
  }

  add(input: Input, effects: readonly Effect[]): void {
    if (input.kind === "start") this.inputs = [];
    this.inputs.push(input);
    this.rounds.add(input, effects);

    for (const { message } of effects.filter(isMessage)) {
      const type = String(Object(message).type ?? "");
      this.countsByType.set(type, (this.countsByType.get(type) ?? 0) + 1);
      this.messages++;
    }
  }
}

/** Finds messages that keep causing new ones after the end of the run. */
export function findEcho(suspect: Suspect): Promise<Flood | undefined> {
  return continueRun(suspect, async (run) => {
    const isEndless = await keepsSending(run.model, (choice) => run.take(choice));
    const senders = run.senders.toSorted((left, right) => right.messages - left.messages);
    return isEndless ? { kind: "echo", senders } : undefined;
  });
}

/**
 * Finds rounds that keep growing after the end of the run. Its faults go on: crashed nodes stay down, and the links that
 * have lost a message lose all of them, if they may. A shrunk run may only have delayed its messages, so a second
 * attempt uses all links that may lose them.
 */
export async function findGrowingRounds(suspect: Suspect, mayLose: MayLose): Promise<Flood | undefined> {
  const flood = await continueRun(suspect, (run) => stall(run, (link) => run.hasLostOn(link) && mayLose(link)));
  return flood ?? continueRun(suspect, (run) => stall(run, mayLose));
}

async function stall(run: ContinuedRun, isLossy: MayLose): Promise<Flood | undefined> {
  const sumLargestRounds = () => sum(run.senders, ({ rounds }) => rounds.largest.messages);

  let lastIncrease = 0;
  for (let timeouts = 0; timeouts - lastIncrease <= Math.max(steadyTimeouts, lastIncrease); timeouts++) {
    const before = sumLargestRounds();
    const goesOn = await run.waitForTimeouts(isLossy);

    const flooder = run.senders.find(({ isFlooding }) => isFlooding);
    if (flooder) return { kind: "growth", senders: [flooder] };
    if (!goesOn) return undefined;
    if (sumLargestRounds() > before) lastIncrease = timeouts;
  }
  return undefined;
}

async function continueRun<T>(suspect: Suspect, goOn: (run: ContinuedRun) => Promise<T>): Promise<T> {
  const liveRun = suspect.executor.begin();
  try {
    const run = new ContinuedRun(suspect, liveRun);
    for (const choice of suspect.choices) await run.take(choice);
    return await goOn(run);
  } finally {
    liveRun.close();
  }
}

/** A run that keeps no trace, since a flood's would be huge. */
class ContinuedRun {
  readonly model: ClusterModel;
  readonly senders: readonly Sender[];
  private readonly liveRun: LiveRun;
  private readonly signal: AbortSignal | undefined;
  private readonly lossyLinks = new Set<string>();
  /** The messages that `settle` has yet to look at. Those to a paused node pile up, so it can't scan the network. */
  private unsettled: MessageInFlight[] = [];
  private steps = 0;
  private messages = 0;

  constructor({ cluster, network, signal }: Suspect, liveRun: LiveRun) {
    const nodes = Object.keys(cluster.nodes);
    const follower = { looksAtInput: () => false, looksAtEffect: () => false, see: () => {} };

    this.model = new ClusterModel({ nodes, network, follower });
    this.senders = nodes.map((node) => new Sender(node));
    this.liveRun = liveRun;
    this.signal = signal;
  }

  hasLostOn({ from, to }: Parameters<MayLose>[0]): boolean {
    return this.lossyLinks.has(`${from}->${to}`);
  }

  /** Returns false if the run can't go on. */
  async take(choice: Choice): Promise<boolean> {
    const { model } = this;
    if (choice.kind === "drop") {
      const { from, to } = model.flight.find(choice.message);
      this.lossyLinks.add(`${from}->${to}`);
    }

    const turn = makeChoice(model, choice);
    if (!turn) return true;

    const { node, input } = turn;
    const step = await this.liveRun.step(node.id, input);
    const crash = "crash" in choice ? choice.crash : undefined;
    const effects = crash ? prefixOf(step.effects, crash.afterEffects) : step.effects;
    const sent = model.react(node, input, effects, crash && (() => crash.survivors));

    const sender = itemAt(this.senders, node.index);
    sender.add(input, effects);
    sender.hasOverrun = step.failure?.rule === "endless-loop";
    for (const message of sent) this.unsettled.push(message);
    this.messages += sent.length;
    if (++this.steps % stepsPerTurn === 0) await platform().turn();

    const isAffordable = this.messages + work.perStep * this.steps <= work.max;
    return isAffordable && !step.failure && step.todo === undefined && !this.signal?.aborted;
  }

  /** Lets the next timer of each node fire, once nothing is under way. Returns false if the run can't go on. */
  async waitForTimeouts(isLossy: MayLose): Promise<boolean> {
    let hasFired = false;
    for (const node of this.model.nodes) {
      if (!(await this.settle(isLossy))) return false;

      const timers = node.status === "up" ? node.local.expirable() : [];
      const [next] = timers.toSorted((left, right) => left.deadline - right.deadline);
      if (!next) continue;

      if (!(await this.take(expiryChoice(node.id, next.input, false)))) return false;
      hasFired = true;
    }
    return hasFired;
  }

  /** Delivers or loses the messages in flight. Returns false if the run can't go on, or never comes to rest. */
  private async settle(isLossy: MayLose): Promise<boolean> {
    const { model } = this;
    const lastStep = this.steps + drainSteps.base + drainSteps.perMessage * this.unsettled.length;

    while (this.steps < lastStep) {
      const ownWork = findStart(model) ?? findDeferredWork(model);
      if (!ownWork && this.unsettled.length === 0) return true;
      if (ownWork && !(await this.take(ownWork))) return false;

      for (const message of this.unsettled.splice(0)) {
        if (message.gone || message.arrived || !model.canArrive(message)) continue;

        const kind = isLossy(message.envelope) ? "drop" : "deliver";
        if (!(await this.take({ kind, message: message.number }))) return false;
      }
    }
    return false;
  }
}
