/**
 * Changes to a class that the model-based test doesn't make: edited files, removed tasks, and dry runs.
 *
 * @module-tag thorough
 */
import { appendFileSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { contentsOf } from "../../intake/src/files.ts";
import {
  code,
  course,
  first,
  gradebook,
  onCanvas,
  prepareResults,
  second,
  secondTask,
  stubCourse,
  type,
  zip,
} from "./class-course.ts";
import { inThisProcess } from "./command.ts";

stubCourse();

async function uploads(points: readonly number[], file = 9000, packed = 9): Promise<Buffer> {
  const entries = points.map(async (earned, student) => [
    onCanvas(student, "work.zip", file, packed > 10),
    await zip(code(earned), packed),
  ]);
  return zip(Object.fromEntries(await Promise.all(entries)));
}

/** Ann has 20 points, and Bo 10. */
async function gradedCourse() {
  const made = course();
  made.download(11, { "Grades.csv": gradebook(["", ""]), "submissions.zip": await uploads([100, 50]) });
  await made.update();

  const edit = (path: string, from: string | RegExp, to: string) =>
    writeFileSync(join(made.dir, path), made.read(path).replace(from, to));
  const uploaded = () =>
    [...made.read("exports/canvas-gradebook.csv").matchAll(/,50\d,.*,(.*)/g)].map(([, cell]) => cell);
  return { ...made, edit, uploaded };
}

test("a task that was added by mistake can be removed, and its download counts for the right one", async () => {
  const { dir, downloads, download, update } = await gradedCourse();
  const files = { [onCanvas(0, "coordinator.ts", 9100)]: "// earns 50", [onCanvas(0, "participant.ts", 9101)]: "//" };
  download(21, { "next.zip": await zip(files) });
  await update("--task", "02");

  const { grades, points } = await type(dir, join(downloads, "next.zip"), ...secondTask, "--remove-task", "02");
  expect([...new Set(grades.map(({ task }) => task))]).toEqual([first, second]);
  expect([points(), points(second)]).toEqual([
    [20, 10],
    [10, 0],
  ]);
});

test.each([
  [["--remove-task", "00"], "is the class's only task"],
  [["--remove-task", "01"], "the class has no task 01-two-phase-commit"],
  [["--student", "Ann Lee", "--due", "2020-03-09"], "isn't later than the class's deadline"],
  [["--student", "Ann Lee", "--due", "2020-03-12", "--reason", "ill"], "--reason needs --points"],
  [["--student", "Ann Lee", "--due", "2020-03-12", "--points", "5"], "--points needs --student NAME and --reason"],
  [["--student", "Ann Lee", "--comment", "Hello"], "the class has no submissions yet, so this was not saved"],
])("%j is rejected, and the settings stay", async (options, message) => {
  const { dir, downloads, download, read } = course();
  download(9, { "Grades.csv": gradebook([""]) });
  const settings = read("class.json");

  const { code, err } = await inThisProcess("class", dir, downloads, ...options);
  expect([code, err, read("class.json")]).toEqual([1, expect.stringContaining(message), settings]);
});

test("a manual grade that is taken back is confirmed, and isn't listed as a change", async () => {
  const { update } = await gradedCourse();
  await update("--student", "Bo Ek", "--points", "15/20", "--reason", "ill");

  const { err, reasons } = await update("--student", "Bo Ek", "--points", "");
  expect([err, reasons()[1]]).toEqual([expect.stringContaining("the grade changed from 15 to 10"), []]);
});

test("an edit of an upload or of the gradebook is pointed out", async () => {
  const { dir, edit, read, update } = await gradedCourse();
  appendFileSync(join(dir, "exports", "canvas-gradebook.csv"), "by hand");
  edit("gradebook.json", '"final": 10', '"final": 15');

  const { problems, reasons } = await update();
  expect(problems).toEqual([expect.stringContaining("was changed after the last run")]);
  expect(read("edited/canvas-gradebook.csv")).toContain("by hand");
  expect(reasons()).toEqual([[], [{ code: "changed", from: 15, to: 10, by: "edit" }]]);
});

test("`--format` after an edit of the deadline updates the upload too, and later runs keep its form", async () => {
  const { dir, edit, read, update, uploaded } = await gradedCourse();
  edit("class.json", "2020-03-10 23:59", "2020-03-08 23:59");

  const { out } = await inThisProcess("class", dir, "--format", "moodle", "--excel", "semicolon");
  expect([uploaded(), out]).toEqual([["18", "9"], expect.stringContaining("changed from 20 to 18")]);

  await update("--student", "Bo Ek", "--points", "12.5/20", "--reason", "ill");
  expect(read("exports/moodle.csv")).toContain(";12,5\n");
});

test("a 0 that an edit of the deadline empties is listed, and so is its return to 0", async () => {
  const { download, edit, update } = await gradedCourse();
  download(11, { "Grades (1).csv": gradebook(["", "", ""]) }, 1);
  await update();

  edit("class.json", "2020-03-10", "2020-03-15");
  expect((await update()).reasons()[2]).toMatchObject([{ code: "changed", from: 0, to: "not collected since due" }]);
  edit("class.json", "2020-03-15", "2020-03-10");
  expect((await update()).reasons()[2]).toEqual([{ code: "now-zero", isMissing: true }]);
});

test("an upload without a stored download is removed with a message", async () => {
  const { dir, update } = await gradedCourse();
  writeFileSync(join(dir, "exports", "blackboard-gradebook.csv"), "Username,Warm-up\n501,20\n");

  const { problems } = await update("--student", "Ann Lee", "--points", "5/20", "--reason", "copied");
  expect(problems).toContainEqual(expect.stringContaining("blackboard-gradebook.csv was removed"));
});

test("a dry run lists the grades that would change, and saves only the verdicts", async () => {
  const { dir, downloads, download } = await gradedCourse();
  download(12, { "late.zip": await uploads([70], 9100, 12) });
  const readFiles = () => [...contentsOf(dir)].filter(([path]) => !path.startsWith("results/"));
  const before = readFiles();
  const options = [join(downloads, "late.zip"), "--worth", "10"];

  const prepared = prepareResults();
  const { out } = await inThisProcess("class", dir, ...options, "--dry-run");
  const json = await inThisProcess("class", dir, ...options, "--dry-run", "--json");
  prepared.mockRestore();

  expect(out).toMatch(/2 grades would change:\n.*Ann.*: 20 → 5\.6\n.*Bo.*: 10 → 5\n/);
  expect(JSON.parse(json.out).changes[0]).toMatchObject({ student: "501", task: first, from: 20, to: 5.6 });
  expect(readFiles()).toEqual(before);
  expect((await type(dir, ...options)).points()).toEqual([5.6, 5]);
});

test("a dry run of a new class leaves no folder", async () => {
  const { dir, downloads } = await gradedCourse();
  const prepared = prepareResults();
  const { out } = await inThisProcess("class", `${dir}-new`, downloads, "--task", "00", "--dry-run");
  prepared.mockRestore();

  expect([out, existsSync(`${dir}-new`)]).toEqual([expect.stringContaining("empty → 50"), false]);
});

test("nothing is collected in a class that is locked to another grader", async () => {
  const { dir, downloads, download } = course();
  download(11, { "submissions.zip": await uploads([100]) });
  writeFileSync(join(dir, "roster.csv"), gradebook([""]));
  const tasks = { [first]: { hash: "other", requirements: [] } };
  writeFileSync(join(dir, "grader.json"), JSON.stringify({ schema: "workbook.grader/1", version: "0.1.0", tasks }));

  const { code, err } = await inThisProcess("class", dir, join(downloads, "submissions.zip"));
  expect([code, err, existsSync(join(dir, "collected.json"))]).toEqual([1, expect.stringContaining("locked"), false]);
});

test("the same files, submitted on time and again late, have one grade in the gradebook and the upload", async () => {
  const { dir, download, edit, update, uploaded } = await gradedCourse();
  edit("class.json", '"name"', '"attempt": "last on time", "name"');
  download(12, { "again.zip": await uploads([100], 9100, 12) });

  await update();
  const { grades } = JSON.parse(readFileSync(join(dir, "gradebook.json"), "utf8"));
  expect([grades[0].final, uploaded()[0]]).toEqual([20, "20"]);
});

test("a student who has left can be forgotten by name, and an older download then replaces nobody's work", async () => {
  const { dir, download, read, update } = await gradedCourse();
  await update("--student", "Bo Ek", "--due", "2020-03-12");
  download(12, { "Grades (1).csv": gradebook([""]) });
  await update();

  expect((await inThisProcess("forget", dir, "Bo Ek", "--yes")).code).toBe(0);
  expect([existsSync(join(dir, "submissions", "502")), read("class.json").includes("502")]).toEqual([false, false]);

  download(9, { "early.zip": await uploads([30], 8000, 8) });
  const { points, grades } = await update();
  expect([points(), grades[0]?.attempt?.of]).toEqual([[20], 2]);
});
