/** A learner's new folder. */

import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createTempFolder } from "@workbook/test-kit";
import { beforeAll, describe, expect, it } from "vitest";
import { writeLearnerFolder } from "../src/init/learner-files.ts";
import { root } from "../src/installation.ts";

const folder = createTempFolder("learner-");
beforeAll(() => writeLearnerFolder(root, folder, "mine", { dependency: "0.1.0" }));

const read = (path: string) => JSON.parse(readFileSync(join(folder, path), "utf8"));

describe("a learner's folder", () => {
  it("has the lesson, the given code, the visible requirements, and a copy of the starter", () => {
    const exercise = join(folder, "exercises", "00-warm-up");
    expect(readdirSync(exercise).sort()).toEqual(
      ["README.md", "given", "package.json", "pictures", "src", "test", "tsconfig.json", "vitest.config.ts"].sort(),
    );
    const starter = join(root, "exercises", "00-warm-up", "starter");
    expect(readFileSync(join(exercise, "src", "shop.ts"))).toEqual(readFileSync(join(starter, "shop.ts")));
  });

  it("has the pages for learners, but not those for instructors", () => {
    const pages = ["WRITING-NODES", "COMMON-MISTAKES", "MUTANTS", "TEACHING", "instructors"];
    expect(pages.filter((name) => existsSync(join(folder, "docs", `${name}.md`)))).toEqual(pages.slice(0, 3));
  });

  it("has the commands that messages name, and depends on the course's package", () => {
    const { scripts, dependencies, name } = read("package.json");
    expect({ name, dependencies }).toEqual({
      name: "mine",
      dependencies: { "distributed-transactions-workbook": "0.1.0" },
    });
    expect(scripts).toMatchObject({ start: "workbook start", grade: "workbook grade", update: "workbook update" });
  });

  it("has a README with these commands, and no others", () => {
    const text = readFileSync(join(folder, "README.md"), "utf8");
    const named = [...text.matchAll(/^\| `npm run ([\w-]+)/gm)].map(([, command]) => command);
    expect(Object.keys(read("package.json").scripts)).toEqual(expect.arrayContaining(named));
    expect(named).toContain("hint");
  });

  it("has a README that links to the pages in the folder", () => {
    const text = readFileSync(join(folder, "README.md"), "utf8");
    const links = [...text.matchAll(/\]\(([^)]+)\)/g)].map(([, path]) => path!);
    expect(links).toContain("docs/GLOSSARY.md");
    expect(links.filter((path) => !existsSync(join(folder, path)))).toEqual([]);
  });

  it("has an index of exactly the pages in the folder", () => {
    const index = readFileSync(join(folder, "docs/README.md"), "utf8");
    const links = [...index.matchAll(/\]\(([^)]+)\)/g)].map(([, path]) => path);
    expect(new Set(["README.md", "pictures", "typedoc.config.js", ...links])).toEqual(
      new Set(readdirSync(join(folder, "docs"))),
    );
  });

  it("has a manifest for each exercise that asks no registry for the course's own packages", () => {
    const manifest = read("exercises/00-warm-up/package.json");
    expect(manifest).not.toHaveProperty("dependencies");
    expect(manifest).toMatchObject({
      scripts: { grade: "workbook grade 00", typecheck: "workbook check 00" },
      imports: { "#given/*": "./given/*" },
    });
  });

  it.each([".", "docs"])("stops TypeDoc in %s before it can replace a docs folder", (path) => {
    const cwd = join(folder, path);
    const { status, stderr } = spawnSync(process.execPath, ["typedoc.config.js"], { cwd, encoding: "utf8" });

    expect({ status, stderr }).toEqual({ status: 1, stderr: expect.stringContaining("npm start") });
    expect(read("tsconfig.base.json").typedocOptions).toEqual({ out: ".workbook/typedoc" });
  });

  const entries = ["*", "grading/internal/function-tests", "properties/internal/anomalies"];
  it.each(entries)("lets an editor find the types of @workbook/%s where npm puts the course", (entry) => {
    const [place] = read("tsconfig.base.json").compilerOptions.paths[`@workbook/${entry}`];
    const inCourse = place.replace("./node_modules/distributed-transactions-workbook", root).replace("*", "harness");
    expect(existsSync(inCourse)).toBe(true);
  });
});
