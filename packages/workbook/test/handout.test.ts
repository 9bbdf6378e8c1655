/**
 * The files that learners get, judged by content: they contain no passage of a hidden file.
 *
 * @module-tag thorough
 */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "@workbook/course/internal/installation";
import { filesOf, first, type Texts, unpack } from "@workbook/course/internal/test/update/small-course";
import { refreshEdition } from "@workbook/course/internal/update/update-course";
import { createTempFolder, folderWith, writeFiles } from "@workbook/test-kit";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { publishInto } from "../src/commands/handout.ts";
import { blackBoxManifest, buildBlackBoxFiles } from "../src/handout/black-boxes.ts";
import { describeSelection, learnerReadme, replacedParts } from "../src/handout/edition-readme.ts";
import { learnerChangelog, learnerPackage } from "../src/handout/instructors-only.ts";
import { isForLearners, learnerLock, learnerManifest, listTrackedFiles } from "../src/handout/learner-edition.ts";
import { inThisProcess } from "./command.ts";

const files = listTrackedFiles(root);
const textOf = (path: string) => readFileSync(join(root, path), "utf8");
const isText = (path: string) => /\.(ts|md|json)$/.test(path) && path !== "package-lock.json";

/**
 * Passages of a file: several lines in a row that are equal in two files are no coincidence. Imports say nothing of a
 * solution.
 */
function passagesOf(path: string): string[] {
  const lines = textOf(path)
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "" && !line.startsWith("import ") && !line.startsWith("*"));
  return lines
    .map((_, index) => lines.slice(index, index + 4).join("\n"))
    .filter((passage) => passage.split("\n").length === 4 && passage.length >= 120);
}

