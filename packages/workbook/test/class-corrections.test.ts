/**
 * An instructor's own edits stand, and a slip can be undone.
 *
 * @module-tag thorough
 */
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { hasGit, writeFiles } from "@workbook/test-kit";
import { expect, test } from "vitest";
import { code, course, first, gradebook, onCanvas, secondTask, stubCourse, type, zip } from "./class-course.ts";
import { inThisProcess } from "./command.ts";

stubCourse();

/** Ann is on time, Bo is two days late, and Cy is missing. */
async function gradedCourse() {
  const made = course();
  const uploads = {
    [onCanvas(0, "a.zip")]: await zip(code(50), 8),
    [onCanvas(1, "b.zip", 200, true)]: await zip(code(100), 12),
  };
  made.download(14, { "Grades.csv": gradebook(["", "", ""]), "submissions.zip": await zip(uploads) });
  expect((await made.update()).points()).toEqual([10, 16, 0]);

  let today = 14;
  const showOnCanvas = (...cells: string[]) => {
    made.download(++today, { [`Grades (${today}).csv`]: gradebook(cells) });
    return made.update();
  };
  return { ...made, showOnCanvas };
}

test.each(["10", ""])("an edit to %j on the platform is listed, also when it's made a second time", async (before) => {
  const { update, showOnCanvas } = await gradedCourse();
  await update("--student", "Ann Lee", "--points", "15/20", "--reason", "regraded");
  expect((await showOnCanvas("10", "16", "0")).reasons()[0]).toEqual([]);

  for (let round = 0; round < 2; round++) {
    await showOnCanvas("15", "16", "0");
    expect((await showOnCanvas(before, "16", "0")).reasons()[0]).toEqual([
      { code: "upload-replaces", before, after: "15" },
    ]);
    expect((await update("--accept")).reasons()[0]).toEqual([]);
  }
});

test("a comment or a reason that is replaced or removed is quoted", async () => {
  const { dir } = await gradedCourse();
  const tell = async (...words: string[]) => (await type(dir, "--student", "Ann Lee", ...words)).err;

  expect(await tell("--comment", "See me.", "--points", "15/20", "--reason", "ill")).toBe(
    "manual grade for Lee, Ann, task 00: 15/20\nthe grade changed from 10 to 15\ncomment saved for Lee, Ann, task 00\n",
  );
  const listQuotes = async (...words: string[]) => (await tell(...words)).match(/.* the earlier .*/g) ?? [];

  expect(await listQuotes("--comment", "See me.", "--points", "16/20", "--reason", "ill")).toEqual([]);
  expect(await listQuotes("--comment", ":)", "--points", "17/20", "--reason", "oral check")).toEqual([
    'replaced the earlier reason: "ill"',
    'replaced the earlier comment: "See me."',
  ]);
  expect(await listQuotes("--comment", "", "--points", "")).toEqual([
    'removed the earlier reason: "oral check"',
    'removed the earlier comment: ":)"',
  ]);
});

test("a placeholder is refused as a comment and as a reason", async () => {
  const { dir, read } = await gradedCourse();
  const before = read("notes.json");
  const commands = [
    ["--student", "501", "--comment"],
    ["--cluster", "2edede54", "--comment"],
    ["--student", "501", "--points", "15/20", "--reason"],
  ];

  for (const text of ["…", "...", " . . . ", '"…"', "TEXT", "<reason>"])
    for (const words of commands)
      expect((await inThisProcess("class", dir, ...words, text)).err).toContain(
        `the ${words.at(-1)!.replace("--", "")} "${text}" is a placeholder`,
      );
  expect(read("notes.json")).toBe(before);
});

test("a file's second owner is told of the first, who can lose it and get it back", async () => {
  const { dir, downloads, download } = await gradedCourse();
  download(15, { "fix.zip": await zip(code(90), 9) });
  const give = (name: string) => type(dir, join(downloads, "fix.zip"), "--student", name);
  await give("Cy Roy");
  expect((await give("Ann Lee")).err).toContain("--student 503 --withdraw");

  const { points, reasons } = await type(dir, "--student", "503", "--withdraw");
  expect([points(), reasons()[2]]).toEqual([[18, 16, 0], [{ code: "changed", from: 18, to: 0, by: "withdrawal" }]]);
  expect((await inThisProcess("class", dir, "--student", "503", "--withdraw")).err).toContain("no emailed work");
  expect((await give("Cy Roy")).points()).toEqual([18, 16, 18]);
});

test("--late warns of another task's grades, unless that task has its own rule", async () => {
  const { dir, read } = await gradedCourse();
  expect((await type(dir, ...secondTask, "--late", "20")).err).toContain(`changes grades of ${first}`);

  const settings = JSON.parse(read("class.json"));
  settings.tasks[first].late = { percentADay: 5 };
  writeFiles(dir, { "class.json": JSON.stringify(settings) });
  const { err, points } = await type(dir, ...secondTask, "--late", "30");
  expect([points()[1], err.includes("changes grades")]).toEqual([18, false]);
});

test("a mark of lateness says nothing about a later deadline, also in a class of version 0.4.0", async () => {
  const { dir, read } = await gradedCourse();
  const omitNewFields = (key: string, value: unknown) => (key === "cells" || key === "deadlines" ? undefined : value);
  for (const file of ["history.json", "published.json"])
    writeFiles(dir, { [file]: JSON.stringify(JSON.parse(read(file)), omitNewFields) });
  expect((await type(dir, "--due", "2020-03-12")).points()).toEqual([10, 20, 0]);
});

test("an excused student has no grade anywhere, and the page's mean is the terminal's", async () => {
  const { dir, read, showOnCanvas } = await gradedCourse();
  const { points, reasons } = await showOnCanvas("10", "EX", "0");
  expect([points(), reasons()[1]]).toEqual([[10, null, 0], []]);

  expect((await inThisProcess("class", dir, "--format", "canvas")).out).toContain("10.0 of 20 on average");
  expect(read("report/index.html")).toMatch(/mean 10\.0.*>excused</s);
  expect(read("exports/canvas.csv")).toContain(",EX");
});

test.skipIf(!hasGit)("two copies that each change a setting, a grade and a comment merge in Git", async () => {
  const { dir, update } = await gradedCourse();
  await update(...secondTask);
  const copy = `${dir}-copy`;
  const git = (cwd: string, ...args: string[]) =>
    execFileSync("git", ["-c", "user.name=s", "-c", "user.email=s@example.org", ...args], { cwd, stdio: "pipe" });
  const commit = (cwd: string) => [git(cwd, "add", "-A"), git(cwd, "commit", "-m", "change")];
  git(dir, "init");
  commit(dir);
  git(dir, "clone", ".", copy);

  for (const [folder, student, task] of [
    [dir, "501", "00"],
    [copy, "502", "01"],
  ] as const) {
    await type(
      folder,
      "--task",
      "00",
      "--student",
      student,
      "--points",
      "19/20",
      "--reason",
      "oral",
      "--comment",
      "Good",
    );
    await type(folder, "--task", task, "--student", student, "--due", "2020-03-25");
    commit(folder);
  }
  git(copy, "pull", "--no-rebase", "--no-edit");
  expect((await type(copy)).points()).toEqual([19, 19, 0]);
});
