/** Puts what a requirement didn't check into words, for the terminal, Vitest and the pages. */
import type { Unchecked } from "@workbook/simulator/internal";
import { formatCount } from "../numbers.ts";

/** The sentence that follows "not checked:". */
export function describeUnchecked(gap: Unchecked): string {
  switch (gap.code) {
    case "witness-not-reached":
      if (gap.seen === 0) return `no run got as far as ${gap.witness}.`;
      return `${gap.witness} occurred only ${formatCount(gap.seen)} of the ${formatCount(gap.needed)} times planned.`;
    case "limit-reached":
      if (gap.survey === "judged-in-part")
        return "the code has too many states to compare them all, so a bug beyond the first ones would go unnoticed.";
      if (gap.survey === "not-judged")
        return "the code has too many states to collect them all, so the check that compares them didn't run.";
      return "one check grew too large for the checker's own limits, so it ended early.";
    case "faults-skipped":
      return `the checker's budget ran out with at least ${formatCount(gap.skipped)} of its long faults untried.`;
    case "runs-skipped":
      return `the code takes so many events that the checker's budget ran out, with ${formatCount(gap.skipped)} of its random runs unfinished.`;
    case "size-not-exceeded":
      return `${describeLimit(gap)}, and some workloads were too small to exceed it.`;
    case "count-not-exceeded":
      return `${describeLimit(gap)}, and ${gap.skipped} of ${gap.planned} long faults were too short to exceed it.`;
  }
}

/** The same in a few words, without the line that is the cause. */
export function summarizeUnchecked(gap: Unchecked): string {
  switch (gap.code) {
    case "witness-not-reached":
      return `runs with ${gap.witness}`;
    case "limit-reached":
      return gap.survey ? "a comparison of all states" : "a very large run";
    case "faults-skipped":
      return "some long faults";
    case "runs-skipped":
      return "some random runs";
    case "size-not-exceeded":
    case "count-not-exceeded":
      return `whether ${formatCount(gap.count)} is a limit`;
  }
}

function describeLimit({
  count,
  location,
}: {
  readonly count: number;
  readonly location?: string | undefined;
}): string {
  return `the number ${formatCount(count)} ${location ? `(${location})` : "in the code"} may be a limit`;
}
