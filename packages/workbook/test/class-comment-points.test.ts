/**
 * Comments with points: what they add up to, and when they stop counting.
 *
 * @module-tag thorough
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Decision, decide, describeNotice, readClass } from "@workbook/classroom/internal";
import { hasGit } from "@workbook/test-kit";
import { expect, test } from "vitest";
import { changeGrader, code, course, first, gradebook, onCanvas, stubCourse, type, zip } from "./class-course.ts";
import { click } from "./class-model/actions.ts";
import { commit, pull, share } from "./class-model/clones.ts";
import { inThisProcess } from "./command.ts";

stubCourse();

/** Ann has 20 of 20, Bo has 10 and is two days late, and Cy has submitted nothing. */
async function gradedClass() {
  const made = course();
  const uploads = {
    [onCanvas(0, "work.zip")]: await zip(code(100)),
    [onCanvas(1, "work.zip", 9000, true)]: await zip(code(50), 12),
  };
  made.download(12, { "Grades.csv": gradebook(["", "", ""]), "submissions.zip": await zip(uploads, 12) });
  await made.update();

  const adjust = (student: string, points: string, reason: string) =>
    type(made.dir, "--student", student, "--adjust", points, "--reason", reason);
  return { ...made, adjust };
}

function onLines(dir: string, student: string, points: string): Decision {
  const place = { hash: readClass(dir).submissionOf(student, first)!.hash, file: "shop.ts", from: 1, to: 1 };
  return { kind: "line-comment", student, task: first, id: "timer", text: "Cancel the timer", points, place };
}

function readSum(page: string): string[][] {
  const [table = ""] = /<table class="sum".*?<\/table>/s.exec(page) ?? [];
  return [...table.matchAll(/<th scope="row">(.*?)<\/th><td>(.*?)<\/td>/g)].map((row) => row.slice(1));
}

test("lateness scales only the grader's points, and the student's page adds it all up", async () => {
  const { dir, adjust, read } = await gradedClass();
  await click({ dir }, onLines(dir, "502", "-2"));
  const graded = await adjust("502", "+1.5", "A good oral check");

  expect(graded.points()).toEqual([20, 7.5, 0]);
  expect(readSum(read("report/students/502.html"))).toEqual([
    ["The grader", "10"],
    ["2 days late", "−2"],
    ["A good oral check", "+1.5"],
    ["Cancel the timer", "−2"],
    ["Grade", "7.5 of 20"],
  ]);
  expect(read("exports/canvas-gradebook.csv")).toMatch(/Ek, Bo.*,7\.5/);
});

test("a grade can exceed the maximum but never falls below 0, and points never fill an empty one", async () => {
  const { adjust, update } = await gradedClass();
  await adjust("501", "+2", "Extra work");
  await adjust("502", "-15", "Copied");
  expect((await adjust("503", "+3", "A good oral check")).points()).toEqual([22, 0, 3]);

  const extended = await update("--student", "503", "--due", "2099-01-01");
  expect(extended.points()).toEqual([22, 0, null]);
  expect(extended.grades[2]?.final).toBe(0);
});

test("--comment replaces only the comment without points, and --adjust only the one with its reason", async () => {
  const { dir, adjust, read } = await gradedClass();
  await adjust("501", "-2", "No timer");
  await type(dir, "--student", "501", "--comment", "See me");
  await type(dir, "--student", "501", "--comment", "Well done");
  await adjust("501", "-1", "Unclear names");
  expect((await adjust("501", "-3", "No timer")).points()[0]).toBe(16);
  expect((await adjust("501", "", "Unclear names")).points()[0]).toBe(17);

  const texts = read("report/students/501.html").match(/See me|Well done|Unclear names/g);
  expect(texts).toEqual(["Well done"]);
  expect((await inThisProcess("class", dir, "--student", "501", "--adjust", "", "--reason", "Other")).code).toBe(1);
  expect((await inThisProcess("class", dir)).out).toContain("Nothing has changed");
});

