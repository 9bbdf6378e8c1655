/**
 * Adds paths to a job's failing runs. A path lists the lines of the student's code that one event executed. They're
 * recorded during grading, so that writing the report never has to run students' code.
 */
import { bundleSubmission, type RequirementRecord } from "@workbook/grading";
import { addPaths } from "@workbook/grading/internal/add-paths";
import type { Job, JobOptions } from "./pool.ts";

/** A longer run is a loop of retries, whose paths would take megabytes in the results and in each page. */
const maxSteps = 500;

/** Replays each failing run in the sandbox, at the job's level. */
export async function recordPaths(
  records: readonly RequirementRecord[],
  { task, dir }: Pick<Job, "task" | "dir">,
  { root, level }: Pick<JobOptions, "root" | "level">,
): Promise<RequirementRecord[]> {
  const withPaths = [...records];
  let bundle: Awaited<ReturnType<typeof bundleSubmission>> | undefined;

  try {
    for (const [index, record] of records.entries()) {
      const { status, run } = record;
      if (status !== "failed" || !run || run.steps.length > maxSteps) continue;

      bundle ??= await bundleSubmission({ root, exerciseId: task, target: { kind: "submission", dir }, debug: true });
      withPaths[index] = { ...record, run: await addPaths(run, bundle, level) };
    }
  } catch {
    // The grade stands without paths. After one replay has timed out, more of them would only use up the job's time.
  }
  return withPaths;
}
