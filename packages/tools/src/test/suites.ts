/**
 * Splits the packages' tests into suites by what they read. Each suite is a turbo task, which hashes only that much. A
 * test file chooses its suite with a tag in its first comment.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";
import { readWorkspaces } from "../tasks/workspaces.ts";

export const browserFolder = "packages/site/test/browser";

/** A file without any of these tags reads only code. turbo.json has the exact inputs. */
export const scopeTags = [
  { name: "course", description: "reads exercises and solutions, but only the hidden tests of 00 and 01" },
  { name: "classes", description: "reads the course, and runs the commands for a class" },
  { name: "hidden", description: "reads the course with all hidden tests" },
  { name: "pages", description: "a browser test that reads the course and the pages in docs" },
  { name: "repository", description: "may read any file" },
  { name: "packed", description: "packs its workspace, which replaces package.json for a moment" },
];

/** CI splits a full run in two: `gate` runs on every push, and `release` has the slowest tests. */
export type Part = "gate" | "release";

export function toTagFilter(part: Part | undefined): string | undefined {
  return part && (part === "release" ? "release" : "!release");
}

export interface TestFile {
  /** From the root, with slashes. */
  readonly path: string;
  readonly moduleTags: readonly string[];
  /** The parts in which it has tests. */
  readonly parts: readonly Part[];
}

export interface Suite {
  /** Such as `@workbook/harness#test:code`. */
  readonly id: string;
  readonly folder: string;
  readonly task: string;
  readonly files: readonly string[];
}

/** An exercise has requirements instead of unit tests. */
export function hasUnitTests(root: string, folder: string): boolean {
  return !folder.startsWith("exercises/") && existsSync(join(root, folder, "test"));
}

/** The suites that have tests in this part, or in any. */
export function listSuites(root: string, part?: Part): Suite[] {
  return readWorkspaces(root).flatMap(({ name, folder }) => {
    const testFiles = readTestFiles(root, folder).filter(({ parts }) => !part || parts.includes(part));

    return [...new Set(testFiles.map(findTask))].map((task) => {
      const files = testFiles.filter((file) => findTask(file) === task).map(({ path }) => path);
      return { id: `${name}#${task}`, folder, task, files };
    });
  });
}

function findTask({ path, moduleTags }: TestFile): string {
  const scopes = moduleTags.filter((tag) => scopeTags.some(({ name }) => name === tag));
  if (scopes.length > 1)
    throw new Error(`${path} has the tags ${scopes.join(" and ")}; keep one that covers all that it reads`);

  return path.startsWith(browserFolder) ? `browser:${scopes[0] ?? "course"}` : `test:${scopes[0] ?? "code"}`;
}

/** Reads the tags from the files' text, because Vitest would have to import a file to filter it out. */
export function readTestFiles(root: string, workspace: string): TestFile[] {
  if (!hasUnitTests(root, workspace)) return [];

  const folders = [`${workspace}/test`, `${workspace}/examples`].filter((folder) => existsSync(join(root, folder)));
  const paths = folders.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
      .filter((file) => file.endsWith(".test.ts"))
      .map((file) => `${folder}/${file.replaceAll(sep, "/")}`),
  );

  return paths.sort().map((path): TestFile => {
    const text = readFileSync(join(root, path), "utf8");
    const moduleTags = Array.from(text.matchAll(/^[ /*]*@module-tag (\w+)/gm), ([, tag = ""]) => tag);
    if (moduleTags.includes("release")) return { path, moduleTags, parts: ["release"] };

    const hasReleaseTests = /tags: (\[[^\]]*)?"release"/.test(text);
    return { path, moduleTags, parts: hasReleaseTests ? ["gate", "release"] : ["gate"] };
  });
}
