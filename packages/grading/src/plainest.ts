/**
 * Internal: which of several failures is the easiest to understand. It reads no files, so the site can use it too.
 *
 * @packageDocumentation
 */
import type { RequirementRecord } from "@workbook/grading-core";
import { classifyMiss } from "@workbook/harness/internal";

type Failure = Pick<RequirementRecord, "status" | "run">;

/**
 * Orders failures, the plainest first: code that doesn't load, a violated invariant, a run that gets stuck, a livelock, and a search
 * without a verdict. Within each kind, the shorter run comes first.
 */
export function comparePlainness(one: Failure, other: Failure): number {
  return rankPlainness(one) - rankPlainness(other);
}

/** More events than any run has. */
const kindWeight = 2 ** 32;

/** A failure's place in that order, as a number that can be stored without its run. */
export function rankPlainness(failure: Failure): number {
  return rankKind(failure) * kindWeight + (failure.run?.steps.length ?? 0);
}

function rankKind({ status, run }: Failure): number {
  if (!run) return status === "failed" ? 0 : 4;
  const { violation } = run;
  if (violation?.loopFrom !== undefined) return 3;
  return !violation || violation.waits || classifyMiss(violation) ? 2 : 1;
}
