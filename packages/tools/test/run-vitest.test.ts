/** @module-tag thorough */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { folderWith } from "@workbook/test-kit";
import { expect, it } from "vitest";
import type { ResultGroup } from "../src/cli/tally.ts";
import { tags } from "../src/test/projects.ts";
import { runVitest } from "../src/test/run-vitest.ts";

it("each package is reported once, with what failed, hung or was skipped", async () => {
  const root = folderWith({
    "packages/good/a.test.js": 'it("a", () => {}); it("slow", { tags: "thorough" }, () => {});',
    "packages/good/b.test.js": 'describe.runIf(false)("with podman", () => { it("b", () => {}); it("c", () => {}); });',
    "packages/bad/hangs.test.js": 'it("hangs", { timeout: 1 }, () => new Promise(() => {}));',
    "packages/bad/hook.test.js":
      'describe("set up", () => { afterAll(() => { throw new Error("no"); }); it("d", () => {}); });',
    "packages/bad/syntax.test.js": "it(",
  });
  const projects = [{ test: { name: "toy", root, globals: true, tags } }];
  const groups: ResultGroup[] = [];
  const { exitCode } = process;
  await runVitest(root, { projects, tag: "!thorough", workers: 1 }, (group) => groups.push(group));
  process.exitCode = exitCode;
  const summary = groups.map(({ name, results, skipped }) => ({
    name,
    passed: results.filter(({ ok }) => ok).length,
    failed: results.flatMap(({ ok, name }) => (ok ? [] : name)).sort(),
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

it("a self-test counts as its check results, and fails by itself if it throws", async () => {
  const results = '[{ name: "a", ok: true }, { name: "b", ok: true }]';
  const root = folderWith({
    "graders.test.js": `
      describe("passes", () => it("x", ({ task }) => { task.meta.results = ${results}; }));
      describe("fails", () => it("x", ({ task }) => { task.meta.results = [{ name: "c", ok: false }]; throw new Error("no"); }));
      describe("throws", () => it("x", ({ task }) => { task.meta.results = ${results}; throw new Error("no"); }));`,
  });
  const lines: string[] = [];
  const { exitCode } = process;
  await runVitest(root, { projects: [{ test: { name: "graders", root, globals: true } }] }, ({ name, results }) =>
    lines.push(...results.map((result) => `${name}: ${result.name} ${result.ok}`)),
  );
  process.exitCode = exitCode;
  expect(lines).toEqual(["passes: a true", "passes: b true", "fails: c false", "throws: throws > x false"]);
});

async function runToy(root: string, bails: boolean): Promise<ResultGroup[]> {
  const groups: ResultGroup[] = [];
  const { exitCode } = process;
  await runVitest(root, { projects: [{ test: { name: "toy", root, globals: true } }], bails }, (group) =>
    groups.push(group),
  );
  process.exitCode = exitCode;
  return groups;
}

it("a run that bails reports its first failure, and names only that file for a rerun", async () => {
  const root = folderWith({
    // Vitest starts with the larger file.
    "packages/a/bad.test.js": 'it("first", () => expect(1).toBe(2)); it("second", () => expect(1).toBe(2));',
    "packages/a/later.test.js": 'it("third", () => expect(1).toBe(2));',
  });

  expect(await runToy(root, true)).toMatchObject([
    {
      results: [{ name: "packages/a/bad.test.js > first", ok: false }],
      skipped: [],
      rerunArgs: ["packages/a/bad.test.js"],
    },
  ]);
});

it("a missing snapshot fails, and isn't written", async () => {
  const root = folderWith({ "packages/a/a.test.js": 'it("a", () => expect(1).toMatchSnapshot());' });

  expect(await runToy(root, false)).toMatchObject([{ results: [{ ok: false }] }]);
  expect(readdirSync(join(root, "packages/a"))).toEqual(["a.test.js"]);
});
