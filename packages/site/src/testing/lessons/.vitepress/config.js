/**
 * A cut-down course site for benchmarks and pictures, with some lessons and a few pages of docs. It builds in seconds,
 * and those pages are the real ones.
 */
import { fileURLToPath } from "node:url";
import { loadSource } from "@workbook/launcher";

const fromRoot = (path) => fileURLToPath(new URL(`../../../../../../${path}`, import.meta.url));
const { default: site } = await loadSource(new URL("../../../config.ts", import.meta.url));
/** The ids of exercises without a page. `buildLessons` sets them. */
const { LEFT_OUT: excludedIds = "" } = process.env;

export default {
  ...site,
  srcDir: fromRoot(""),
  srcExclude: [
    "*.md",
    "docs/[^BCGHMi]*.md",
    "docs/HACKING.md",
    "docs/*/**",
    "packages/**",
    "solutions/**",
    "exercises/README.md",
    "exercises/*/*/**",
    ...excludedIds.split(" ").flatMap((id) => (id === "" ? [] : `exercises/${id}/**`)),
  ],
  outDir: fromRoot("node_modules/.cache/workbook/lessons"),
  cacheDir: fromRoot("node_modules/.cache/workbook/lessons-cache"),
  ignoreDeadLinks: true,
  themeConfig: { ...site.themeConfig, search: undefined },
};