test("a manual grade replaces the points, and saving either says so", async () => {
  const { dir, adjust } = await gradedClass();
  await adjust("501", "-2", "No timer");
  const manual = await decide(dir, { kind: "points", student: "501", task: first, points: "15", reason: "We met" });
  const later = await decide(dir, onLines(dir, "501", "-1"));

  for (const notices of [manual, later]) expect(notices).toContainEqual({ code: "points-unused", cause: "manual" });
  expect((await type(dir)).points()[0]).toBe(15);
  expect((await type(dir, "--student", "501", "--points", "")).points()[0]).toBe(17);
});

test("after a resubmission, points on lines lapse and are listed, and those on the submission stay", async () => {
  const { dir, adjust, download, update, read } = await gradedClass();
  await click({ dir }, onLines(dir, "501", "-2"));
  await adjust("501", "-1", "A weak oral check");
  download(13, { "submissions (1).zip": await zip({ [onCanvas(0, "work.zip", 9100)]: await zip(code(90), 10) }, 13) });
  const graded = await update();

  expect(graded.points()[0]).toBe(17);
  expect(graded.reasons()[0]).toContainEqual({ code: "points-lapsed", text: "Cancel the timer", points: "−2" });
  expect(read("report/students/501.html")).toContain("−2, not counted");
});

test("points scale with the task's worth, and a save for the old scale is refused", async () => {
  const { dir, adjust, read } = await gradedClass();
  await adjust("501", "-2", "No timer");
  writeFileSync(join(dir, "class.json"), read("class.json").replace('"worth":20', '"worth":40'));

  const manual = { kind: "points", student: "501", task: first, points: "15", reason: "We met", worth: 20 } as const;
  for (const decision of [manual, { ...onLines(dir, "501", "-1"), worth: 20 }])
    await expect(decide(dir, decision)).rejects.toMatchObject({ problem: { code: "scale-changed", worth: 40 } });
  expect(readClass(dir).gradeOf("501", first)).toMatchObject({ final: 36, worth: 40 });
});

test("writing the files applies settings that were edited during a review", async () => {
  const { dir, read } = await gradedClass();
  const settings = JSON.parse(read("class.json"));
  settings.tasks[first].weights = { once: 50 };
  writeFileSync(join(dir, "class.json"), JSON.stringify(settings));

  await click({ dir }, { kind: "reviewed", student: "501", task: first, isReviewed: true });
  expect(JSON.parse(read("gradebook.json")).weights).toEqual({ [first]: { once: 50 } });
});

test("only a comment that changes points removes the tables to upload", async () => {
  const { dir } = await gradedClass();
  const hasTable = () => existsSync(join(dir, "exports/canvas-gradebook.csv"));
  await decide(dir, onLines(dir, "501", ""));
  expect(hasTable()).toBe(true);

  expect(await decide(dir, onLines(dir, "501", "-2"))).toContainEqual({ code: "grade-changed", from: 20, to: 18 });
  expect(hasTable()).toBe(false);
  expect((await type(dir)).reasons()[0]).toEqual([]);
});

test("a kept grade is compared with the same points on both sides", async () => {
  const { adjust, update } = await gradedClass();
  await adjust("501", "-5", "No timer");
  changeGrader(90);

  expect((await update()).reasons()[0]).toMatchObject([{ code: "would-fall", from: 15, to: 13 }]);
  expect((await update("--no-keep-grades")).reasons()[0]).toMatchObject([{ code: "changed", from: 15, to: 13 }]);
});

test.skipIf(!hasGit)("two colleagues' edits of one comment count once, and are listed until the next", async () => {
  const { dir } = await gradedClass();
  await click({ dir }, onLines(dir, "501", "-2"));
  const colleague = share(dir);
  await click({ dir }, { ...onLines(dir, "501", "-1"), text: "Ours" } as Decision);
  await click({ dir: colleague }, { ...onLines(dir, "501", "-3"), text: "Theirs" } as Decision);
  for (const copy of [dir, colleague]) commit(copy);
  pull(dir, colleague, () => true);

  const merged = await type(dir);
  expect(merged.points()[0]).toBe(17);
  expect(merged.reasons()[0]?.map((reason) => reason?.code)).toContain("comments-met");
  expect(readFileSync(join(dir, "report/students/501.html"), "utf8")).toMatch(/Ours\s+Theirs/);

  await click({ dir }, onLines(dir, "501", "-2"));
  expect((await type(dir)).reasons()[0]).toEqual([]);
});

