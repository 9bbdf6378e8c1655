/**
 * The output of `export`, and the files that it writes.
 *
 * @module-tag classes
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, sep } from "node:path";
import { classToExport, future, past } from "@workbook/classroom/internal/test/class-to-export";
import { expect, it } from "vitest";
import { inThisProcess } from "./command.ts";

const warmUp = "00-warm-up";
const commit = "01-two-phase-commit";
const students = ["ann", "bob", "cyd"].map((id) => ({ id, name: `Student ${id}` }));

function newClass(): string {
  return classToExport({
    students,
    tasks: { [warmUp]: past, [commit]: future },
    grades: [
      { student: "ann", task: warmUp, points: 50 },
      { student: "bob", task: warmUp, status: "fault" },
      { student: "cyd", task: warmUp, status: "refused" },
      ...students.map(({ id }) => ({ student: id, task: commit, status: "missing" as const })),
    ],
  });
}

it("names the files, and each grade that it leaves empty with its reason", async () => {
  const dir = newClass();
  const { code, out } = await inThisProcess("export", dir);
  expect([code, out]).toEqual([
    0,
    `${join(dir, "exports", "requirements.csv")} and 7 more
  no verdict, left empty: bob (Student bob), ${warmUp}; regrade it, or grade it manually
  refused, left empty: cyd (Student cyd), ${warmUp}; look at the files, or grade it manually
  ${commit}, 3 students: not due yet, left empty
`,
  ]);
});

it("fills Canvas's gradebook, says how it scaled the points, and writes nothing else", async () => {
  const dir = newClass();
  const gradebook = join(dir, "download.csv");
  const rows = ["Student,ID,SIS Login ID,Section,Warm-up (7)", "    Points Possible,,,,10", "Student ann,1,ann,A,3"];
  writeFileSync(gradebook, `${rows.join("\n")}\n`);
  const { code, out } = await inThisProcess("export", dir, "--canvas", gradebook);
  expect([code, out]).toEqual([
    0,
    `${join(dir, "exports", "canvas-gradebook.csv")}
  ${warmUp} → Warm-up (7): 1 student; points are scaled from 20 to 10
    replaced: ann (Student ann) 3 → 5
  no column for ${commit}; name one with --column
  not in the table: bob (Student bob), cyd (Student cyd)
  no verdict, left empty: bob (Student bob), ${warmUp}; regrade it, or grade it manually
  refused, left empty: cyd (Student cyd), ${warmUp}; look at the files, or grade it manually
`,
  ]);
  expect(readdirSync(join(dir, "exports"))).toEqual(["canvas-gradebook.csv"]);
});

it.each([
  ["blackboard", "Username,Last Name,Warm-up [Total Pts: 20 Score] |7"],
  ["brightspace", "Username,Last Name,Warm-up Points Grade <Numeric MaxPoints:20>"],
  ["moodle", "Username,Last Name,Assignment: Warm-up (Real)"],
])("fills the gradebook of %s", async (platform, header) => {
  const dir = newClass();
  const gradebook = join(dir, "download.csv");
  writeFileSync(gradebook, `${header}\r\nann,Student ann,\r\n`);
  const { out } = await inThisProcess("export", dir, `--${platform}`, gradebook);
  const written = join(dir, "exports", `${platform}-gradebook.csv`);
  expect(out).toContain(`${written}\n  ${warmUp} → ${header.split(",")[2]}: 1 student\n`);
  expect(readFileSync(written, "utf8")).toBe(`${header}\r\nann,Student ann,10\r\n`);
});

it("fills a Moodle worksheet, and writes the feedback next to it", async () => {
  const dir = newClass();
  const worksheet = join(dir, "Grades-Warm-up-7.csv");
  writeFileSync(worksheet, 'Identifier,Full name,Status,Grade,Maximum Grade\nParticipant 7,Student ann,"",,100\n');
  const { out } = await inThisProcess("export", dir, "--moodle", worksheet, "--feedback");
  expect(out).toContain(
    `moodle${sep}${warmUp}.csv\n  ${warmUp} → Grade: 1 student; points are scaled from 20 to 100\n`,
  );
  expect(out).toContain(`moodle${sep}${warmUp}-feedback.zip\n  ${warmUp}: pages of 1 student\n`);
  expect(existsSync(join(dir, "exports", "moodle", `${warmUp}-feedback.zip`))).toBe(true);
});

it("writes tables for Excel on request, and for programs by default", async () => {
  const dir = newClass();
  const firstLine = () => readFileSync(join(dir, "exports", "moodle.csv"), "utf8").split("\n")[0];
  await inThisProcess("export", dir, "--format", "moodle");
  expect(firstLine()).toBe(`Full name,ID number,Email address,${warmUp},${commit}`);
  await inThisProcess("export", dir, "--format", "moodle", "--excel", "semicolon");
  expect(firstLine()).toBe(`\ufeffFull name;ID number;Email address;${warmUp};${commit}`);
});

it("reports grades that are older than the latest submission", async () => {
  const grades = [
    { student: "ann", task: warmUp, points: 50, isCollectedSince: true },
    { student: "bob", task: warmUp, points: 50 },
    { student: "cyd", task: warmUp, points: 50, byHand: 60, isCollectedSince: true },
  ];
  const { out } = await inThisProcess("export", classToExport({ students, tasks: { [warmUp]: past }, grades }));
  expect(out).toContain(
    `  graded before a newer submission was collected: ann (Student ann) ${warmUp}; grade the class again\n`,
  );
});

it("rejects a column without its table", async () => {
  const { code, err } = await inThisProcess("export", newClass(), "--column", "00=Homework 1");
  expect([code, err]).toEqual([1, expect.stringContaining("--column needs --canvas FILE")]);
});
