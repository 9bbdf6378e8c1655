/**
 * Ordinary situations in a course on Canvas, in which no grade may change or drop unseen.
 *
 * @module-tag thorough
 */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { unzipSync } from "fflate";
import { expect, test } from "vitest";
import { code, course, first, gradebook, onCanvas, second, secondTask, stubCourse, type, zip } from "./class-course.ts";
import { inThisProcess } from "./command.ts";

stubCourse();

const has = (text: string) => expect.stringContaining(text);
const archive = `${first}.zip`;
const right = await zip(code(100));

/** A course in which Ann and Bo have handed in right code on time, and have their grades. */
async function gradedCourse() {
  const made = course();
  const submissions = await zip({ [onCanvas(0, archive)]: right, [onCanvas(1, archive)]: right });
  made.download(11, { "Grades.csv": gradebook(["", ""]), "submissions.zip": submissions });
  await made.update();
  return made;
}

test("a grade that was entered on Canvas is named, the upload has no other column, and the Test Student is nobody", async () => {
  const { download, update, read } = course();
  const submissions = await zip({ [onCanvas(0, archive)]: right, [`studenttest_599_1_${archive}`]: right });
  download(11, { "Grades.csv": gradebook(["", "18.00"]), "submissions.zip": submissions });
  const { look } = await update();
  expect(look).toMatchObject([{ student: "502", reason: { code: "upload-replaces", before: "18.00", after: "0" } }]);
  expect(read("exports/canvas-gradebook.csv")).toBe(
    'Student,ID,SIS User ID,Section,Warm-up (2)\n    Points Possible,,,,20\n"Lee, Ann",501,,A,20\n"Ek, Bo",502,,A,0\n',
  );
});

test("work that does not load, lacks a file or has several copies is named, and a finished file comes from the starter", async () => {
  const { download, update } = course();
  const works = [
    { "shop.ts": "// earns 100" },
    code(undefined),
    { ...code(30, first, `old/${first}/src/`), ...code(100, first, `working/${first}/src/`) },
    { ...code(30), ...code(100, first, "my/final/version/") },
    { "customer.ts": "// earns 10" },
    { "shop.ts": 'import "./base/shop.ts";', "base/shop.ts": "// earns 100", "customer.ts": "//" },
  ];
  const uploads = await Promise.all(works.map(async (files, at) => [onCanvas(at, "work.zip"), await zip(files)]));
  download(11, {
    "Grades.csv": gradebook(works.map(() => "")),
    "submissions.zip": await zip(Object.fromEntries(uploads)),
  });
  const { reasons, points } = await update();
  expect(reasons()).toMatchObject([
    [],
    [{ code: "does-not-run" }],
    [{ code: "remark", problem: { code: "several-folders", folders: expect.arrayContaining([has("working/")]) } }],
    [{ code: "remark", problem: { code: "other-version", copy: has("my/final/version/shop.ts") } }],
    [{ code: "missing-files", files: ["shop.ts"] }],
    [],
  ]);
  expect(points()[0]).toBe(20);
});

test.each(["with", "before"])(
  "archives of the first task in the second assignment change no grade, if that is added %s its download",
  async (when) => {
    const { download, update } = await gradedCourse();
    if (when === "before") await update(...secondTask);
    const wrong = {
      [onCanvas(0, archive, 9100)]: await zip(code(30), 5),
      [onCanvas(1, archive, 9100)]: await zip(code(100), 19),
    };
    download(21, { "submissions (1).zip": await zip(wrong) });
    const { points, reasons } = await update(...(when === "with" ? secondTask : []));
    expect([points(), reasons()]).toEqual([
      [20, 20],
      [[], []],
    ]);
    const refused = [{ code: "refused", problems: [{ code: "other-task", other: first }] }];
    expect([points(second), reasons(second)]).toMatchObject([
      [null, null],
      [refused, refused],
    ]);
  },
);

