/** Lazy loading of chunks, and recovery when a new deployment has removed them. */
import { Watchdog } from "../supervision/watchdog.ts";
import { sleep } from "../util.ts";

export const loadFailedMessage =
  "This part of the page couldn't be loaded. Either the site has been updated or you're offline";

/** The field of `history.state` that names the chunk for which the page was reloaded. */
const stateField = "loadedFor";
/** How long to wait for a reload to start. The browser may ask the user first. */
const reloadTimeoutMs = 5_000;
/** An import reports no progress, so this must be enough for the largest chunk on the slowest connection. */
const chunkLimitSeconds = 180;
const pageLimitSeconds = 30;

export function wasReloadedFor(chunk: string): boolean {
  return (history.state as Readonly<Record<string, unknown>> | null)?.[stateField] === chunk;
}

/**
 * Loads a chunk. If a new deployment has removed its files, reloads the page, at most once.
 * @throws Error when reloading didn't help, or when there is no connection
 */
export async function loadChunk<T>(chunk: string, load: () => Promise<T>): Promise<T> {
  const markReload = (value: string | undefined) => history.replaceState({ ...history.state, [stateField]: value }, "");

  try {
    const result = await limitWait(load());
    if (!import.meta.env.SSR && wasReloadedFor(chunk)) markReload(undefined);
    return result;
  } catch (error) {
    const page = wasReloadedFor(chunk)
      ? undefined
      : await limitWait(fetch(location.href, { cache: "no-store" }), pageLimitSeconds).catch(() => undefined);
    markReload(page?.ok ? chunk : undefined);
    if (page?.ok) {
      location.reload();
      await sleep(reloadTimeoutMs);
    }
    throw error;
  }
}

/** @throws Error when the loading takes longer than the limit */
export function limitWait<T>(loading: Promise<T>, limitSeconds = chunkLimitSeconds): Promise<T> {
  return new Promise((resolve, reject) => {
    const watchdog = new Watchdog(limitSeconds, () => reject(new Error(loadFailedMessage)));
    loading.then(resolve, reject).finally(() => watchdog.stop());
  });
}
