/**
 * A one-line property is a predicate on what the nodes have emitted and decided, such as
 * `({ emitted }) => emitted.length <= 1`. It's translated into a monitor, which is what the model checker and the
 * simulator work with: a state machine that is fed each event of a run.
 */
import {
  type Always,
  always,
  type Diagnosis,
  type Goal,
  type Monitor,
  type Observed,
  type Plain,
} from "@workbook/harness";

/**
 * What an outside observer has seen of a run so far.
 *
 * @typeParam T the values that the nodes pass to `ctx.emit`
 */
export interface Observations<T = unknown> {
  /** Everything that any node has passed to `ctx.emit`, in order. A crash doesn't erase it. */
  readonly emitted: readonly T[];
  /** Every decision that was passed to `ctx.decide`, once for each node that made it. */
  readonly decisions: readonly ("commit" | "abort")[];
  /**
   * Returns what the named node has emitted, in order.
   * @param node its key in the cluster's `nodes`
   * @example
   * ```ts
   * import { always } from "@workbook/checker";
   *
   * export const once = always("one receipt", (seen) => seen.emittedBy("client").length <= 1);
   * ```
   */
  emittedBy(node: string): readonly T[];
  /**
   * Returns the named node's first decision, if it has made one.
   * @param node its key in the cluster's `nodes`
   */
  decisionOf(node: string): "commit" | "abort" | undefined;
  /**
   * Returns whether the named node has crashed and not restarted.
   * @param node its key in the cluster's `nodes`
   */
  isDown(node: string): boolean;
}

/** A claim about a cluster, made with the checker's `always`, `sometimes` or `eventually`. */
export interface Property {
  /** Which states must satisfy the predicate. */
  readonly kind: "always" | "sometimes" | "eventually";
  /** The name in failure messages. */
  readonly name: string;
  /** The predicate, which must depend only on its argument. */
  readonly holds: (seen: Observations<never>) => boolean;
}

/** How many of the last emitted values a message shows. */
const maxShownValues = 4;

/** The monitor's state. Only emitted values keep their order, since each order is another state to search. */
interface Seen {
  readonly emitted: readonly (readonly [node: string, value: Plain])[];
  readonly decided: Readonly<Record<string, readonly ("commit" | "abort")[]>>;
  readonly down: readonly string[];
}

function record(seen: Seen, event: Observed): Seen {
  const { emitted, decided, down } = seen;
  if (event.kind === "emit") return { ...seen, emitted: [...emitted, [event.node, event.observation]] };
  if (event.kind === "crash") return { ...seen, down: [...down, event.node].sort() };
  if (event.kind !== "decide") return { ...seen, down: down.filter((node) => node !== event.node) };
  return { ...seen, decided: { ...decided, [event.node]: [...new Set([...decided[event.node]!, event.decision])] } };
}

/** The nodes have emitted more than a search may store. */
export class CapacityError extends Error {}

/** The properties of one check, as the engine takes them. */
export class Observer {
  readonly properties: { readonly always: Always[]; readonly sometimes: Goal[]; readonly eventually: Goal[] };
  /** True once any node has emitted or decided anything. */
  hasSeenOutput = false;
  /** How many more emitted values may be stored, summed over all states. */
  capacity = Infinity;
  /** What to add to the error about a bound that the search has reached. */
  boundAdvice = "";
  private readonly nodes: readonly string[];

  constructor(properties: readonly Property[], nodes: readonly string[]) {
    this.nodes = nodes;
    const monitor: Monitor<unknown> = {
      name: "observations",
      watches: ["emit", "decide", "crash", "restart"],
      initial: () => ({ emitted: [], decided: Object.fromEntries(nodes.map((node) => [node, []])), down: [] }),
      observe: (before, event) => {
        const seen = record(before as Seen, event);
        if (event.kind === "emit" || event.kind === "decide") this.hasSeenOutput = true;
        this.capacity -= seen.emitted.length;
        if (this.capacity >= 0) return seen;

        throw new CapacityError(
          `The search stopped, so it proves nothing. The list of emitted values kept growing: ${describeEmitted(seen.emitted)}. Each order of them is a new state, so emit only when something changes, or use simulate.${this.boundAdvice}`,
        );
      },
    };

    this.properties = { always: [], sometimes: [], eventually: [] };
    for (const property of properties) {
      const { kind, name } = property;
      const reached = (seen: unknown) => this.evaluate(property, seen as Seen);
      if (kind === "always")
        this.properties.always.push(always(name, monitor, (seen) => !reached(seen) && diagnose(name, seen as Seen)));
      else this.properties[kind].push({ kind, name, monitor, reached });
    }
  }

  private evaluate({ name, holds }: Property, { emitted, decided, down }: Seen): boolean {
    const requireNode = (node: string) => {
      if (this.nodes.includes(node)) return node;
      throw new TypeError(`there is no node "${node}"; the cluster has ${this.nodes.join(", ")}`);
    };
    const seen: Observations<never> = {
      emitted: valuesOf(emitted),
      decisions: this.nodes.flatMap((node) => decided[node]!),
      emittedBy: (node) => valuesOf(emitted, requireNode(node)),
      decisionOf: (node) => decided[requireNode(node)]![0],
      isDown: (node) => down.includes(requireNode(node)),
    };

    let result: unknown;
    try {
      result = holds(seen);
    } catch (cause) {
      throw new Error(`The predicate of "${name}" threw ${cause}`, { cause });
    }

    if (typeof result === "boolean") return result;
    throw new TypeError(`The predicate of "${name}" returned ${result}. Return true if it holds, or else false`);
  }
}

function valuesOf(emitted: Seen["emitted"], node?: string): never[] {
  return emitted.filter(([emitter]) => node === undefined || emitter === node).map(([, value]) => value as never);
}

function diagnose(property: string, seen: Seen): Diagnosis {
  const emitters = seen.emitted.slice(-maxShownValues).map(([node]) => node);
  const deciders = Object.entries(seen.decided).flatMap(([node, decisions]) => (decisions.length > 0 ? node : []));
  const sentence = `"${property}" is violated${describeSeen(seen)}`;
  return { code: "invariant-violated", sentence, subjects: [...new Set([...emitters, ...deciders])] };
}

function describeSeen({ emitted, decided }: Seen): string {
  const decisions = Object.entries(decided).flatMap(([node, all]) =>
    all.map((decision) => `${node} decided ${decision}`),
  );
  const events = [...(emitted.length > 0 ? [describeEmitted(emitted)] : []), ...decisions];
  return events.length > 0 ? `: ${events.join(", ")}` : " before any node has emitted or decided anything";
}

function describeEmitted(emitted: Seen["emitted"]): string {
  const latest = emitted.slice(-maxShownValues).map(([node, value]) => `${node} emitted ${JSON.stringify(value)}`);
  return [...(emitted.length > latest.length ? ["…"] : []), ...latest].join(", ");
}
