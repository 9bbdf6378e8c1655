/**
 * A learner's year: the course changes again and again, and the solved exercises stay byte for byte as they were.
 *
 * @module-tag thorough
 */

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { finished } from "node:stream/promises";
import { gzipSync } from "node:zlib";
import { progressOf, readProgress } from "@workbook/course/internal/progress";
import { readyCourse } from "@workbook/course/internal/ready-course";
import {
  exerciseFiles,
  exercises,
  filesOf,
  first,
  solve,
  type Texts,
  unpack,
  workOn,
} from "@workbook/course/internal/test/update/small-course";
import { updateCourse } from "@workbook/course/internal/update/update-course";
import { exerciseIds } from "@workbook/grading";
import { createTempFolder, folderWith, git, writeFiles } from "@workbook/test-kit";
import { pack } from "tar-stream";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { ZipFile } from "yazl";
import { fetchNewest, loadVersion } from "../../src/update/new-version.ts";

const solved = exercises.slice(0, 4);
const read = (folder: string, path: string) => readFileSync(join(folder, path), "utf8");

beforeEach(() => void vi.spyOn(process.stderr, "write").mockReturnValue(true));
afterEach(() => void vi.restoreAllMocks());

/** A learner's folder with the first version, and four solved exercises. */
function begun(): string {
  const folder = unpack(createTempFolder(), first);
  readyCourse(folder);
  solve(folder, solved);
  return folder;
}

async function zipOf(texts: Texts): Promise<string> {
  const file = join(createTempFolder(), "course.zip");
  const zip = new ZipFile();
  for (const [path, text] of Object.entries(texts)) zip.addBuffer(Buffer.from(text), `course-main/${path}`);
  zip.end();
  const pieces: Buffer[] = [];
  zip.outputStream.on("data", (piece: Buffer) => pieces.push(piece));
  await finished(zip.outputStream);
  writeFileSync(file, Buffer.concat(pieces));
  return file;
}

async function tgzOf(texts: Texts): Promise<string> {
  const file = join(createTempFolder(), "course-1.0.0.tgz");
  const tar = pack();
  for (const [path, text] of Object.entries(texts)) tar.entry({ name: `package/${path}` }, text);
  tar.finalize();
  const pieces: Buffer[] = [];
  for await (const piece of tar) pieces.push(piece as Buffer);
  writeFileSync(file, gzipSync(Buffer.concat(pieces)));
  return file;
}

const lesson: Texts = { ...first, "exercises/01-two-phase-commit/README.md": "a better lesson\n" };
const starter: Texts = {
  ...lesson,
  "exercises/02-coordinator-recovery/starter/node.ts": "// a better starter\n",
  "exercises/02-coordinator-recovery/starter/log.ts": "// a better log\n",
  "exercises/02-coordinator-recovery/starter/disk.ts": "// a new file\n",
  "exercises/04-saga/starter/node.ts": "// a better starter\n",
};
const { "packages/workbook/old-name.ts": _, ...withoutOldName } = starter;
const requirement: Texts = {
  ...withoutOldName,
  "exercises/00-warm-up/test/visible.test.ts": "// another requirement\n",
  "exercises/03-three-phase-commit/given/cluster.ts": "// another cluster\n",
  ...exerciseFiles("16-two-generals"),
};

