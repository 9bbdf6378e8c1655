/**
 * Fault injection by swarm testing (Groce et al., 2012): each run samples its own fault probabilities, so some runs see
 * many crashes and no loss, and others the reverse. A fixed mix would hide bugs that show only under one kind of fault,
 * or under none.
 */
import type { NodeId } from "@workbook/harness";
import {
  type BudgetName,
  budgetNames,
  budgetOfChoice,
  faultKinds,
  isAllowed,
  type NodeFault,
  nodeFaults,
} from "@workbook/harness/internal";
import { describeLatency, exponential, type Latency, type RandomNumbers, sampler } from "./random-numbers.ts";

/**
 * A probability, either for the whole cluster or per node or link (`a->b`). Nodes and links that aren't listed get 0.
 */
export type Chance = number | Readonly<Record<string, number>>;

/**
 * The probabilities of the node faults other than a crash (so far only `pause`), each of which may happen after a step.
 * Default: 0.
 */
export type NodeFaultChances = {
  /** That a node pauses after a step. */
  readonly pause?: Chance;
};

/**
 * A fault profile: the maximum probability of each fault. It's named after swarm testing, in which each run uses its
 * own random fraction of each maximum. The common faults are required fields, so that a profile states what can't
 * happen. "When named" means that a probability is given as an object, such as `{ p1: 0.01 }`.
 */
export interface Swarm extends NodeFaultChances {
  /**
   * The probability that a node crashes in a step, between two of its effects or right after it. Per node when named.
   */
  readonly crash: Chance;
  /** The probability that a message is lost. Per link when named. */
  readonly drop: Chance;
  /** The probability that a message arrives twice. Per link when named. */
  readonly duplicate: Chance;
  /** The probability that the cluster splits in two before an event. */
  readonly partition: number;
  /** The probability that a link is slow for a whole run. Per link when named. */
  readonly slow: Chance;
  /** The probability that a node pauses after a step. Per node when named. Default: 0. */
  readonly pause?: Chance;
  /** The probability that a node crashes again as soon as it has restarted. */
  readonly crashLoop?: number;
  /**
   * The probability that a duplicate is delayed until the middle of the healing phase, long after all other messages.
   */
  readonly delayedDuplicate?: number;
  /**
   * Milliseconds by which the clock occasionally jumps, as if the whole cluster were suspended. Timers and messages
   * shift with it.
   */
  readonly sleepMs?: number;
  /** True if no node crashes in its first start. In a large cluster, such a crash would hide all later rounds. */
  readonly sparesStarts?: boolean;
  /**
   * The time that a crashed node stays down, and that a partition or a pause lasts. After `constant(Infinity)`, no node
   * restarts.
   */
  readonly outage: Latency;
  /** The nodes that never restart after a crash, whatever `outage` says. */
  readonly staysDown?: readonly NodeId[];
  /** The latency of every message until the healing phase, in place of a random one. @internal */
  readonly steadyMs?: number;
  /** Gives every run exactly these probabilities, instead of a random fraction of each. Default: false. */
  readonly exact?: boolean;
  /** The maximum number of faults of each kind in one run. Default: unlimited. */
  readonly atMost?: Readonly<Partial<Record<FaultKind, number>>>;
}

/** The kinds of faults that are counted. @useDeclaredType */
export type FaultKind = Exclude<BudgetName, "restarts" | "timeouts">;

/** Restarts and timeouts aren't injected: they happen when their time comes. */
export function isInjected(name: BudgetName): name is FaultKind {
  return name !== "restarts" && name !== "timeouts";
}

const injectedFaults = budgetNames.filter(isInjected).map((name) => faultKinds[name]);

/** The number of faults of each kind. Pauses are left out if none happened. */
export type FaultCounts = Record<"crashes" | "drops" | "duplicates" | "partitions", number> & {
  [Kind in FaultKind]?: number;
};

export const noFaults = { crashes: 0, drops: 0, duplicates: 0, partitions: 0 };

