/** Earlier names of exports. Programs that were written with them keep working. */

/** @deprecated The search is single-threaded now, so the returned function starts no workers. */
export async function workerThreads(): Promise<(count: number) => readonly never[]> {
  return () => [];
}
