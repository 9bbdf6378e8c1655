/** Internal: the public names, and those that only the command line needs. */

export { grouped, parseClassTime } from "@workbook/intake/internal";
export { expandDownloads } from "./collect-downloads.ts";
export { readHandIns } from "./hand-ins.ts";
export * from "./index.ts";
export { describeChanges } from "./look-at.ts";
export { updateNotes } from "./notes.ts";
export { solutionsPage } from "./report/sources.ts";
export { reviewPage } from "./report/write-report.ts";
