import type { Context, Trace, TraceViolation } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import { findNodesAtFault, findStepsAtFault } from "../src/analysis/verdict.ts";
import { deliver, record } from "./support/record.ts";
import * as runs from "./support/runs.ts";

class Auditor {
  onReport(): void {}
}

/** Steps 4 to 7: the coordinator gets a vote, p1 commits, p10 aborts, and the provided auditor gets a report. */
async function failWith(violation: Omit<TraceViolation, "property">): Promise<Trace> {
  const nodes = {
    coordinator: (ctx: Context) => ({
      onVote: () => {
        for (const to of ["p1", "p10"]) ctx.send(to, { type: "decision" });
        ctx.send("auditor", { type: "report" });
      },
    }),
    p1: (ctx: Context) => ({
      onStart: () => ctx.send("coordinator", { type: "vote" }),
      onDecision: () => ctx.decide("commit"),
    }),
    p10: (ctx: Context) => ({ onDecision: () => ctx.decide("abort") }),
    auditor: () => new Auditor(),
  };
  const trace = await record(nodes, deliver(0, 1, 2, 3), { violation: { property: "a property", ...violation } });
  return { ...trace, labels: { provided: ["Auditor"], nodes: { p10: "the last participant" } } };
}

describe("a liveness failure", () => {
  it("marks no node that only its message names, and no step", async () => {
    const trace = await failWith({ sentence: "coordinator never decides", step: 7, kind: "stuck" });
    expect([findNodesAtFault(trace), findStepsAtFault(trace)]).toEqual([[], []]);
  });

  it("marks the nodes that the violation lists, whatever its message says", async () => {
    const trace = await failWith({
      sentence: "p1 never hears",
      code: "silent",
      nodes: ["p10"],
      step: 7,
      kind: "stuck",
    });
    expect(findNodesAtFault(trace)).toEqual(["p10"]);
  });

  it("is recognized in an older trace, which doesn't store its kind", async () => {
    const sentence = "coordinator never decides: no message is in flight and no timer is running";
    expect(findStepsAtFault(await failWith({ sentence, step: 5 }))).toEqual([]);
  });

  it("marks the nodes that wait, and not the one that they wait for", async () => {
    const trace = await runs.blocked();
    expect(findNodesAtFault(trace)).toEqual(trace.violation!.waits!.map(({ node }) => node));
  });
});

describe("a safety failure", () => {
  it("marks its step, and neither its subjects nor the nodes in its message", async () => {
    const trace = await failWith({ sentence: "p1 is misled", code: "misled", subjects: ["coordinator"], step: 5 });
    expect([findNodesAtFault(trace), findStepsAtFault(trace)]).toEqual([[], [5]]);
  });

  it.each([
    [["coordinator"], ["coordinator"]],
    [["p1", "p10"], []],
    [["auditor"], []],
    [[], []],
  ])("that lists %j marks %j", async (nodes, marked) => {
    expect(findNodesAtFault(await failWith({ sentence: "p1 is told to commit", step: 5, nodes }))).toEqual(marked);
  });
});

it("a goal that no run reaches marks nothing", async () => {
  const trace = await failWith({ sentence: "p1 never votes No", step: 5, kind: "unreached" });
  expect([findNodesAtFault(trace), findStepsAtFault(trace)]).toEqual([[], []]);
});
