/**
 * An update keeps what an instructor has added for their own exercise. npm and `npm run check` are replaced by fakes.
 *
 * @module-tag thorough
 */
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { exerciseFiles, filesOf, first, type Texts } from "@workbook/course/internal/test/update/small-course";
import { commitUpdate } from "@workbook/course/internal/update/commit";
import { mergeLockFile } from "@workbook/course/internal/update/merge-lock-file";
import { isMergeDue, readMergeState } from "@workbook/course/internal/update/merge-state";
import { updateCourse } from "@workbook/course/internal/update/update-course";
import { createTempFolder, folderWith, git, writeFiles } from "@workbook/test-kit";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { type Generators, listMergedFiles, mergeAdditions } from "../../src/update/merge-additions.ts";
import { fetchNewest } from "../../src/update/new-version.ts";

const own = "50-replication";
const read = (folder: string, path: string) => readFileSync(join(folder, path), "utf8");
const status = (folder: string) => git(folder, "status", "--porcelain", "--", ":!exercises");
const printed = () => vi.mocked(process.stderr.write).mock.calls.join("");

beforeEach(() => void vi.spyOn(process.stderr, "write").mockReturnValue(true));
afterEach(() => void vi.restoreAllMocks());

const page = (title: string, list: string, ending = "The end.") =>
  `# ${title}\n\nIntro.\n\n<!-- table: exercises -->\n${list}\n<!-- /table -->\n\nMore.\n\n${ending}\n`;
const lockFile = (packages: object) => `${JSON.stringify({ packages }, null, 2)}\n`;

function release(version: string): Texts {
  return {
    ...first,
    ".gitignore": ".workbook/\n",
    "solutions/README.md": "",
    "README.md": page(version, `the exercises of ${version}`),
    "package-lock.json": lockFile({ "": { version } }),
  };
}

const generators: Generators = {
  async updateLockFile(root) {
    const { packages } = JSON.parse(read(root, "package-lock.json"));
    writeFiles(root, { "package-lock.json": lockFile({ ...packages, [`exercises/${own}`]: {} }) });
  },
  async regeneratePages(root, ids) {
    const text = read(root, "README.md").replace(/^(the exercises of [\d.]+).*/m, `$1 and ${ids}`);
    writeFiles(root, { "README.md": text });
  },
};

function commit(folder: string, texts: Texts = {}): void {
  git(writeFiles(folder, texts), "add", "--all", "--", ":!exercises/*/src/*");
  git(folder, "commit", "--quiet", "--message", "A change");
}

/** A clone of 0.1.0 with an uncommitted exercise, whose origin has moved on to 0.2.0. */
async function setUp(readme = page("0.1.0", "the exercises of 0.1.0")) {
  const origin = folderWith(release("0.1.0"));
  const folder = createTempFolder();
  git(origin, "init", "--quiet", "--initial-branch", "main");
  commit(origin);
  git(origin, "clone", "--quiet", origin, folder);
  commit(origin, release("0.2.0"));

  writeFiles(folder, { ...exerciseFiles(own), [`exercises/${own}/package.json`]: "{}", "README.md": readme });
  await generators.updateLockFile(folder);
  await generators.regeneratePages(folder, [own]);
  return { origin, folder };
}

async function updateFiles(folder: string): Promise<void> {
  updateCourse({ root: folder, files: (await fetchNewest(folder))! });
}

function expectMerged(folder: string, version: string, ending?: string): void {
  expect(read(folder, "README.md")).toBe(page(version, `the exercises of ${version} and ${own}`, ending));
  expect(read(folder, "package-lock.json")).toBe(lockFile({ "": { version }, [`exercises/${own}`]: {} }));
}

it("a committed exercise and an edit of a page are in the commits of two updates", async () => {
  const { origin, folder } = await setUp(page("0.1.0", "the exercises of 0.1.0", "Our ending."));
  commit(folder);

  for (const version of ["0.3.0", "0.4.0"]) {
    commit(origin, release(version));
    await updateFiles(folder);
    expect(await mergeAdditions(folder, generators)).toBe(true);
    commitUpdate(folder, listMergedFiles(folder));

    expectMerged(folder, version, "Our ending.");
    expect(status(folder)).toBe("");
  }
});