/** No faults. Spread it, and set the probabilities of faults that may happen. */
export const calm: Swarm = { crash: 0, drop: 0, duplicate: 0, partition: 0, slow: 0, outage: exponential(1000) };

/** The factor by which messages take longer on a slow link. */
export const slowLinkFactor = 20;

/** Returns whether a profile allows a fault that lasts for a while, such as a crash or a partition. */
export function allowsOutages(swarm: Swarm): boolean {
  return injectedFaults.some(({ at, choice }) => at !== "link" && isAllowed(swarm[choice] ?? 0));
}

/** Returns whether a profile allows any fault. A slow link isn't one. */
export function allowsFaults(swarm: Swarm): boolean {
  return injectedFaults.some(({ choice }) => isAllowed(swarm[choice] ?? 0));
}

/** Summarizes the faults that can happen: `crash up to 0.2%, drop up to 5%`. */
export function describeSwarm(swarm: Swarm): string {
  const faults = describeChances(swarm);
  if (faults.length === 0) return "no faults";

  const limits = Object.entries(swarm.atMost ?? {}).map(([kind, count]) => `at most ${count} ${kind}`);
  const outages = allowsOutages(swarm) ? [`outages ${describeLatency(swarm.outage)}`] : [];
  return [...faults, ...limits, ...outages].join(", ");
}

export function hasFaults(swarm: Swarm): boolean {
  return describeChances(swarm).length > 0;
}

/** One phrase for each fault that can happen. */
function describeChances(swarm: Swarm): string[] {
  const { crashLoop = 0, delayedDuplicate = 0 } = swarm;
  const chances = { ...swarm, relapse: crashLoop, straggle: delayedDuplicate };
  const kinds = [...injectedFaults.map(({ choice }) => choice), "slow", "relapse", "straggle"] as const;
  return kinds.flatMap((kind) => {
    const text = describeChance(chances[kind] ?? 0);
    return text === undefined ? [] : [`${kind} ${swarm.exact ? "" : "up to "}${text}`];
  });
}

function describeChance(chance: Chance): string | undefined {
  if (typeof chance === "number") return chance === 0 ? undefined : formatPercent(chance);

  const entries = Object.entries(chance).filter(([, probability]) => probability > 0);
  if (entries.length === 0) return undefined;
  return entries.map(([where, probability]) => `${formatPercent(probability)} (${where})`).join(" ");
}

function formatPercent(probability: number): string {
  return `${Number((probability * 100).toPrecision(6))}%`;
}

/** The fraction of runs in which a given kind of fault is switched off. */
const disabledFraction = 0.4;

/** A node fault other than a crash, with its probability per node. */
interface OtherFault {
  readonly name: NodeFault;
  readonly kind: FaultKind;
  readonly chances: Float64Array;
}

/** Decides the latencies and faults of one run. Nodes are identified by their index in the cluster. */
export class FaultInjector {
  readonly counts: FaultCounts = { ...noFaults };
  /** True while faults may happen, which is until the healing phase. */
  isActive = true;
  private readonly size: number;
  private readonly random: RandomNumbers;
  private readonly crashChances: Float64Array;
  /** Sampled only if the profile names them, so that they don't shift the random sequence of other profiles. */
  private readonly otherFaults: readonly OtherFault[];
  private readonly dropChances: Float64Array;
  private readonly duplicateChances: Float64Array;
  private readonly partitionChance: number;
  private readonly crashLoop: number;
  private readonly delayedDuplicate: number;
  private readonly slowLinks: Float64Array;
  private readonly sampleDelay: (random: RandomNumbers) => number;
  private readonly sampleOutage: (random: RandomNumbers) => number;
  private readonly atMost: Swarm["atMost"];
  private readonly steadyMs: number | undefined;

