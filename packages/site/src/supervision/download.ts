/** Downloads with a watchdog and one retry. Only silence times out, so a slow download can take as long as it needs. */
import { sleep } from "../util.ts";
import { SiteError } from "./problem.ts";
import { Watchdog } from "./watchdog.ts";

const silenceLimitSeconds = 30;
const retryDelayMs = 1_000;

/**
 * Downloads share one connection, where one may have to wait for another. So progress in any download resets the
 * watchdogs of all.
 */
const watchdogs = new Set<Watchdog>();

/** Gets the number of bytes so far. A retry starts again from 0. */
type OnProgress = (loadedBytes: number) => void;

/**
 * Downloads a gzipped asset and decompresses it. Its checksum reveals a truncated or corrupt file.
 * @throws SiteError when both attempts fail
 */
export function fetchCompressed(url: string, onProgress?: OnProgress): Promise<Response> {
  const decompress = async (file: Blob) => {
    const stream = file.stream().pipeThrough(new DecompressionStream("gzip"));
    return new Response(await new Response(stream).arrayBuffer());
  };
  return fetchAndDecode(url, decompress, onProgress);
}

/** @throws SiteError when both attempts fail */
export function fetchJson<T>(url: string, onProgress?: OnProgress): Promise<T> {
  return fetchAndDecode(url, async (file) => JSON.parse(await file.text()), onProgress);
}

/**
 * @param decode throws if the file is damaged
 * @throws SiteError when both attempts fail
 */
export async function fetchAndDecode<T>(
  url: string,
  decode: (file: Blob) => Promise<T>,
  onProgress: OnProgress = () => {},
): Promise<T> {
  const attempt = async (cache: RequestCache) => {
    const file = await fetchFile(url, cache, onProgress);
    return decode(file).catch(() => Promise.reject(new SiteError({ code: "download-corrupt" })));
  };

  try {
    return await attempt("default");
  } catch {
    await sleep(retryDelayMs);
    // The browser may have cached the damaged file.
    return attempt("reload");
  }
}

async function fetchFile(url: string, cache: RequestCache, onProgress: OnProgress): Promise<Blob> {
  const controller = new AbortController();
  const watchdog = new Watchdog(silenceLimitSeconds, () => controller.abort());
  watchdogs.add(watchdog);
  onProgress(0);

  try {
    const response = await fetch(url, { cache, signal: controller.signal });
    if (!response.ok) throw new SiteError({ code: "download-rejected", status: response.status });
    return await readBody(response, (loadedBytes) => {
      for (const each of watchdogs) each.feed();
      onProgress(loadedBytes);
    });
  } catch (error) {
    if (error instanceof SiteError) throw error;
    throw new SiteError({ code: controller.signal.aborted ? "download-stalled" : "download-failed" });
  } finally {
    watchdog.stop();
    watchdogs.delete(watchdog);
  }
}

async function readBody({ body }: Response, onProgress: OnProgress): Promise<Blob> {
  const chunks: BlobPart[] = [];
  let loadedBytes = 0;

  // Safari can't iterate over a stream.
  const reader = body?.getReader();
  for (let next = await reader?.read(); next?.value; next = await reader?.read()) {
    chunks.push(next.value);
    loadedBytes += next.value.length;
    onProgress(loadedBytes);
  }
  return new Blob(chunks);
}
