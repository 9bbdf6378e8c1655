/** File operations that behave alike on Linux, macOS and Windows. Documented in files.d.ts. */
import { copyFileSync, mkdirSync, readdirSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";

// They're defined there because that script must work without any other file.
export const { isInUse, renameWithRetry } = createRequire(import.meta.url)("../setup/finish-update.cjs");

export function copyRecursive(from, to) {
  if (!statSync(from).isDirectory()) {
    mkdirSync(dirname(to), { recursive: true });
    return copyFileSync(from, to);
  }

  mkdirSync(to, { recursive: true });
  for (const name of readdirSync(from)) copyRecursive(join(from, name), join(to, name));
}

export { isInside } from "./paths.js";
