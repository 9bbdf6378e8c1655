import type { Always, Goal, Observed } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import { continuationsOf, positionIn } from "../src/index.ts";

const run: Observed[] = [
  { kind: "start", node: "c" },
  { kind: "send", node: "c", to: "p", message: { type: "prepare" } },
  { kind: "crash", node: "c" },
];
const decides = (node: string): Observed => ({ kind: "decide", node, decision: "abort" });

function after(property: Always | Goal, events: readonly Observed[]) {
  const { monitor } = property;
  const state = events.reduce(monitor.observe, monitor.initial(["c", "p"]));
  return property.kind === "always" ? property.check(state) : property.reached(state);
}

describe("a property of a run's continuations", () => {
  const { nobodyDecides, seen } = continuationsOf(run);

  it("is violated by a decision after the run's end", () => {
    expect(after(nobodyDecides, run)).toBeFalsy();
    expect(after(nobodyDecides, [...run, decides("p")])).toMatch(
      /^p is not blocked: after the script, it can still decide abort/,
    );
  });

  it("ignores runs with a different prefix", () => {
    const [start, ...rest] = run;
    expect(after(nobodyDecides, [start!, decides("p"), ...rest, decides("p")])).toBeFalsy();
    expect(after(seen, [...rest, start!])).toBe(false);
    expect(after(seen, run)).toBe(true);
  });
});

it("a node's position is the number of its effects so far", () => {
  expect(positionIn(run, "c")).toEqual({ effects: 1, crashed: true });
  expect(positionIn(run, "p")).toEqual({ effects: 0, crashed: false });
});
