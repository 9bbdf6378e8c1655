/**
 * The list of students to look at has every doubtful grade, once, and nothing else.
 *
 * @module-tag thorough
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { root } from "@workbook/course/internal/installation";
import { describe, expect, test } from "vitest";
import {
  code,
  course,
  first,
  gradebook,
  onCanvas,
  onMoodle,
  second,
  secondTask,
  stubCourse,
  worksheet,
  zip,
} from "./class-course.ts";
import { inThisProcess } from "./command.ts";

stubCourse();

const onTime = { [onCanvas(0, "work.zip")]: await zip(code(100)) };
const grades = { "Grades.csv": gradebook(["", ""]) };

/** Canvas's download with Ann's work, and with Bo's, which is late and was packed on this day. */
async function withLateWork(packed: number): Promise<Buffer> {
  return zip({ ...onTime, [onCanvas(1, "work.zip", 9000, true)]: await zip(code(100), packed) });
}

describe("work that Canvas marks as late", () => {
  test("is listed if it may have been uploaded days after it was packed, until its time is entered", async () => {
    const { download, update } = course();
    download(18, { ...grades, "submissions.zip": await withLateWork(11) });
    const { points, reasons } = await update();
    expect(points()).toEqual([20, 18]);
    expect(reasons()).toEqual([[], [{ code: "lateness-lower-bound", days: 1 }]]);
    await update("--student", "Bo Ek", "--handed-in", "2020-03-13 09:00");
    const settled = await update();
    expect([settled.points(), settled.look]).toEqual([[20, 14], []]);
  });

  test.each([9, 11])("and was packed on day %i is shown to be later by a download without it", async (packed) => {
    const { download, update } = course();
    download(17, { ...grades, "submissions.zip": await zip(onTime) });
    await update();
    download(24, { "submissions (1).zip": await withLateWork(packed) });
    const { reasons, look } = await update();
    const absent = { on: "2020-03-17", days: 7 };
    expect(reasons()[1]).toMatchObject([{ code: "changed" }, { code: "lateness-lower-bound", days: 1, absent }]);
    expect(look[1]!.why).toContain("at least 7 days late");
  });

  test("is not listed if it was first downloaded on the day it was packed", async () => {
    const { download, update } = course();
    download(12, { ...grades, "submissions.zip": await withLateWork(12) });
    download(18, { "submissions (1).zip": await withLateWork(12) });
    const { points, look } = await update();
    expect([points(), look]).toEqual([[20, 16], []]);
  });

  test("loses no more than the cap, and is not listed if more days would cost nothing", async () => {
    const { download, update } = course();
    download(18, { ...grades, "submissions.zip": await withLateWork(14) });
    const { points, look } = await update("--late-cap", "25");
    expect([points(), look]).toEqual([[20, 15], []]);
  });
});

describe("a resubmission", () => {
  /** Ann's first grade is 20, and the platform then has this one for her. */
  async function resubmit(onPlatform: string) {
    const graded = course();
    graded.download(16, { ...grades, "submissions.zip": await zip(onTime) });
    await graded.update();
    const submissions = await zip({ [onCanvas(0, "work.zip", 9100)]: await zip(code(50)) });
    graded.download(17, { "Grades (1).csv": gradebook([onPlatform, "0"]), "submissions (1).zip": submissions });
    return { ...graded, outcome: await graded.update() };
  }

  test("whose earlier grade was uploaded has one reason, and accepting it is final", async () => {
    const { outcome, update, read } = await resubmit("20.00");
    expect(outcome.reasons()).toEqual([[{ code: "changed", from: 20, to: 10, by: "submission" }], []]);
    expect((await update("--accept")).look).toEqual([]);
    expect(read("report/index.html")).toContain("No submissions need your attention.");
  });

  test("with two reasons is one entry in the terminal and in the report", async () => {
    const { outcome, dir, read } = await resubmit("17");
    expect(outcome.reasons()[0]).toMatchObject([{ code: "changed" }, { code: "upload-replaces" }]);
    const text = stripVTControlCharacters((await inThisProcess("class", dir)).out);
    const table = /Look at these students.*?<\/table>/s.exec(read("report/index.html"))![0];
    for (const list of [text, table]) {
      expect(list.match(/Lee, Ann/g)).toHaveLength(1);
      expect(list).toMatch(/changed from 20 to 10.*replaces 17/s);
    }
  });
});

describe("work that matches no student", () => {
  const both = async () => zip({ ...onTime, [onCanvas(1, "work.zip")]: await zip(code(100)) });

  test("is not listed if its student was graded and then dropped the course", async () => {
    const { download, update } = course();
    download(16, { ...grades, "submissions.zip": await both() });
    await update();
    download(17, { "Grades (1).csv": gradebook([""]) });
    for (const { points, look } of [await update(), await update()]) expect([points(), look]).toEqual([[20], []]);
  });

  test("is listed until it is accepted, and other such work is listed again", async () => {
    const { download, update } = course();
    download(16, { "Grades.csv": gradebook([""]), "submissions.zip": await both() });
    expect((await update()).look).toMatchObject([{ reason: { code: "unmatched" } }]);
    expect((await update("--student", "Ann Lee", "--accept")).look).toHaveLength(1);
    expect((await update("--accept")).look).toEqual([]);
    const others = { [onCanvas(1, "work.zip")]: await zip(code(100)), [onCanvas(2, "work.zip")]: await zip(code(5)) };
    download(17, { "submissions (1).zip": await zip({ ...onTime, ...others }) });
    const { look } = await update("--student", "Ann Lee", "--comment", "Well done.");
    expect(look).toMatchObject([{ reason: { source: onCanvas(2, "work.zip") } }]);
  });
});