test("each download counts for its own assignment, whichever exercise the command names", async () => {
  const { download, update } = course();
  const next = await zip(code(50, second));
  const early = {
    [onCanvas(0, `${second}.zip`, 9100)]: next,
    [onCanvas(1, `${second}.zip`, 9100)]: next,
    [onCanvas(2, archive, 9100)]: right,
  };
  download(11, { "Grades.csv": gradebook(["", "", ""]), "a.zip": await zip({ [onCanvas(0, archive)]: right }) });
  download(21, { "b.zip": await zip(early) });
  expect((await update("--task", "00")).points()).toEqual([20, 0, 0]);
  download(22, {
    "c.zip": await zip({ [onCanvas(0, archive)]: right, [onCanvas(1, archive, 9200, true)]: await zip(code(100), 11) }),
  });
  const { points } = await update(...secondTask);
  expect([points(), points(second)]).toEqual([
    [20, 18, 0],
    [10, 10, null],
  ]);
});

function groupList(...groups: readonly number[]): string {
  const people = ["Lee, Ann", "Ek, Bo", "Roy, Cy", "Wu, Di"];
  const rows = groups.map((group, at) => `"${people[at]}",${501 + at},Team ${group},${group}\n`);
  return `name,canvas_user_id,group_name,canvas_group_id\n${rows.join("")}`;
}

test("a list of groups counts whenever it is given, for its own task, and members with different grades are named", async () => {
  const { download, update } = course();
  const uploads = {
    [`team1_501_9000_${archive}`]: right,
    [`team2_LATE_504_9001_${archive}`]: await zip(code(100), 13),
  };
  download(14, { "Grades.csv": gradebook(["", "", "", ""]), "submissions.zip": await zip(uploads) });
  expect((await update()).reasons().slice(1, 3)).toEqual([[{ code: "maybe-in-group" }], [{ code: "maybe-in-group" }]]);
  download(15, { "groups.csv": groupList(1, 1, 2, 2) });
  expect((await update()).points()).toEqual([20, 20, 14, 14]);
  await update("--accept");
  const { reasons } = await update("--student", "Di Wu", "--due", "2020-03-14");
  const differs = { code: "group-differs", points: [14, 20] };
  expect(reasons()).toEqual([[], [], [differs], [differs]]);
  download(21, {
    "groups (1).csv": groupList(1, 2, 1, 2),
    "next.zip": await zip({ [`team1_501_9100_${second}.zip`]: await zip(code(50, second)) }),
  });
  const { points } = await update(...secondTask);
  expect([points(), points(second)]).toEqual([
    [20, 20, 14, 20],
    [10, 0, 10, 0],
  ]);
});

test("a change stays listed until the instructor accepts it, and the next change is listed again", async () => {
  const { download, update, read } = await gradedCourse();
  const again = async (points: number, on: number) => {
    const uploads = { [onCanvas(0, archive)]: right, [onCanvas(1, archive, 9000 + on * 10)]: await zip(code(points)) };
    download(on, { [`submissions (${on}).zip`]: await zip(uploads) });
  };
  await again(50, 12);
  await update();
  expect((await update()).reasons()).toEqual([[], [{ code: "changed", from: 20, to: 10, by: "submission" }]]);
  expect(read("report/instructor/502.html")).toContain("changed from 20 to 10");
  expect((await update("--student", "Bo Ek", "--accept")).look).toEqual([]);
  await again(30, 13);
  expect((await update("--accept")).reasons()).toMatchObject([[], [{ code: "changed", from: 10, to: 6 }]]);
});

test("work that was not due at the last download is no change", async () => {
  const { download, update } = course();
  download(9, { "Grades.csv": gradebook(["", ""]), "early.zip": await zip({ [onCanvas(0, archive)]: right }) });
  await update();
  download(11, { "all.zip": await zip({ [onCanvas(0, archive)]: right, [onCanvas(1, archive)]: right }) });
  const { points, look } = await update();
  expect([points(), look]).toEqual([[20, 20], []]);
});

