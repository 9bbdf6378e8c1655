/**
 * An upload has only the cells that may change a grade on the platform.
 *
 * @module-tag thorough
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { unzipSync } from "fflate";
import { expect, test } from "vitest";
import {
  code,
  course,
  first,
  gradebook,
  names,
  onCanvas,
  onMoodle,
  second,
  secondTask,
  stubCourse,
  type,
  worksheet,
  zip,
} from "./class-course.ts";
import { commit, git, pull, share } from "./class-model/clones.ts";
import { importTable } from "./class-model/importers.ts";
import { inThisProcess } from "./command.ts";

stubCourse();

const right = await zip(code(100));
const handIn = (nameOf: typeof onMoodle, work = right) =>
  zip(Object.fromEntries([0, 1, 2].map((index) => [nameOf(index, "work.zip"), work])));
const setPoints = (name: string, points: string) => ["--student", name, "--points", points, "--reason", "seen"];

/** A day on which a download is later than anything that a test has published. */
const future = 40_000;

function tableOf(header: string) {
  const rows = (grades: readonly string[]) => grades.map((grade, index) => `${501 + index},${names[index]},${grade}`);
  return (grades: readonly string[]) => [header, ...rows(grades), ""].join("\n");
}

const platforms = [
  { file: "canvas-gradebook.csv", toTable: gradebook, nameOf: onCanvas },
  { file: `moodle/${first}.csv`, toTable: (grades: string[]) => worksheet(grades.map((grade) => ({ grade }))) },
  { file: "moodle-gradebook.csv", toTable: tableOf("ID number,Name,Assignment: Warm-up (Real)") },
  { file: "blackboard-gradebook.csv", toTable: tableOf("Student ID,Name,Warm-up [Total Pts: 20 Score] |7") },
  {
    file: "brightspace-gradebook.csv",
    toTable: tableOf("OrgDefinedId,Name,Warm-up Points Grade <Numeric MaxPoints:20>"),
  },
];

/** All three students have earned 20 points, and the platform has these grades. */
async function gradedClass(grades: string[], { file, toTable, nameOf = onMoodle } = platforms[0]!) {
  const made = course();
  made.download(11, { "Grades-DS-Warm-up.csv": toTable(grades), "Warm-up.zip": await handIn(nameOf) });
  await made.update();
  return { ...made, listRows: () => made.read(`exports/${file}`).match(/Ann|Bo|Cy/g) ?? [] };
}

test.each(platforms)("$file leaves out a student whose grade the download has", async (platform) => {
  const { update, listRows } = await gradedClass(["20.00", "", "7"], platform);
  expect(listRows()).toEqual(["Bo", "Cy"]);

  // The 18 points may have been uploaded, so the 20 have to be uploaded again.
  await update(...setPoints("Ann Lee", "18/20"));
  await update("--student", "Ann Lee", "--points", "");
  expect(listRows()).toEqual(["Ann", "Bo", "Cy"]);
});

test("a grade that has changed back is left out once a later download has it", async () => {
  const { download, update, listRows } = await gradedClass(["20", "20", "20"]);
  await update("--student", "Bo Ek", "--comment", "Good work.");
  await update(...setPoints("Ann Lee", "18/20"));
  await update("--student", "Ann Lee", "--points", "");
  expect(listRows()).toEqual(["Ann"]);

  download(future, { "Grades (1).csv": gradebook(["20.0", "20", "20"]) });
  await update();
  expect(listRows()).toEqual([]);
});

test("a download that was made before a grade changed doesn't settle it, whenever it's passed", async () => {
  const { download, update, listRows } = await gradedClass(["", "", ""]);
  await update(...setPoints("Ann Lee", "18/20"));

  download(12, { "Grades (1).csv": gradebook(["18", "20", "20"]) });
  await update();
  expect(listRows()).toEqual(["Ann"]);
});

test("a record without the time of a change goes by the grades that were published", async () => {
  const { dir, update, read, listRows } = await gradedClass(["18", "20", "20"]);
  await update(...setPoints("Ann Lee", "18/20"));
  writeFileSync(join(dir, "published.json"), read("published.json").replace(/"changedAt": \d+,/, ""));

  await update();
  expect([read("published.json").includes("changedAt"), listRows()]).toEqual([false, ["Ann"]]);
});

