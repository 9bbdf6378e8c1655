/** The workbook's own tests as Vitest projects: one for each package, `browser`, and the graders' self-tests. */
import { existsSync, statSync } from "node:fs";
import { availableParallelism } from "node:os";
import { basename, join, posix, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { isInside } from "@workbook/launcher/internal/files";
import type { TestProjectInlineConfiguration as Project } from "vitest/config";
import { readWorkspaces } from "../tasks/workspaces.ts";
import { browserFolder, hasUnitTests, readTestFiles, scopeTags } from "./suites.ts";

/** The self-tests are in `src`, because a learner's edition has no `test` folders. */
const selfTestFolder = "packages/tools/src/test";
export const gradersFile = `${selfTestFolder}/graders.test.ts`;
export const selfTestProjects = ["smoke", "graders"];

/** More model checkers at a time would exhaust a laptop's memory. */
export const maxJobs = Math.min(4, availableParallelism());

/**
 * The workers of one suite in a full run. Each has to load and optimize the same modules, so the many small `test:code`
 * suites get one each, and run side by side instead.
 */
export function countWorkers(task: string): number {
  return task === "test:code" ? 1 : maxJobs;
}

/** Tag a file with `@module-tag thorough` in its first comment, and a test or a suite with `{ tags: "thorough" }`. */
export const tags = [
  { name: "thorough", description: "slow: run by npm test -- --full" },
  { name: "release", description: "very slow: run by .ci/release" },
  ...scopeTags,
];

/** Long enough that only a hung test runs into it, even on a slow and busy machine. */
const timeoutMs = 20 * 60_000;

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

function unitTestProjects(root: string): Project[] {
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
  const slowFiles = folders
    .flatMap((folder) => readTestFiles(root, folder))
    .filter(({ moduleTags }) => moduleTags.includes("thorough"))
    .map(({ path }) => path);
  return defineProject(root, "quick", ".", include, [`${browserFolder}/**`, ...slowFiles]);
}

/** The projects that run just these test files of packages, given by their paths from the root. */
export function selectProjects(root: string, files: readonly string[]): Project[] {
  const select = (folder: string, paths: readonly string[]) =>
    paths.filter((path) => path.startsWith(`${folder}/`)).map((path) => posix.relative(folder, path));
  const unitTests = files.filter((file) => !file.startsWith(browserFolder));

  const projects = [
    ...findTestedFolders(root).map((folder) =>
      defineProject(root, basename(folder), folder, select(folder, unitTests)),
    ),
    ...browserProjects(root, select(browserFolder, files)),
  ];
  return projects.filter(({ test }) => test?.include?.length);
}

/** Empty in a learner's edition. The files share one built site and the dashboard's port, so they run one at a time. */
function browserProjects(root: string, include = ["**/*.test.ts"]): Project[] {
  if (!existsSync(join(root, browserFolder))) return [];

  const { test } = defineProject(root, "browser", browserFolder, include);
  const setupFiles = [...test.setupFiles, join(root, browserFolder, "setup.ts")];
  const expect = { poll: { timeout: 60_000 } };
  return [{ test: { ...test, setupFiles, expect, fileParallelism: false, sequence: { groupOrder: 3 } } }];
}

export function smokeProject(root: string) {
  return defineProject(root, "smoke", selfTestFolder, ["smoke.test.ts"]);
}

/** One of these tests grades dozens of implementations, so it gets a longer timeout. */
export function gradersProject(root: string, selectedExercises?: readonly string[]) {
  const { plugins, test } = defineProject(root, "graders", selfTestFolder, ["graders.test.ts"]);
  return {
    plugins,
    test: { ...test, testTimeout: 3 * timeoutMs, maxConcurrency: maxJobs, provide: { selectedExercises } },
  };
}

/**
 * Each installation of the packages gets a new folder. Otherwise Vitest would empty it at every start from then on,
 * while other suites are using it.
 */
export function findModuleCache(root: string): string {
  const installation = statSync(join(root, "node_modules", ".package-lock.json"), { throwIfNoEntry: false });
  return join(root, "node_modules", ".cache", "workbook", `tests-${Math.round(installation?.mtimeMs ?? 0)}`);
}

function findTestedFolders(root: string): string[] {
  return readWorkspaces(root).flatMap(({ folder }) => (hasUnitTests(root, folder) ? folder : []));
}

/** A test that imports an exercise's given code gets the starter, since `src/` may be missing or hold anything. */
const resolveToStarter = {
  name: "resolve-to-starter",
  enforce: "pre",
  resolveId(specifier: string, importer = "") {
    const [exercise] = /^.*\/exercises\/[^/]+/.exec(importer) ?? [];
    const [, path] = /^#submission\/(.+)/.exec(specifier) ?? [];
    return exercise && path ? `${exercise}/starter/${path}` : undefined;
  },
} as const;

function defineProject(root: string, name: string, folder: string, include: string[], exclude: string[] = []) {
  return {
    plugins: [resolveToStarter],
    test: {
      name,
      root: join(root, folder),
      include,
      exclude: [...exclude, "**/._*"],
      testTimeout: timeoutMs,
      hookTimeout: timeoutMs,
      // Files that share a process load their modules once, which halves the time.
      isolate: false,
      setupFiles: ["unshare-mocks.ts", "record-reads.ts"].map((file) => fileURLToPath(new URL(file, import.meta.url))),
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
      experimental: { fsModuleCache: true, fsModuleCachePath: findModuleCache(root) },
    },
  } satisfies Project;
}
