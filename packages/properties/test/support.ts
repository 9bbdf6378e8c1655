/** Helpers that check a property against a run, and seeded random numbers. */
import type { Always, Goal, Observed, Plain } from "@workbook/harness";

/** The message for the first violation of a property in a run. */
export function violationOf(
  { monitor, check }: Always,
  nodes: readonly string[],
  events: readonly Observed[],
): string | false | undefined {
  let state = monitor.initial(nodes);
  for (const event of events) {
    if (monitor.watches.includes(event.kind)) state = monitor.observe(state, event);
    const sentence = check(state);
    if (sentence) return sentence;
  }
  return undefined;
}

/** Tells whether a run ends in a state that fulfils a goal. */
export function reaches({ monitor, reached }: Goal, nodes: readonly string[], events: readonly Observed[]): boolean {
  const seen = events.filter(({ kind }) => monitor.watches.includes(kind));
  return reached(seen.reduce((state, event) => monitor.observe(state, event), monitor.initial(nodes)));
}

/** The event of a message that is sent. */
export const send = (node: string, to: string, message: Plain): Observed => ({ kind: "send", node, to, message });
/** The event of a message that arrives. */
export const deliver = (node: string, from: string, message: Plain): Observed => ({
  kind: "deliver",
  node,
  from,
  message,
});
/** The event of a node that decides. */
export const decide = (node: string, decision: "commit" | "abort"): Observed => ({ kind: "decide", node, decision });

/** Makes a small generator of numbers below a bound. */
export function rng(seed: number): (below: number) => number {
  let state = seed * 2_654_435_761 + 1;
  return (below) => {
    state = (Math.imul(state ^ (state >>> 15), 2_246_822_519) + 0x9e3779b9) | 0;
    return ((state ^ (state >>> 13)) >>> 0) % below;
  };
}
