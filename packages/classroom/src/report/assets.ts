/** Bundles the pages' script and style sheet from `browser/`, once for each process. */
import { createHash } from "node:crypto";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { runScript } from "@workbook/diagram";
import { memoize } from "@workbook/intake/internal";
import { buildSync } from "esbuild";

const sources = fileURLToPath(new URL("./browser", import.meta.url));

const bundle = memoize((entry: string) => {
  const entryPoints = [join(sources, entry)];
  const { outputFiles } = buildSync({ entryPoints, bundle: true, minify: true, write: false, target: "es2022" });
  return outputFiles.map(({ text }) => text).join("");
});

/**
 * Bundles a script, with its hash for the page's Content Security Policy. The player for failing runs is large, so only
 * `page-with-runs.ts` includes it.
 */
export const bundleScript = memoize((entry: "page.ts" | "page-with-runs.ts" | "debrief.ts") => {
  const text = bundle(entry);
  return { text, hash: `sha256-${createHash("sha256").update(text).digest("base64")}` };
});

/** Bundles the CSS: the colors of the run player, and the pages' own rules. */
export function bundleStyle(entry: "style.css" | "debrief.css"): string {
  return runScript.style + bundle(entry);
}
