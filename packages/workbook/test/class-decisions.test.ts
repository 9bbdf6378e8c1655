/**
 * The latest decision on a grade stands, and the commands say so when it can't.
 *
 * @module-tag thorough
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { hasGit, writeFiles } from "@workbook/test-kit";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { code, course, day, gradebook, onCanvas, stubCourse, type, worksheet, zip } from "./class-course.ts";
import { commit, git } from "./class-model/clones.ts";
import { inThisProcess } from "./command.ts";

stubCourse();

/** Ann has 10 points, Bo has 16 because he is two days late, and Cy is missing. */
async function gradedCourse(cells = ["", "", ""]) {
  const made = course();
  const uploads = {
    [onCanvas(0, "a.zip")]: await zip(code(50), 8),
    [onCanvas(1, "b.zip", 200, true)]: await zip(code(100), 12),
  };
  made.download(14, { "Grades.csv": gradebook(cells), "submissions.zip": await zip(uploads) });
  return { ...made, firstRun: await made.update() };
}

function setToday(number: number): void {
  vi.setSystemTime(day(number));
  onTestFinished(() => {
    vi.useRealTimers();
  });
}

const forBo = ["--student", "502"];
const give = (points: string) => ["--points", points, "--reason", "oral exam"];
const markConflict = (text: string) => `<<<<<<< HEAD\n${text.trim()}\n=======\n${text.trim()}\n>>>>>>> main\n`;

/** Decides on Bo in two copies, and merges each into the other. In a conflict, both keep the same side. */
async function decideTwice(dir: string, earlier: readonly string[], later: readonly string[], kept = "older") {
  const copy = `${dir}-copy`;
  git(dir, "init");
  commit(dir);
  git(dir, "clone", ".", copy);

  setToday(20);
  await type(dir, ...forBo, ...earlier);
  setToday(21);
  await type(copy, ...forBo, ...later);
  for (const folder of [dir, copy]) commit(folder);

  git(dir, "pull", "--no-rebase", "--no-commit", copy);
  git(dir, "checkout", kept === "older" ? "--ours" : "--theirs", ".");
  git(copy, "pull", "--no-rebase", "--no-commit");
  git(copy, "checkout", kept === "older" ? "--theirs" : "--ours", ".");
  return [dir, copy] as const;
}

describe.skipIf(!hasGit)("after a Git merge in either direction", () => {
  test.each([
    ["points", give("8/20"), give("18/20"), "18 of 20"],
    ["removal of points", give("8/20"), ["--points", ""], "16 of 20"],
    ["extension", ["--due", "2020-03-13"], ["--due", "2020-03-11"], "18 of 20"],
    ["submission time", ["--handed-in", "2020-03-09 10:00"], ["--handed-in", "2020-03-13 10:00"], "14 of 20"],
  ])("the later %s counts, and the student is listed", async (_, earlier, later, shown) => {
    for (const dir of await decideTwice((await gradedCourse()).dir, earlier, later)) {
      const { reasons, err } = await type(dir);
      expect(readFileSync(join(dir, "report/students/502.html"), "utf8")).toContain(shown);
      expect(reasons()[1]).toContainEqual(expect.objectContaining({ code: "decisions-met" }));
      expect(err).not.toContain("has changed since");
    }
  });

  test("both comments stay, and the student is listed", async () => {
    for (const dir of await decideTwice(
      (await gradedCourse()).dir,
      ["--comment", "See me"],
      ["--comment", "All settled"],
    )) {
      const { reasons } = await type(dir);
      expect(readFileSync(join(dir, "report/students/502.html"), "utf8")).toMatch(/See me\s+All settled/);
      expect(reasons()[1]).toContainEqual(expect.objectContaining({ code: "comments-met" }));
    }
  });

  test.each(["older", "newer"])("the later emailed work counts if the %s side is kept", async (kept) => {
    const { dir, download, downloads } = await gradedCourse();
    download(20, { "one.zip": await zip(code(30)) });
    download(21, { "two.zip": await zip(code(70)) });
    for (const folder of await decideTwice(dir, [join(downloads, "one.zip")], [join(downloads, "two.zip")], kept)) {
      const { points, reasons } = await type(folder);
      expect(points()).toEqual([10, 14, 0]);
      expect(reasons()[1]).toContainEqual(expect.objectContaining({ code: "decisions-met" }));
    }
  });

  test("the upload has the later points, and --accept or a new decision settles the matter", async () => {
    const [dir, copy] = await decideTwice((await gradedCourse()).dir, give("8/20"), give("18/20"));
    await type(dir);
    expect(readFileSync(join(dir, "exports/canvas-gradebook.csv"), "utf8")).toMatch(/,502,.*,18\b/);
    expect((await type(dir, ...forBo, "--accept")).reasons()[1]).toEqual([]);

    // This computer's clock is behind.
    setToday(19);
    const { points, reasons } = await type(copy, ...forBo, ...give("12/20"));
    expect([points()[1], reasons()[1]]).toEqual([12, []]);
  });
});

