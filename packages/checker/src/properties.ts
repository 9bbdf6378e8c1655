/** Properties as predicates on what the nodes have emitted and decided, and their translation into a monitor for the engine. */
import { findOuterWrite } from "@workbook/compiler/standalone";
import type { Always, Goal, Monitor, Observed, Plain } from "@workbook/harness";
import * as z from "zod";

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

/** A claim about a cluster, made with {@link always}, {@link sometimes} or {@link eventually}. */
export interface Property {
  /** Which states must satisfy the predicate. */
  readonly kind: "always" | "sometimes" | "eventually";
  /** The name in failure messages. */
  readonly name: string;
  /** The predicate, which must depend only on its argument. */
  readonly holds: (seen: Observations<never>) => boolean;
}

/**
 * Declares an invariant: a predicate that must be true in every reachable state, including the first.
 *
 * @param name states the guarantee
 * @param holds returns true if all is well, and depends only on its argument
 * @example
 * ```ts
 * import { always } from "@workbook/checker";
 *
 * export const agreement = always("all nodes decide alike", ({ decisions }) => new Set(decisions).size <= 1);
 * export const noOverdraft = always<number>("no balance is negative", ({ emitted }) => emitted.every((n) => n >= 0));
 * ```
 */
export function always<T = unknown>(name: string, holds: (seen: Observations<T>) => boolean): Property {
  return { kind: "always", name, holds };
}

/**
 * Declares that some run must reach a state, which shows that the invariants don't hold merely because nothing happens.
 *
 * @param name states what must be possible
 * @param holds returns true in such a state, and depends only on its argument
 * @example
 * ```ts
 * import { sometimes } from "@workbook/checker";
 *
 * export const canCommit = sometimes("a node commits", ({ decisions }) => decisions.includes("commit"));
 * ```
 */
export function sometimes<T = unknown>(name: string, holds: (seen: Observations<T>) => boolean): Property {
  return { kind: "sometimes", name, holds };
}

/**
 * Declares a liveness goal, which every run must reach once the faults stop.
 *
 * @param name states what must happen
 * @param holds returns true once it has happened, and depends only on its argument
 * @example
 * ```ts
 * import { eventually } from "@workbook/checker";
 *
 * export const answered = eventually("the client is answered", ({ emittedBy }) => emittedBy("client").length > 0);
 * ```
 */
export function eventually<T = unknown>(name: string, holds: (seen: Observations<T>) => boolean): Property {
  return { kind: "eventually", name, holds };
}

const advice =
  'expected a list of at least one property, such as [always("name", ({ emitted }) => emitted.length <= 1)]';
const isProperty = ({ kind, name, holds }: Property) =>
  ["always", "sometimes", "eventually"].includes(kind) && typeof name === "string" && typeof holds === "function";

const propertySchema = z.custom<Property>((value) => isProperty(Object(value)), advice);

export const propertiesSchema = z
  .array(propertySchema, advice)
  .min(1, advice)
  .refine((list) => new Set(list.map(({ name }) => name)).size === list.length, "give each property its own name");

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
        this.hasSeenOutput ||= event.kind === "emit" || event.kind === "decide";
        this.capacity -= seen.emitted.length;
        if (this.capacity >= 0) return seen;
        throw new Error(
          `The search stopped, so it proves nothing. The list of emitted values kept growing: ${describeEmitted(seen.emitted)}. Each order of them is a new state, so emit only when something changes, or use simulate.${this.boundAdvice}`,
        );
      },
    };
    this.properties = { always: [], sometimes: [], eventually: [] };
    for (const property of properties) {
      const { kind, name, holds } = property;
      const variable = findOuterWrite(holds);
      if (variable)
        throw new TypeError(
          `The predicate of "${name}" changes ${variable}, which is outside it, and would mix up different runs. Compute what you need from its argument, which has the whole run so far`,
        );
      const reached = (seen: unknown) => this.evaluate(property, seen as Seen);
      const check = (seen: unknown) => !reached(seen) && `"${name}" is violated${describeSeen(seen as Seen)}`;
      if (kind === "always") this.properties.always.push({ kind, name, monitor, check });
      else this.properties[kind].push({ kind, name, monitor, reached });
    }
  }

  private evaluate({ name, holds }: Property, { emitted, decided, down }: Seen): boolean {
    const known = (node: string) => {
      if (this.nodes.includes(node)) return node;
      throw new TypeError(`there is no node "${node}"; the cluster has ${this.nodes.join(", ")}`);
    };
    const seen: Observations<never> = {
      emitted: valuesOf(emitted),
      decisions: this.nodes.flatMap((node) => decided[node]!),
      emittedBy: (node) => valuesOf(emitted, known(node)),
      decisionOf: (node) => decided[known(node)]![0],
      isDown: (node) => down.includes(known(node)),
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
  return emitted.filter(([by]) => by === (node ?? by)).map(([, value]) => value as never);
}

function describeSeen({ emitted, decided }: Seen): string {
  const decisions = Object.entries(decided).flatMap(([node, all]) => all.map((one) => `${node} decided ${one}`));
  const events = [...(emitted.length > 0 ? [describeEmitted(emitted)] : []), ...decisions];
  return events.length > 0 ? `: ${events.join(", ")}` : " before any node has emitted or decided anything";
}

function describeEmitted(emitted: Seen["emitted"]): string {
  const latest = emitted.slice(-4).map(([node, value]) => `${node} emitted ${JSON.stringify(value)}`);
  return [...(emitted.length > latest.length ? ["…"] : []), ...latest].join(", ");
}
