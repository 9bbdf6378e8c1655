/** Puts what a requirement didn't check into words, for the terminal, Vitest and the pages. */
import type { Unchecked } from "@workbook/simulator/internal";
import { formatCount } from "../numbers.ts";

/** The sentence that follows "not checked:". */
export function describeUnchecked(gap: Unchecked): string {
  switch (gap.code) {
    case "witness-not-reached":
      if (gap.seen === 0) return `no run got as far as ${gap.witness}.`;
      return `a run should have had ${gap.witness} ${formatCount(gap.needed)} times, but ended after ${formatCount(gap.seen)}.`;
    case "faults-skipped":
      return `the checker's budget ran out before it had tried ${formatCount(gap.skipped)} of its long faults.`;
    case "count-not-exceeded":
      return `the code contains the number ${formatCount(gap.count)}, and ${gap.skipped} of ${gap.planned} long faults didn't outlast that many retries.`;
  }
}
