/** Internal: file operations that behave alike on Linux, macOS and Windows. */

/** True for the errors with which Windows refuses to touch a file or folder that another program has open. */
export function isInUse(error: unknown): boolean;

/**
 * Like `renameSync`, but waits up to three seconds for a virus scanner, an indexer or a sync client to close the file.
 */
export function renameWithRetry(from: string, to: string): void;

/**
 * Copies a file or a folder, following links. On Windows, the `cpSync` of Node.js 22 crashes on a path that isn't
 * ASCII.
 */
export function copyRecursive(from: string, to: string): void;

export { isInside } from "./paths.js";
