/** @module-tag thorough */
import { expect, it } from "vitest";
import type { Group } from "../src/fact.ts";
import { thorough } from "../src/tasks/unit-test-projects.ts";
import { runUnitTests } from "../src/unit-tests.ts";
import { folderWith } from "./support/folder.ts";

it("each package is reported once, with what failed, hung or was skipped", async () => {
  const root = folderWith({
    "packages/good/a.test.js": 'it("a", () => {}); it("slow", { tags: "thorough" }, () => {});',
    "packages/good/b.test.js": 'describe.runIf(false)("with podman", () => { it("b", () => {}); it("c", () => {}); });',
    "packages/bad/hangs.test.js": 'it("hangs", { timeout: 1 }, () => new Promise(() => {}));',
    "packages/bad/hook.test.js":
      'describe("set up", () => { afterAll(() => { throw new Error("no"); }); it("d", () => {}); });',
    "packages/bad/syntax.test.js": "it(",
  });
  const projects = [{ test: { name: "toy", root, globals: true, tags: [thorough] } }];
  const groups: Group[] = [];
  const { exitCode } = process;
  await runUnitTests(root, { projects, tag: "!thorough", workers: 1 }, (group) => groups.push(group));
  process.exitCode = exitCode;
  const summary = groups.map(({ name, facts, skipped }) => ({
    name,
    passed: facts.filter(({ ok }) => ok).length,
    failed: facts.flatMap(({ ok, name }) => (ok ? [] : name)).sort(),
    skipped,
  }));
  expect(summary.sort((a, b) => a.name.localeCompare(b.name))).toEqual([
    {
      name: "packages/bad",
      passed: 1,
      failed: ["hangs.test.js > hangs", "hook.test.js", "syntax.test.js"].map((name) => `packages/bad/${name}`),
      skipped: [],
    },
    { name: "packages/good", passed: 1, failed: [], skipped: Array(2).fill("packages/good/b.test.js > with podman") },
  ]);
});
