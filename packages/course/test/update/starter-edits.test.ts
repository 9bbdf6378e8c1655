/**
 * A learner who writes their code in `starter/` is told so, and loses none of it.
 *
 * @module-tag thorough
 */

import { existsSync, readFileSync, rmSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { homeOf } from "@workbook/grading/course";
import { createTempFolder, folderWith, git, writeFiles } from "@workbook/test-kit";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { packageName } from "../../src/init/learner-files.ts";
import { readyCourse } from "../../src/ready-course.ts";
import { isStillStarter } from "../../src/starter-code.ts";
import { announceStarterChange, findStarterEdits, originalFile } from "../../src/update/original-starter.ts";
import { moveStarterEdits } from "../../src/update/restore-starter.ts";
import { exerciseFiles, first, type Texts, unpack } from "./small-course.ts";

const id = "01-two-phase-commit";
const starterFile = `exercises/${id}/starter/node.ts`;
const workFile = `exercises/${id}/src/node.ts`;
const course: Texts = {
  ...first,
  [`exercises/${id}/exercise.json`]: JSON.stringify({ id, title: id, strict: true }),
  "docs/README.md": "",
  "package.json": '{ "version": "1.0.0" }',
};
const next: Texts = { ...course, [starterFile]: "// new\n", "package.json": '{ "version": "2.0.0" }' };
const starter = course[starterFile];

const read = (folder: string, path: string) => readFileSync(join(folder, path), "utf8");
const listEdits = (root: string, exercise = id) => findStarterEdits(root, exercise).map(({ path }) => path);

beforeEach(() => void vi.spyOn(process.stderr, "write").mockReturnValue(true));
afterEach(() => void vi.restoreAllMocks());

function commit(folder: string, texts: Texts): string {
  git(writeFiles(folder, texts), "add", "--all");
  git(folder, "commit", "--quiet", "--message", "A change");
  return folder;
}

function clone(): string {
  const origin = createTempFolder();
  const folder = createTempFolder();
  git(origin, "init", "--quiet");
  git(commit(origin, course), "clone", "--quiet", origin, folder);
  return folder;
}

function pull(root: string): void {
  commit(git(root, "remote", "get-url", "origin").trim(), next);
  git(root, "pull", "--quiet");
}

function install(): string {
  const home = folderWith({ "package.json": "{}" });
  return writeFiles(join(home, "node_modules", packageName), { ...course, "docs/README.md": "# Pages\n" });
}

/** Runs a first command. Its files are dated later, because file times are too coarse to tell it from the download. */
function begin(root: string): string {
  readyCourse(root);
  const later = new Date(Date.now() + 1000);
  utimesSync(originalFile(root, id), later, later);
  return root;
}

describe.each([
  { form: "a clone", create: clone, update: pull },
  {
    form: "an edition",
    create: () => unpack(createTempFolder(), course),
    update: (root: string) => unpack(root, next),
  },
  { form: "an installed course", create: install, update: (root: string) => writeFiles(root, next) },
  { form: "a download", create: () => folderWith(course), update: (root: string) => writeFiles(root, next) },
])("in $form", ({ create, update }) => {
  it("an edit is reported every time, until it has been moved to src/", () => {
    const root = writeFiles(begin(create()), { [starterFile]: "// mine\n" });

    for (let command = 0; command < 2; command++) {
      readyCourse(root);
      expect(announceStarterChange(root, id)).toContain("npm run reset -- 01 --starter");
    }
    expect(read(homeOf(root), workFile)).toBe(starter);

    expect(moveStarterEdits(root, id)).toMatchObject({ moved: ["node.ts"], unmerged: [], unrestored: [] });
    readyCourse(root);
    expect([read(root, starterFile), read(homeOf(root), workFile)]).toEqual([starter, "// mine\n"]);
    expect(announceStarterChange(root, id)).toBeUndefined();
  });

  it("an edit that the learner copies to src/ survives when they restore the starter", () => {
    const root = writeFiles(begin(create()), { [starterFile]: "// mine\n" });
    writeFiles(homeOf(root), { [workFile]: "// mine\n" });
    readyCourse(root);

    readyCourse(writeFiles(root, { [starterFile]: starter! }));

    expect(read(homeOf(root), workFile)).toBe("// mine\n");
  });

  it("src/ is compared with the received starter, and not with the edited one", () => {
    const root = writeFiles(begin(create()), { [starterFile]: "// mine\n" });
    expect(isStillStarter(root, id)).toBe(true);

    writeFiles(homeOf(root), { [workFile]: "// mine\n" });
    expect(isStillStarter(root, id)).toBe(false);
  });

  it("an update is no edit", () => {
    const root = create();
    readyCourse(root);
    update(root);

    expect(listEdits(root)).toEqual([]);
    readyCourse(root);
    expect(read(homeOf(root), workFile)).toBe("// new\n");
  });

  it("an author's own starter may change, and src/ follows it", () => {
    const root = begin(create());
    readyCourse(writeFiles(root, exerciseFiles("50-own")));

    readyCourse(writeFiles(root, { "exercises/50-own/starter/node.ts": "// better\n" }));

    expect(listEdits(root, "50-own")).toEqual([]);
    expect(read(homeOf(root), "exercises/50-own/src/node.ts")).toBe("// better\n");
  });
});

it("the message says what happened, where the code belongs, and what to run", () => {
  expect(announceStarterChange(writeFiles(clone(), { [starterFile]: "// mine\n" }), id)).toMatchInlineSnapshot(`
    "You edited starter/node.ts, but only src/ is graded.
    Your code belongs in exercises/01-two-phase-commit/src/.
    To move it there and restore the starter: npm run reset -- 01 --starter"
  `);
});

it("a committed edit is still an edit, unless the exercise is the author's own", () => {
  const root = commit(clone(), { [starterFile]: "// mine\n", ...exerciseFiles("50-own") });
  writeFiles(root, { "exercises/50-own/starter/node.ts": "// better\n" });

  expect([listEdits(root), listEdits(root, "50-own")]).toEqual([["node.ts"], []]);
});

it("line endings and an editor's swap file are no edits", () => {
  const files = { [starterFile]: starter!.replace("\n", "\r\n"), [`exercises/${id}/starter/.node.ts.swp`]: "" };

  expect(listEdits(writeFiles(clone(), files))).toEqual([]);
});

it("a repair keeps both versions of a file, moves an added file, and brings back a deleted one", () => {
  const added = `exercises/${id}/starter/lib/util.ts`;
  const root = writeFiles(begin(clone()), { [starterFile]: "// one\n", [workFile]: "// two\n", [added]: "// added\n" });
  rmSync(join(root, `exercises/${id}/starter/log.ts`));

  const { backup, ...files } = moveStarterEdits(root, id);

  expect(files).toEqual({ moved: ["lib/util.ts"], unmerged: ["node.ts"], unrestored: [] });
  expect([read(backup!, "node.ts"), read(root, workFile)]).toEqual(["// one\n", "// two\n"]);
  expect(read(root, `exercises/${id}/src/lib/util.ts`)).toBe("// added\n");
  expect(existsSync(join(root, added))).toBe(false);
  expect(git(root, "diff", "--name-only")).toBe("");
});

it.each([
  { form: "a clone", create: clone, unrestored: [] },
  { form: "an edition", create: () => unpack(createTempFolder(), course), unrestored: ["node.ts"] },
])("in $form, an edit from before the first command ends up in src/", ({ create, unrestored }) => {
  const root = writeFiles(create(), { [starterFile]: "// mine\n" });
  readyCourse(root);

  expect(moveStarterEdits(root, id)).toMatchObject({ moved: ["node.ts"], unrestored });
  readyCourse(root);
  expect(read(root, workFile)).toBe("// mine\n");
});
