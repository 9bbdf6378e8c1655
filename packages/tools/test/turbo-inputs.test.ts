/**
 * turbo serves a cached result until an input changes, so every file that a cached task reads must be an input of it,
 * or of a task that it depends on.
 *
 * @module-tag thorough
 */
import { execFileSync } from "node:child_process";
import { posix } from "node:path";
import { root } from "@workbook/workbook";
import { buildSync } from "esbuild";
import { beforeAll, expect, it } from "vitest";
import { turboExecArgs } from "../src/tasks/turbo.ts";
import { readWorkspaces } from "../src/tasks/workspaces.ts";
import { listCheckedFiles } from "./support/checked-files.ts";

interface Task {
  readonly taskId: string;
  readonly task: string;
  readonly directory: string;
  readonly command: string;
  readonly inputs: Readonly<Record<string, string>>;
  readonly dependencies: readonly string[];
  readonly resolvedTaskDefinition: { readonly cache: boolean };
}

interface Plan {
  readonly tasks: readonly Task[];
  readonly globalCacheInputs: { readonly files: Readonly<Record<string, string>> };
}

const warmUp = "@workbook/00-warm-up";
const solution = "@workbook/solution-00-warm-up";
const stages = ["prove", "prove-rest", "prove-variants"].map((stage) => `${solution}#${stage}`);
const measurements = ["checkout", "costs", "crash-points"].map((name) => `@workbook/tools#measure-${name}`);
const docs = "@workbook/docs#build";
const uncachedIds = ["grade", "check", "test"].map((task) => `${warmUp}#${task}`);
const workspaces = readWorkspaces(root);
let plan: Plan;

// turbo also refuses to plan if the workspaces have a cycle.
beforeAll(() => {
  const ids = [...stages, ...measurements, docs, ...uncachedIds, "lint", "typecheck", "test"];
  plan = JSON.parse(execFileSync(...turboExecArgs(root, ...ids, "--dry=json")));
});

function findTask(id: string): Task {
  return plan.tasks.find(({ taskId }) => taskId === id)!;
}

/** The files that turbo hashes for a task, by path from the root. */
function listHashedFiles(id: string): Set<string> {
  const tasks = new Set([findTask(id)]);
  for (const { dependencies } of tasks) for (const dependency of dependencies) tasks.add(findTask(dependency));
  const files = [...tasks].flatMap(({ directory, inputs }) =>
    Object.keys(inputs).map((file) => posix.join(directory.replaceAll("\\", "/"), file)),
  );
  return new Set([...files, ...Object.keys(plan.globalCacheInputs.files)]);
}

/** The modules of the programs on a task's command line. */
function listModules({ directory, command }: Task): string[] {
  const programs = command.split(" ").filter((word) => word.endsWith(".ts"));
  const { metafile } = buildSync({
    entryPoints: programs.map((program) => posix.join(directory.replaceAll("\\", "/"), program)),
    absWorkingDir: root,
    bundle: true,
    packages: "external",
    format: "esm",
    platform: "node",
    outdir: "unused",
    write: false,
    metafile: true,
    logLevel: "silent",
  });
  return Object.keys(metafile.inputs);
}

// They read the learner's `src/`, which Git may ignore, and so would turbo.
it.each(uncachedIds)("%s is never served from the cache", (id) => {
  expect(findTask(id).resolvedTaskDefinition.cache).toBe(false);
});

it("no exercise's tests are served from the cache", () => {
  const cachedTests = plan.tasks.filter(
    ({ task, resolvedTaskDefinition }) => task === "test" && resolvedTaskDefinition.cache,
  );
  expect(cachedTests.map(({ taskId }) => taskId)).toContain("@workbook/harness#test");
  expect(cachedTests.filter(({ directory }) => !directory.startsWith("packages"))).toEqual([]);
});

it.each(workspaces)(
  "the cached type check and tests of $folder hash every file that it imports",
  ({ folder, name }) => {
    const files = listCheckedFiles(root, folder);
    const cachedIds = [`${name}#typecheck`, `${name}#test`].filter((id) => findTask(id).resolvedTaskDefinition.cache);

    expect(files).not.toEqual([]);
    for (const id of cachedIds) {
      const hashedFiles = listHashedFiles(id);
      const missingFiles = files.filter((file) => !hashedFiles.has(file));
      expect(missingFiles, `add these to the inputs of ${id}, in ${folder}/turbo.json`).toEqual([]);
    }
  },
);

it("an edit in classroom repeats only its own type check and those of its dependents", () => {
  const affected = workspaces.filter(({ name }) =>
    listHashedFiles(`${name}#typecheck`).has("packages/classroom/src/index.ts"),
  );
  expect(affected.map(({ folder }) => posix.basename(folder))).toEqual([
    "docs",
    "classroom",
    "site",
    "tools",
    "workbook",
  ]);
});

it.each(["//#biome", "@workbook/course#test"])("%s hashes files all over the repository", (id) => {
  const hashedFiles = listHashedFiles(id);
  const files = ["biome.json", "packages/tools/test/tally.test.ts", "solutions/00-warm-up/src/shop.ts"];
  expect(files.filter((file) => !hashedFiles.has(file))).toEqual([]);
});

it.each([...stages, ...measurements, docs, `${warmUp}#typecheck`, `${solution}#typecheck`])(
  "%s hashes the modules of its own program",
  (id) => {
    const hashedFiles = listHashedFiles(id);
    expect(listModules(findTask(id)).filter((file) => !hashedFiles.has(file))).toEqual([]);
  },
);

const gradedFiles = [
  "package.json",
  "packages/explorer/src/index.ts",
  "exercises/00-warm-up/exercise.json",
  "exercises/00-warm-up/hints.json",
  "exercises/00-warm-up/starter/shop.ts",
  "exercises/00-warm-up/given/labels.json",
  "exercises/00-warm-up/test/visible.test.ts",
  "exercises/00-warm-up/grading/hidden.test.ts",
  "solutions/00-warm-up/src/shop.ts",
  "solutions/00-warm-up/mutants.diff",
  "solutions/00-warm-up/hunts.json",
];
const pages = [
  "README.md",
  "exercises/00-warm-up/README.md",
  "solutions/00-warm-up/NOTES.md",
  "packages/harness/README.md",
];

it.each([...stages.map((id) => ({ id, files: gradedFiles })), { id: docs, files: [...gradedFiles, ...pages] }])(
  "$id hashes the files that it reads",
  ({ id, files }) => {
    const hashedFiles = listHashedFiles(id);
    expect(files.filter((file) => !hashedFiles.has(file))).toEqual([]);
  },
);
