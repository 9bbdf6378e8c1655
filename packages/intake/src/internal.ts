/** Internal: the public names, and those that only `classroom` needs. */

export { parseClassTime } from "./class-settings.ts";
export { listUploads } from "./collect/find-sources.ts";
export { findUpload } from "./collect/platforms.ts";
export * from "./index.ts";
export { memoized } from "./lists.ts";
export { isParticipant } from "./read/student-id.ts";
export { taskIn } from "./read/task-name.ts";
