/**
 * What a static picture says about a run besides its events: the verdict, who is at fault, a livelock's loop, and what
 * each step stored.
 */
import type { Trace } from "@workbook/harness";
import { findNodesAtFault, findStepsAtFault, isStuck } from "../analysis/verdict.ts";
import type { Layout } from "../layout/layout.ts";
import { describeLoop } from "../text/step-text.ts";
import { listRemarks } from "../words/setup.ts";
import { noteSteps } from "./step-notes.ts";

export interface Annotations {
  /** The violation's sentence. No single row causes a missed goal, so its row is the one after the last. */
  readonly verdict: { readonly row: number; readonly text: string } | undefined;
  /** A node that is stuck may only be waiting for the one that is wrong. */
  readonly fault: "stuck" | "wrong";
  readonly lanesAtFault: ReadonlySet<number>;
  readonly rowsAtFault: ReadonlySet<number>;
  /** In a livelock, the events that can repeat forever: from `fromRow` to the last row. */
  readonly loop: { readonly fromRow: number; readonly text: string } | undefined;
  /** What a step stored, by its index, unless its marks already say so. */
  readonly notes: ReadonlyMap<number, string>;
  /** Sentences for the heading, about the run's inputs and the nodes that misbehave on purpose. */
  readonly remarks: readonly string[];
}

export function annotate(trace: Trace, layout: Layout): Annotations {
  const { rows, violation } = layout;
  const rowOf = (step: number) => rows.findIndex(({ steps }) => steps.includes(step));
  const rowsAtFault = new Set(findStepsAtFault(trace).map(rowOf));
  const hasOwnRow = rowsAtFault.size === 0;

  return {
    verdict: violation && { row: hasOwnRow ? rows.length : violation.row, text: `✗ ${violation.sentence}` },
    fault: trace.violation && isStuck(trace.violation) ? "stuck" : "wrong",
    lanesAtFault: new Set(findNodesAtFault(trace).map((node) => trace.nodes.indexOf(node))),
    rowsAtFault,
    loop: describeLoop(trace, layout),
    notes: noteSteps(trace),
    remarks: listRemarks(trace),
  };
}