describe("a learner's year", () => {
  it("keeps all work and updates everything else, from a folder, a zip or an npm archive", async () => {
    const folder = begun();
    const work = workOn(folder, solved);
    writeFiles(folder, {
      "exercises/01-two-phase-commit/README.md": "my notes\n",
      "exercises/01-two-phase-commit/test/mine.test.ts": "// mine\n",
    });

    const told = updateCourse({ root: folder, files: await loadVersion(folderWith(lesson), folder) });
    expect(told).toContain("exercises/01-two-phase-commit/README.mine.md");
    expect(read(folder, "exercises/01-two-phase-commit/README.mine.md")).toBe("my notes\n");
    expect(read(folder, "exercises/01-two-phase-commit/README.md")).toBe("a better lesson\n");
    expect(workOn(folder, solved)).toEqual(work);

    updateCourse({ root: folder, files: await loadVersion(await zipOf(starter), folder) });
    const added = { "exercises/02-coordinator-recovery/src/disk.ts": "// a new file\n" };
    expect(workOn(folder, solved)).toEqual({ ...work, ...added });
    expect(workOn(folder, ["04-saga"])).toMatchObject({ "exercises/04-saga/src/node.ts": "// a better starter\n" });

    updateCourse({ root: folder, files: await loadVersion(await tgzOf(requirement), folder) });
    expect(workOn(folder, solved)).toEqual({ ...work, ...added });
    expect(existsSync(join(folder, "packages/workbook/old-name.ts"))).toBe(false);
    expect(read(folder, "exercises/01-two-phase-commit/test/mine.test.ts")).toBe("// mine\n");
    expect(updateCourse({ root: folder, files: filesOf(requirement) })).toBeUndefined();
  });

  it("marks solved exercises whose requirements or given files changed, and keeps their history", () => {
    const folder = begun();
    updateCourse({ root: folder, files: filesOf(requirement) });
    const progress = readProgress(folder);
    expect(solved.filter((id) => progressOf(progress, id).again)).toEqual(["00-warm-up", "03-three-phase-commit"]);
    expect(progressOf(progress, "00-warm-up").requirements["a"]?.status).toBe("passed");
    solve(folder, ["00-warm-up"]);
    expect(progressOf(readProgress(folder), "00-warm-up").again).toBeUndefined();
  });

  it("keeps all work and removes outdated files when one archive is unpacked over another", () => {
    const folder = begun();
    const work = workOn(folder, solved);
    unpack(folder, requirement);
    readyCourse(folder);
    expect(workOn(folder, solved)).toMatchObject(work);
    expect(workOn(folder, ["04-saga"])).toMatchObject({ "exercises/04-saga/src/node.ts": "// a better starter\n" });
    expect(existsSync(join(folder, "packages/workbook/old-name.ts"))).toBe(false);
    expect(progressOf(readProgress(folder), "00-warm-up").again).toBe(true);
  });

  it("mentions no earlier version at first, even if the learner edits before the first command", () => {
    readyCourse(unpack(createTempFolder(), first));
    expect(process.stderr.write).not.toHaveBeenCalled();
    const folder = unpack(createTempFolder(), first);
    writeFiles(folder, { "exercises/01-two-phase-commit/src/node.ts": "// mine\n" });
    readyCourse(folder);
    expect(process.stderr.write).not.toHaveBeenCalledWith(expect.stringContaining("unpacked"));
  });

  it("keeps the work on a removed exercise, and stops listing that exercise", () => {
    const folder = begun();
    const work = workOn(folder, solved);
    const fewer = Object.fromEntries(Object.entries(first).filter(([path]) => !path.includes("03-three-phase-commit")));
    updateCourse({ root: folder, files: filesOf(fewer) });
    expect(workOn(folder, solved)).toEqual(work);
    expect(exerciseIds(folder)).toEqual(exercises.filter((id) => id !== "03-three-phase-commit"));
  });

  it("keeps the files that npm omits from an archive, and never treats a learner's file as the course's", async () => {
    const folder = unpack(createTempFolder(), { ...first, "package-lock.json": "{}\n" });
    writeFiles(folder, { "notes.txt": "mine\n" });
    updateCourse({ root: folder, files: await loadVersion(await tgzOf(lesson), folder) });
    expect(read(folder, "exercises/01-two-phase-commit/README.md")).toBe("a better lesson\n");
    expect(read(folder, "package-lock.json")).toBe("{}\n");
    updateCourse({ root: folder, files: filesOf(lesson) });
    expect(existsSync(join(folder, "package-lock.json"))).toBe(false);
    expect(read(folder, "notes.txt")).toBe("mine\n");
  });

  it("changes nothing in a dry run", () => {
    const folder = begun();
    const before = workOn(folder, exercises);
    const told = updateCourse({ root: folder, files: filesOf(requirement), dryRun: true });
    expect(told).toContain("new exercises: 16-two-generals");
    expect(workOn(folder, exercises)).toEqual(before);
    expect(existsSync(join(folder, "exercises/16-two-generals"))).toBe(false);
    expect(progressOf(readProgress(folder), "00-warm-up").again).toBeUndefined();
  });
});

describe("a clone", () => {
  const tracked = (texts: Texts): Texts => ({
    ...texts,
    ".gitignore": ".workbook/\n",
    "solutions/00-warm-up/src/node.ts": "// the reference\n",
    ...Object.fromEntries(
      Object.entries(texts).map(([path, text]) => [path.replace(/^(exercises\/[^/]+)\/starter\//, "$1/src/"), text]),
    ),
  });
  const commit = (folder: string) => {
    git(folder, "add", "--all");
    git(folder, "commit", "--quiet", "--message", "A version");
  };

  it.each([["with"], ["without"]])(
    "%s commits of the learner keeps all work, its branch and its index",
    async (manner) => {
      const origin = folderWith(tracked(first));
      git(origin, "init", "--quiet", "--initial-branch", "main");
      commit(origin);
      const folder = join(createTempFolder(), "clone");
      git(origin, "clone", "--quiet", origin, folder);
      readyCourse(folder);
      solve(folder, solved);
      writeFiles(folder, { "exercises/01-two-phase-commit/README.md": "my notes\n" });
      if (manner === "with") commit(folder);
      const work = workOn(folder, solved);
      const head = git(folder, "rev-parse", "HEAD");
      const staged = git(folder, "ls-files", "--stage");
      writeFiles(origin, tracked(requirement));
      git(origin, "rm", "--quiet", "packages/workbook/old-name.ts");
      commit(origin);

      updateCourse({ root: folder, files: (await fetchNewest(folder))! });
      expect(workOn(folder, solved)).toMatchObject(work);
      expect(read(folder, "exercises/01-two-phase-commit/README.mine.md")).toBe("my notes\n");
      expect(read(folder, "exercises/04-saga/src/node.ts")).toBe("// a better starter\n");
      expect(existsSync(join(folder, "packages/workbook/old-name.ts"))).toBe(false);
      expect([git(folder, "rev-parse", "HEAD"), git(folder, "ls-files", "--stage")]).toEqual([head, staged]);
    },
  );

  it("keeps notes that the learner has committed and pushed to a fork", () => {
    const origin = folderWith(tracked(first));
    git(origin, "init", "--quiet", "--initial-branch", "main");
    commit(origin);
    const fork = join(createTempFolder(), "fork");
    const folder = join(createTempFolder(), "clone");
    git(origin, "clone", "--quiet", "--bare", origin, fork);
    git(origin, "clone", "--quiet", fork, folder);
    solve(folder, solved);
    writeFiles(folder, { "exercises/01-two-phase-commit/README.md": "my notes\n" });
    commit(folder);
    git(folder, "push", "--quiet");
    const work = workOn(folder, solved);

    updateCourse({ root: folder, files: filesOf(tracked(lesson)) });
    expect(workOn(folder, solved)).toEqual(work);
    expect(read(folder, "exercises/01-two-phase-commit/README.mine.md")).toBe("my notes\n");
  });
});
