/** Internal: the public names, and those that only the command line needs. */

export {
  applyEncodings,
  type EncodingOptions,
  expandTaskName,
  grouped,
  isTests,
  listedIn,
  listUploaders,
  namesAt,
  parseClassTime,
  readEveryone,
  saveFile,
  sharesDeadline,
  shortNameOf,
  updateHistory,
} from "@workbook/intake/internal";
export { groupByGrade, listFalls } from "./attention/needs-attention.ts";
export { expandDownloads, finishCollecting } from "./downloads/collect-downloads.ts";
export { saveEditedSubmissions } from "./downloads/edited-submissions.ts";
export { confirmCollected, isEmailedWork, storeEmailedWork, withdrawEmailedWork } from "./downloads/emailed-work.ts";
export { abbreviateTask } from "./downloads/store-download.ts";
export { readSubmissions } from "./downloads/submission-times.ts";
export { reviewFolder } from "./forget/review-pages.ts";
export * from "./index.ts";
export { finishRecovery, logNewDownloads, recoverFromMerge } from "./merges/merge-recovery.ts";
export { planRedo } from "./merges/redo-decisions.ts";
export { resolveResultConflicts } from "./merges/result-conflicts.ts";
export { listPersonalPages } from "./publish/feedback-archives.ts";
export {
  completeRecords,
  type Preview,
  type Publication,
  previewClass,
  publishClass,
  type Revision,
} from "./publish/publish.ts";
export { reviewPage } from "./publish/write-report.ts";
export { findQuestions, type Sheet, type SheetRequest } from "./questions/find-questions.ts";
export { logDecision } from "./records/decisions.ts";
export { logDownloads } from "./records/download-log.ts";
export { findTombstones } from "./records/forgotten.ts";
export { acceptUnmatched, identifyChange, updateNotes, withManualTime } from "./records/notes.ts";
export { readPublished, updatePublished } from "./records/published.ts";
export { loadSolutionsPage } from "./report/solutions-page.ts";
export { describeSheet } from "./report/submission/questions.ts";
export { requireClassGrader } from "./standings/grade-class.ts";
export { listRepricedTasks } from "./standings/graded-class.ts";
export { isKept, rememberEarlierResults } from "./standings/grader-changes.ts";
export { listOtherDueDates } from "./standings/moodle-dates.ts";
export { watchPublishedWork } from "./standings/recollected-work.ts";
export { removeTask, requireStudent } from "./storage/change-settings.ts";
export { gitFileNames, requireMerged, writeGitFiles } from "./storage/git-files.ts";
export { clearLeftovers } from "./storage/leftovers.ts";
export { lockFileOf } from "./storage/lock-class.ts";
export { timeAfter } from "./storage/log-file.ts";
