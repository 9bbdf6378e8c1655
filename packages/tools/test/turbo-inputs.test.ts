/**
 * turbo serves a cached result until an input changes, so every file that a cached task reads must be an input of it,
 * or of a task that it depends on.
 *
 * @module-tag thorough
 */
import { readdirSync } from "node:fs";
import { join, posix } from "node:path";
import { git } from "@workbook/test-kit";
import { root } from "@workbook/workbook";
import { buildSync } from "esbuild";
import { expect, it } from "vitest";
import { readGraderFiles } from "../../classroom/src/grade/grader-hash.ts";
import { type PlannedTask, planTasks } from "../src/tasks/turbo.ts";

const plan = planTasks(root, "build", "docs", "lint", "typecheck", "test", "prove", "measure");
const trackedFiles = git(root, "ls-files").trim().split("\n");
const modelChecker = ["diagram", "explorer", "harness", "properties", "simulator", "token"];
const warmUpFiles = [
  "exercises/00-warm-up/README.md",
  "exercises/00-warm-up/exercise.json",
  "exercises/00-warm-up/hints.json",
  "exercises/00-warm-up/starter/shop.ts",
  "exercises/00-warm-up/given/labels.json",
  "exercises/00-warm-up/test/visible.test.ts",
  "exercises/00-warm-up/grading/hidden.test.ts",
  "solutions/00-warm-up/src/shop.ts",
  "solutions/00-warm-up/mutants.diff",
];

const toFolder = ({ directory }: PlannedTask) => directory.replaceAll("\\", "/");
const hasScript = ({ command }: PlannedTask) => command !== "<NONEXISTENT>";

/** The tasks of this name that run something, in the workspaces whose folders match. */
function listTasks(name: string, folders: RegExp): PlannedTask[] {
  const tasks = plan.filter((task) => task.task === name && folders.test(toFolder(task)) && hasScript(task));
  expect(tasks, `${name} in ${folders}`).not.toEqual([]);
  return tasks;
}

/** The inputs of a workspace's task and of all that it depends on, by path from the root. */
function listHashedFiles(name: string, folder: string): Set<string> {
  const tasks = new Set(listTasks(name, new RegExp(`^${folder}$`)));
  for (const { dependencies } of tasks)
    for (const dependency of plan.filter(({ taskId }) => dependencies.includes(taskId))) tasks.add(dependency);

  return new Set(
    [...tasks].flatMap((task) => Object.keys(task.inputs).map((file) => posix.join(toFolder(task), file))),
  );
}

function listUnhashed(name: string, folder: string, files: readonly string[]): string[] {
  const hashedFiles = listHashedFiles(name, folder);
  expect(files).not.toEqual([]);
  return files.filter((file) => !hashedFiles.has(file));
}

/** The project's own modules that these import, directly or not. */
function listImported(...entryPoints: string[]): string[] {
  const external = readdirSync(join(root, "node_modules")).filter((name) => name !== "@workbook");
  const options = { bundle: true, write: false, platform: "node", format: "esm", outdir: "unused" } as const;

  const { metafile } = buildSync({ ...options, absWorkingDir: root, entryPoints, external, metafile: true });
  return Object.keys(metafile.inputs).filter((path) => path.startsWith("packages/"));
}

it.each([
  ["lint", "//#lint"],
  ["docs", "@workbook/docs#build"],
  ["build", "@workbook/docs#build"],
])("%s runs only %s", (name, expected) => {
  const tasks = planTasks(root, name).filter(hasScript);

  expect(tasks.map(({ taskId }) => taskId)).toEqual([expected]);
});

// They read the learner's `src/`, which Git may ignore, and so would turbo.
it("no exercise's tests or types are served from the cache", () => {
  const tasks = [...listTasks("test", /^exercises/), ...listTasks("typecheck", /^exercises/)];

  expect(tasks.filter(({ resolvedTaskDefinition }) => resolvedTaskDefinition.cache)).toEqual([]);
});