  constructor(nodes: readonly NodeId[], latency: Latency, swarm: Swarm, random: RandomNumbers) {
    const pickSeverity = () => (swarm.exact ? 1 : sampleSeverity(random));
    const sampleChances = (chance: Chance, scope: "nodes" | "links" = "nodes") =>
      expandChance(chance, nodes, scope, pickSeverity());

    this.size = nodes.length;
    this.random = random;

    // Each of these draws random numbers, so reordering them changes the run of every seed.
    this.crashChances = sampleChances(swarm.crash);
    this.dropChances = sampleChances(swarm.drop, "links");
    this.duplicateChances = sampleChances(swarm.duplicate, "links");
    this.partitionChance = nodes.length < 2 ? 0 : swarm.partition * pickSeverity();
    this.slowLinks = sampleChances(swarm.slow, "links").map((chance) => (random.happens(chance) ? 1 : 0));
    this.otherFaults = nodeFaults.flatMap((name) => {
      const chance = swarm[name];
      if (chance === undefined) return [];
      return [{ name, kind: budgetOfChoice(name) as FaultKind, chances: sampleChances(chance) }];
    });

    const { crashLoop = 0, delayedDuplicate = 0 } = swarm;
    this.crashLoop = crashLoop;
    this.delayedDuplicate = delayedDuplicate;
    this.sampleDelay = sampler(latency);
    this.sampleOutage = sampler(swarm.outage);
    this.atMost = swarm.atMost;
    this.steadyMs = swarm.steadyMs;
  }

  /** Samples a message's latency in milliseconds. */
  sampleLatency(from: number, to: number, random = this.random): number {
    if (this.isActive && this.steadyMs !== undefined) return this.steadyMs;

    const ms = this.sampleDelay(random);
    const isSlow = this.isActive && this.slowLinks[from * this.size + to] === 1;
    return isSlow ? ms * slowLinkFactor : ms;
  }

  /** Samples how long a node stays down or a partition lasts. */
  sampleOutageMs(): number {
    return this.sampleOutage(this.random);
  }

  /** @param hasRestarted true for the step in which the node restarts */
  shouldCrash(node: number, hasRestarted = false): boolean {
    return this.tryInject("crashes", Math.max(this.crashChances[node]!, hasRestarted ? this.crashLoop : 0));
  }

  shouldDelayDuplicate(): boolean {
    return this.random.happens(this.delayedDuplicate);
  }

  /** The fault other than a crash, if any, that hits a node after its step. */
  sampleOtherFault(node: number): NodeFault | undefined {
    for (const { name, kind, chances } of this.otherFaults) {
      if (this.tryInject(kind, chances[node]!)) return name;
    }
    return undefined;
  }

  shouldDrop(from: number, to: number): boolean {
    return this.tryInject("drops", this.dropChances[from * this.size + to]!);
  }

  shouldDuplicate(from: number, to: number): boolean {
    return this.tryInject("duplicates", this.duplicateChances[from * this.size + to]!);
  }

  shouldPartition(): boolean {
    return this.tryInject("partitions", this.partitionChance);
  }

  private tryInject(kind: FaultKind, probability: number): boolean {
    if (!this.isActive || probability === 0) return false;

    const count = this.counts[kind] ?? 0;
    const limit = this.atMost?.[kind] ?? Infinity;
    if (count >= limit || !this.random.happens(probability)) return false;

    this.counts[kind] = count + 1;
    return true;
  }
}

/** Samples the fraction of a fault's maximum probability that this run uses. */
function sampleSeverity(random: RandomNumbers): number {
  const draw = random.next();
  return draw < disabledFraction ? 0 : (draw - disabledFraction) / (1 - disabledFraction);
}

/** Expands a probability into one entry per node, or per link. */
function expandChance(
  chance: Chance,
  nodes: readonly NodeId[],
  scope: "nodes" | "links",
  severity: number,
): Float64Array {
  if (typeof chance === "number")
    return new Float64Array(scope === "links" ? nodes.length ** 2 : nodes.length).fill(chance * severity);

  const names = scope === "links" ? nodes.flatMap((from) => nodes.map((to) => `${from}->${to}`)) : nodes;
  return Float64Array.from(names, (name) => (chance[name] ?? 0) * severity);
}