test("every file with conflict markers is named at once, and a result is resolved", async () => {
  const { dir, read } = await gradedCourse();
  await type(dir, ...forBo, ...give("8/20"));
  const result = `results/${readdirSync(join(dir, "results"))[0]}`;
  writeFiles(dir, { [result]: markConflict(read(result)) });
  expect((await type(dir)).points()).toEqual([10, 8, 0]);
  expect(read(result)).not.toContain("<<<");

  const table = `downloads/canvas/${readdirSync(join(dir, "downloads/canvas"))[0]}/Grades.csv`;
  const files = [table, ...readdirSync(dir).filter((name) => /\.(jsonl?|csv|git\w+)$/.test(name))];
  for (const name of files) writeFiles(dir, { [name]: markConflict(read(name)) });
  const { code, err } = await inThisProcess("class", dir);
  expect(code).not.toBe(0);
  for (const name of files) expect(err).toContain(`${join(name)}:1 has conflict markers`);
});

test("an excused student is listed with the points that the upload leaves out", async () => {
  const { dir, firstRun, download, update } = await gradedCourse(["EX", "", "N/A"]);
  const lost = (points: number) => [{ code: "excused-with-points", points }];
  expect(firstRun.reasons()).toMatchObject([lost(10), expect.anything(), []]);

  await type(dir, "--student", "503", ...give("15/20"));
  await type(dir, ...forBo, ...give("18/20"));
  download(15, { "Grades (1).csv": gradebook(["", "EX", "N/A"]) });
  const { points, reasons } = await update();
  expect(points()).toEqual([10, null, null]);
  expect(reasons().slice(1)).toMatchObject([lost(18), lost(15)]);
});

test("an upload warns of its download's age, from one day on", async () => {
  setToday(14);
  const { dir, firstRun, download, downloads } = await gradedCourse();
  expect(firstRun.uploads[0]).not.toHaveProperty("warning");

  setToday(24);
  expect((await type(dir)).uploads[0]).toHaveProperty("warning", expect.stringContaining("10 days old"));
  expect((await inThisProcess("class", dir)).out).toMatch(/2020-03-14.*would\s+replace/s);
  download(23, { "Grades-Warm-up-7.csv": worksheet([{}, {}, {}]) });
  expect((await inThisProcess("class", dir, join(downloads, "Grades-Warm-up-7.csv"))).out).toMatch(/1\s+day\s+old/);
});

test("a command says that nothing has changed only if no change follows", async () => {
  const { dir, read } = await gradedCourse();
  const run = async (...options: string[]) => (await inThisProcess("class", dir, ...options)).out;
  const editSettings = (from: string, to: string) =>
    writeFiles(dir, { "class.json": read("class.json").replace(from, to) });
  expect(await run()).toContain("Nothing has changed");

  editSettings('"DS"', '"Systems"');
  expect(await run()).toMatch(/DS → Systems.*No grade has changed/s);

  // Cy's 0 becomes empty, and stays on the list.
  editSettings('"worth"', '"extensions":{"503":"2020-03-30"},"worth"');
  expect(await run("--dry-run")).toContain("0 → empty");
  expect(await run()).toMatch(/^(?!.*has changed since).*from 0 to empty/s);
  expect(await run()).toMatch(/Nothing has changed since the last run\.\n$/);
});
