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

it("names what a hidden requirement of the course imports, unless that comes from an internal entry", () => {
  const root = createTempFolder("api-coverage-");
  const folder = join(root, "exercises/50-own");
  mkdirSync(join(folder, "grading"), { recursive: true });
  writeFileSync(join(folder, "exercise.json"), JSON.stringify({ id: "50-own", title: "Own", strict: true }));
  writeFileSync(
    join(folder, "grading/hidden.test.ts"),
    'import { Sandbox } from "@workbook/harness";\nimport { plural } from "@workbook/harness/internal";\n',
  );

  expect(() => checkCoverage(root, [])).toThrow(
    ":\n  exercises/50-own/grading/hidden.test.ts: Sandbox from harness\nCorrect",
  );
});

it("skips a package that an edition has only as a black box", () => {
  const root = createTempFolder("api-coverage-");
  for (const folder of ["docs", "exercises", "packages/protocols/src"])
    mkdirSync(join(root, folder), { recursive: true });
  writeFileSync(join(root, "docs/GUIDE.md"), 'import { twoPhaseCommit } from "@workbook/protocols";\n');
  expect(() => checkCoverage(root, [])).toThrow("twoPhaseCommit from protocols");

  writeFileSync(join(root, "packages/protocols/src/index.d.ts"), "");
  expect(() => checkCoverage(root, [])).not.toThrow();
});
