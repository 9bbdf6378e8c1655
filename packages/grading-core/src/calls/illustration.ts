/**
 * When a learner's function is wrong, the grade report shows the failing call. A lesson shows an illustration instead:
 * a protocol run that demonstrates the same bug. This file stores both in one record.
 */

import type { TestCase } from "../graded-case.ts";
import { type RequirementRecord, recordOf } from "../records/record.ts";
import { SearchLog } from "../searches/search-log.ts";
import type { CallViolation } from "./check-calls.ts";

export interface IllustratedRecord extends RequirementRecord {
  /** The record's fields as they would be if the protocol run were the counterexample. */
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