describe("a handout", () => {
  it("contains no solution file and no hidden requirement", () => {
    const hidden = files.filter((path) => !isForLearners(path));
    expect(hidden.some((path) => path.startsWith("solutions/01-two-phase-commit/src/"))).toBe(true);
    expect(hidden.some((path) => path.startsWith("exercises/01-two-phase-commit/grading/"))).toBe(true);
    expect(files.filter(isForLearners).filter((path) => /solutions\/|\/grading\/hidden/.test(path))).toEqual([]);
  });

  it("contains no passage of a hidden requirement or a reference, except what the starter has", () => {
    const shown = files.filter(isForLearners).filter(isText);
    const hidden = files.filter((path) => /^(exercises\/[^/]+\/grading|solutions\/[^/]+\/src)\/.*\.ts$/.test(path));
    const placesOf = new Map<string, string[]>();
    for (const file of shown)
      for (const passage of passagesOf(file)) placesOf.set(passage, [...(placesOf.get(passage) ?? []), file]);
    const disclosed = hidden.filter((path) => {
      const own = `exercises/${path.split("/")[1]}/`;
      const isGiven = (file: string) => file.startsWith(own) && file.endsWith(".ts");
      return passagesOf(path).some((passage) => placesOf.has(passage) && !placesOf.get(passage)!.some(isGiven));
    });
    expect(hidden.flatMap(passagesOf).length).toBeGreaterThan(0);
    expect(disclosed).toEqual([]);
  });

  it("contains what its first command needs, and keeps its line endings", () => {
    const needed = [".gitattributes", ".npmrc", "packages/launcher/run.cjs", "packages/launcher/setup/install.cjs"];
    expect(files.filter(isForLearners)).toEqual(expect.arrayContaining(needed));
  });

  it("has the pages for learners, but not those for instructors", () => {
    const pages = ["WRITING-NODES", "COMMON-MISTAKES", "MUTANTS", "TEACHING", "instructors"];
    const shown = files.filter(isForLearners);
    expect(pages.filter((name) => shown.includes(`docs/${name}.md`))).toEqual(pages.slice(0, 3));
  });

  it("has none of the pages that the index lists for instructors or maintainers, and none of their pictures", () => {
    const index = textOf("docs/README.md");
    const links = index.slice(index.indexOf("## For instructors")).matchAll(/\]\(([^)]+)\)/g);
    // An edition has its own list of bugs, with only those that visible requirements catch.
    const pages = [...links].map(([, link]) => `docs/${link}`).filter((page) => page !== "docs/MUTANTS.md");
    const pictures = pages.flatMap((page) => textOf(page).match(/(?<=\]\()pictures\/[^)]+/g) ?? []);

    expect(pages).toEqual(expect.arrayContaining(files.filter((path) => path.startsWith("docs/instructors/"))));
    expect([...pages, ...pictures.map((picture) => `docs/${picture}`)].filter(isForLearners)).toEqual([]);
  });

  it("has only the checker's README of all the packages', because the others are for maintainers", () => {
    const readmes = files.filter((path) => path.startsWith("packages/") && path.endsWith("/README.md"));

    expect(readmes.filter(isForLearners)).toEqual(["packages/checker/README.md"]);
  });

  it("has the changelog without its sections for instructors", () => {
    const headings = learnerChangelog(textOf("CHANGELOG.md")).match(/(?<=^### ).*/gm);

    expect(new Set(headings)).toEqual(new Set(["If you take the course"]));
    expect(learnerChangelog(textOf("CHANGELOG.md"))).not.toContain("--dry-run");
  });

  it("has none of the maintainers' workflows, which would run in every student's repository", () => {
    const githubFiles = files.filter((path) => path.startsWith(".github/"));

    expect(githubFiles).toContain(".github/workflows/advisories.yml");
    expect(githubFiles.filter(isForLearners)).toEqual([".github/workflows/publish-site.yml"]);
  });

  it("contains starters but no src/, so that unpacking it overwrites no work", () => {
    const shown = [...files, "exercises/01-two-phase-commit/src/coordinator.ts"].filter(isForLearners);
    expect(shown).toContain("exercises/01-two-phase-commit/starter/coordinator.ts");
    expect(shown.filter((path) => /^exercises\/[^/]+\/src\//.test(path))).toEqual([]);
  });

  it("contains the compared protocols as one runnable file, with types for all its exports", async () => {
    const box = await buildBlackBoxFiles(root);
    const code = box["packages/protocols/src/index.js"]!;
    const declared = [...box["packages/protocols/src/index.d.ts"]!.matchAll(/declare const (\w+): Protocol;/g)];
    const exported = [.../export\s*\{([^}]*)\}/.exec(code)![1]!.matchAll(/(\w+)(?:,|$)/g)];
    const names = (found: RegExpMatchArray[]) => found.map(([, name]) => name).sort();
    expect(names(declared)).toEqual(names(exported));
    expect(names(declared)).toContain("threePhaseCommit");
    // The house rules of the edition ask this of every source file.
    expect(box["packages/protocols/src/index.d.ts"]).toMatch(/^\/\*\* /);
    expect(files.filter(isForLearners).filter((path) => path.startsWith("packages/protocols/"))).toEqual([
      "packages/protocols/package.json",
      "packages/protocols/tsconfig.json",
      "packages/protocols/turbo.json",
    ]);
    expect(blackBoxManifest(textOf("packages/protocols/package.json"))).not.toContain("solution");
  });

  it("has a README that names only commands, folders and pages that exist", () => {
    const readme = learnerReadme(textOf("README.md"));
    const shown = files.filter(isForLearners);
    const { scripts } = JSON.parse(learnerManifest(textOf("package.json"))) as { scripts: Record<string, string> };
    const named = (pattern: RegExp, text = readme) => [...text.matchAll(pattern)].map(([, name]) => name!);
    expect(named(/npm run ([\w:-]+)/g).filter((name) => !(name in scripts))).toEqual([]);
    expect(named(/npm run ([\w:-]+)/g, textOf("docs/COMMANDS.md")).filter((name) => !(name in scripts))).toEqual([]);
    expect(named(/\]\(([^):#]+)(?:#[^)]*)?\)/g).filter((path) => !shown.includes(path))).toEqual([]);
    expect(readme).not.toMatch(/--solution|tests the workbook itself|instructors|maintainers|solutions\//);
  });

  it.each([
    [["01-two-phase-commit", "04-saga", "10-paxos-commit", "16-isolation-levels"], "two-phase commit, sagas,"],
    [["01-two-phase-commit", "04-saga", "10-paxos-commit"], "distributed protocols,"],
  ])("with %j, has a README that promises: %s", (ids, promise) => {
    const exercises = ids.map((id) => JSON.parse(textOf(`exercises/${id}/exercise.json`)));
    expect(describeSelection(textOf("README.md"), exercises, true)).toContain(`in which you implement ${promise}`);
  });

  it("finds every part that it replaces in the course's own README", () => {
    expect(replacedParts.filter((part) => !textOf("README.md").includes(part))).toEqual([]);
  });

  it("keeps a README that an instructor has rewritten, and adds its note", () => {
    expect(learnerReadme("# CS 451\n\nWelcome.\n")).toMatch(/^# CS 451\n\nWelcome.\n\n## What this edition/);
  });

  it("mentions no solution in its package.json or lock file", () => {
    expect(learnerManifest(textOf("package.json"))).not.toContain("solutions");
    const lock = learnerLock(textOf("package-lock.json"));
    expect(lock).not.toContain("solution");
    expect(lock).toContain("exercises/01-two-phase-commit");
    // Only queues for a class need Redis.
    expect(textOf("package-lock.json")).toContain("node_modules/ioredis");
    expect(lock).not.toContain("ioredis");
  });

  it("locks only the course's Vitest, whatever an instructor's exercise pins", () => {
    const lock = JSON.parse(textOf("package-lock.json"));
    Object.assign(lock.packages, {
      "exercises/50-own": { devDependencies: { vitest: "4.1.11" } },
      "exercises/50-own/node_modules/vitest": { version: "4.1.11", dependencies: { "@vitest/spy": "4.1.11" } },
      "exercises/50-own/node_modules/@vitest/spy": { version: "4.1.11" },
    });

    const { packages } = JSON.parse(learnerLock(JSON.stringify(lock)));
    const ownEntries = Object.entries(packages).filter(([path]) => path.startsWith("exercises/50-own"));
    expect(ownEntries).toEqual([["exercises/50-own", { devDependencies: { vitest: "*" } }]]);
  });

  it("depends on no package that it lacks, which npm would look for in the registry", () => {
    const manifests = ["site", "tools", "workbook"].map((name) => textOf(`packages/${name}/package.json`));
    const texts = [learnerLock(textOf("package-lock.json")), ...manifests.map((text) => learnerPackage(text))];

    expect(texts.join().match(/"@workbook\/(classroom|intake)"/g)).toBeNull();
  });
});

describe("an edition that an instructor has published", () => {
  const lesson = "exercises/01-two-phase-commit/README.md";
  const second: Texts = { ...first, [lesson]: "a new lesson\n", "README.md": "the course, renewed\n" };

  beforeEach(() => void vi.spyOn(process.stderr, "write").mockReturnValue(true));
  afterEach(() => void vi.restoreAllMocks());

  it("gets the new files, and keeps what its publisher has written", () => {
    const folder = unpack(createTempFolder(), first);
    writeFiles(folder, { "README.md": "our course\n", "DATES.md": "the dates\n" });
    const told = refreshEdition(folder, filesOf(second));
    const read = (path: string) => readFileSync(join(folder, path), "utf8");
    expect([read(lesson), read("README.md"), read("README.mine.md"), read("DATES.md")]).toEqual([
      "a new lesson\n",
      "the course, renewed\n",
      "our course\n",
      "the dates\n",
    ]);
    expect(told).toContain("README.mine.md");
    expect(told).not.toContain("Your work in src/");
    expect(existsSync(join(folder, "exercises/01-two-phase-commit/src"))).toBe(false);
    expect(refreshEdition(folder, filesOf(second))).toBeUndefined();
  });

  it.each([
    ["other files", { "notes.txt": "" }, /isn't an edition of the course/],
    ["a clone with the solutions", { ...first, "solutions/01/src/node.ts": "" }, /has the solutions/],
  ])("is not written into a folder with %s", async (_, texts: Texts, sentence) => {
    const folder = folderWith(texts);
    await expect(publishInto(folder)).rejects.toThrow(sentence);
  });
});

it("handout prints its progress into a pipe, and the command that locks a class", async () => {
  const folder = join(createTempFolder("edition-"), "course");
  const { code, out, err } = await inThisProcess("handout", "--out", folder, "--only", "00", "--without-black-boxes");

  expect([code, err]).toEqual([0, "Building the edition…\nLocking the grader…\n"]);
  expect(out).toMatch(/npm run class -- CLASS .*course\.grader\.json/);
});