test("a grade that a colleague has changed and restored stays in the upload, though a merge drops its record", async () => {
  const { dir, update, listRows } = await gradedClass(["20", "20", "20"]);
  const colleague = share(dir);
  await type(colleague, ...setPoints("Ann Lee", "18/20"));
  await type(colleague, "--student", "Ann Lee", "--points", "");
  git(colleague, "checkout", "published.json");
  commit(colleague);

  pull(dir, colleague, () => true);
  await update();
  expect(listRows()).toEqual(["Ann"]);
});

test("the next assignment's upload leaves out the earlier one's column", async () => {
  const { download, update, read } = await gradedClass(["20", "20", "20"]);
  const nameOf = (index: number, upload: string) => onCanvas(index, upload, 9100);
  download(21, { "Two-phase commit.zip": await handIn(nameOf, await zip(code(50, second))) });
  await update(...secondTask);

  const [header, limits, ann] = read("exports/canvas-gradebook.csv").split("\n");
  expect([header, limits, ann]).toEqual([
    "Student,ID,SIS User ID,Section,Two-phase commit (3)",
    "    Points Possible,,,,20",
    '"Lee, Ann",501,,A,10',
  ]);
});

test("if no grade differs, the command says so, and the feedback still has every student", async () => {
  const { dir, listRows } = await gradedClass(["20", "20", "20"]);
  const { out } = await inThisProcess("class", dir);
  const pages = unzipSync(readFileSync(join(dir, "exports", "canvas", `${first}-feedback.zip`)));

  expect([listRows(), Object.keys(pages).length]).toEqual([[], 3]);
  expect(out).toContain("is not needed: it has no change to import");
  expect(out).toContain("This file is based on your download of 2020-03-11");
});

test("decisions that change no grade put no cell into the upload", async () => {
  const { update, listRows } = await gradedClass(["20", "20", "20"]);
  await update("--student", "Ann Lee", "--due", "2020-03-12");
  await update("--student", "Ann Lee", "--due", "2020-03-13");
  await update("--worth", "40");
  expect(listRows()).toEqual([]);
});

/** Di has handed in nothing, and has an extension that hasn't ended. The platform has this grade for her. */
async function withPendingGrade(grade: string, { file, toTable, nameOf = onMoodle } = platforms[0]!) {
  const made = course();
  const tableWith = (text: string) => toTable(["20", "20", "20", text]);
  const forDi = (...options: string[]) => made.update("--student", "Di Wu", ...options);
  made.download(11, { "Grades-DS-Warm-up.csv": tableWith(grade), "Warm-up.zip": await handIn(nameOf) });
  await forDi("--due", "2999-01-01");

  const showLater = (text: string) => made.download(future, { "Grades-DS-Warm-up (1).csv": tableWith(text) });
  return { ...made, forDi, showLater, readRow: () => /^.*Di.*$/m.exec(made.read(`exports/${file}`))?.[0] };
}

test("a first grade that the platform has already isn't uploaded, and neither is a blank for someone else's 0", async () => {
  const { forDi, readRow } = await withPendingGrade("0.00");
  expect(readRow()).toBeUndefined();

  await forDi("--points", "0/20", "--reason", "seen");
  expect(readRow()).toBeUndefined();
});

test("a withdrawn grade is cleared, until a download shows that it's gone", async () => {
  const { dir, forDi, readRow, showLater, update } = await withPendingGrade("");
  await forDi("--points", "9/20", "--reason", "seen");
  await forDi("--points", "");
  expect(readRow()).toBe('"Wu, Di",504,,A,');
  expect((await inThisProcess("class", dir)).out).toContain("with 1 grade, of which it clears 1");

  showLater("");
  await update();
  expect(readRow()).toBeUndefined();
});

test("withdrawing a grade doesn't clear someone else's, and the student is listed", async () => {
  const { forDi, readRow, showLater } = await withPendingGrade("");
  await forDi("--points", "9/20", "--reason", "seen");
  showLater("15");

  const { reasons } = await forDi("--points", "");
  expect([readRow(), reasons()[3]!.at(-1)]).toEqual([undefined, { code: "upload-leaves", before: "15" }]);
});

