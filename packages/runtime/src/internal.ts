/**
 * Internal: the parts that `postgres` shares. Unlike the package's index, they need no exercise.
 *
 * @packageDocumentation
 */
export { LogFile } from "./log-file.ts";
export { inTemporaryFolder } from "./temporary-folder.ts";
