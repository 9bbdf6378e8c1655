/** A learner's folder around a course that npm installs again. */

import { readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { createTempFolder, writeFiles } from "@workbook/test-kit";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { progressOf, readProgress } from "../../src/progress.ts";
import { readyCourse } from "../../src/ready-course.ts";
import { isReady } from "../../src/update/is-ready.ts";
import { exercises, first, solve, type Texts, workOn } from "./small-course.ts";

beforeEach(() => void vi.spyOn(process.stderr, "write").mockReturnValue(true));
afterEach(() => void vi.restoreAllMocks());

/** The folder's own manifest, from a version of the course without `check`. */
const manifest = { name: "mine", scripts: { grade: "workbook grade --strict", lint: "biome check" } };

const hidden = "exercises/00-warm-up/grading/hidden.test.ts";

/** Installs a version of the package, as npm does: in place of the one before. */
function install(home: string, version: string, texts: Texts): string {
  const root = join(home, "node_modules", "distributed-transactions-workbook");
  rmSync(root, { recursive: true, force: true });
  const readme = "| `npm run grade -- 01` | grades |\n";
  return writeFiles(root, {
    ...texts,
    "README.md": readme,
    "package.json": JSON.stringify({ version, workspaces: [] }),
  });
}

/** A learner's folder with four solved exercises, and the place of its course. */
function begun(): { readonly home: string; readonly root: string } {
  const home = createTempFolder();
  const root = install(home, "1.0.0", { ...first, [hidden]: "// hidden\n" });
  const files = Object.entries(first).filter(([path]) => /exercises.*(README|given|test)/.test(path));
  writeFiles(home, { ...Object.fromEntries(files), "package.json": JSON.stringify(manifest) });
  readyCourse(root);
  solve(home, exercises.slice(0, 4));
  return { home, root };
}

it.each([
  ["another version", "1.1.0"],
  ["another build of the same version", "1.0.0"],
])("the learner's folder follows %s of the package, and keeps all work", (_, version) => {
  const { home, root } = begun();
  const work = workOn(home, exercises.slice(0, 4));

  const lesson = "exercises/01-two-phase-commit/README.md";
  const starter = "exercises/04-saga/starter/node.ts";
  install(home, version, {
    ...first,
    [hidden]: "// harder\n",
    [lesson]: "a better lesson\n",
    [starter]: "// better\n",
  });
  expect(isReady(root)).toBe(false);
  readyCourse(root);
  expect(process.stderr.write).toHaveBeenCalledWith(expect.stringContaining("starters of 04"));
  expect(workOn(home, exercises.slice(0, 4))).toEqual(work);
  expect(readFileSync(join(home, lesson), "utf8")).toBe("a better lesson\n");
  expect(readFileSync(join(home, "exercises/04-saga/src/node.ts"), "utf8")).toBe("// better\n");
  const { again } = progressOf(readProgress(home), "00-warm-up");
  expect(again).toBe(true);
  expect(isReady(root)).toBe(true);
});

it("the learner's folder gets pages and commands that are new in the package, and keeps the learner's own commands", () => {
  const { home, root } = begun();
  install(home, "1.1.0", { ...first, "docs/GLOSSARY.md": "words\n", "docs/HACKING.md": "for others\n" });
  readyCourse(root);
  expect(readdirSync(join(home, "docs"))).toEqual(["GLOSSARY.md", "typedoc.config.js"]);
  const { name, scripts } = JSON.parse(readFileSync(join(home, "package.json"), "utf8"));
  expect(name).toBe("mine");
  expect(scripts).toMatchObject({ ...manifest.scripts, check: "workbook check" });
});

it("the learner's folder needs no update while the package is unchanged", () => {
  const { home, root } = begun();
  readyCourse(root);
  expect(isReady(root)).toBe(true);
  rmSync(join(home, "exercises/04-saga/src"), { recursive: true });
  expect(isReady(root)).toBe(false);
});
