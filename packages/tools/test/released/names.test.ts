/**
 * Every name that a release has exported is still exported, so that programs which import it keep working.
 *
 * @module-tag classes
 */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { readExports } from "./exported-names.ts";

const read = (path: string) => readFileSync(new URL(`../../../../${path}`, import.meta.url), "utf8");

const sections = read("packages/tools/test/released/names.txt")
  .split(/^(?=@)/m)
  .slice(1)
  .map((section) => {
    const [entry = "", kind = "", ...names] = section.trim().split(/\s+/);
    return { entry, kind, names };
  });

it.each(sections)("$entry still exports its released $kind", ({ entry, kind, names }) => {
  const exported = readExports(entry, read);
  const missing = names.filter((name) => (kind === "types" ? !exported.has(name) : exported.get(name) !== "value"));
  expect(missing, "restore these names as deprecated re-exports in the package's compat.ts").toEqual([]);
});
