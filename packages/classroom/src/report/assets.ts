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

/** A script, and the hash by which a page's policy allows it. The run player is large, so only one of them has it. */
export const bundleScript = memoize((entry: "page.ts" | "page-with-runs.ts") => {
  const text = bundle(entry);
  return { text, hash: `sha256-${createHash("sha256").update(text).digest("base64")}` };
});

/** The board's palette, and the pages' own rules. */
export function bundleStyle(): string {
  return runScript.style + bundle("style.css");
}