// An instructor's own exercises, from 50 on, may be older than these settings.
it("the tests of every package and solution are cached", () => {
  const tasks = listTasks("test", /^(packages\/|solutions\/[0-4])/);

  expect(tasks.filter(({ resolvedTaskDefinition }) => !resolvedTaskDefinition.cache).map(toFolder)).toEqual([]);
});

it("a solution's test grades its own reference", () => {
  for (const { directory, command } of listTasks("test", /^solutions\/[0-4]/))
    expect(command).toMatch(new RegExp(` grade ${/\d\d/.exec(directory)}\\S* --solution$`));
});

it("a package's test runs only its own quick tests, and passes without any", () => {
  for (const task of listTasks("test", /^packages/))
    expect(task.command).toContain(`--mode=sample --tags-filter=!thorough --passWithNoTests ${toFolder(task)}/test/`);
});

it.each(modelChecker)("the quick tests of %s hash all that they import, and no lesson", (name) => {
  const folder = `packages/${name}`;
  const ownFiles = trackedFiles.filter((path) => path.startsWith(`${folder}/test/`));
  const runner = ["vitest.config", "temporary-folder", "prepare-file"].map(
    (file) => `packages/tools/src/test/${file}.ts`,
  );
  const imported = listImported(...runner, ...ownFiles.filter((path) => path.endsWith(".test.ts")));

  expect(listUnhashed("test", folder, [...ownFiles, ...imported])).toEqual([]);
  expect(listHashedFiles("test", folder)).not.toContain("exercises/00-warm-up/README.md");
});

it("the quick tests of the other packages hash the whole course, and nothing that Git ignores", () => {
  const courseFiles = trackedFiles.filter((path) => !/^exercises\/[^/]+\/src\//.test(path));
  const knownFiles = new Set([...courseFiles, ...git(root, "ls-files", "--others", "--exclude-standard").split("\n")]);
  const folders = listTasks("test", /^packages/).map(toFolder);

  for (const folder of folders.filter((path) => !modelChecker.includes(posix.basename(path)))) {
    expect(listUnhashed("test", folder, courseFiles), folder).toEqual([]);
    expect([...listHashedFiles("test", folder)].filter((path) => !knownFiles.has(path))).toEqual([]);
  }
});

it("a solution's test hashes the command that grades, and its own lesson but no other", () => {
  const folder = "solutions/00-warm-up";
  const program = listImported("packages/workbook/src/main.ts", "packages/grading/src/run/worker-main.ts");

  expect(program).toContain("packages/course/src/progress.ts");
  expect(listUnhashed("test", folder, [...program, ...warmUpFiles])).toEqual([]);
  expect(listHashedFiles("test", folder)).not.toContain("exercises/04-saga/README.md");
});

it("a self-test hashes what it grades, and the lesson and the code that cite a rule for each mutant", () => {
  const program = listImported("packages/grading/src/grade/self-test.ts");
  const files = [...program, "packages/tools/src/test/self-test.ts", ...warmUpFiles];

  expect(program).toContain("packages/diagram/src/internal.ts");
  expect(listUnhashed("prove", "solutions/00-warm-up", files)).toEqual([]);
});

it.each(["00-warm-up", "07-three-phase-unblocks-two-phase", "13-saga-orchestration"])(
  "the self-test of %s hashes all code that a class's grade depends on",
  (id) => {
    const files = readGraderFiles(root, id).map(([path]) => path);
    const sources = files.filter((path) => /\.[jt]s$/.test(path) && !path.startsWith("packages/classroom/"));

    expect(sources).toContain("packages/grading/src/run/worker-main.ts");
    expect(listUnhashed("prove", `solutions/${id}`, sources)).toEqual([]);
  },
);

it("a measurement hashes its program, the engine and the references that it runs", () => {
  const files = [
    "packages/tools/src/measurements/protocol-costs.ts",
    "packages/simulator/src/index.ts",
    "solutions/02-coordinator-recovery/src/coordinator.ts",
    "solutions/02-coordinator-recovery/mutants.diff",
  ];

  expect(listUnhashed("measure", "packages/tools", files)).toEqual([]);
});
