/** Internal: V8's settings for a process that runs searches, be it a grade's worker or one of the project's tests. */

/** A search allocates millions of short-lived objects, so a larger young generation means fewer garbage collections. */
const heapFlags = ["--min-semi-space-size=32", "--max-semi-space-size=32"];

/**
 * On Node.js 20, the optimizing compiler takes a third of a worker's CPU time, often for functions that only one search
 * uses. With a larger budget, it waits until a function is hotter. Later versions don't have this flag.
 */
const compilerFlags = process.versions.node.startsWith("20.") ? ["--interrupt-budget=250000"] : [];

export const v8Flags = [...heapFlags, ...compilerFlags];
