/** Internal: what it takes to run single searches on code that changes between them. */
export type { SmallSearch } from "@workbook/grading-core/internal";
export { openWorker } from "./grade-in-processes.ts";
export type { WorkerProcess } from "./worker-pool.ts";
