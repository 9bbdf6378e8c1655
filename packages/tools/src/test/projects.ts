/** The workbook's own tests as Vitest projects: one for each package, `browser`, and the graders' self-tests. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { basename, join, posix, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { isInside } from "@workbook/launcher/internal/files";
import type { TestProjectInlineConfiguration as Project } from "vitest/config";
import { readWorkspaces } from "../tasks/workspaces.ts";

export const browserFolder = "packages/site/test/browser";
/** The self-tests are in `src`, because a learner's edition has no `test` folders. */
const selfTestFolder = "packages/tools/src/test";
export const selfTestProjects = ["smoke", "graders"];

/** More model checkers at a time would exhaust a laptop's memory. */
export const maxJobs = Math.min(4, availableParallelism());

/** Tag a file with `@module-tag thorough` in its first comment, and a test or a suite with `{ tags: "thorough" }`. */
export const tags = [
  { name: "thorough", description: "slow: run by npm test -- --full" },
  { name: "release", description: "very slow: run by .ci/release" },
];

/** Long enough that only a hung test runs into it, even on a slow and busy machine. */
const timeoutMs = 20 * 60_000;

/** An exercise has requirements instead of unit tests. */
export function hasUnitTests(root: string, folder: string): boolean {
  return !folder.startsWith("exercises/") && existsSync(join(root, folder, "test"));
}

/**
 * The projects that a Vitest command line asks for, by `--project` or by a path below `packages`. So a bare
 * `npx vitest` runs only the exercises, and the slow projects run only when they are named.
 */
export function requestedProjects(root: string, argv = process.argv.slice(2)): Project[] {
  const args = argv.map((arg) =>
    arg
      .split(sep)
      .join("/")
      .replace(/^--project=(browser|quick|smoke|graders)$/, "$1"),
  );
  const isInPackage = (arg: string) => isInside(join(root, "packages"), arg);
  return [
    ...([".", ...argv].some((arg) => arg.startsWith("--project") || isInPackage(arg)) ? unitTestProjects(root) : []),
    ...(args.some((arg) => /^browser$|test\/browser/.test(arg)) ? browserProjects(root) : []),
    ...(args.includes("quick") ? [quickProject(root)] : []),
    ...[smokeProject(root), gradersProject(root)].filter(({ test }) => args.includes(test.name)),
  ];
}

export function unitTestProjects(root: string): Project[] {
  return findTestedFolders(root).map((folder) =>
    defineProject(root, basename(folder), folder, ["{test,examples}/**/*.test.ts"], ["test/browser/**"]),
  );
}

/**
 * The fast tests of all packages as one project, so that the modules they share are loaded once. Slow files are
 * excluded by name, because Vitest's tag filter would still import them.
 */
export function quickProject(root: string): Project {
  const folders = findTestedFolders(root);
  const include = folders.map((folder) => `${folder}/test/**/*.test.ts`);
  const slowFiles = folders.flatMap((folder) => findTests(root, folder, /^[ /*]*@module-tag thorough\b/m));
  return defineProject(root, "quick", ".", include, [`${browserFolder}/**`, ...slowFiles]);
}

/**
 * The packages that have tests with the tag `release`, each with only those files. `packed.test.ts` is left out,
 * because `npm run first-use` runs it.
 */
export function releaseProjects(root: string): Project[] {
  return findTestedFolders(root).flatMap((folder) => {
    const files = findTests(root, folder, /@module-tag release\b|tags: "release"/)
      .filter((file) => !file.startsWith(browserFolder) && basename(file) !== "packed.test.ts")
      .map((file) => posix.relative(folder, file));

    return files.length === 0 ? [] : defineProject(root, basename(folder), folder, files);
  });
}

/** Empty in a learner's edition. The files share one built site, so they run one at a time. */
export function browserProjects(root: string): Project[] {
  if (!existsSync(join(root, browserFolder))) return [];
  const { test } = defineProject(root, "browser", browserFolder, ["**/*.test.ts"]);
  const expect = { poll: { timeout: timeoutMs / 2 } };
  // They come first, so that the run doesn't end with one busy processor.
  return [{ test: { ...test, expect, fileParallelism: false, sequence: { groupOrder: 1 } } }];
}

export function smokeProject(root: string) {
  return defineProject(root, "smoke", selfTestFolder, ["smoke.test.ts"]);
}

/** One of these tests grades dozens of implementations, so it gets a longer timeout. */
export function gradersProject(root: string, selectedExercises?: readonly string[], maxConcurrency = maxJobs) {
  const { test } = defineProject(root, "graders", selfTestFolder, ["graders.test.ts"]);
  return { test: { ...test, testTimeout: 3 * timeoutMs, maxConcurrency, provide: { selectedExercises } } };
}

function findTestedFolders(root: string): string[] {
  return readWorkspaces(root).flatMap(({ folder }) => (hasUnitTests(root, folder) ? folder : []));
}

/** A package's test files whose text matches, by their paths from the root. */
function findTests(root: string, folder: string, pattern: RegExp): string[] {
  return readdirSync(join(root, folder, "test"), { recursive: true, encoding: "utf8" })
    .map((file) => `${folder}/test/${file.split(sep).join("/")}`)
    .filter((file) => file.endsWith(".test.ts"))
    .filter((file) => pattern.test(readFileSync(join(root, file), "utf8")));
}

function defineProject(root: string, name: string, folder: string, include: string[], exclude: string[] = []) {
  return {
    test: {
      name,
      root: join(root, folder),
      include,
      exclude: [...exclude, "**/._*"],
      testTimeout: timeoutMs,
      hookTimeout: timeoutMs,
      // Files that share a process load their modules once, which halves the time.
      isolate: false,
      setupFiles: fileURLToPath(new URL("unshare-mocks.ts", import.meta.url)),
      tags,
      sequence: { groupOrder: 2 },
      env: {
        // Tests compare what commands print, in a terminal and in CI alike.
        NO_COLOR: "1",
        // Not in the global setup, because an exercise's project in the same run must see the learner's code.
        WORKBOOK_TEST_COURSE: root,
      },
      globalSetup: fileURLToPath(new URL("temporary-folder.ts", import.meta.url)),
      // Most packages import the same modules, so Vite's output is cached by content.
      experimental: {
        fsModuleCache: true,
        fsModuleCachePath: join(root, "node_modules", ".cache", "workbook", "tests"),
      },
    },
  } satisfies Project;
}
