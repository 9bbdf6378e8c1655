/**
 * Starts grades from outside Vitest's workers, for the command line and the project's own tests.
 *
 * @packageDocumentation
 */
export { describeCopies, summarizeTests } from "@workbook/grading-core";
export { openRunJudge } from "./grade-in-processes.ts";
export {
  judgeTests,
  protocolsOf,
  type TestsGrade,
  type TestsSettings,
} from "./grade-own-tests.ts";
export { type GradeRun, inReportOrder, type OnRecord, reportOf } from "./grade-run.ts";
export { rejectLostRequirements } from "./lost-requirements.ts";
export { cacheFolder } from "./package-builds.ts";
export { runRequirements } from "./run-requirements.ts";
export { clearAbandonedFolders, createScratchFolder, readStartTime } from "./scratch-folders.ts";
export type { CheckResult } from "./self-test-checks.ts";
export { hashCourseTests } from "./staged-tests.ts";
