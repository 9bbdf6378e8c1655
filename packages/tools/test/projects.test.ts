import { basename, join } from "node:path";
import { folderWith, writeFiles } from "@workbook/test-kit";
import { describe, expect, it } from "vitest";
import { quickProject, requestedProjects, selectProjects } from "../src/test/projects.ts";
import { listSuites } from "../src/test/suites.ts";

const project = () =>
  folderWith({
    "package.json": JSON.stringify({ workspaces: ["packages/*"] }),
    "packages/tools/package.json": "{}",
    "packages/tools/test/fast.test.ts": "",
    "packages/tools/test/slow.test.ts": `/** @module-${"tag"} thorough */`,
    "packages/site/test/browser/site.test.ts": "",
  });

describe("the workbook's own tests", () => {
  it("run before a release if they have that tag, which the gate leaves out", () => {
    const root = folderWith({
      "package.json": JSON.stringify({ workspaces: ["packages/*"] }),
      "packages/a/package.json": "{}",
      "packages/a/test/fast.test.ts": "",
      "packages/b/package.json": "{}",
      "packages/b/test/deep/file.test.ts": `/** @module-${"tag"} release */`,
      "packages/b/test/one.test.ts": `it("is slow", { tags: "${"release"}" }, run);`,
    });

    const releaseFiles = listSuites(root, "release").flatMap(({ files }) => files);
    const files = selectProjects(root, releaseFiles).map(({ test }) => [test?.name, test?.include?.toSorted()]);
    expect(files).toEqual([["b", ["test/deep/file.test.ts", "test/one.test.ts"]]]);
    expect(listSuites(root, "gate").flatMap(({ files }) => files)).toEqual([
      "packages/a/test/fast.test.ts",
      "packages/b/test/one.test.ts",
    ]);
  });

  it("are split into suites by what their tags say that they read", () => {
    const root = writeFiles(project(), {
      "packages/site/package.json": "{}",
      "packages/tools/test/lessons.test.ts": `/** @module-${"tag"} course */`,
    });

    expect(listSuites(root).map(({ task, files }) => [task, ...files.map((file) => basename(file))])).toEqual([
      ["browser:course", "site.test.ts"],
      ["test:code", "fast.test.ts", "slow.test.ts"],
      ["test:course", "lessons.test.ts"],
    ]);
  });

  it("can't be in two suites", () => {
    const tags = ["course", "hidden"].map((tag) => `/** @module-${"tag"} ${tag} */`).join("\n");
    const root = writeFiles(project(), { "packages/tools/test/both.test.ts": tags });

    expect(() => listSuites(root)).toThrow("both.test.ts has the tags course and hidden");
  });

  it.each([
    ["", []],
    ["run --ui exercises/01", []],
    ["run --project tools", ["tools"]],
    ["run ROOT/packages/tools/test", ["tools"]],
    ["run --project=graders", ["tools", "graders"]],
    ["run --project quick", ["tools", "quick"]],
    ["run --project browser", ["tools", "browser"]],
    ["run ROOT/packages/site/test/browser/site.test.ts", ["tools", "browser"]],
  ])('join "vitest %s" as %j', (command, names) => {
    const root = project();
    const words = command.split(" ").map((word) => word.replace(/^ROOT(.*)/, (_, path) => join(root, path)));
    expect(requestedProjects(root, words).map(({ test }) => test?.name)).toEqual(names);
  });

  it("have a timeout, and a quick run leaves out slow files and the browser", () => {
    const { exclude, testTimeout, hookTimeout } = quickProject(project()).test!;
    expect(exclude).toEqual(["packages/site/test/browser/**", "packages/tools/test/slow.test.ts", "**/._*"]);
    expect(Math.min(testTimeout!, hookTimeout!)).toBeGreaterThan(0);
  });
});
