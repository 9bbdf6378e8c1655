/** Internal: compares paths. */

/** True if the path is the folder or lies below it, however the two are spelled. */
export function isInside(folder: string, path: string): boolean;
