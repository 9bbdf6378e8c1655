/**
 * The faults of a simulation, as probabilities that are drawn anew for each run: some runs see many crashes and no loss, others the
 * reverse. A fixed mixture would hide mistakes that show only under one kind of fault, or under none.
 */
import type { NodeId } from "@workbook/harness";
import { type BudgetName, budgetOfChoice, type NodeFault, nodeFaults } from "@workbook/harness/internal";
import { describeLatency, exponential, type Latency, type RandomNumbers, sampler } from "./random-numbers.ts";

/**
 * A probability: one for the whole cluster, or one for each named node or link (`a->b`). A node or link without a name here has the
 * probability 0.
 */
export type Chance = number | Readonly<Record<string, number>>;

/**
 * The probabilities of further faults of nodes, by their names in the harness's table: `pause`. Each may happen after a step. Per node when
 * named; 0 if left out.
 */
export type NodeFaultChances = { readonly [Fault in NodeFault]?: Chance };

/** The highest probability of each fault that a run may draw. Those that are required state what cannot happen in a simulation. */
export interface Swarm extends NodeFaultChances {
  /** The probability that a node crashes in a step, between two of its effects or right after it. Per node when named. */
  readonly crash: Chance;
  /** The probability that a message is lost. Per link when named. */
  readonly drop: Chance;
  /** The probability that a message arrives twice. Per link when named. */
  readonly duplicate: Chance;
  /** The probability that the cluster splits in two before an event. */
  readonly partition: number;
  /** The probability that a link is slow for a whole run. Per link when named. */
  readonly slow: Chance;
  /** The probability that a node crashes again as soon as it has restarted. */
  readonly relapse?: number;
  /** The probability that the copy of a message arrives only in the middle of the healing phase, long after all others. */
  readonly straggle?: number;
  /** Milliseconds that the whole cluster sleeps now and then. Only the clock goes on: timers and messages come that much later. */
  readonly sleepMs?: number;
  /** True if no node crashes in its first start. In a large cluster, such a crash would hide all later rounds. */
  readonly sparesStarts?: boolean;
  /** The time that a crashed node stays down, and that a partition or a pause lasts. After `constant(Infinity)`, no node restarts. */
  readonly outage: Latency;
  /** The most faults of each kind in one run. Left out: any number. */
  readonly atMost?: Readonly<Partial<Record<FaultKind, number>>>;
}

/** The kinds of faults that are counted. */
export type FaultKind = Exclude<BudgetName, "restarts" | "timeouts">;

/** The number of faults of each kind. Kinds that {@link noFaults} lacks are left out if none happened. */
export type FaultCounts = typeof noFaults & { [Kind in FaultKind]?: number };

/** The counts of a run without faults. */
export const noFaults = { crashes: 0, drops: 0, duplicates: 0, partitions: 0 };

/** No faults. Spread it, and set the probabilities of faults that may happen. */
export const calm: Swarm = { crash: 0, drop: 0, duplicate: 0, partition: 0, slow: 0, outage: exponential(1000) };

/** The factor by which messages take longer on a slow link. */
export const slowness = 20;

/** Tells whether a fault can happen anywhere. */
export function isPossible(chance: Chance): boolean {
  return typeof chance === "number" ? chance > 0 : Object.values(chance).some((one) => one > 0);
}

/** The name of a link, as a {@link Chance} has it. */
function linkName(from: NodeId, to: NodeId): string {
  return `${from}->${to}`;
}

/** A swarm in one short line, faults that cannot happen left out: `crash up to 0.2%, drop up to 5%`. */
export function describeSwarm(swarm: Swarm): string {
  const kinds = ["crash", "drop", "duplicate", "partition", ...nodeFaults, "slow", "relapse", "straggle"] as const;
  const faults = kinds.flatMap((kind) => {
    const shown = describeChance(swarm[kind] ?? 0);
    return shown === undefined ? [] : [`${kind} up to ${shown}`];
  });
  if (faults.length === 0) return "no faults";
  const most = Object.entries(swarm.atMost ?? {}).map(([kind, count]) => `at most ${count} ${kind}`);
  const lasting = ["crash", "partition", ...nodeFaults] as const;
  const outages = lasting.some((kind) => isPossible(swarm[kind] ?? 0))
    ? [`outages ${describeLatency(swarm.outage)}`]
    : [];
  return [...faults, ...most, ...outages].join(", ");
}

function describeChance(chance: Chance): string | undefined {
  if (typeof chance === "number") return chance === 0 ? undefined : percent(chance);
  const named = Object.entries(chance).filter(([, probability]) => probability > 0);
  return named.length === 0
    ? undefined
    : named.map(([where, probability]) => `${percent(probability)} (${where})`).join(" ");
}

