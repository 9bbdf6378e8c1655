/** The likely slips of code that passes. A failure lists them itself. */
import type { RequirementRecord } from "@workbook/grading";
import { slipLabel, summarizeProof } from "@workbook/grading/feedback";

export function listPassedSlips(records: readonly RequirementRecord[]): string[] {
  if (records.some(({ status }) => status !== "passed")) return [];
  return summarizeProof(records).slips.map((slip) => `${slipLabel} ${slip}`);
}
