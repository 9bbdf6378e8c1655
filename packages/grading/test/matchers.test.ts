import "../src/index.ts";
import type { Exploration } from "@workbook/explorer";
import type { Simulation } from "@workbook/simulator";
import { describe, expect, it } from "vitest";

const coverage = {
  reductions: [],
  states: 7,
  transitions: 9,
  executions: 3,
  audits: 3,
  summary: "exhausted: multiset; 7 states",
};
const exhausted: Exploration = { outcome: "exhausted", setting: "", unreached: [], todos: [], notes: [], coverage };
const waiting = (...nodes: string[]): Exploration => {
  const waits = nodes.map((node) => ({ node, for: "coordinator, which is down" }));
  const sentence = "blocked";
  const violation = { property: "non-blocking", sentence, step: 0, waits };
  const trace = { schema: "workbook.trace/1", cluster: { name: "toy", params: {} } } as const;
  const shown = { network: "multiset", crashCuts: "effects", nodes: [], messages: [], steps: [], violation } as const;
  const run = { ...trace, ...shown, nodes: [], messages: [], steps: [] };
  return { ...exhausted, blocked: { property: "non-blocking", sentence, choices: [], steps: 0, trace: run } };
};

describe("toBlock", () => {
  it("accepts a search in which exactly the given nodes are blocked", () => {
    expect(waiting("p1", "p2")).toBlock(["p1", "p2"]);
  });

  it("rejects a search in which other nodes are blocked, or none", () => {
    expect(() => expect(waiting("p1")).toBlock(["p1", "p2"])).toThrow("only p1 can be blocked, but p1 and p2 must be");
    expect(() => expect(exhausted).toBlock(["p1"])).toThrow("no node is ever blocked, but p1 must be");
  });

  it("doesn't fail for a search that reached a todo or was skipped", () => {
    expect({ ...exhausted, todos: ["1a: whom do you ask?"] }).toBlock(["p1"]);
    expect({ ...exhausted, coverage: { ...coverage, states: 0 } }).toBlock(["p1"]);
  });
});

describe("toHold and toReach", () => {
  const faults = { crashes: 0, drops: 0, duplicates: 0, partitions: 0 };
  const sampled = {
    states: 0,
    transitions: 9,
    executions: 9,
    runs: 1,
    events: 9,
    virtualMs: 5,
    faults,
    summary: "sampled",
  };
  const said = { setting: "", unreached: [], todos: [], notes: [] };
  const held: Simulation = { ...said, outcome: "held", coverage: sampled, runs: [] };

  it("accept a simulation without a violation", () => {
    expect(held).toHold();
    expect(held).toReach("anything");
  });

  it("reject a simulation that was stopped or never reached its goal", () => {
    expect(() => expect({ ...held, outcome: "bounded" }).toHold()).toThrow("stopped before its runs finished");
    expect(() => expect({ ...held, unreached: ["a commit"] }).toHold()).toThrowErrorMatchingInlineSnapshot(
      `[Error: no run of the sample leads to "a commit"]`,
    );
    expect(() =>
      expect({ ...exhausted, unreached: ["a commit"] }).toReach("a commit"),
    ).toThrowErrorMatchingInlineSnapshot(`[Error: no schedule within the bounds leads to "a commit"]`);
  });

  it("report how far a bounded search got, its setting, and the code that makes it large", () => {
    const bounded = { ...exhausted, outcome: "bounded", setting: "toy; multiset" } as const;
    const sentence = /^The search stopped after 7 states, .* Look for code .* only grows .* Setting: toy; multiset\.$/;
    expect(() => expect(bounded).toHold()).toThrow(sentence);
  });
});