describe("two students with one name", () => {
  const rename = (text: string) => text.replace("Bo Ek", "Ann Lee").replace("Ek, Bo", "Lee, Ann");
  const uploads = async (from: number, task: string) =>
    zip({
      [onMoodle(0, "work.zip", from)]: await zip(code(100, task)),
      [rename(onMoodle(1, "work.zip", from))]: await zip(code(50, task)),
    });

  test.each([true, false])("are told apart by Moodle's numbers; the worksheet has addresses: %s", async (hasEmail) => {
    const { download, update, read } = course();
    const table = rename(worksheet([{}, {}], 701, hasEmail));
    download(16, { "Grades-DS-Warm-up-1.csv": table, "DS-Warm-up-1.zip": await uploads(701, first) });
    const { points, look } = await update();
    expect([points(), look]).toEqual([[20, 10], []]);
    expect(read(`exports/moodle/${first}.csv`)).toMatch(/701.*,20,20\.00.*\n.*702.*,10,20\.00/s);
  });

  test("and again by the new numbers of the next assignment", async () => {
    const { download, update } = course();
    download(16, {
      "Grades-DS-Warm-up-1.csv": rename(worksheet([{}, {}])),
      "DS-Warm-up-1.zip": await uploads(701, first),
    });
    await update();
    download(26, {
      "Grades-DS-Two-phase commit-2.csv": rename(worksheet([{}, {}], 801)),
      "DS-Two-phase commit-2.zip": await uploads(801, second),
    });
    const { points, look } = await update(...secondTask);
    expect([points(), points(second), look]).toEqual([[20, 10], [20, 10], []]);
  });
});

describe("a manual grade above the maximum", () => {
  const extraCredit = ["--student", "Ann Lee", "--points", "22/20", "--reason", "found a bug in the lesson"];

  test("goes into Canvas's gradebook", async () => {
    const { download, update, read } = course();
    download(16, { ...grades, "submissions.zip": await zip(onTime) });
    const { points, look } = await update(...extraCredit);
    expect([points(), look]).toEqual([[22, 0], []]);
    expect(read("exports/canvas-gradebook.csv")).toMatch(/Lee, Ann.*,22\b/);
  });

  test("is the maximum in Moodle's worksheet, which skips higher grades, and is listed", async () => {
    const { download, update, read } = course();
    const submissions = await zip({ [onMoodle(0, "work.zip")]: await zip(code(100)) });
    download(16, { "Grades-DS-Warm-up-1.csv": worksheet([{}]), "DS-Warm-up-1.zip": submissions });
    const { points, reasons } = await update(...extraCredit);
    expect([points(), reasons()]).toEqual([[22], [[{ code: "upload-capped", points: 22, max: 20 }]]]);
    expect(read(`exports/moodle/${first}.csv`)).toContain(",20,20.00,");
  });
});

test("a copy of the reference is listed and is on the similarity page, unless it is the warm-up's", async () => {
  const copyOf = (task: string) => {
    const paths = Object.keys(code(100, task));
    const read = (path: string) => `${readFileSync(join(root, "solutions", path), "utf8")}// earns 100`;
    return zip(Object.fromEntries(paths.map((path) => [path, read(path)])));
  };
  const { download, update, read } = course();
  download(16, { ...grades, "submissions.zip": await zip({ [onCanvas(0, `${first}.zip`)]: await copyOf(first) }) });
  expect((await update()).look).toEqual([]);
  download(26, { "submissions (1).zip": await zip({ [onCanvas(0, `${second}.zip`, 9100)]: await copyOf(second) }) });
  const { points, look } = await update(...secondTask);
  expect(points(second)).toEqual([20, 0]);
  expect(look).toMatchObject([{ student: "501", task: second, reason: { code: "copy", percent: 100 } }]);
  expect(read("report/similarity.html")).toMatch(/two-phase-commit<\/h2>.*Lee, Ann.*the reference.*100 %/s);
  expect((await update("--accept")).look).toEqual([]);
});

test("an escape character in a download's name doesn't reach the terminal, and stays in the JSON", async () => {
  const { dir, download, update } = course();
  const name = "Ann Lee\u009b2J.zip";
  download(11, { ...grades, [name]: await zip(onTime) });
  const { err, collected } = await update();
  const { out } = await inThisProcess("forget", dir, "Ann Lee");

  expect(collected).toEqual([name]);
  expect(out).toContain("Ann Lee\ufffd2J.zip");
  expect(err + out).not.toContain("\u009b");
});
