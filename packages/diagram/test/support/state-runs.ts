/** Builds runs from the states that their nodes go through. */
import type { LabelTable, Trace, TraceStep } from "@workbook/harness";
import type { TablesByClass } from "@workbook/harness/internal";

/** A run of the nodes `a` and `b`. By default, a step is a timer of `a` that has no effects. */
export function runOfStates(steps: readonly Partial<TraceStep>[], tables: TablesByClass): Trace {
  const complete = ({ node = "a", ...step }: Partial<TraceStep>): TraceStep => ({
    choice: { kind: "timer", node, name: "tick", early: false },
    node,
    effects: [],
    sent: [],
    lost: [],
    printed: [],
    log: { records: [], forced: 0 },
    ...step,
  });
  return {
    schema: "workbook.trace/1",
    cluster: { name: "toy", params: null },
    network: "multiset",
    crashCuts: "effects",
    nodes: ["a", "b"],
    messages: [],
    steps: steps.map(complete),
    labels: { tables: tables as LabelTable["tables"] },
  };
}
