/**
 * After an update of a clone, Git lists only the learner's work, and the learner hears once about a changed starter.
 *
 * @module-tag thorough
 */

import { chmodSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { readyCourse } from "@workbook/course/internal/ready-course";
import { exercises, first, type Texts } from "@workbook/course/internal/test/update/small-course";
import { commitUpdate } from "@workbook/course/internal/update/commit";
import { listCourseFiles } from "@workbook/course/internal/update/files";
import {
  announceStarterChange,
  originalsFolder,
  readOriginal,
} from "@workbook/course/internal/update/original-starter";
import { updateCourse } from "@workbook/course/internal/update/update-course";
import { readRelease } from "@workbook/grading/course";
import { createTempFolder, folderWith, git, writeFiles } from "@workbook/test-kit";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { fetchNewest } from "../../src/update/new-version.ts";

const [started, untouched] = exercises as [string, string];
const workFile = `exercises/${started}/src/node.ts`;
const untouchedFile = `exercises/${untouched}/src/node.ts`;
const read = (folder: string, path: string) => readFileSync(join(folder, path), "utf8");
const status = (folder: string) => git(folder, "status", "--porcelain", "--untracked-files=all");

beforeEach(() => void vi.spyOn(process.stderr, "write").mockReturnValue(true));
afterEach(() => void vi.restoreAllMocks());

function commit(folder: string, texts: Texts = {}): void {
  git(writeFiles(folder, texts), "add", "--all");
  git(folder, "commit", "--quiet", "--message", "A change");
}

function release(version: string): Texts {
  const starters = exercises.map((id) => [`exercises/${id}/starter/node.ts`, `// ${version}\n`]);
  return { "package.json": `{ "version": "${version}" }`, "README.md": version, ...Object.fromEntries(starters) };
}

/** A clone of 0.1.0 with one started exercise, whose origin has moved on to 0.2.0. */
function setUp(): { origin: string; folder: string } {
  const origin = folderWith({ ...first, ".gitignore": ".workbook/\n", "solutions/README.md": "" });
  const folder = createTempFolder();
  git(origin, "init", "--quiet", "--initial-branch", "main");
  commit(origin, { ...release("0.1.0"), [`exercises/${started}/src/.gitkeep`]: "" });
  git(origin, "clone", "--quiet", origin, folder);
  readyCourse(folder);
  writeFiles(folder, { [workFile]: "// mine\n" });

  git(origin, "rm", "--quiet", "packages/workbook/old-name.ts", `exercises/${started}/src/.gitkeep`);
  writeFiles(origin, { "run.sh": "", [`exercises/${untouched}/src/.gitignore`]: "# Ignores nothing.\n" });
  chmodSync(join(origin, "run.sh"), 0o755);
  commit(origin, release("0.2.0"));
  return { origin, folder };
}

async function updateFiles(folder: string): Promise<void> {
  const files = await fetchNewest(folder);
  if (files) updateCourse({ root: folder, files });
}

it.each<[string, (folder: string) => void, string]>([
  ["untracked", () => {}, `?? exercises/${started}/src/log.ts\n?? ${workFile}\n`],
  ["staged", (folder) => git(folder, "add", "exercises"), `A  exercises/${started}/src/log.ts\nA  ${workFile}\n`],
  ["committed", commit, ""],
])("%s work keeps its Git status through two updates, and Git lists nothing else", async (_, prepare, expected) => {
  const { origin, folder } = setUp();
  prepare(folder);

  for (const version of ["0.3.0", "0.4.0"]) {
    commit(origin, release(version));
    await updateFiles(folder);
    expect(commitUpdate(folder)).toBe(true);

    expect(status(folder)).toBe(expected);
    expect(read(folder, workFile)).toBe("// mine\n");
    expect(read(folder, untouchedFile)).toBe(`// ${version}\n`);
    expect(readRelease(folder)).toEqual({ version, commit: git(origin, "rev-parse", "HEAD").slice(0, 8) });
  }

  expect(commitUpdate(folder)).toBe(false);
  expect(status(writeFiles(folder, { [untouchedFile]: "// a first edit\n" }))).toContain(` M ${untouchedFile}`);
});

it("a reset of committed work isn't committed, and replaced notes are kept", async () => {
  const { folder } = setUp();
  commit(folder, { "README.md": "my notes" });
  readyCourse(writeFiles(folder, { [workFile]: "// 0.1.0\n" }));

  await updateFiles(folder);
  commitUpdate(folder);

  expect(status(folder)).toBe(` M ${workFile}\n?? README.mine.md\n`);
});

it.each<[string, (clone: ReturnType<typeof setUp>) => void]>([
  ["work that was pushed from another clone", ({ origin }) => commit(origin, { [untouchedFile]: "// pushed\n" })],
  [
    "a staged change to a replaced file",
    ({ folder }) => git(writeFiles(folder, { "README.md": "notes" }), "add", "README.md"),
  ],
  ["a detached HEAD", ({ folder }) => git(folder, "checkout", "--detach")],
])("with %s, the branch and the index stay as they are", async (_, prepare) => {
  const clone = setUp();
  const readState = () => [git(clone.folder, "rev-parse", "HEAD"), git(clone.folder, "ls-files", "--stage")];
  prepare(clone);
  const before = readState();

  await updateFiles(clone.folder);

  expect(() => commitUpdate(clone.folder)).toThrow();
  expect(readState()).toEqual(before);
});

it("each new starter of a started exercise is announced once", async () => {
  const { origin, folder } = setUp();
  expect(announceStarterChange(folder, started)).toBeUndefined();

  for (const version of ["0.3.0", "0.4.0"]) {
    commit(origin, release(version));
    await updateFiles(folder);

    expect(announceStarterChange(folder, started)).toContain("npm run diff -- 00 --starter-changes");
    expect(announceStarterChange(folder, started)).toBeUndefined();
    expect(announceStarterChange(folder, untouched)).toBeUndefined();
    expect(readOriginal(folder, started).files["node.ts"]).toBe("// 0.1.0\n");
  }
});

it.each<[string, (folder: string) => unknown, unknown[]]>([
  ["git pull", (folder) => git(folder, "pull", "--quiet"), []],
  ["an uncommitted update", updateFiles, [expect.stringContaining("npm run update")]],
])("after %s from 0.1.0, the original starter comes from Git", async (_, update, messages) => {
  const { folder } = setUp();
  await update(folder);
  vi.mocked(process.stderr.write).mockClear();
  rmSync(originalsFolder(folder), { recursive: true });

  readyCourse(folder);
  readyCourse(folder);

  expect(readOriginal(folder, started).files["node.ts"]).toBe("// 0.1.0\n");
  expect(vi.mocked(process.stderr.write).mock.calls.flat()).toEqual(messages);
});

it("a source folder named api is part of the course, unlike the generated API pages", () => {
  const folder = folderWith({ "exercises/50-own/given/api/client.ts": "", "docs/api/index.md": "" });

  expect([...listCourseFiles(folder).keys()]).toEqual(["exercises/50-own/given/api/client.ts"]);
});
