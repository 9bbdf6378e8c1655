/** A lesson's SVG pictures embed their run in `<metadata>`: as JSON for the board, and as a token to replay. */
import type { NarratedRun } from "@workbook/diagram/board";
import type { Figure } from "@workbook/diagram/internal/figure";
import { fetchAndDecode } from "../supervision/download.ts";

/** `undefined` if the picture embeds no run. Only a run with a story has a `figure`. */
export async function fetchEmbeddedRun(url: string): Promise<(NarratedRun & { figure?: Figure }) | undefined> {
  return (await fetchMetadata(url))?.run;
}

/** The run and its token; `undefined` if the picture embeds no run. */
export async function fetchMetadata(url: string): Promise<{ run: NarratedRun; token: string } | undefined> {
  try {
    const picture = await fetchAndDecode(url, (file) => file.text());
    const metadata = new DOMParser().parseFromString(picture, "image/svg+xml").querySelector("metadata");
    if (!metadata) return undefined;
    return { run: JSON.parse(metadata.textContent), token: metadata.getAttribute("data-token") ?? "" };
  } catch {
    // The caller falls back to the static picture.
    return undefined;
  }
}
