/**
 * What a class remembers, in sequences that the model-based test doesn't make.
 *
 * @module-tag thorough
 * @module-tag release
 */
import { readFileSync, rmSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { classFolder, downloadsOf } from "@workbook/classroom";
import { writeFiles } from "@workbook/test-kit";
import { expect, test } from "vitest";
import {
  code,
  course,
  day,
  first,
  gradebook,
  onCanvas,
  onMoodle,
  secondTask,
  stubCourse,
  type,
  worksheet,
  zip,
} from "./class-course.ts";
import { inThisProcess } from "./command.ts";

stubCourse();

async function annsUpload(points: number, packed: number): Promise<Buffer> {
  return zip({ [onCanvas(0, "work.zip", 100 * packed, packed > 10)]: await zip(code(points), packed) });
}

/** Ann has 10 points. Bo and Cy have none yet, because the download is from before the deadline. */
async function earlyCourse() {
  const made = course();
  made.download(9, { "Grades.csv": gradebook(["", "", ""]), "submissions.zip": await annsUpload(50, 8) });
  await made.update();
  return made;
}

test("an emailed fix counts even if the older upload is first downloaded afterwards", async () => {
  const { dir, downloads, download, update } = course();
  download(9, { "Grades.csv": gradebook(["", ""]) });
  await update();
  download(11, { "fix.zip": await zip(code(100), 10) });
  expect((await type(dir, join(downloads, "fix.zip"), "--student", "Ann Lee")).points()).toEqual([20, null]);

  download(12, { "submissions.zip": await annsUpload(50, 8) });
  const { points, reasons, uploads } = await update();
  expect([points(), reasons()]).toEqual([
    [20, 0],
    [[], [{ code: "now-zero", isMissing: true }]],
  ]);
  expect(uploads.at(-1)?.file).toContain("feedback.zip");
});

test("emailed source files count without a date, and one of two is rejected", async () => {
  const { dir, downloads, download } = await earlyCourse();
  download(12, code(100, first, ""));

  const partial = await inThisProcess("class", dir, join(downloads, "customer.ts"), "--student", "Ann Lee");
  expect(partial).toMatchObject({ code: 1, err: expect.stringContaining("shop.ts") });

  const { points, reasons } = await type(dir, join(downloads, "*.ts"), "--student", "Bo Ek");
  expect([points(), reasons()[1]]).toMatchObject([[10, 20, null], [{ code: "emailed-time", isLate: false }]]);
});

test.each(["502.zip", "late/502.zip"])("%s doesn't show that other students have missed the deadline", async (path) => {
  const { dir, downloads } = await earlyCourse();
  writeFiles(downloads, { [path]: await zip(code(100)) });
  expect((await type(dir, join(downloads, path.split("/")[0]!))).points()).toEqual([10, 20, null]);
});

test("a student on Moodle can go back to earlier files, which keep their first time", async () => {
  const { downloads, download, update } = course();
  for (const [on, points] of [
    [8, 100],
    [9, 50],
    [12, 100],
  ] as const) {
    const submissions = await zip({ [onMoodle(0, "work.zip")]: await zip(code(points), 7) }, on);
    download(on, { [`Grades-Warm-up (${on}).csv`]: worksheet([{ on }]), [`work (${on}).zip`]: submissions }, 1);
    expect((await update()).points()).toEqual([points / 5]);
  }

  download(13, { "copy of the second.zip": readFileSync(join(downloads, "work (9).zip")) });
  expect((await update()).points()).toEqual([20]);
});

test("a new student with the number of one who has left isn't a renamed one, if all numbers have changed", async () => {
  const { download, update } = course();
  download(9, { "Grades-Warm-up.csv": worksheet([{}, {}, {}, {}]) });
  await update();
  download(10, { "Grades-Warm-up (1).csv": worksheet([{}, {}, {}, {}, {}], 700).replace(/.*Di Wu.*\n/, "") });

  expect((await update()).err).toContain("new in the class list: Eva Novak");
});

test("a removed task returns with its settings and its work, even if its download was emptied", async () => {
  const { dir, download, update } = await earlyCourse();
  await update("--student", "Ann Lee", "--due", "2020-03-12");
  await inThisProcess("forget", dir, "Cy Roy", "--yes");
  download(21, { "next.zip": await zip({ [onCanvas(1, "coordinator.ts")]: "// earns 50" }) });
  await type(dir, join(dir, "../Downloads/next.zip"), ...secondTask, "--remove-task", "00");

  const { points, err } = await type(dir, "--task", "00");
  expect(points()).toEqual([10, null]);
  expect(err).toContain("extensions.501: none → 2020-03-12");
});

test("a grade that has fallen while the student was off the class list is listed", async () => {
  const { download, update } = await earlyCourse();
  download(9, { "Grades (1).csv": gradebook(["", "", ""]).replace(/"Lee.*\n/, "") }, 1);
  await update("--worth", "10");
  download(9, { "Grades (2).csv": gradebook(["", "", ""]) }, 2);

  expect((await update()).reasons()[0]).toEqual([{ code: "changed", from: 10, to: 5, by: "other" }]);
});

test.each([
  [["--accept", "--late", "0"], "--late 0", "--accept"],
  [
    ["--task", "00", "--worth", "5", "--points", ""],
    "--task 00 --worth 5",
    "--task 00 --student 'Ann Lee' --points ''",
  ],
  [["--late-cap", "30", "--no-keep-grades"], "--late-cap 30", "--no-keep-grades"],
  [["--column", "Lab 1"], "--column 'Lab 1'", "--due DATE"],
  [["--remove-task", "01", "--comment", "Hi"], "--remove-task 01", "--comment Hi"],
])("%j beside --student is refused with a command for each", async (options, forClass, forStudent) => {
  const { dir, read } = await earlyCourse();
  const settings = read("class.json");

  const { code, err } = await inThisProcess("class", dir, "--student", "Ann Lee", ...options);
  const [first = "", second = ""] = err.replaceAll('"', "'").match(/npm run class .*/g) ?? [];
  expect([code, read("class.json")]).toEqual([1, settings]);
  expect([first.endsWith(` ${forClass}`), first.includes("--student")]).toEqual([true, false]);
  expect([second.endsWith(` ${forStudent}`), second.includes("--student 'Ann Lee'")]).toEqual([true, true]);
});

test("the late policy needs no task, and its change is printed", async () => {
  const { dir } = await earlyCourse();
  await type(dir, ...secondTask);
  expect((await type(dir, "--late", "0")).err).toContain("setting late.percentADay: 10 → 0");
});

test.each([
  ["with its file dates", [9, 10]],
  ["whose file dates are out of order", [10, 9]],
])("a class of version 0.3.0 %s keeps its grades, and then needs no dates", async (_, days) => {
  const { dir, download, read, update } = await earlyCourse();
  download(10, { "later.zip": await annsUpload(100, 10) });
  await update();

  const archives = downloadsOf(classFolder(dir)).filter(({ kind }) => kind === "works");
  for (const name of ["history.json", "published.json"]) rmSync(join(dir, name), { force: true });
  writeFiles(dir, { "collected.json": read("collected.json").replace(/,\s*"arrived": [\d.]+/g, "") });

  for (const dates of [days, [30, 20]]) {
    for (const [index, { path }] of archives.entries()) utimesSync(path, day(dates[index]!), day(dates[index]!));
    expect((await type(dir)).points()).toEqual([20, null, null]);
  }
});