test("a hand-in time settles a penalty that Canvas does not confirm, and holds for no later work", async () => {
  const { dir, download, update } = course();
  download(15, {
    "Grades.csv": gradebook([""]),
    "a.zip": await zip({ [onCanvas(0, archive)]: await zip(code(100), 13) }),
  });
  expect((await update()).reasons()).toEqual([[{ code: "lateness-unconfirmed", platform: "Canvas" }]]);
  await update("--student", "Ann Lee", "--handed-in", "2020-03-10 18:00");
  const settled = await update();
  expect([settled.points(), settled.look]).toEqual([[20], []]);
  download(16, { "b.zip": await zip({ [onCanvas(0, archive, 9100, true)]: await zip(code(50), 15) }) });
  expect((await update()).points()).toEqual([5]);
  expect((await inThisProcess("class", dir, "--handed-in", "2020-03-10")).err).toContain("need --student");
});

test("a comment changes no points, reaches Canvas under the name of the upload, and is forgotten with its student", async () => {
  const { dir, update, read } = await gradedCourse();
  const { points } = await update("--student", "Bo Ek", "--comment", "Nice <retry>");
  const feedback = unzipSync(readFileSync(join(dir, "exports", "canvas", `${first}-feedback.zip`)));
  const pages = [0, 1].map((at) => `${Buffer.from(unzipSync(feedback[onCanvas(at, archive)]!)["feedback.html"]!)}`);
  expect([points(), pages.map((page) => page.includes("Nice &lt;retry&gt;"))]).toEqual([
    [20, 20],
    [false, true],
  ]);
  expect(read("report/instructor/501.html")).toContain('<a rel="next" href="502.html">');
  expect(read("report/instructor/502.html")).toContain('<a rel="prev" href="501.html">');
  expect(read("report/students/501.html")).not.toContain("502");
  await inThisProcess("forget", dir, "502", "--yes");
  expect(read("notes.json")).not.toContain("Nice");
});

test.each(["", "*", "*.???"])("the downloads can be given as Downloads/%s", async (pattern) => {
  const { dir, downloads, download } = course();
  download(11, { "Grades (1).csv": gradebook([""]), "submissions.zip": await zip({ [onCanvas(0, archive)]: right }) });
  expect((await type(dir, join(downloads, pattern))).points()).toEqual([20]);
});

test.each(["", "Grades.xlsx"])("a class list in Downloads/%s that is a spreadsheet is named", async (name) => {
  const { dir, downloads } = course();
  rmSync(join(dir, "class.json"));
  writeFileSync(join(downloads, "Grades.xlsx"), await zip({ "xl/workbook.xml": "" }));
  expect((await inThisProcess("class", dir, join(downloads, name))).err).toMatch(/Grades\.xlsx: .*save it as CSV/);
});

test("a folder with a class list and other archives works, and the class's own feedback is no download", async () => {
  const { dir, downloads, download } = course();
  download(11, { "list.csv": "id,name\nann,Ann Lee\n", "all.zip": await zip({ "Ann Lee/work.zip": right }) });
  expect((await type(dir, downloads)).points()).toEqual([20]);
  const graded = await gradedCourse();
  graded.download(12, {
    [`${first}-feedback.zip`]: readFileSync(join(graded.dir, "exports", "canvas", `${first}-feedback.zip`)),
  });
  const { collected, look } = await graded.update();
  expect([collected, look]).toEqual([[], []]);
});

test("an exercise whose grades are in no upload is named", async () => {
  const { download, update } = await gradedCourse();
  const next = await zip({ [onCanvas(0, `${second}.zip`, 9100)]: await zip(code(50, second)) });
  download(21, { "Grades.csv": gradebook(["", ""]).replace("Two-phase commit", "Homework 2"), "next.zip": next });
  expect((await update(...secondTask)).problems).toEqual([has(`no upload has the grades of ${second}`)]);
  expect((await update("--task", "01", "--column", "Homework 2")).problems).toEqual([]);
});

test("a new download of the first assignment stays with it, although few uploads name their exercise", async () => {
  const { download, update } = course();
  const uploads = { [onCanvas(0, archive)]: right, [onCanvas(1, "shop.ts")]: "// earns 50" };
  download(11, { "Grades.csv": gradebook(["", "", ""]), "a.zip": await zip(uploads) });
  await update();
  download(21, { "b.zip": await zip({ ...uploads, [onCanvas(2, "shop.ts")]: "// earns 30" }) });
  const { points } = await update(...secondTask);
  expect([points(), points(second)]).toEqual([
    [20, 10, 6],
    [null, null, null],
  ]);
});