it.each([
  ["committed", commit, ""],
  ["uncommitted", () => {}, " M README.md\n M package-lock.json\n"],
])(
  "an update that was committed without a merge is repaired once, for an exercise that is %s",
  async (_, prepare, left) => {
    const { folder } = await setUp();
    prepare(folder);
    await updateFiles(folder);
    commitUpdate(folder);
    expect(isMergeDue(folder)).toBe(true);

    expect(await mergeAdditions(folder, generators)).toBe(true);
    commitUpdate(folder, listMergedFiles(folder));

    expectMerged(folder, "0.2.0");
    expect(status(folder)).toBe(left);
    expect(isMergeDue(folder)).toBe(false);
  },
);

it("an uncommitted edit is merged, and stays uncommitted", async () => {
  const { folder } = await setUp();
  commit(folder);
  writeFiles(folder, { "README.md": read(folder, "README.md").replace("The end.", "A draft.") });

  await updateFiles(folder);
  await mergeAdditions(folder, generators);
  commitUpdate(folder, listMergedFiles(folder));

  expectMerged(folder, "0.2.0", "A draft.");
  expect(status(folder)).toBe(" M README.md\n");
});

it("a conflict keeps its backup, and the merge fails until that is deleted", async () => {
  const { folder } = await setUp(page("Our title", "the exercises of 0.1.0"));
  await updateFiles(folder);

  expect(await mergeAdditions(folder, generators)).toBe(false);
  expect(printed()).toContain("README.md: yours is README.mine.md");
  expect(read(folder, "README.mine.md")).toContain("Our title");
  expectMerged(folder, "0.2.0");
  expect(await mergeAdditions(folder, generators)).toBe(false);

  rmSync(join(folder, "README.mine.md"));
  expect(await mergeAdditions(folder, generators)).toBe(true);
});

it("a failure of npm is reported, and doesn't hold up later commands", async () => {
  const { folder } = await setUp();
  await updateFiles(folder);
  const offline = { ...generators, updateLockFile: () => Promise.reject(new Error("npm is offline")) };

  expect(await mergeAdditions(folder, offline)).toBe(false);
  expect(printed()).toContain("npm is offline");
  expect([isMergeDue(folder), readMergeState(folder)?.status]).toEqual([false, "failed"]);

  expect(await mergeAdditions(folder, generators)).toBe(true);
  expectMerged(folder, "0.2.0");
});

it("without an own exercise, a backup isn't merged", async () => {
  const { folder } = await setUp(page("0.1.0", "the exercises of 0.1.0", "My notes."));
  rmSync(join(folder, "exercises", own), { recursive: true });
  await updateFiles(folder);

  expect(await mergeAdditions(folder, generators)).toBe(true);
  expect(read(folder, "README.md")).toBe(release("0.2.0")["README.md"]);
  expect(read(folder, "README.mine.md")).toContain("My notes.");
});

it("a clone of the instructor's repository keeps the exercise through an update from a folder", async () => {
  const { folder } = await setUp();
  const clone = createTempFolder();
  commit(folder);
  git(folder, "clone", "--quiet", folder, clone);

  updateCourse({ root: clone, files: filesOf(release("0.2.0")), ownIds: [own] });
  await mergeAdditions(clone, generators);

  expect(existsSync(join(clone, "exercises", own, "exercise.json"))).toBe(true);
  expectMerged(clone, "0.2.0");
});

it("the packages that only an own exercise needs keep their locked versions", () => {
  const ownPackages = {
    "node_modules/a": { version: "1.0.0", dependencies: { b: "^1" } },
    "node_modules/a/node_modules/b": { version: "1.2.0" },
  };
  const oldPackages = {
    ...ownPackages,
    [`exercises/${own}`]: { dependencies: { a: "1.0.0", shared: "^1" } },
    "node_modules/shared": { version: "1.0.0" },
    "node_modules/dropped": { version: "1.0.0" },
  };
  const newPackages = { "node_modules/shared": { version: "1.1.0" } };

  const merged = mergeLockFile(lockFile(oldPackages), lockFile(newPackages), [`exercises/${own}`]);
  expect(JSON.parse(merged).packages).toEqual({ ...newPackages, ...ownPackages });
});
