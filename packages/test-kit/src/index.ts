/**
 * Internal: helpers for the workbook's own tests. They depend on no other package, so that every package can use them.
 */
export { writeZip, zipOf } from "./archives.ts";
export { newClass } from "./class-folder.ts";
export { createTempFolder, folderWith, writeFiles } from "./folders.ts";
export { sampleForGate } from "./gate.ts";
export { getPage } from "./get-page.ts";
export { git } from "./git.ts";
export { canLinkFiles, canLinkFolders, hasGit, isUnix, keepsCreationTimes } from "./system.ts";
export { startVisit, waysToLeave, webSocketHeaders } from "./visitor.ts";
export { WatchedProcess, waitUntil, withTimeout } from "./waits.ts";