function percent(probability: number): string {
  return `${Number((probability * 100).toPrecision(6))}%`;
}

// The faults of one run: their probabilities, drawn from the swarm, and their counts.

/** The share of runs that do without a given kind of fault. */
const absence = 0.4;

/** A fault of nodes besides crashes, with its probability for each node. */
interface FurtherFault {
  readonly name: NodeFault;
  readonly kind: FaultKind;
  readonly chances: Float64Array;
}

/** One run's network and its faults. Nodes are named by their index in the cluster. */
export class FaultInjector {
  readonly counts: FaultCounts = { ...noFaults };
  /** True while faults may happen, which is until the healing phase. */
  active = true;
  private readonly size: number;
  private readonly random: RandomNumbers;
  private readonly crashing: Float64Array;
  /** Drawn only if the swarm names them, so that other runs take the same way as without these kinds of faults. */
  private readonly further: readonly FurtherFault[];
  private readonly dropping: Float64Array;
  private readonly duplicating: Float64Array;
  private readonly splitting: number;
  private readonly relapsing: number;
  private readonly straggling: number;
  private readonly slow: Float64Array;
  private readonly delay: (random: RandomNumbers) => number;
  private readonly outage: (random: RandomNumbers) => number;
  private readonly atMost: Swarm["atMost"];

  constructor(nodes: readonly NodeId[], latency: Latency, swarm: Swarm, random: RandomNumbers) {
    const drawn = (chance: Chance, places: "nodes" | "links" = "nodes") =>
      scaled(chance, nodes, places, severity(random));
    this.size = nodes.length;
    this.random = random;
    this.crashing = drawn(swarm.crash);
    this.dropping = drawn(swarm.drop, "links");
    this.duplicating = drawn(swarm.duplicate, "links");
    this.splitting = nodes.length < 2 ? 0 : swarm.partition * severity(random);
    this.slow = drawn(swarm.slow, "links").map((chance) => (random.happens(chance) ? 1 : 0));
    this.further = nodeFaults.flatMap((name) => {
      const chance = swarm[name];
      return chance === undefined ? [] : [{ name, kind: budgetOfChoice(name) as FaultKind, chances: drawn(chance) }];
    });
    this.relapsing = swarm.relapse ?? 0;
    this.straggling = swarm.straggle ?? 0;
    this.delay = sampler(latency);
    this.outage = sampler(swarm.outage);
    this.atMost = swarm.atMost;
  }

  /** Draws the time that a message takes, in milliseconds. */
  latency(from: number, to: number): number {
    const ms = this.delay(this.random);
    return this.active && this.slow[from * this.size + to] ? ms * slowness : ms;
  }

  /** Draws the time that a node stays down or a partition lasts, in milliseconds. */
  outageMs(): number {
    return this.outage(this.random);
  }

  /** @param hasRestarted true for the step in which the node restarts */
  crashes(node: number, hasRestarted = false): boolean {
    return this.happens("crashes", Math.max(this.crashing[node]!, hasRestarted ? this.relapsing : 0));
  }

  straggles(): boolean {
    return this.random.happens(this.straggling);
  }

  /** The fault besides a crash that happens to a node after its step, if there is one. */
  furtherFault(node: number): NodeFault | undefined {
    for (const { name, kind, chances } of this.further) if (this.happens(kind, chances[node]!)) return name;
    return undefined;
  }

  drops(from: number, to: number): boolean {
    return this.happens("drops", this.dropping[from * this.size + to]!);
  }

  duplicates(from: number, to: number): boolean {
    return this.happens("duplicates", this.duplicating[from * this.size + to]!);
  }

  partitions(): boolean {
    return this.happens("partitions", this.splitting);
  }

  private happens(kind: FaultKind, probability: number): boolean {
    if (!this.active || probability === 0) return false;
    const count = this.counts[kind] ?? 0;
    if (count >= (this.atMost?.[kind] ?? Infinity) || !this.random.happens(probability)) return false;
    this.counts[kind] = count + 1;
    return true;
  }
}

/** Draws a run's share of the highest probability of a fault. */
function severity(random: RandomNumbers): number {
  const drawn = random.next();
  return drawn < absence ? 0 : (drawn - absence) / (1 - absence);
}

/** The probabilities of a fault at each place: at each node, or on each link. */
function scaled(chance: Chance, nodes: readonly NodeId[], places: "nodes" | "links", severity: number): Float64Array {
  if (typeof chance === "number")
    return new Float64Array(places === "links" ? nodes.length ** 2 : nodes.length).fill(chance * severity);
  const names = places === "links" ? nodes.flatMap((from) => nodes.map((to) => linkName(from, to))) : nodes;
  return Float64Array.from(names, (name) => (chance[name] ?? 0) * severity);
}
