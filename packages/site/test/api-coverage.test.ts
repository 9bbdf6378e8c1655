/** The build's check that every imported name is in the API reference. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createTempFolder } from "@workbook/test-kit";
import { expect, it } from "vitest";
import { checkCoverage } from "../src/typedoc/coverage.ts";

it("names a guide's import that only another package's entry would cover", () => {
  const root = createTempFolder("api-coverage-");
  for (const folder of ["docs", "exercises"]) mkdirSync(join(root, folder));
  writeFileSync(join(root, "docs/GUIDE.md"), 'import { type Node, always as a } from "@workbook/checker";\n');
  const entry = (module: string, name: string) => ({ module, name, file: "", url: "" });

  const entries = [entry("checker", "Node"), entry("harness", "always")];
  expect(() => checkCoverage(root, entries)).toThrow(":\n  docs/GUIDE.md: always from checker\nCorrect");
  expect(() => checkCoverage(root, [...entries, entry("checker", "always")])).not.toThrow();
});
