/**
 * What `vitest.config.ts` files import. Vite leaves imported packages to Node.js, and Node.js 20 can't load TypeScript.
 * So this entry is JavaScript, and has the launcher build the rest.
 */
import { basename, dirname } from "node:path";
import { fileURLToPath } from "node:url";
import { linkPackages } from "../../../launcher/setup/link-packages.cjs";
import { loadSource } from "../../../launcher/src/program-file.js";

// An installed course has no links to its own packages until the first command makes them.
linkPackages(dirname(fileURLToPath(new URL("../../../../package.json", import.meta.url))));
const config = await loadSource(new URL("config.ts", import.meta.url));

/** Documented in index.d.ts. */
export const defineCourse = config.defineCourse;

/** Documented in index.d.ts. */
export function defineExercise(configUrl) {
  return config.defineExercise(basename(dirname(fileURLToPath(configUrl))));
}