test.skipIf(!hasGit)("a grade that a colleague deducted and restored is uploaded again", async () => {
  const { dir, download, update, read } = await gradedClass();
  download(13, { "Grades (1).csv": gradebook(["20", "8", "0"]) });
  await update();
  const colleague = share(dir);
  for (const points of ["-2", ""]) await type(colleague, "--student", "501", "--adjust", points, "--reason", "A slip");
  await type(dir, "--student", "501", "--comment", "Well done");
  for (const copy of [dir, colleague]) commit(copy);

  const ours = read("published.json");
  pull(dir, colleague, () => true);
  writeFileSync(join(dir, "published.json"), ours);
  await type(dir);
  expect(read("exports/canvas-gradebook.csv")).toMatch(/Lee, Ann.*,20/);
});

test("a comment that no archive can take is listed", async () => {
  const { dir } = await gradedClass();
  await type(dir, "--student", "501", "--comment", "Well done");
  const graded = await type(dir, "--student", "503", "--comment", "Where is your work?");
  expect(graded).toMatchObject({ personal: [{ student: "503", cause: "no-upload" }] });
});

test("a comment on withdrawn work is listed, and goes when the work's author is forgotten", async () => {
  const { dir, downloads, download, read } = await gradedClass();
  download(13, { "mail.zip": await zip(code(70)) });
  await type(dir, join(downloads, "mail.zip"), "--student", "501");
  await click({ dir }, onLines(dir, "501", "-2"));
  const withdrawn = await type(dir, "--student", "501", "--withdraw");

  expect(withdrawn.points()[0]).toBe(20);
  expect(withdrawn.reasons()[0]).toContainEqual({ code: "comment-unread", text: "Cancel the timer" });
  expect(read("report/students/501.html")).not.toMatch(/Cancel the timer|earns 70/);

  await type(dir, join(downloads, "mail.zip"), "--student", "503");
  await inThisProcess("forget", dir, "503", "--yes");
  expect(read("line-comments.jsonl")).not.toContain("earns 70");
});

test("one student's extension says in the browser that it conceals everybody's hidden requirements", async () => {
  const { dir, read } = await gradedClass();
  const file = `results/${readClass(dir).gradeOf("501", first)?.key}.json`;
  writeFileSync(join(dir, file), read(file).replace('"public"', '"hidden"'));

  const notices = await decide(dir, { kind: "due", student: "502", task: first, due: "2099-01-01" });
  expect(notices).toContainEqual({ code: "concealed", task: first, until: expect.stringMatching(/^2099-01-01T23:59/) });
});

test("the browser's notices have times in the class's zone, and no options", async () => {
  const { dir } = await gradedClass();
  const extension = { kind: "due", student: "501", task: first } as const;
  await decide(dir, { ...extension, due: "2020-03-12" });

  await expect(decide(dir, { ...extension, due: "2020-03-14 10:00", seen: "" })).rejects.toMatchObject({
    problem: { current: "2020-03-12 23:59", yours: "2020-03-14 10:00" },
  });
  await expect(decide(dir, { ...extension, due: "2020-03-01" })).rejects.not.toThrow("--due");
  expect(describeNotice({ code: "concealed", task: first, until: null }, "browser")).not.toContain("--due");
});

test("a line separator in a comment isn't taken for a Git conflict", async () => {
  const { dir, read } = await gradedClass();
  await click({ dir }, { kind: "comment", student: "501", task: first, text: "Delete this:\u2028<<<<<<< HEAD" });
  expect(read("report/students/501.html")).toContain("Delete this:");
});
