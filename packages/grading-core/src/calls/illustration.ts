/** Where a report shows a failing call, a lesson shows the run of a protocol that refutes the same code. */
import { type RequirementRecord, recordOf } from "../records/record.ts";
import type { TestCase } from "../requirements/test-case.ts";
import { SearchLog } from "../searches/search-log.ts";
import type { CallViolation } from "./check-calls.ts";

export interface IllustratedRecord extends RequirementRecord {
  /** What these fields would be for that run. */
  readonly illustration?: Pick<RequirementRecord, "message" | "run" | "steps" | "trace">;
}

export function addIllustration(
  record: RequirementRecord,
  testCase: TestCase,
  { failed }: SearchLog,
): IllustratedRecord {
  const violation: CallViolation | undefined = failed?.result.violation;
  const illustration = violation?.illustration;
  if (!failed || !illustration) return record;

  const log = new SearchLog();
  const cluster = { ...failed.cluster, name: illustration.trace.cluster.name };
  log.failed = { ...failed, cluster, result: { ...failed.result, violation: illustration } };

  const { message, run, steps, trace } = recordOf(testCase, log, { ...record, message: illustration.sentence }, 0);
  return { ...record, illustration: { message, run, steps, trace } };
}

/** The record with its illustration in place of the failing call, if it has one. */
export function preferIllustration({ illustration, ...record }: IllustratedRecord): RequirementRecord {
  if (!illustration?.run) return record;

  const labels = record.run?.labels;
  return { ...record, ...illustration, run: { ...(labels && { labels }), ...illustration.run } };
}
