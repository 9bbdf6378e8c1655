/**
 * A command can be killed at any point. A copy of the class from just before each rename shows what that leaves.
 *
 * @module-tag thorough
 */

import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import fs, { existsSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { basename, join } from "node:path";
import { root } from "@workbook/course/internal/installation";
import { cacheFolder, createScratchFolder } from "@workbook/grading/run";
import { createTempFolder, folderWith, writeFiles } from "@workbook/test-kit";
import { expect, onTestFinished, test, vi } from "vitest";
import { contentsOf } from "../../intake/src/files.ts";
import { code, course, day, first, gradebook, onCanvas, stubCourse, type, zip } from "./class-course.ts";
import { commit, copyTo, git } from "./class-model/clones.ts";
import { inThisProcess } from "./command.ts";

stubCourse();

const handIn = async (points: number, file: number) =>
  zip({
    [onCanvas(0, "work.zip", file)]: await zip(code(points)),
    [onCanvas(1, "work.zip", file)]: await zip(code(points / 2)),
  });

const leftover = /\.part$|(^|[/\\])\.(new|old|download)-|(grading|files)\.lock/;
const listLeftovers = (dir: string) =>
  readdirSync(dir, { recursive: true, encoding: "utf8" }).filter((path) => leftover.test(path));

/** Lists the files with Ann's name or code. */
const listTraces = (dir: string) =>
  [...contentsOf(dir)].flatMap(([path, text]) =>
    /Lee, Ann|Ann Lee|leeann|earns (80|100)/.test(`${text}`) ? path : [],
  );

/** Runs a command, and returns a copy of the class from before the first rename to each name. */
async function copyAtRenames(dir: string, run: () => Promise<unknown>): Promise<string[]> {
  const copies = new Map<string, string>();
  const rename = fs.renameSync;
  const spy = vi.spyOn(fs, "renameSync").mockImplementation((source, target) => {
    if (`${target}`.startsWith(dir) && !copies.has(`${target}`)) {
      const copy = copyTo(dir, `${dir}-${copies.size}-${basename(`${target}`)}`);
      for (const lock of ["grading.lock", "files.lock"]) writeFileSync(join(copy, lock), "999999999");
      copies.set(`${target}`, copy);
    }
    rename(source, target);
  });
  syncBuiltinESMExports();

  await run().finally(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
  expect(copies.size).toBeGreaterThan(10);
  return [...copies.values()];
}

function listTracked(dir: string): string[] {
  git(dir, "init");
  git(dir, "add", "-A");
  const paths = git(dir, "ls-files").split("\n");
  rmSync(join(dir, ".git"), { recursive: true });
  return paths;
}

test("the first command of a class can be repeated after an interruption", async () => {
  const { dir, downloads, download } = course();
  rmSync(dir, { recursive: true });
  download(11, { "Grades.csv": gradebook(["", ""]), "submissions.zip": await handIn(100, 9000) });
  const words = [downloads, "--task", "00", "--due", day(10).toISOString(), "--worth", "20"];

  for (const copy of await copyAtRenames(dir, () => type(dir, ...words))) {
    const taken = existsSync(join(copy, ".gitignore")) ? listTracked(copy).filter((path) => leftover.test(path)) : [];
    const { points, problems } = await type(copy, ...words);
    expect([taken, points(), problems, listLeftovers(copy)], copy).toEqual([[], [20, 10], [], []]);
  }
});

test("after an interrupted update, the same command gives the same grades, and forget misses nothing", async () => {
  const { dir, downloads, download, update } = course();
  download(10, { "Grades.csv": gradebook(["", ""]), "submissions.zip": await handIn(100, 9000) });
  await update();
  download(11, { "Grades (1).csv": gradebook(["20", "10"]), "submissions (1).zip": await handIn(80, 9100) });

  for (const copy of await copyAtRenames(dir, update)) {
    const repeated = copyTo(copy, `${copy}-repeated`);
    const { points, problems } = await type(repeated, downloads);
    const hasEdits = existsSync(join(repeated, "edited")) && contentsOf(join(repeated, "edited")).size > 0;
    expect([points(), problems, hasEdits, listLeftovers(repeated)], copy).toEqual([[16, 8], [], false, []]);

    const { code, err } = await inThisProcess("forget", copy, "Ann Lee", "--yes");
    expect([code, err, listTraces(copy), listLeftovers(copy)], copy).toEqual([0, "", [], []]);
    const { grades } = await type(copy, downloads);
    expect(grades.find(({ student }) => student === "502")?.final, copy).toBe(8);
  }
});

test("an interrupted forget is finished by the next command", async () => {
  const { dir, download, update } = course();
  download(11, { "Grades.csv": gradebook(["", ""]), "submissions.zip": await handIn(100, 9000) });
  await update();

  const copies = await copyAtRenames(dir, () => inThisProcess("forget", dir, "Ann Lee", "--yes"));
  for (const copy of copies.filter((one) => existsSync(join(one, "forgotten.jsonl")))) {
    const { points } = await type(copy);
    expect([points(), listTraces(copy), listLeftovers(copy)], copy).toEqual([[10], [], []]);
  }
});

// Windows can't suspend a process with a signal.
test.skipIf(process.platform === "win32")(
  "forget clears a killed review's copy, and a running one keeps its own",
  async () => {
    const { dir, download, update } = course();
    download(11, { "Grades.csv": gradebook(["", ""]), "submissions.zip": await handIn(100, 9000) });
    await update();

    const work = folderWith({ "shop.ts": "// Ann Lee", "customer.ts": "" });
    const temp = createTempFolder("system-");
    vi.stubEnv("TMPDIR", temp);
    const program = ["packages/launcher/src/run-source.js", "packages/workbook/src/main.ts"];
    const words = ["review", "00", work, "--level", "D", "--i-trust-this-code"];
    const review = spawn(process.execPath, [...program, ...words], { cwd: root });
    onTestFinished(() => {
      review.kill("SIGKILL");
      vi.unstubAllEnvs();
    });

    // Its first output follows the copying. A stopped process is still alive, however long the next command takes.
    await once(review.stdout, "data");
    review.kill("SIGSTOP");
    await type(dir);
    expect(listTraces(temp)).not.toEqual([]);

    review.kill("SIGKILL");
    await once(review, "exit");
    await inThisProcess("forget", dir, "Ann Lee", "--yes");
    expect(listTraces(temp)).toEqual([]);
  },
);

test("forget clears the copy of a student's tests that a killed grader has left", async () => {
  const { dir, download, update } = course();
  download(11, { "Grades.csv": gradebook(["", ""]), "submissions.zip": await handIn(100, 9000) });
  await update();

  // The same name, with the id of a process that has ended.
  fs.mkdirSync(cacheFolder(root), { recursive: true });
  const running = createScratchFolder(cacheFolder(root));
  const { pid } = spawnSync(process.execPath, ["--version"]);
  const abandoned = running.replace(`-${process.pid}-`, `-${pid}-`);
  fs.renameSync(running, abandoned);

  await inThisProcess("forget", dir, "Ann Lee", "--yes");
  expect(fs.existsSync(abandoned)).toBe(false);
});

test("a submission that was set aside is put back, and the instructor's own files stay", async () => {
  const { dir, download, update, read } = course();
  download(11, { "Grades.csv": gradebook(["", ""]), "submissions.zip": await handIn(100, 9000) });
  await update();
  await inThisProcess("forget", dir, "Bo Ek", "--yes");

  const own = { ".old-notes/a.txt": "mine", "video.mp4.part": "mine", "drafts/exam.1.part": "mine" };
  writeFiles(dir, own);
  fs.renameSync(join(dir, "submissions", "501", first), join(dir, "submissions", "501", `.old-${first}`));
  await type(dir);

  expect(read(`submissions/501/${first}/shop.ts`)).toBe("// earns 100");
  expect(Object.keys(own).map(read)).toEqual(Object.values(own));
});

test.each([
  ["with the class's rules for Git", false],
  ["from before those rules", true],
])("no submission counts as edited in a clone that converts line endings, %s", async (_, isOld) => {
  const { dir, download, update, read } = course();
  const files = { [`${first}/src/shop.ts`]: "// earns 100\n", [`${first}/src/customer.ts`]: "//\r\n" };
  const submissions = await zip({ [onCanvas(0, "work.zip")]: await zip(files) });
  download(11, { "Grades.csv": gradebook([""]), "submissions.zip": submissions });
  await update();

  if (isOld) writeFileSync(join(dir, ".gitattributes"), read(".gitattributes").replace(/.* -text\n/g, ""));
  git(dir, "init");
  commit(dir);
  const clone = `${dir}-clone`;
  git(dir, "-c", "core.autocrlf=true", "clone", dir, clone);
  const isConverted = `${contentsOf(join(clone, "submissions", "501", first)).get("shop.ts")}`.includes("\r");

  const { points } = await type(clone);
  expect([isConverted, points(), existsSync(join(clone, "edited"))]).toEqual([isOld, [20], false]);
});