test("a withdrawn grade is listed for Moodle's worksheet, also one that was capped", async () => {
  const { forDi, readRow, showLater, update } = await withPendingGrade("", platforms[1]);
  await forDi("--points", "22/20", "--reason", "seen");
  await forDi("--points", "");
  showLater("20.00");

  const { reasons } = await update();
  expect([readRow(), reasons()[3]]).toEqual([undefined, [{ code: "upload-cannot-clear" }]]);
});

test("Blackboard's status isn't an edit, but a score in it is", async () => {
  const { update } = await gradedClass(["Needs Grading", "In Progress(12.00)", "Needs Grading(20.00)"], platforms[3]);
  expect((await update()).reasons()).toEqual([[], [{ code: "upload-replaces", before: "12.00", after: "20" }], []]);
});

test("a second table is deleted once it isn't needed", async () => {
  const { dir, download, update } = await gradedClass(["20", "20", ""]);
  await update("--task", "01", "--due", "2999-01-01", "--worth", "20");
  const listTables = () => readdirSync(join(dir, "exports")).filter((name) => name.startsWith("canvas-"));
  await update("--task", "01", ...setPoints("Ann Lee", "9/20"));
  expect(listTables()).toEqual(["canvas-gradebook-2.csv", "canvas-gradebook.csv"]);

  download(future, { "Grades (1).csv": gradebook(["20", "20", "20"]) });
  await update();
  expect(listTables()).toEqual(["canvas-gradebook.csv"]);
});

const moodleGradebook = platforms[2]!;
const listImported = (table: string) => importTable("moodle", table).map(({ text }) => text);

test("extra credit is capped and listed for Moodle's gradebook, until a download has it", async () => {
  const { download, update, read, listRows } = await gradedClass(["", "", ""], moodleGradebook);
  const capped = await update(...setPoints("Ann Lee", "22/20"));
  expect(listImported(read("exports/moodle-gradebook.csv"))).toEqual(["20", "20", "20"]);
  expect(capped.reasons()[0]).toContainEqual({ code: "upload-capped", points: 22, max: 20 });

  download(future, { "Grades (1).csv": moodleGradebook.toTable(["22.00", "20", "20"]) });
  expect([(await update()).look, listRows()]).toEqual([[], []]);
});

test("--format moodle caps extra credit, and names the student in every run", async () => {
  const { update, read } = await gradedClass(["", "", ""]);
  const { problems } = await update(...setPoints("Ann Lee", "22/20"), "--format", "moodle");

  expect(read("exports/moodle.csv")).toMatch(/^.*Ann.*,20$/m);
  expect(problems).toEqual([expect.stringMatching(/Ann.*20 instead of 22/)]);
  expect((await update()).problems).toEqual(problems);
});

test("Moodle's gradebook gets a decimal point, also between semicolons", async () => {
  const toTable = (grades: readonly string[]) => moodleGradebook.toTable([...grades]).replaceAll(",", ";");
  const { update, read } = await gradedClass(["-", "-", "-"], { ...moodleGradebook, toTable });
  await update(...setPoints("Ann Lee", "8.5/20"));
  expect(read("exports/moodle-gradebook.csv")).toContain("Ann Lee;8.5\n");
});

test("a grade that a worksheet shows as locked gets its own table for Moodle's gradebook", async () => {
  const { download, update, read } = await gradedClass(["", "", ""], moodleGradebook);
  download(12, { "Grades-DS-Warm-up-7.csv": worksheet([{}, {}, {}]).replace("Yes", "No") });
  const { reasons } = await update();

  const stateOf = ({ student }: { student: number }) => ({ isLocked: student === 0, modifiedAt: 0 });
  const writes = importTable("moodle", read("exports/moodle-gradebook.csv"), stateOf);
  expect(writes.map(({ student }) => student)).toEqual([1, 2]);
  expect(read("exports/moodle-gradebook-2.csv")).toContain("Ann Lee,20");
  expect(reasons()).toEqual([[{ code: "upload-locked", after: "20" }], [], []]);
});
