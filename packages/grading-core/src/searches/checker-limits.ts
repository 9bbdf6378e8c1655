/**
 * The checker's own limits assume small clusters and short runs. Correct code may exceed them in others, for example by
 * replaying a log that the grader has made very long. Such a run ends without a verdict.
 */
import type { Cluster } from "@workbook/harness";
import { platform } from "../platform.ts";
import type { TestCase } from "../requirements/test-case.ts";

const capRule = "never stops sending";

/** The rules that limit one step's work, the size of a value, and the messages in flight. */
export const checkerLimits = ["endless-loop", "too-large", capRule];

export function isCheckerLimit(failure: { readonly property: string } | undefined): boolean {
  return failure !== undefined && checkerLimits.includes(failure.property);
}

/**
 * Returns whether a run has only exceeded a cap on messages in flight that is a bound and no rule. In a learner's own
 * test, the cap is always a rule.
 */
export function exceedsBound(testCase: TestCase, failure: { readonly property: string } | undefined): boolean {
  const isGraded = testCase.options.points > 0;
  return failure?.property === capRule && isGraded && platform().searchDefaults?.(testCase).excusesBursts === true;
}

/** A burst of more messages than this counts as a flood. */
const maxBurst = 10_000;

/**
 * The same cluster with room for a larger burst, unless it has room for any. The cap rises in stages, because a flood
 * that gets far is slow to search and to shrink.
 */
export function raiseCap(cluster: Cluster): Cluster | undefined {
  const { inFlightCap } = cluster;
  return inFlightCap < maxBurst ? { ...cluster, inFlightCap: Math.min(8 * inFlightCap, maxBurst) } : undefined;
}
